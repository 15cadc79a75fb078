package io.tidemark.period;

import java.time.LocalDate;
import java.util.Locale;
import java.util.Optional;

/**
 * The first day of a fiscal year, such as April 1 for India's tax year. Quarters are counted from
 * it.
 *
 * @param day 1 to {@value #DAY_MAX}, so that every month has it
 */
public record YearStart(int month, int day) {

  /** The latest day of a month that a year can begin on. */
  public static final int DAY_MAX = 28;

  /** The start of the calendar year. */
  public static final YearStart JANUARY_1 = new YearStart(1, 1);

  private static final int MONTHS_OF_A_QUARTER = 3;

  /**
   * @throws IllegalArgumentException if not every year has the day
   */
  public YearStart {
    if (month < 1 || month > 12 || day < 1 || day > DAY_MAX) {
      throw new IllegalArgumentException(
          "no year can begin on day %d of month %d".formatted(day, month));
    }
  }

  /**
   * Parses a month and day such as {@code 04-06}; returns empty if that is not a valid year start.
   */
  public static Optional<YearStart> parse(String text) {
    if (!text.matches("[0-9]{2}-[0-9]{2}")) {
      return Optional.empty();
    }
    int month = Integer.parseInt(text, 0, 2, 10);
    int day = Integer.parseInt(text, 3, 5, 10);
    return month < 1 || month > 12 || day < 1 || day > DAY_MAX
        ? Optional.empty()
        : Optional.of(new YearStart(month, day));
  }

  public boolean isJanuary1() {
    return month == 1 && day == 1;
  }

  /** Returns the first day of the fiscal year that begins in the given calendar year. */
  LocalDate in(int calendarYear) {
    return LocalDate.of(calendarYear, month, day);
  }

  /** Returns the first day of the fiscal year that contains the date. */
  LocalDate yearOf(LocalDate date) {
    LocalDate begin = in(date.getYear());
    return date.isBefore(begin) ? begin.minusYears(1) : begin;
  }

  /** Returns the quarter that contains the date, 1 to 4. */
  int quarterNumberOf(LocalDate date) {
    LocalDate begin = yearOf(date);
    int months = 12 * (date.getYear() - begin.getYear()) + date.getMonthValue() - month;
    return (date.getDayOfMonth() < day ? months - 1 : months) / MONTHS_OF_A_QUARTER + 1;
  }

  /** Returns the first day of the quarter that contains the date. */
  LocalDate quarterOf(LocalDate date) {
    return quarter(yearOf(date).getYear(), quarterNumberOf(date));
  }

  /** Returns the first day of a quarter of the fiscal year that begins in {@code firstYear}. */
  public LocalDate quarter(int firstYear, int number) {
    return in(firstYear).plusMonths((long) MONTHS_OF_A_QUARTER * (number - 1));
  }

  /** Returns the month and day, such as {@code 04-06}. */
  @Override
  public String toString() {
    return String.format(Locale.ROOT, "%02d-%02d", month, day);
  }
}
