package io.tidemark.replica;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A signal for one thread that is kept until the thread waits for it. Many signals count as one.
 * Safe for use by many threads.
 */
final class Wakeup {
  private final BlockingQueue<Boolean> kept = new ArrayBlockingQueue<>(1);

  void signal() {
    var _ = kept.offer(true);
  }

  /** Takes the signal; returns false if none came in time. */
  boolean await(long nanosMax) throws InterruptedException {
    return kept.poll(nanosMax, TimeUnit.NANOSECONDS) != null;
  }
}
