package io.tidemark.snapshot;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class ProgressReporterTest {

  private final List<String> lines = new CopyOnWriteArrayList<>();

  @Test
  void aSlowStepIsReportedWithWhatIsKnownOfItsSize() {
    try (ProgressReporter progress = ProgressReporter.start(Duration.ofMillis(5), lines::add)) {
      progress.begin("waiting", Progress.UNKNOWN);
      await().until(() -> lines.contains("waiting"));
      progress.advance(3 << 20);
      await().until(() -> lines.contains("waiting: 3 MiB"));
      progress.begin("loading", 8L << 30);
      progress.advance(2L << 30);
      await().until(() -> lines.contains("loading: 25% of 8192 MiB"));
    }
  }

  @Test
  void aQuickOperationPrintsNothing() {
    try (ProgressReporter progress = ProgressReporter.start(Duration.ofDays(1), lines::add)) {
      progress.begin("loading", 1);
    }
    assertEquals(List.of(), lines);
  }
}
