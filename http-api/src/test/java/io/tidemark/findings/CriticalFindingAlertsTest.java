package io.tidemark.findings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Operators who watch only Prometheus must learn of every critical finding. */
final class CriticalFindingAlertsTest {
  private static final Path SOURCES = Path.of("src/main/java/io/tidemark/findings");
  private static final Path RULES = Path.of("../docker/prometheus");

  /** Matches where a finding gets the critical severity, or takes its severity from a level. */
  private static final Pattern MAY_BE_CRITICAL =
      Pattern.compile("\\bCRITICAL\\b|\\.addIfBad\\(|(?<!void) checkMetric\\(");

  /** These classes handle severities, but check nothing. */
  private static final Set<String> NO_CHECKS = Set.of("CheckResult", "FindingList", "Verdict");

  /** For each match in a class, in order: the alerts that cover it, or why it needs none. */
  private static final Map<String, List<String>> ALERTS =
      Map.of(
          "ArchiveFindings",
          List.of(
              "TidemarkArchiveBlocksRequests", "TidemarkArchiveBehind TidemarkArchiveUnrestorable"),
          "ClusterChecks",
          List.of(
              "TidemarkTimeHeld TidemarkTimeAhead", "none: encryption that is off is no finding"),
          "Diagnosis",
          List.of(
              "TidemarkStateFull TidemarkTableFull",
              "none: passes on the level of ClusterChecks.encryption",
              "TidemarkNoLeader TidemarkQuorumAtRisk",
              "TidemarkNoLeader",
              "TidemarkLag",
              "TidemarkClockOff",
              "TidemarkTimeHeld TidemarkTimeAhead",
              "TidemarkDiskFull",
              "TidemarkMapFull",
              "none: the body of checkMetric",
              "TidemarkHistoryMismatch",
              "TidemarkCertificateEndsSoon TidemarkHttpsCertificateEndsSoon",
              "none: passes on the level of ZoneCheck"),
          "NamespaceFindings",
          List.of("TidemarkNamespaceBlocked"),
          "ProgressFindings",
          List.of("TidemarkNodeStalled TidemarkQuorumStalled"),
          "RollbackFindings",
          List.of("TidemarkRollbackSuspected"));

  @Test
  void everyCriticalFindingNamesItsAlerts() throws IOException {
    try (Stream<Path> files = Files.walk(SOURCES)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = file.getFileName().toString().replace(".java", "");
        if (!NO_CHECKS.contains(name)) {
          assertEquals(
              ALERTS.getOrDefault(name, List.of()).size(),
              MAY_BE_CRITICAL.matcher(Files.readString(file)).results().count(),
              "give each critical finding of %s an alert, and list it in ALERTS".formatted(name));
        }
      }
    }
  }

  @Test
  void eachOfTheseAlertsExistsAndFiresInATestOfTheRules() throws IOException {
    String rules = Files.readString(RULES.resolve("alerts.yaml"));
    String tests =
        Files.readString(RULES.resolve("alerts.test.yaml"))
            + Files.readString(RULES.resolve("availability.test.yaml"));
    ALERTS.values().stream()
        .flatMap(List::stream)
        .filter(entry -> !entry.startsWith("none: "))
        .flatMap(Pattern.compile(" ")::splitAsStream)
        .forEach(alert -> {
          assertTrue(rules.contains("- alert: " + alert + "\n"), alert + " has no rule");
          assertTrue(tests.contains("alertname=\"%s\", ".formatted(alert)), alert + " never fires");
        });
  }
}
