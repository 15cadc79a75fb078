package io.tidemark.node.schedule;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * The pause between two checks of a long poll. It grows with the number of waiting requests, so
 * that together they use a bounded share of the CPU. Thread-safe.
 */
public final class PollPause {
  /** At most 5,000 checks a second. */
  private static final long NANOS_PER_WAITER = 200_000;

  private final long nanosMin;
  private final AtomicInteger waiters = new AtomicInteger();

  /** Creates an instance with the pause that applies while few requests wait. */
  public PollPause(Duration shortest) {
    this.nanosMin = shortest.toNanos();
  }

  /** Pauses the current thread, at most for the given time or until it is interrupted. */
  public void park(long nanosMax) {
    long nanos = Math.max(nanosMin, waiters.incrementAndGet() * NANOS_PER_WAITER);
    LockSupport.parkNanos(Math.min(nanos, nanosMax));
    waiters.decrementAndGet();
  }
}
