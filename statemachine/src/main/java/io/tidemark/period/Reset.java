package io.tidemark.period;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.temporal.TemporalAdjusters;
import java.util.Locale;

/** How often a number line resets. */
public enum Reset {
  /** The line never resets. */
  NONE,
  HOURLY,
  DAILY,
  /** On Mondays, following ISO 8601 weeks. */
  WEEKLY,
  MONTHLY,
  /** Every three months from the start of the fiscal year. */
  QUARTERLY,
  YEARLY;

  /** Returns the name used in the API and the CLI. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Calls {@link Recurrence#periodOf} for years that begin on January 1. */
  public Period periodOf(LocalDate date, int hour) {
    return Recurrence.of(this).periodOf(date, hour);
  }

  /** Returns the Monday of an ISO week. Weeks past the end of the year roll over into the next. */
  static LocalDate monday(int weekYear, int week) {
    // January 4 is always in the first week: ISO 8601.
    return LocalDate.of(weekYear, 1, 4)
        .with(TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY))
        .plusWeeks(week - 1L);
  }
}
