package io.tidemark.template;

import io.tidemark.period.Period;
import io.tidemark.period.Recurrence;
import io.tidemark.period.Reset;
import io.tidemark.period.YearStart;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * A date field that a template can print. Only numeric fields are supported. They use the pattern
 * letters of {@code java.time} where it has them.
 */
enum DateField {
  YEAR(4, "yyyy", "uuuu"),
  QUARTER(1, "Q"),
  MONTH(2, "MM"),
  DAY(2, "dd"),
  DAY_OF_YEAR(3, "DDD"),
  /** The year that the ISO week belongs to. */
  WEEK_YEAR(4, "YYYY"),
  /** The ISO week. */
  WEEK(2, "ww"),
  HOUR(2, "HH"),
  /** The calendar year in which the rule's year begins. */
  FIRST_YEAR(4, "FFFF"),
  /** The calendar year in which the rule's year ends. */
  LAST_YEAR(4, "ffff"),
  YEAR_OF_CENTURY(2, "yy", "uu"),
  WEEK_YEAR_OF_CENTURY(2, "YY"),
  FIRST_YEAR_OF_CENTURY(2, "FF"),
  LAST_YEAR_OF_CENTURY(2, "ff");

  /** The base year of two-digit years. */
  static final int CENTURY = 2000;

  private static final int CENTURY_YEARS = 100;

  private final int width;
  private final String pattern;

  /** An alternative pattern; equal to {@link #pattern} if there is none. */
  private final String alias;

  DateField(int width, String pattern) {
    this(width, pattern, pattern);
  }

  DateField(int width, String pattern, String alias) {
    this.width = width;
    this.pattern = pattern;
    this.alias = alias;
  }

  static Optional<DateField> of(String pattern) {
    return Arrays.stream(values())
        .filter(field -> field.pattern.equals(pattern) || field.alias.equals(pattern))
        .findFirst();
  }

  int width() {
    return width;
  }

  /** Returns the field's value in a period that has the field. */
  int of(Period period) {
    return switch (this) {
      case YEAR -> period.firstDay().getYear();
      case QUARTER -> period.quarter();
      case MONTH -> period.firstDay().getMonthValue();
      case DAY -> period.firstDay().getDayOfMonth();
      case DAY_OF_YEAR -> period.firstDay().getDayOfYear();
      case WEEK_YEAR -> period.weekYear();
      case WEEK -> period.week();
      case HOUR -> period.hour();
      case FIRST_YEAR -> period.firstYear();
      case LAST_YEAR -> period.lastYear();
      case YEAR_OF_CENTURY, WEEK_YEAR_OF_CENTURY, FIRST_YEAR_OF_CENTURY, LAST_YEAR_OF_CENTURY ->
          whole().of(period) % CENTURY_YEARS;
    };
  }

  /** Returns the four-digit field for a two-digit year, and otherwise this field. */
  DateField whole() {
    return switch (this) {
      case YEAR_OF_CENTURY -> YEAR;
      case WEEK_YEAR_OF_CENTURY -> WEEK_YEAR;
      case FIRST_YEAR_OF_CENTURY -> FIRST_YEAR;
      case LAST_YEAR_OF_CENTURY -> LAST_YEAR;
      default -> this;
    };
  }

  /** Returns whether this is a two-digit year. */
  boolean isOfCentury() {
    return whole() != this;
  }

  /** Returns whether it was added after the first version of templates. */
  boolean isExtendedSyntax() {
    return isOfCentury() || this == FIRST_YEAR || this == LAST_YEAR;
  }

  /** Returns whether two digits can represent the period's year. */
  boolean isWithinCentury(Period period) {
    int year = whole().of(period);
    return year >= CENTURY && year < CENTURY + CENTURY_YEARS;
  }

  /** Returns the fields that are constant within each period. */
  static Set<DateField> knownTo(Recurrence recurrence) {
    Set<DateField> known =
        switch (recurrence.reset()) {
          case NONE -> EnumSet.noneOf(DateField.class);
          case HOURLY -> EnumSet.allOf(DateField.class);
          case DAILY -> EnumSet.complementOf(EnumSet.of(HOUR));
          case WEEKLY -> EnumSet.of(WEEK_YEAR, WEEK);
          case MONTHLY -> EnumSet.of(YEAR, MONTH);
          case QUARTERLY -> EnumSet.of(QUARTER, FIRST_YEAR, LAST_YEAR);
          case YEARLY -> EnumSet.of(FIRST_YEAR, LAST_YEAR);
        };
    YearStart yearStart = recurrence.yearStart();
    if (recurrence.reset() == Reset.MONTHLY && yearStart.day() == 1) {
      known.addAll(EnumSet.of(QUARTER, FIRST_YEAR, LAST_YEAR));
    }
    if (known.contains(FIRST_YEAR) && yearStart.isJanuary1()) {
      known.add(YEAR);
    }
    Arrays.stream(values()).filter(field -> known.contains(field.whole())).forEach(known::add);
    return known;
  }

  /**
   * Returns whether the fields identify a period uniquely, assuming that two-digit years are
   * unambiguous.
   *
   * @param fields a subset of {@link #knownTo}
   */
  static boolean determine(Reset reset, Set<DateField> fields) {
    return switch (reset) {
      case NONE -> true;
      case HOURLY -> fields.contains(HOUR) && determine(Reset.DAILY, fields);
      case DAILY ->
          (has(YEAR, fields) && fields.contains(DAY_OF_YEAR))
              || (hasAnyYear(fields) && fields.containsAll(EnumSet.of(MONTH, DAY)));
      case WEEKLY -> has(WEEK_YEAR, fields) && fields.contains(WEEK);
      case MONTHLY -> hasAnyYear(fields) && fields.contains(MONTH);
      case QUARTERLY -> hasAnyYear(fields) && fields.contains(QUARTER);
      case YEARLY -> hasAnyYear(fields);
    };
  }

  private static boolean hasAnyYear(Set<DateField> fields) {
    return has(YEAR, fields) || has(FIRST_YEAR, fields) || has(LAST_YEAR, fields);
  }

  private static boolean has(DateField whole, Set<DateField> fields) {
    return fields.stream().anyMatch(field -> field.whole() == whole);
  }

  /** Returns a pattern that identifies the periods uniquely, for error messages. */
  static String example(Recurrence recurrence) {
    boolean calendar = recurrence.yearStart().isJanuary1();
    return switch (recurrence.reset()) {
      case NONE -> "";
      case HOURLY -> "{date:yyyyMMddHH}";
      case DAILY -> "{date:yyyyMMdd}";
      case WEEKLY -> "{date:YYYYww}";
      case MONTHLY -> "{date:yyyyMM}";
      case QUARTERLY -> calendar ? "{date:yyyy'Q'Q}" : "{date:FFFF-ff'Q'Q}";
      case YEARLY -> calendar ? "{date:yyyy}" : "{date:FFFF-ff}";
    };
  }
}
