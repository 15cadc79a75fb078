package io.tidemark.period;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.temporal.TemporalAdjusters;

/**
 * How often a number line resets, and on which day its fiscal year begins.
 *
 * @param yearStart where years and quarters begin
 */
public record Recurrence(Reset reset, YearStart yearStart) {

  /** Returns the recurrence for years that begin on January 1. */
  public static Recurrence of(Reset reset) {
    return new Recurrence(reset, YearStart.JANUARY_1);
  }

  /**
   * Returns the period that contains the given local date and hour.
   *
   * @param hour 0 to 23
   * @throws IllegalStateException for {@link Reset#NONE}, which has no periods
   * @throws IllegalArgumentException outside of the years {@value Period#YEAR_MIN} to {@value
   *     Period#YEAR_MAX}
   */
  public Period periodOf(LocalDate date, int hour) {
    return switch (reset) {
      case NONE -> throw new IllegalStateException("a line that never resets has no periods");
      case HOURLY -> new Period(this, date, hour);
      case DAILY -> new Period(this, date, 0);
      case WEEKLY ->
          new Period(this, date.with(TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY)), 0);
      case MONTHLY -> new Period(this, date.withDayOfMonth(1), 0);
      case QUARTERLY -> new Period(this, yearStart.quarterOf(date), 0);
      case YEARLY -> new Period(this, yearStart.yearOf(date), 0);
    };
  }

  /** Returns the text used in messages, such as {@code yearly} or {@code yearly from 04-01}. */
  @Override
  public String toString() {
    return yearStart.isJanuary1() ? reset.word() : "%s from %s".formatted(reset.word(), yearStart);
  }
}
