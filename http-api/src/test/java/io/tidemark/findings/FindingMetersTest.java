package io.tidemark.findings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.tidemark.http.json.ApiNames;
import io.tidemark.node.namespace.Risk;
import io.tidemark.node.namespace.Risk.Cause;
import io.tidemark.node.service.request.Caller;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Operators who watch only Prometheus must learn of every finding. */
final class FindingMetersTest {

  private static final Path RULES = Path.of("../docker/prometheus");
  private static final Pattern SELECTED =
      Pattern.compile("tidemark:finding\\{[^}]*cause=~?\"([^\"]+)");

  /** Their alerts don't depend on a node that can still report them. */
  private static final Set<Condition> SEEN_FROM_OUTSIDE =
      EnumSet.of(Condition.NO_QUORUM, Condition.DOWN, Condition.STALLED);

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final List<Risk> risks = new ArrayList<>();
  private String third = "'state':'up'";
  private long nanos;
  private final FindingMeters meters = new FindingMeters(registry, this::diagnose, () -> nanos);

  private Diagnosis diagnose(Caller caller) {
    try {
      Diagnosis diagnosis = DiagnosisTest.of("enforce", "'state':'up'", third);
      diagnosis.checkState(DiagnosisTest.state(0, 0, risks.toArray(Risk[]::new)), caller);
      return diagnosis;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<String> scrape(String prefix) {
    meters.refresh();
    return registry
        .scrape()
        .lines()
        .map(line -> line.replace("\"", ""))
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()))
        .toList();
  }

  @Test
  void theGaugesCountAndNameTheFindingsWhileTheyLast() {
    String counts = "tidemark_findings{check=namespaces,severity=";
    risks.add(DiagnosisTest.risk("default", "orders", Cause.FEW_VALUES));
    risks.add(DiagnosisTest.risk("acme", "cards", Cause.FEW_VALUES));
    third = "'state':'up','disk_total_bytes':100,'disk_usable_bytes':5";

    assertEquals(List.of("critical} 0.0", "ok} 0.0", "warning} 2.0"), scrape(counts));
    assertEquals(
        List.of(
            "{cause=disk_full,check=disk,member=n3,severity=critical,subject=,tenant=} 1.0",
            "{cause=few_values,check=namespaces,member=,severity=warning,subject=cards,tenant=acme}"
                + " 1.0",
            "{cause=few_values,check=namespaces,member=,severity=warning,subject=orders,tenant=default}"
                + " 1.0"),
        scrape("tidemark_finding_active"));

    risks.clear();
    third = "'state':'up'";
    assertEquals(List.of("critical} 0.0", "ok} 1.0", "warning} 0.0"), scrape(counts));
    assertEquals(List.of(), scrape("tidemark_finding_active"));
  }

  @Test
  void theAgeGrowsUntilTheChecksCompleteAgain() {
    nanos += 7_000_000_000L;
    assertEquals(7, registry.get("tidemark.findings.age.seconds").gauge().value());

    assertEquals(List.of(" 0.0"), scrape("tidemark_findings_age_seconds"));
  }

  @Test
  void everyConditionHasAnAlertThatFiresInATestOfTheRules() throws IOException {
    Set<String> conditions =
        EnumSet.allOf(Condition.class).stream()
            .filter(condition -> !SEEN_FROM_OUTSIDE.contains(condition))
            .map(ApiNames::of)
            .collect(Collectors.toSet());
    String tests = Files.readString(RULES.resolve("alerts.test.yaml"));

    assertEquals(
        conditions,
        SELECTED
            .matcher(Files.readString(RULES.resolve("alerts.yaml")))
            .results()
            .flatMap(match -> Pattern.compile("\\|").splitAsStream(match.group(1)))
            .collect(Collectors.toSet()));
    conditions.forEach(cause ->
        assertTrue(tests.contains("alertstate=\"firing\", cause=\"" + cause + '"'), cause));
  }
}
