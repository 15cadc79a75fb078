package io.tidemark.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Lets one clock read cover many IDs during a burst, because reading the clocks is far slower than
 * taking an ID.
 *
 * <p>A burst ends automatically after a few milliseconds, so an application that was idle reads the
 * clocks first. A process that is suspended during a burst may take up to {@link #IDS_MAX} IDs
 * without an age check when it resumes.
 */
final class Burst {
  /** The maximum number of IDs that one clock read covers. */
  static final int IDS_MAX = 256;

  private static final long MILLIS_MAX = 5;

  /** Two clock reads within this interval start a burst. */
  private static final long PAUSE_NANOS_MAX = TimeUnit.MICROSECONDS.toNanos(20);

  private static final long NONE = 0;

  private final Executor later;

  /**
   * The first position that needs a new clock read. The thread that starts a burst schedules its
   * end.
   */
  private final AtomicLong end = new AtomicLong(NONE);

  private volatile long lastReadNanos;

  /**
   * @param later runs a task after a short delay
   */
  Burst(Executor later) {
    this.later = later;
  }

  static Burst withTimeout() {
    return new Burst(
        CompletableFuture.delayedExecutor(MILLIS_MAX, TimeUnit.MILLISECONDS, Runnable::run));
  }

  /** Returns whether an earlier clock read covers the ID at this position. */
  boolean covers(long position) {
    return position < end.get();
  }

  /** Records a clock read. During a burst, it covers the positions before {@code endOfSame}. */
  void recordClockRead(long nanos, long endOfSame) {
    boolean quick = nanos - lastReadNanos < PAUSE_NANOS_MAX;
    lastReadNanos = nanos;
    long before = end.get();
    if (before != NONE) {
      end.compareAndSet(before, endOfSame);
    } else if (quick && end.compareAndSet(NONE, endOfSame)) {
      later.execute(this::end);
    }
  }

  void end() {
    end.set(NONE);
  }
}
