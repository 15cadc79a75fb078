package io.tidemark.node.cluster.leadership;

/**
 * The pause between attempts to give up leadership: 30 s, doubling to ten minutes. Not thread-safe.
 */
final class AttemptPause {

  private static final long MILLIS_MIN = 30_000;
  private static final long MILLIS_MAX = 600_000;

  private long pauseMillis;
  private long endMillis;

  /** Returns whether an attempt is allowed now, and if so begins the next pause. */
  boolean tryAttempt(long nowMillis) {
    if (nowMillis < endMillis) {
      return false;
    }
    boolean repeated = nowMillis - endMillis < MILLIS_MAX;
    pauseMillis = repeated ? Math.clamp(2 * pauseMillis, MILLIS_MIN, MILLIS_MAX) : MILLIS_MIN;
    endMillis = nowMillis + pauseMillis;
    return true;
  }

  void reset() {
    pauseMillis = 0;
    endMillis = 0;
  }
}
