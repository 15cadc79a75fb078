package io.tidemark.tools.cluster.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A crash during a change of members never costs the cluster its leader. */
@Isolated("Ratis' code injection applies to every server in the JVM")
final class InterruptedChangeTest {

  private static final Duration RECOVERY_MAX = Duration.ofSeconds(20);

  /** One situation for each kind of fault that Ratis has. */
  private static final List<String> SAMPLE =
      List.of(
          "add/1/join/joint-unsent/leader/restarts/plain",
          "add/1/join/joint-unsent/newcomer/restarts/plain",
          "add/3/join/joint-unsent/leader/restarts/plain",
          "promote/1/promotion/joint-unsent/leader/restarts/plain",
          "remove/4/leave/joint-at-leaver/leader/restarts/plain",
          "remove/4/leave/final-unsent/leader/restarts-last/plain",
          "replace-leader/3/join/before/bystander/stays-away/plain",
          "replace-dead/3/join/joint-unsent/newcomer/restarts/plain",
          "rejoin/3/leave/joint-unsent/bystander/restarts/plain");

  /** Situations mostly wait for elections, so two run at once. More would starve on two cores. */
  private final ExecutorService threads = Executors.newFixedThreadPool(2);

  @TempDir private Path root;

  @AfterEach
  void stopThreads() {
    threads.close();
    HttpPort.stopUnused();
  }

  /** Other tests run beside this one, so it doesn't check how long a recovery takes. */
  @Tag("slow")
  @TestFactory
  List<DynamicTest> aSampleOfTheSituationsRecovers() {
    List<DynamicTest> tests = start(each -> SAMPLE.contains(each.name()), LocalCluster.PATIENCE);
    assertEquals(SAMPLE.size(), tests.size(), "the sample names an unknown situation");
    return tests;
  }

  /** The second tag makes it a part of its own in the release suite. */
  @Tag("release")
  @Tag("member-changes")
  @TestFactory
  List<DynamicTest> everySituationRecovers() {
    String names = System.getProperty("tidemark.test.situations");
    Predicate<Situation> chosen =
        names == null ? Situation::isDistinct : each -> each.name().matches(names);
    List<DynamicTest> tests = start(chosen, RECOVERY_MAX);
    assertFalse(tests.isEmpty(), "no situation has such a name");
    return tests;
  }

  private List<DynamicTest> start(Predicate<Situation> chosen, Duration recoveryMax) {
    return Situation.possible().stream()
        .filter(chosen)
        .map(each -> start(each, recoveryMax))
        .toList();
  }

  private DynamicTest start(Situation situation, Duration recoveryMax) {
    Path directory = root.resolve(situation.name());
    Future<?> trial =
        threads.submit(() -> {
          Trial.run(situation, recoveryMax, directory);
          return null;
        });
    return dynamicTest(situation.name(), trial::get);
  }
}
