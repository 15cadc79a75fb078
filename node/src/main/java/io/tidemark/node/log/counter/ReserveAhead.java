package io.tidemark.node.log.counter;

import static java.util.concurrent.TimeUnit.SECONDS;

/**
 * Decides how many values the leader reserves for a busy line beyond those that requests wait for.
 * They are skipped if the leader changes or anything else moves the mark. Not thread-safe.
 */
final class ReserveAhead {

  /** Fewer recent requests than this are no measure of the demand. */
  private static final double REQUESTS_MIN = 24;

  private static final double REQUEST_MEMORY_NANOS = SECONDS.toNanos(4);

  /** How much demand a busy line gets. */
  private static final double VALUE_MEMORY_NANOS = SECONDS.toNanos(1);

  /**
   * After a move of the mark, a line gets the demand of an eighth of the time since. So however
   * often that happens, it skips at most an eighth as many values as it issues.
   */
  private static final long RECOVERY_NANOS = SECONDS.toNanos(8);

  private static final long JUST_MOVED_NANOS = SECONDS.toNanos(1);
  private static final long SHARE_OF_REST = 16;
  private static final long LAST_VALUES = 1_000;

  private long lastNanos;
  private long movedNanos;

  /** Sums that decay exponentially. */
  private double requests;

  private double values;

  ReserveAhead(long nowNanos) {
    this.lastNanos = nowNanos;
    this.movedNanos = nowNanos - RECOVERY_NANOS;
  }

  void requested(long count, long nowNanos) {
    long elapsed = nowNanos - lastNanos;
    lastNanos = nowNanos;
    requests = requests * Math.exp(-elapsed / REQUEST_MEMORY_NANOS) + 1;
    values = values * Math.exp(-elapsed / VALUE_MEMORY_NANOS) + count;
  }

  /** Records that something else moves the mark, which is likely to happen again. */
  void markMoved(long nowNanos) {
    movedNanos = nowNanos;
  }

  boolean hasJustMoved(long nowNanos) {
    return nowNanos - movedNanos < JUST_MOVED_NANOS;
  }

  /** Returns whether nobody has asked for a while. */
  boolean isIdle(long nowNanos) {
    return nowNanos - lastNanos > 2 * REQUEST_MEMORY_NANOS;
  }

  /**
   * @param left how many values the line has after those that requests wait for
   */
  long count(long left, long nowNanos) {
    if (requests < REQUESTS_MIN) {
      return 0;
    }
    double share = Math.min(1, (double) (nowNanos - movedNanos) / RECOVERY_NANOS);
    return Math.clamp(
        Math.min(left / SHARE_OF_REST, left - LAST_VALUES), 0, (long) (share * values));
  }
}
