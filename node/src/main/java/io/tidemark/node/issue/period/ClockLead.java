package io.tidemark.node.issue.period;

/**
 * Decides whether a wall clock that is far ahead of replicated time is wrong. It may be right:
 * replicated time is old after an outage, or after a pause that the monotonic clock didn't count.
 *
 * <p>One reply doesn't settle that, because its entry may carry old clock readings or none. A lead
 * is confirmed if it persists while replicated time advances, or until the voters have had time to
 * report their clocks. Thread-safe.
 */
final class ClockLead {

  /** Cached readings from before a pause can advance replicated time by this much. */
  private static final long CACHED_MILLIS_MAX = 250;

  /** Voters whose reports are overdue send them within a second. */
  private static final long REPORTS_NANOS = 1_500_000_000;

  /** A smaller lead is overruled at once, so that a small step needs no quorum. */
  private static final long TOLERANCE_MILLIS = 20_000;

  private volatile long confirmedMillis;
  private long firstReplyMillis; // 0 until a reply arrives while the lead is in doubt.
  private long firstReplyNanos;

  boolean isInDoubt(long leadMillis) {
    return leadMillis - confirmedMillis > TOLERANCE_MILLIS;
  }

  /** Forgets a lead that has ended, so that the next one is checked again. */
  synchronized void update(long leadMillis) {
    confirmedMillis = Math.clamp(leadMillis, 0, confirmedMillis);
    if (!isInDoubt(leadMillis)) {
      firstReplyMillis = 0;
    }
  }

  /** Records the reply to a proposal that was sent while the lead was in doubt. */
  synchronized void replied(long leadMillis, long replicatedMillis, long nowNanos) {
    if (!isInDoubt(leadMillis)) {
      return;
    }
    if (firstReplyMillis == 0) {
      firstReplyMillis = replicatedMillis;
      firstReplyNanos = nowNanos;
    } else if (replicatedMillis - firstReplyMillis > CACHED_MILLIS_MAX
        || nowNanos - firstReplyNanos >= REPORTS_NANOS) {
      confirm(leadMillis);
    }
  }

  synchronized void confirm(long leadMillis) {
    confirmedMillis = Math.max(0, leadMillis);
    firstReplyMillis = 0;
  }
}
