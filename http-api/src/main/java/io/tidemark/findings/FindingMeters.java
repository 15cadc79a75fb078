package io.tidemark.findings;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Principal;
import io.tidemark.access.Role;
import io.tidemark.clock.Ticker;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.api.cluster.Findings.Severity;
import io.tidemark.http.json.ApiNames;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.IdQuota;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Exports a member's findings, so that the alert rules need no thresholds of their own. */
public final class FindingMeters {

  /** How often to call {@link #refresh}. */
  public static final long REFRESH_MILLIS = 10_000;

  /** The gauges name only what the role that may scrape them sees in the findings. */
  private static final Caller MONITOR =
      new Caller(
          Principal.ANONYMOUS,
          TenantId.DEFAULT,
          new Grants(List.of(new Grant(Role.MONITOR))),
          false,
          "",
          "",
          IdQuota.UNLIMITED);

  private final Function<Caller, Diagnosis> diagnose;
  private final Ticker ticker;
  private final MultiGauge counted;
  private final MultiGauge named;
  private volatile Map<Tags, Integer> counts = Map.of();
  private volatile long refreshedNanos;

  /** Registers the gauges, without series. */
  public FindingMeters(
      MeterRegistry registry, Function<Caller, Diagnosis> diagnose, Ticker ticker) {
    this.diagnose = diagnose;
    this.ticker = ticker;
    this.refreshedNanos = ticker.nanos();
    this.counted =
        MultiGauge.builder("tidemark.findings")
            .description("The number of current findings about the cluster, as this node sees it")
            .register(registry);
    this.named =
        MultiGauge.builder("tidemark.finding.active")
            .description("1 for each warning or critical finding, with what it concerns")
            .register(registry);
    Gauge.builder(
            "tidemark.findings.age.seconds", () -> (this.ticker.nanos() - refreshedNanos) / 1e9)
        .description("Time since this node last completed its checks")
        .register(registry);
  }

  /** Runs the checks. Blocks. Call it from one thread. */
  public void refresh() {
    List<FindingLabels> findings = diagnose.apply(MONITOR).labels();
    Map<Tags, Integer> next = new HashMap<>();
    for (FindingLabels finding : findings) {
      for (Severity severity : Severity.values()) {
        String word = ApiNames.of(severity);
        next.merge(
            Tags.of("check", finding.check(), "severity", word),
            word.equals(finding.severity()) ? 1 : 0,
            Integer::sum);
      }
    }
    counts = next;
    // Series that stay aren't replaced, or a scrape could miss them.
    counted.register(
        next.keySet().stream()
            .map(tags -> MultiGauge.Row.of(tags, () -> counts.getOrDefault(tags, 0)))
            .toList());
    named.register(
        findings.stream()
            .filter(finding -> !finding.severity().equals(ApiNames.of(Severity.OK)))
            .distinct()
            .map(finding -> MultiGauge.Row.of(tags(finding), () -> 1))
            .toList());
    refreshedNanos = ticker.nanos();
  }

  private static Tags tags(FindingLabels finding) {
    return Tags.of("check", finding.check())
        .and("severity", finding.severity())
        .and("cause", finding.cause())
        .and("member", finding.member())
        .and("tenant", finding.tenant())
        .and("subject", finding.subject());
  }
}
