package io.tidemark.jepsen.run;

import static java.util.Map.entry;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
  void theDocumentedBudgetHasEveryPartAndFitsInThreeHours() throws IOException {
    List<String> documented = new ArrayList<>();
    int total = 0;
    String page = read("docs/internals/releasing.md");
    for (MatchResult row : find("(?m)^\\| (`.*`) \\| (\\d+) \\|", page).toList()) {
      find("`(.+?)`", row.group(1)).forEach(name -> documented.add(name.group(1)));
      int minutes = Integer.parseInt(row.group(2));
      assertTrue(minutes <= 45, row.group());
      total += minutes;
    }
    assertEquals(ReleasePart.MINIMUM, documented);
    assertTrue(total <= 180, total + " minutes");
    assertTrue(page.contains(total + " minutes"), total + " minutes");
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
