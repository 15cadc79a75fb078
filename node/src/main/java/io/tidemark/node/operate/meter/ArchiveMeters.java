package io.tidemark.node.operate.meter;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.recovery.archive.ArchiveControl;
import io.tidemark.node.recovery.archive.ArchiveStatus;
import io.tidemark.node.recovery.archive.HistoryStatus;
import java.time.InstantSource;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** Meters for the archive. */
public final class ArchiveMeters {
  private static final double MILLIS_PER_SECOND = 1_000;

  private ArchiveMeters() {}

  /** Registers the meters. Only the leader knows the progress, which is NaN on other nodes. */
  public static void register(
      MeterRegistry registry, StateReader state, ArchiveControl archive, InstantSource wall) {
    for (ArchiveMode mode : ArchiveMode.values()) {
      Gauge.builder(
              "tidemark.archive.mode", () -> state.read(ArchiveRecord::modeOf) == mode ? 1 : 0)
          .tag("mode", mode.word())
          .description("1 for the archive's mode in effect")
          .register(registry);
    }
    progress("lag.seconds", archive, status -> status.lagMillis() / MILLIS_PER_SECOND)
        .description("How long the oldest unarchived entry has waited")
        .register(registry);
    progress("lag.entries", archive, status -> (double) status.lagEntries())
        .description("Applied log entries that are not archived")
        .register(registry);
    progress("base.age.seconds", archive, status -> ageSeconds(status.base(), wall))
        .description("Age of the archive's newest base backup")
        .register(registry);
    progress(
            "unrestorable",
            archive,
            status -> status.base() == null && status.error() != null ? 1 : 0)
        .description("1 while an error leaves the leader without a base to restore from")
        .register(registry);
    progress("damaged", archive, status -> status.damage() == null ? 0 : 1)
        .description("1 for an hour after the leader found a missing or corrupt object")
        .register(registry);
    Gauge.builder(
            "tidemark.archive.configured", () -> archive.localStatus().location() == null ? 0 : 1)
        .description("1 if this node has an archive location")
        .register(registry);
    Gauge.builder(
            "tidemark.archive.unwritable",
            () -> ArchiveControl.isFault(archive.localFault()) ? 1 : 0)
        .description("1 while this voter fails its regular test of writing the archive")
        .register(registry);
    FunctionCounter.builder(
            "tidemark.archive.put.failures",
            archive,
            control -> (double) control.localStatus().putFailures())
        .description("Failed attempts of this node to write to the archive")
        .register(registry);
  }

  private static Gauge.Builder<?> progress(
      String name, ArchiveControl archive, ToDoubleFunction<ArchiveStatus> value) {
    return Gauge.builder(
        "tidemark.archive." + name,
        () -> {
          ArchiveStatus status = archive.localStatus();
          return status.writing() ? value.applyAsDouble(status) : Double.NaN;
        });
  }

  /** Registers the gauge for the finding {@code rollback}. The supplier must not block. */
  public static void registerRollback(MeterRegistry registry, Supplier<HistoryStatus> local) {
    Gauge.builder("tidemark.rollback.suspected", () -> local.get().doubt() == null ? 0 : 1)
        .description("1 while this leader can't rule out that its state is older than the archive")
        .register(registry);
  }

  private static double ageSeconds(ArchiveStatus.@Nullable Base base, InstantSource wall) {
    return base == null
        ? Double.NaN
        : Math.max(0, wall.millis() - base.createdMillis()) / MILLIS_PER_SECOND;
  }
}
