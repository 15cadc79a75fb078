package io.tidemark.node.meter;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class DiskReadingTest {

  @Test
  void aHungReadGivesNoValueAndIsNotRepeatedUntilItEnds() {
    CompletableFuture<Double> disk = new CompletableFuture<>();
    AtomicInteger reads = new AtomicInteger();
    DiskReading reading =
        new DiskReading(
            () -> {
              reads.incrementAndGet();
              return disk.join();
            });

    assertEquals(Double.NaN, reading.get());
    assertEquals(Double.NaN, reading.get());
    assertTrue(reads.get() <= 1);

    disk.complete(7.0);
    await().until(() -> reading.get() == 7);
  }
}
