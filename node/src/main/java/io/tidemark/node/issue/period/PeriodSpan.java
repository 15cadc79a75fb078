package io.tidemark.node.issue.period;

import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.period.Period;
import org.jspecify.annotations.Nullable;

/**
 * A period and its time span.
 *
 * @param period null for the single, endless span of a line that never resets
 */
public record PeriodSpan(@Nullable Period period, TimeWindow window) {

  /** All time, for a line that never resets. */
  public static final PeriodSpan ENDLESS = new PeriodSpan(null, new TimeWindow(0, Long.MAX_VALUE));

  /** Returns the label that identifies the period's line. */
  public PeriodLabel label() {
    return period == null ? PeriodLabel.NONE : new PeriodLabel(period.label());
  }

  /** Returns the window in the form that commands carry. */
  public TimeWindow proposed() {
    return period == null ? TimeWindow.EMPTY : window;
  }

  public boolean contains(long millis) {
    return millis >= window.startMillis() && millis < window.endMillis();
  }
}
