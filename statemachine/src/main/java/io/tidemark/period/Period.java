package io.tidemark.period;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.IsoFields;
import java.util.Optional;

/**
 * One period of a local calendar, identified by its label. Its position in absolute time depends on
 * the zone, by at most {@link #OFFSET_MILLIS_MAX}.
 *
 * <ol>
 *   <li>Different periods of one reset have different labels, and labels sort chronologically.
 *   <li>Parsing a label returns the period that it was formatted from.
 * </ol>
 *
 * @param firstDay the day that it begins on
 * @param hour the hour that it begins with; 0 unless the reset is hourly
 */
public record Period(Recurrence recurrence, LocalDate firstDay, int hour) {

  /** The first year of a label. */
  public static final int YEAR_MIN = 1970;

  /** The last year of a label: all have four digits. */
  public static final int YEAR_MAX = 9999;

  /** The largest offset from UTC ({@code java.time.ZoneOffset}). */
  public static final long OFFSET_MILLIS_MAX = 18 * 3_600_000L;

  private static final long HOUR_MILLIS = 3_600_000;
  private static final long DAY_MILLIS = 24 * HOUR_MILLIS;

  /**
   * @throws IllegalArgumentException if no period of the reset begins there, or its year is out of
   *     bounds
   */
  public Period {
    boolean begins =
        switch (recurrence.reset()) {
          case NONE -> false;
          case HOURLY -> hour >= 0 && hour <= 23;
          case DAILY -> hour == 0;
          case WEEKLY -> hour == 0 && firstDay.getDayOfWeek() == DayOfWeek.MONDAY;
          case MONTHLY -> hour == 0 && firstDay.getDayOfMonth() == 1;
          case QUARTERLY ->
              hour == 0 && firstDay.equals(recurrence.yearStart().quarterOf(firstDay));
          case YEARLY -> hour == 0 && firstDay.equals(recurrence.yearStart().yearOf(firstDay));
        };
    if (!begins || firstDay.getYear() < YEAR_MIN || firstDay.getYear() > YEAR_MAX) {
      throw new IllegalArgumentException(
          "no %s period begins on %s at hour %d".formatted(recurrence, firstDay, hour));
    }
  }

  /** Parses a label; returns empty if it names no period of this recurrence. */
  public static Optional<Period> parse(Recurrence recurrence, String label) {
    try {
      return parseForm(recurrence, label).filter(found -> found.label().equals(label));
    } catch (DateTimeException | IllegalArgumentException e) {
      return Optional.empty(); // For example month 13, week 54, or a year out of bounds.
    }
  }

  private static Optional<Period> parseForm(Recurrence recurrence, String label) {
    Reset reset = recurrence.reset();
    if (reset == Reset.NONE || !matches(label, form(recurrence))) {
      return Optional.empty();
    }
    if (reset == Reset.WEEKLY) {
      return Optional.of(ofWeek(recurrence, year(label), number(label, 6, 8)));
    }
    LocalDate begin =
        switch (reset) {
          case HOURLY, DAILY -> day(label);
          case MONTHLY -> LocalDate.of(year(label), number(label, 5, 7), 1);
          case QUARTERLY ->
              recurrence
                  .yearStart()
                  .quarter(year(label), number(label, label.length() - 1, label.length()));
          case NONE, WEEKLY, YEARLY -> recurrence.yearStart().in(year(label));
        };
    return Optional.of(
        new Period(recurrence, begin, reset == Reset.HOURLY ? number(label, 11, 13) : 0));
  }

  /** Returns the pattern of the labels, in which 0 matches any digit. */
  private static String form(Recurrence recurrence) {
    boolean calendar = recurrence.yearStart().isJanuary1();
    return switch (recurrence.reset()) {
      case NONE -> "";
      case HOURLY -> "0000-00-00T00";
      case DAILY -> "0000-00-00";
      case WEEKLY -> "0000-W00";
      case MONTHLY -> "0000-00";
      case QUARTERLY -> calendar ? "0000-Q0" : "0000-00-Q0";
      case YEARLY -> calendar ? "0000" : "0000-00";
    };
  }

  /**
   * Returns the period of an ISO week.
   *
   * @param recurrence a weekly one
   * @throws IllegalArgumentException if the year has no such week
   */
  public static Period ofWeek(Recurrence recurrence, int weekYear, int week) {
    Period period = new Period(recurrence, Reset.monday(weekYear, week), 0);
    if (period.weekYear() != weekYear) {
      throw new IllegalArgumentException("year %d has no week %d".formatted(weekYear, week));
    }
    return period;
  }

  public Reset reset() {
    return recurrence.reset();
  }

  /**
   * Returns the label, such as {@code 2026-11-22T15}, {@code 2026-W47}, {@code 2026-Q4} or {@code
   * 2026}. A fiscal year that does not begin on January 1 is written as {@code 2026-27}.
   */
  public String label() {
    StringBuilder label = new StringBuilder(13);
    switch (reset()) {
      case NONE -> throw new IllegalStateException("unreachable: checked when made");
      case HOURLY -> append(appendDay(label).append('T'), hour, 2);
      case DAILY -> appendDay(label);
      case WEEKLY -> append(append(label, weekYear(), 4).append("-W"), week(), 2);
      case MONTHLY ->
          append(append(label, firstDay.getYear(), 4).append('-'), firstDay.getMonthValue(), 2);
      case QUARTERLY -> appendYear(label).append("-Q").append(quarter());
      case YEARLY -> appendYear(label);
    }
    return label.toString();
  }

  /** Returns the ISO week-based year. */
  public int weekYear() {
    return firstDay.get(IsoFields.WEEK_BASED_YEAR);
  }

  /** Returns the ISO week number, 1 to 53. */
  public int week() {
    return firstDay.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR);
  }

  /** Returns the calendar year in which the period's fiscal year begins. */
  public int firstYear() {
    return recurrence.yearStart().yearOf(firstDay).getYear();
  }

  /** Returns the calendar year in which the period's fiscal year ends. */
  public int lastYear() {
    return recurrence.yearStart().isJanuary1() ? firstYear() : firstYear() + 1;
  }

  /** Returns the quarter of the fiscal year, 1 to 4. */
  public int quarter() {
    return recurrence.yearStart().quarterNumberOf(firstDay);
  }

  /**
   * Returns the following period.
   *
   * @throws IllegalArgumentException if this is the last supported period
   */
  public Period next() {
    return switch (reset()) {
      case NONE -> throw new IllegalStateException("unreachable: checked when made");
      case HOURLY ->
          hour == 23
              ? new Period(recurrence, firstDay.plusDays(1), 0)
              : new Period(recurrence, firstDay, hour + 1);
      case DAILY -> new Period(recurrence, firstDay.plusDays(1), 0);
      case WEEKLY -> new Period(recurrence, firstDay.plusWeeks(1), 0);
      case MONTHLY -> new Period(recurrence, firstDay.plusMonths(1), 0);
      case QUARTERLY -> new Period(recurrence, firstDay.plusMonths(3), 0);
      case YEARLY -> new Period(recurrence, firstDay.plusYears(1), 0);
    };
  }

  /** Returns the first local time after the period. Even the last supported period has one. */
  public LocalDateTime end() {
    return LocalDateTime.ofEpochSecond(endMillisInUtc() / 1_000, 0, ZoneOffset.UTC);
  }

  /** Returns whether the period could begin at this Unix time in some zone. */
  public boolean mayBeginAt(long millis) {
    return Math.abs(millis - beginMillisInUtc()) <= OFFSET_MILLIS_MAX;
  }

  /** Returns whether the period could end at this Unix time in some zone. */
  public boolean mayEndAt(long millis) {
    return Math.abs(millis - endMillisInUtc()) <= OFFSET_MILLIS_MAX;
  }

  /** Returns whether the period begins after this Unix time in every zone. */
  public boolean beginsAfter(long millis) {
    return beginMillisInUtc() - OFFSET_MILLIS_MAX > millis;
  }

  private long beginMillisInUtc() {
    return firstDay.toEpochDay() * DAY_MILLIS + hour * HOUR_MILLIS;
  }

  private long endMillisInUtc() {
    return switch (reset()) {
      case NONE -> throw new IllegalStateException("unreachable: checked when made");
      case HOURLY -> beginMillisInUtc() + HOUR_MILLIS;
      case DAILY -> beginMillisInUtc() + DAY_MILLIS;
      case WEEKLY -> beginMillisInUtc() + 7 * DAY_MILLIS;
      case MONTHLY -> firstDay.plusMonths(1).toEpochDay() * DAY_MILLIS;
      case QUARTERLY -> firstDay.plusMonths(3).toEpochDay() * DAY_MILLIS;
      case YEARLY -> firstDay.plusYears(1).toEpochDay() * DAY_MILLIS;
    };
  }

  private StringBuilder appendYear(StringBuilder label) {
    append(label, firstYear(), 4);
    return recurrence.yearStart().isJanuary1()
        ? label
        : append(label.append('-'), lastYear() % 100, 2);
  }

  private StringBuilder appendDay(StringBuilder label) {
    append(label, firstDay.getYear(), 4).append('-');
    append(label, firstDay.getMonthValue(), 2).append('-');
    return append(label, firstDay.getDayOfMonth(), 2);
  }

  private static StringBuilder append(StringBuilder text, int number, int digits) {
    for (int power = (int) Math.pow(10, digits - 1); power > 0; power /= 10) {
      text.append((char) ('0' + number / power % 10));
    }
    return text;
  }

  /** Returns whether the label matches the pattern, in which 0 matches any digit. */
  private static boolean matches(String label, String model) {
    if (label.length() != model.length()) {
      return false;
    }
    for (int i = 0; i < model.length(); i++) {
      char found = label.charAt(i);
      boolean fits =
          model.charAt(i) == '0' ? found >= '0' && found <= '9' : found == model.charAt(i);
      if (!fits) {
        return false;
      }
    }
    return true;
  }

  private static LocalDate day(String label) {
    return LocalDate.of(year(label), number(label, 5, 7), number(label, 8, 10));
  }

  private static int year(String label) {
    return number(label, 0, 4);
  }

  private static int number(String label, int from, int to) {
    return Integer.parseInt(label, from, to, 10);
  }
}
