package io.tidemark.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Ordering and expiry of buffered IDs. */
final class IdBufferTest {
  private static final long AGE_MILLIS_MAX = 1_000;

  private final AtomicInteger warnings = new AtomicInteger();
  private long nanos;
  private long wallMillis;

  private final IdBuffer stock = stock(Runnable::run);

  private IdBuffer stock(Executor later) {
    return new IdBuffer(this::now, new Burst(later), AGE_MILLIS_MAX, warnings::incrementAndGet);
  }

  private Clocks.Moment now() {
    return new Clocks.Moment(nanos, wallMillis);
  }

  @Test
  void idsAreReturnedExactlyOnceAndInOrder() {
    assertNull(stock.take());
    stock.append(List.of("1", "2"), now());
    stock.append(List.of("3"), now());
    stock.refillAt(1);

    assertEquals("1", stock.take());
    assertEquals(0, warnings.get());
    assertEquals("2", stock.take());
    assertEquals("3", stock.take());
    assertEquals(1, warnings.get());
    assertNull(stock.take());
    assertEquals(3, stock.consumedCount());
  }

  @Test
  void idsThatAreTooOldByEitherClockAreDiscarded() {
    Clocks.Moment old = now();
    stock.append(List.of("1", "2"), old);
    nanos = TimeUnit.MILLISECONDS.toNanos(AGE_MILLIS_MAX);
    wallMillis = -5;
    assertEquals("1", stock.take());
    nanos++;
    assertNull(stock.take());

    stock.append(List.of("3", "4"), now());
    wallMillis += AGE_MILLIS_MAX + 1; // The machine slept.
    stock.append(List.of("5"), now());
    assertEquals("5", stock.take());
    assertEquals(3, stock.expiredCount());
  }

  @Test
  void aPauseDuringABurstLetsFewStaleIdsThroughAndNoneAfterTheBurst() {
    Queue<Runnable> later = new ArrayDeque<>();
    IdBuffer rushed = stock(later::add);
    rushed.append(Collections.nCopies(10 * Burst.IDS_MAX, "1"), now());
    rushed.take();
    nanos = TimeUnit.MILLISECONDS.toNanos(AGE_MILLIS_MAX + 1);
    int old = 0;
    while (rushed.take() != null) {
      old++;
    }
    assertTrue(old > 0 && old < Burst.IDS_MAX, () -> "unexpected: " + rushed.expiredCount());

    rushed.append(List.of("2", "3"), now());
    assertEquals("2", rushed.take());
    nanos *= 3;
    later.remove().run();
    assertNull(rushed.take());
    assertEquals(0, later.size());
  }
}
