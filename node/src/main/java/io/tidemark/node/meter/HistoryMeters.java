package io.tidemark.node.meter;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.tidemark.node.process.HistoryComparison;
import io.tidemark.node.process.LiveStores;

/** Gauges for the history in RocksDB. */
public final class HistoryMeters {

  private HistoryMeters() {}

  /** Registers the gauges. A size is NaN while no store is open. */
  public static void register(
      MeterRegistry registry, LiveStores stores, HistoryComparison comparison) {
    Gauge.builder(
            "tidemark.history.size.bytes", new DiskReading(() -> known(stores.historyBytes())))
        .description("Size of the history's current files")
        .register(registry);
    Gauge.builder(
            "tidemark.history.compaction.pending.bytes",
            new DiskReading(() -> known(stores.pendingCompactionBytes())))
        .description("Estimated bytes that compactions of the history still have to rewrite")
        .register(registry);
    Gauge.builder("tidemark.history.mismatches", () -> comparison.report().differsFrom().size())
        .description("Members whose history differs from this node's at the same log index")
        .register(registry);
  }

  private static double known(long bytes) {
    return bytes < 0 ? Double.NaN : bytes;
  }
}
