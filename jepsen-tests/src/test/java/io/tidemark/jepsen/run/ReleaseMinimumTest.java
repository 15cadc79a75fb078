package io.tidemark.jepsen.run;

import static java.util.Collections.nCopies;
import static java.util.Map.entry;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the minimum for a release covers, and its budget. */
final class ReleaseMinimumTest {
  private static final Path ROOT = Path.of("..");
  private static final int PART_MINUTES_MAX = 45;
  private static final int TOTAL_MINUTES_MAX = 180;

  /** For each condition of the leadership simulation, the fault that comes closest. */
  private static final Map<String, String> FAULTS =
      Map.ofEntries(
          entry("DOWN", "kill-leader"),
          entry("ISOLATED", "isolate-leader"),
          entry("LOSES_LARGE_PACKETS", "lose-large-packets-leader"),
          entry("LOSES_INCOMING_LARGE_PACKETS", "packet-loss-leader"),
          entry("CLOSED_PORT", "close-port-leader"),
          entry("LOG_HANGS", "hang-fsync-leader"),
          entry("FSYNC_3000_MILLIS", "slow-fsync-leader"),
          entry("FSYNC_1300_MILLIS", "late-voter"),
          entry("FSYNC_400_MILLIS", "slow-fsync-leader"),
          entry("READS_HANG", "hang-read-leader"),
          entry("READS_CRAWL", "slow-read-leader"),
          entry("READS_SLOW", "slow-read-leader"),
          entry("OVERLOADED_AS_LEADER", "overload"),
          entry("CRAWLS_AS_LEADER", "slow-read-leader"),
          entry("NO_ARCHIVE", "drained-sole-writer"),
          entry("DRAINED", "drained-sole-writer"),
          entry("IN_PREFERRED_ZONE", "hang-fsync-preferred-90s"));

  /** These change only what a member reports, and no fault can cause them alone. */
  private static final Set<String> ONLY_SIMULATED =
      Set.of("DRAIN_UNREPORTED", "LATE_REPORTS", "NO_REPORTS");

  @Test
  void everyKindOfSickLeaderInTheSimulationMeetsRealProcesses() throws IOException {
    String source = "node/src/test/java/io/tidemark/node/cluster/leadership/Condition.java";
    Set<String> known = new HashSet<>(FAULTS.keySet());
    known.addAll(ONLY_SIMULATED);
    assertEquals(
        find("(\\w+)\\(Kind\\.", read(source)).map(match -> match.group(1)).collect(toSet()),
        known);

    Set<String> injected =
        ReleaseRun.all().stream()
            .filter(run ->
                ReleasePart.MINIMUM.stream().anyMatch(new ReleasePart(run.name(), "")::matches))
            .flatMap(run -> run.faults().stream())
            .collect(toSet());
    FAULTS.values().forEach(fault -> assertTrue(injected.contains(fault), fault));
  }

  @Test
  void everyPartExists() throws IOException {
    List<ReleasePart> parts = ReleasePart.all(ROOT, null);
    for (String pattern : ReleasePart.MINIMUM) {
      assertTrue(parts.stream().anyMatch(part -> part.matches(pattern)), pattern);
    }
  }

  @Test
  void thePageListsEveryPart() throws IOException {
    String section = read("docs/internals/releasing.md").split("## The minimum|## Signing", -1)[1];
    assertEquals(
        ReleasePart.MINIMUM,
        find("(?m)^\\| (`.+?`) \\|", section)
            .flatMap(row -> find("`(.+?)`", row.group(1)))
            .map(name -> name.group(1))
            .toList());
  }

  /**
   * A new part can't have a result before its commit, and a failed one may have hung or ended
   * early. Until they pass, which a release requires, the test checks the rest and then counts as
   * skipped.
   */
  @Test
  void theRecordedDurationsFitTheBudget() throws IOException {
    List<String> parts =
        ReleasePart.all(ROOT, null).stream()
            .filter(part -> ReleasePart.MINIMUM.stream().anyMatch(part::matches))
            .map(ReleasePart::name)
            .toList();
    List<ReleaseResult> passes =
        new ReleaseSuite(ROOT, () -> 1)
            .results().values().stream()
                .filter(result -> result.passed() && parts.contains(result.part()))
                .toList();
    List<String> unknown = new ArrayList<>(parts);
    passes.forEach(result -> unknown.remove(result.part()));

    assertEquals(List.of(), overruns(passes));
    assertTrue(unknown.size() < passes.size(), "most parts have no recorded pass: " + unknown);
    assumeTrue(unknown.isEmpty(), "the total lacks parts without a recorded pass: " + unknown);
  }

  @Test
  void onlyAMeasuredSlowdownExcusesAnOverrun() {
    ReleaseResult longest = pass(2_700, "-");
    assertEquals(List.of(), overruns(nCopies(4, longest)));
    assertEquals(List.of("all: 225 minutes"), overruns(nCopies(5, longest)));
    assertEquals(List.of("p: 46 minutes"), overruns(List.of(pass(2_701, "docker_slowdown=2.00"))));
    assertEquals(List.of(), overruns(nCopies(4, pass(5_400, "slowdown=2.00 ids=1"))));
    assertEquals(List.of("p: 60 minutes"), overruns(List.of(pass(5_400, "slowdown=1.50"))));
  }

  private static ReleaseResult pass(long seconds, String figures) {
    return new ReleaseResult("p", true, "0", seconds, "-", figures);
  }

  private static List<String> overruns(List<ReleaseResult> passes) {
    List<String> overruns = new ArrayList<>();
    for (ReleaseResult pass : passes) {
      long minutes = Math.ceilDiv(pass.scaledSeconds(), 60);
      if (minutes > PART_MINUTES_MAX) {
        overruns.add("%s: %d minutes".formatted(pass.part(), minutes));
      }
    }
    long total = Math.ceilDiv(passes.stream().mapToLong(ReleaseResult::scaledSeconds).sum(), 60);
    if (total > TOTAL_MINUTES_MAX) {
      overruns.add("all: %d minutes".formatted(total));
    }
    return overruns;
  }

  /** Maven's own runs skip such a test without failing. */
  @Test
  void everyTestThatNeedsAnEarlierReleaseIsInTheUpgradeScript() throws IOException {
    Set<String> named =
        find("(?m)^ *tests=(.*)", read("packaging/check-upgrade"))
            .flatMap(match -> Stream.of(match.group(1).split(",", -1)))
            .collect(toSet());
    Set<String> needing = new HashSet<>();
    Path folder = ROOT.resolve("integration-tests/src/test/java/io/tidemark/integration");
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.filter(each -> each.toString().endsWith("IT.java")).toList()) {
        if (find("tidemark\\.it\\.(previous|older)", Files.readString(file))
            .findAny()
            .isPresent()) {
          needing.add(file.getFileName().toString().replace(".java", ""));
        }
      }
    }
    assertFalse(needing.isEmpty());
    assertEquals(needing, named);
  }

  private static String read(String file) throws IOException {
    return Files.readString(ROOT.resolve(file));
  }

  private static Stream<MatchResult> find(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results();
  }
}
