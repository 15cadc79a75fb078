package io.tidemark.node.operate.meter;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.recovery.archive.HistoryStatus;
import io.tidemark.node.recovery.archive.admin.FakeArchiveControl;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ArchiveMetersTest {
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final FakeArchiveControl writer = new FakeArchiveControl();

  private List<Double> progress() {
    return values("lag.seconds", "lag.entries", "base.age.seconds");
  }

  private List<Double> values(String... names) {
    return Stream.of(names)
        .map(name -> registry.get("tidemark.archive." + name).gauge().value())
        .toList();
  }

  @Test
  void aDoubtAboutTheHistoryIsASuspectedRollback() {
    AtomicReference<HistoryStatus> history = new AtomicReference<>(HistoryStatus.UNKNOWN);
    ArchiveMeters.registerRollback(registry, history::get);
    assertEquals(0, registry.get("tidemark.rollback.suspected").gauge().value());
    history.set(new HistoryStatus(null, new HistoryStatus.Doubt("cause", "advice"), List.of()));
    assertEquals(1, registry.get("tidemark.rollback.suspected").gauge().value());
  }

  @Test
  void everyNodeReportsTheModeAndItsFailuresButOnlyTheWriterItsProgress() {
    ArchiveMeters.register(
        registry,
        FakeLog.newState()::read,
        writer,
        InstantSource.fixed(Instant.ofEpochSecond(100)));
    writer.lagMillis = 1_500;
    assertEquals(List.of(1.5, 2.0, 40.0), progress());

    assertEquals(List.of(1.0, 0.0, 0.0), values("configured", "unrestorable", "damaged"));
    writer.hasBase = false;
    writer.error = "a base is missing";
    writer.damage = writer.error;
    assertEquals(List.of(1.0, 1.0), values("unrestorable", "damaged"));

    writer.fault = FakeArchiveControl.UNTESTED;
    assertEquals(List.of(0.0), values("unwritable"));
    writer.fault = "permission denied";
    assertEquals(List.of(1.0), values("unwritable"));

    writer.writing = false;
    assertEquals(List.of(Double.NaN, Double.NaN, Double.NaN), progress());
    assertEquals(1, registry.get("tidemark.archive.mode").tag("mode", "off").gauge().value());
    assertEquals(0, registry.get("tidemark.archive.mode").tag("mode", "sync").gauge().value());
    assertEquals(3, registry.get("tidemark.archive.put.failures").functionCounter().count());
  }
}
