package io.tidemark.node.operate.meter;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.tidemark.clock.Ticker;
import io.tidemark.node.namespace.NamespaceWatch;
import io.tidemark.node.namespace.Outlook;
import io.tidemark.node.namespace.Risk.Cause;
import io.tidemark.node.namespace.WatchedNamespace;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executor;

/** Gauges for the namespaces that are blocked or near their end. A scrape reads no state. */
public final class NamespaceMeters {

  private final PacedScan refreshes;
  private final NamespaceWatch watch;
  private final InstantSource wall;
  private volatile Summary summary = new Summary(Map.of(), 1, Double.POSITIVE_INFINITY);

  private record Summary(Map<Cause, Long> risks, double leastLeft, double soonestEndMillis) {}

  /** Registers the gauges. */
  public NamespaceMeters(
      MeterRegistry registry, NamespaceWatch watch, InstantSource wall, Ticker ticker) {
    this.refreshes = new PacedScan("the namespaces", this::refresh, ticker, Duration.ZERO);
    this.watch = watch;
    this.wall = wall;
    for (Cause cause : Cause.values()) {
      if (cause.blocks()) {
        Gauge.builder("tidemark.namespaces.blocked", () -> summary.risks().getOrDefault(cause, 0L))
            .tag("cause", cause.name().toLowerCase(Locale.ROOT))
            .description("Namespaces that are out of values, or on hold after a restore")
            .register(registry);
      }
    }
    Gauge.builder("tidemark.sequence.left.ratio", () -> summary.leastLeft())
        .description("The smallest share of values left of any sequence, series or open period")
        .register(registry);
    Gauge.builder("tidemark.sequence.exhaustion.seconds", this::secondsLeft)
        .description(
            "Time until the first sequence is exhausted at its recent rate; infinite if none is"
                + " exhausted within its period")
        .register(registry);
  }

  private double secondsLeft() {
    return Math.max(0, summary.soonestEndMillis() - wall.millis()) / 1e3;
  }

  /** Refreshes the watch and the gauges on the executor. Call it from one thread. */
  public void poll(Executor executor) {
    refreshes.poll(executor);
  }

  private void refresh() {
    if (!watch.refresh()) {
      return;
    }
    Map<Cause, Long> risks = new EnumMap<>(Cause.class);
    double leastLeft = 1;
    double soonest = Double.POSITIVE_INFINITY;
    for (WatchedNamespace namespace : watch.all()) {
      namespace.risks().forEach(risk -> risks.merge(risk.cause(), 1L, Long::sum));
      for (Outlook outlook : namespace.outlooks()) {
        leastLeft = Math.min(leastLeft, outlook.leftShare());
        Instant end =
            outlook.supply() == Outlook.Supply.NONE ? Instant.EPOCH : outlook.end().orElse(null);
        if (end != null && outlook.line().isPresent()) {
          soonest = Math.min(soonest, (double) end.toEpochMilli());
        }
      }
    }
    summary = new Summary(risks, leastLeft, soonest);
  }
}
