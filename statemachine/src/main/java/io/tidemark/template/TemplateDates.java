package io.tidemark.template;

import io.tidemark.period.Period;
import io.tidemark.period.Recurrence;
import io.tidemark.period.Reset;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The date fields of a template, and how they relate to the periods of its line. A field that is
 * constant within a period is printed from the period, and any other from the document's date.
 */
final class TemplateDates {

  private final Recurrence recurrence;
  private final Set<DateField> fields = EnumSet.noneOf(DateField.class);
  private final Set<DateField> constant;
  private final boolean printsDocumentDate;
  private final @Nullable Recurrence unit;

  TemplateDates(List<Token> tokens, Recurrence recurrence) {
    for (Token token : tokens) {
      if (token instanceof Token.Date date) {
        fields.add(date.field());
      }
    }
    this.recurrence = recurrence;
    this.constant = DateField.knownTo(recurrence);
    this.printsDocumentDate = !constant.containsAll(fields);
    this.unit = printsDocumentDate ? finestUnit() : identifies(recurrence) ? recurrence : null;
  }

  Recurrence recurrence() {
    return recurrence;
  }

  /**
   * Returns a unit of the calendar that the fields identify and that never spans two periods. It is
   * null if the fields don't determine the period.
   */
  @Nullable Recurrence unit() {
    return unit;
  }

  boolean printsDocumentDate() {
    return printsDocumentDate;
  }

  boolean has(DateField field) {
    return fields.contains(field);
  }

  boolean isConstant(DateField field) {
    return constant.contains(field);
  }

  /** Returns whether the two-digit years are unambiguous on every day of the period. */
  boolean prints(Period period) {
    for (DateField field : fields) {
      if (field.isOfCentury()
          && !(field.isWithinCentury(period)
              && (isConstant(field) || field.isWithinCentury(hourOf(lastDay(period), 0))))) {
        return false;
      }
    }
    return true;
  }

  boolean printsSame(LocalDateTime a, LocalDateTime b) {
    if (!isSupported(a) || !isSupported(b)) {
      return fields.isEmpty() || a.equals(b);
    }
    Period first = hourOf(a.toLocalDate(), a.getHour());
    Period second = hourOf(b.toLocalDate(), b.getHour());
    return fields.stream().allMatch(field -> field.of(first) == field.of(second));
  }

  /** Returns an hour as a period, in which every field has a value. */
  Period hourOf(LocalDate day, int hour) {
    return new Period(new Recurrence(Reset.HOURLY, recurrence.yearStart()), day, hour);
  }

  static LocalDate lastDay(Period period) {
    LocalDate first = period.firstDay();
    return switch (period.reset()) {
      case NONE, HOURLY, DAILY -> first;
      case WEEKLY -> first.plusDays(6);
      case MONTHLY -> first.plusMonths(1).minusDays(1);
      case QUARTERLY -> first.plusMonths(3).minusDays(1);
      case YEARLY -> first.plusYears(1).minusDays(1);
    };
  }

  private static boolean isSupported(LocalDateTime date) {
    return date.getYear() >= Period.YEAR_MIN && date.getYear() <= Period.YEAR_MAX;
  }

  private @Nullable Recurrence finestUnit() {
    Reset reset = recurrence.reset();
    List<Reset> nested = new ArrayList<>(List.of(Reset.DAILY));
    boolean ofWholeMonths =
        (reset == Reset.QUARTERLY || reset == Reset.YEARLY) && recurrence.yearStart().day() == 1;
    if (ofWholeMonths || reset == Reset.NONE) {
      nested.add(Reset.MONTHLY);
    }
    nested.add(reset);
    return nested.stream()
        .map(candidate -> new Recurrence(candidate, recurrence.yearStart()))
        .filter(this::identifies)
        .findFirst()
        .orElse(null);
  }

  private boolean identifies(Recurrence candidate) {
    Set<DateField> known = DateField.knownTo(candidate);
    known.retainAll(fields);
    return DateField.determine(candidate.reset(), known);
  }
}
