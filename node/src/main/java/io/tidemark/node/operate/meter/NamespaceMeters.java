package io.tidemark.node.operate.meter;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.tidemark.clock.Ticker;
import io.tidemark.node.operate.StateReport.Cause;
import io.tidemark.node.operate.StateReport.Risk;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Gauges for the namespaces that have a critical finding, as of the last scan. */
public final class NamespaceMeters {

  /** How often to call {@link #poll}. */
  public static final long POLL_MILLIS = 15_000;

  private final PacedScan scans;
  private volatile Map<Cause, Long> counts = Map.of();

  /**
   * Registers the gauges.
   *
   * @param scan blocks; returns nothing if the node is too busy or stopping
   */
  public NamespaceMeters(
      MeterRegistry registry, Supplier<Optional<List<Risk>>> scan, Ticker ticker) {
    this.scans = new PacedScan("the namespaces", () -> scan.get().ifPresent(this::show), ticker);
    for (Cause cause : Cause.values()) {
      if (cause.blocks()) {
        Gauge.builder("tidemark.namespaces.blocked", () -> counts.getOrDefault(cause, 0L))
            .tag("cause", cause.name().toLowerCase(Locale.ROOT))
            .description("Namespaces that are out of values, or on hold after a restore")
            .register(registry);
      }
    }
  }

  /** Starts a scan on the executor if one is due. Call it from one thread. */
  public void poll(Executor executor) {
    scans.poll(executor);
  }

  private void show(List<Risk> risks) {
    counts = risks.stream().collect(Collectors.groupingBy(Risk::cause, Collectors.counting()));
  }
}
