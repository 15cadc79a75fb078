package io.tidemark.replica.ratis;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A signal for one thread that stays set until the thread consumes it. Multiple signals coalesce
 * into one. Thread-safe.
 */
final class Wakeup {
  private final BlockingQueue<Boolean> kept = new ArrayBlockingQueue<>(1);

  void signal() {
    var _ = kept.offer(true);
  }

  /** Consumes the signal; returns false on timeout. */
  boolean await(long nanosMax) throws InterruptedException {
    return kept.poll(nanosMax, TimeUnit.NANOSECONDS) != null;
  }
}
