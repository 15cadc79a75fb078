package io.tidemark.node.service;

import java.time.Duration;

/**
 * The offset of a clock from other clocks, formatted for display.
 *
 * @param millis how far it is ahead; negative if it is behind
 */
public record ClockOffset(long millis) {

  /** The offset at which a clock is clearly wrong. */
  private static final long OFF_MILLIS = 60_000;

  /**
   * Returns whether the offset is so large that the machine's time synchronization needs fixing.
   */
  public boolean isOff() {
    return Math.abs(millis) >= OFF_MILLIS;
  }

  /** Returns the absolute offset, such as {@code 5 h 0 min} or {@code 3 ms}. */
  public String amount() {
    // Round, so that the text is stable while the clocks run at the same rate.
    Duration exact = Duration.ofMillis(Math.abs(millis));
    Duration byMinute = exact.plusSeconds(30);
    if (byMinute.toDays() > 0) {
      return "%d d %d h".formatted(byMinute.toDays(), byMinute.toHoursPart());
    }
    if (byMinute.toHours() > 0) {
      return "%d h %d min".formatted(byMinute.toHours(), byMinute.toMinutesPart());
    }
    Duration bySecond = exact.plusMillis(500);
    return exact.toMinutes() > 0
        ? "%d min %d s".formatted(bySecond.toMinutes(), bySecond.toSecondsPart())
        : "%d ms".formatted(exact.toMillis());
  }

  /** Returns a phrase such as {@code 5 h 0 min ahead of}. */
  @Override
  public String toString() {
    return amount() + (millis < 0 ? " behind" : " ahead of");
  }
}
