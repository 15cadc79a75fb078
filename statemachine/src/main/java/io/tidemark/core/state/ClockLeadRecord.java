package io.tidemark.core.state;

import java.time.Duration;

/**
 * The last report of a voter whose clock is more than {@link #JUMP_MILLIS_MAX} ahead of replicated
 * time. It tells a jump of that clock from an outage.
 *
 * @param clockMillis the voter's wall clock
 * @param expectedMillis what that clock would show if it had followed elapsed time
 * @param inheritedMillis the part of the lead that earlier processes of the voter reported. The
 *     current one started with the wrong clock, so it can't see that part
 */
public record ClockLeadRecord(long clockMillis, long expectedMillis, long inheritedMillis) {

  /** How far replicated time follows clocks that jump, unless an operator has set a limit. */
  public static final long JUMP_MILLIS_MAX = Duration.ofHours(1).toMillis();

  /** Exceeds the difference of any two valid clocks, and keeps the sums from overflowing. */
  private static final long LEAD_MILLIS_MAX = 1L << 48;

  /** Returns the record of a voter that had none. */
  static ClockLeadRecord of(long clockMillis, long leadMillis) {
    return new ClockLeadRecord(
        clockMillis, clockMillis - Math.clamp(leadMillis, -LEAD_MILLIS_MAX, LEAD_MILLIS_MAX), 0);
  }

  /**
   * Returns the record after the voter's next report. A restart doesn't end a lead: the new process
   * continues from the expected time of the old one.
   */
  ClockLeadRecord followedBy(ClockLeadRecord report, boolean restarted) {
    long inherited = inheritedMillis;
    if (restarted && clockMillis - expectedMillis > JUMP_MILLIS_MAX) {
      inherited = Math.max(inherited, report.expectedMillis - expectedMillis);
    }
    return inherited == 0
        ? report
        : new ClockLeadRecord(
            report.clockMillis,
            Math.max(expectedMillis, report.expectedMillis - inherited),
            inherited);
  }
}
