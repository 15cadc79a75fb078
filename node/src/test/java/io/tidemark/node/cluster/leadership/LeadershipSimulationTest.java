package io.tidemark.node.cluster.leadership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the real sensors and the policy in virtual time. */
final class LeadershipSimulationTest {

  private static final int HISTORIES_DEFAULT = 60;

  /** Outlasts the ten minutes for which a former leader is avoided. */
  private static final long CALM_MILLIS = 660_000;

  @ParameterizedTest
  @EnumSource
  void aScenarioHasItsOutcome(Scenario scenario) {
    assertEquals(Optional.empty(), scenario.violation());
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void noPairOfConditionsViolatesAnInvariant(int voters) {
    checkPairs(voters, 0);
  }

  /** The cluster has time to react to the first condition. */
  @ParameterizedTest
  @CsvSource({"3, 8000", "3, -8000", "5, 8000", "5, -8000"})
  @Tag("release")
  void noStaggeredPairViolatesAnInvariant(int voters, long delayMillis) {
    checkPairs(voters, delayMillis);
  }

  private static void checkPairs(int voters, long delayMillis) {
    List<String> violations =
        Pairs.of(voters, delayMillis, Long.getLong("simulation.base", 0)).parallelStream()
            .flatMap(situation -> Invariants.violation(situation).stream())
            .toList();
    assertEquals("", String.join("\n", violations));
  }

  @Test
  @Tag("slow")
  void noFreshHistoryViolatesAnInvariant() {
    long first = Long.getLong("simulation.base", new SplittableRandom().nextLong(1L << 62));
    List<String> violations =
        LongStream.range(first, first + Integer.getInteger("simulation.seeds", HISTORIES_DEFAULT))
            .parallel()
            .mapToObj(Histories::of)
            .flatMap(situation -> Invariants.violation(situation, CALM_MILLIS).stream())
            .toList();
    assertEquals(
        "",
        String.join("\n", violations),
        "replay one with -Dsimulation.seeds=1 -Dsimulation.base=SEED");
  }

  @Test
  void aSeedAlwaysGivesTheSameRun() {
    for (long seed = 0; seed < 5; seed++) {
      assertEquals(run(seed), run(seed));
    }
  }

  private static String run(long seed) {
    return new SimulatedCluster(Histories.of(seed)).runUntil(300_000).toString();
  }
}
