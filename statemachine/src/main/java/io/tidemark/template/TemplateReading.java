package io.tidemark.template;

import io.tidemark.period.Period;
import io.tidemark.period.Recurrence;
import io.tidemark.period.Reset;
import io.tidemark.period.YearStart;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Splits a string into a template's tokens, which is unambiguous, and parses each. An instance
 * parses one string and is not thread-safe.
 */
final class TemplateReading {

  /** Weekdays and leap years repeat after this many years. */
  private static final int CALENDAR_CYCLE_YEARS = 28;

  private final List<Token> tokens;
  private final String id;
  private final Map<DateField, Integer> fields = new EnumMap<>(DateField.class);
  private long number = -1;
  private PrintedId.Check check = PrintedId.Check.ABSENT;
  private Optional<String> node = Optional.empty();
  private Optional<String> series = Optional.empty();
  private OptionalLong epoch = OptionalLong.empty();

  private TemplateReading(List<Token> tokens, String id) {
    this.tokens = tokens;
    this.id = id;
  }

  static Optional<PrintedId> read(List<Token> tokens, TemplateDates dates, String id) {
    TemplateReading reading = new TemplateReading(tokens, id);
    return reading.divide() ? reading.result(dates) : Optional.empty();
  }

  /**
   * Scans from the left up to the first token whose end is ambiguous, then from the right back to
   * it.
   */
  private boolean divide() {
    int middle = UniquenessProof.firstOpenFromLeft(tokens);
    int begin = 0;
    for (int i = 0; i < middle; i++) {
      int end = endFrom(tokens.get(i), begin);
      if (end < 0 || !take(tokens.get(i), begin, end)) {
        return false;
      }
      begin = end;
    }
    int end = id.length();
    for (int i = tokens.size() - 1; i > middle; i--) {
      int start = beginBefore(tokens.get(i), begin, end);
      if (start < 0 || !take(tokens.get(i), start, end)) {
        return false;
      }
      end = start;
    }
    return take(tokens.get(middle), begin, end);
  }

  private int endFrom(Token token, int begin) {
    int end = begin + token.widthMin();
    if (!token.isFixedWidth()) {
      end = begin;
      while (end < id.length() && token.alphabet().contains(id.charAt(end))) {
        end++;
      }
    }
    return end <= id.length() ? end : -1;
  }

  private int beginBefore(Token token, int from, int end) {
    int begin = end - token.widthMin();
    if (!token.isFixedWidth()) {
      begin = end;
      while (begin > from && token.alphabet().contains(id.charAt(begin - 1))) {
        begin--;
      }
    }
    return begin >= from ? begin : -1;
  }

  /** Parses a substring; returns false if the token can't have printed it. */
  private boolean take(Token token, int begin, int end) {
    int width = end - begin;
    if (width < token.widthMin() || width > token.widthMax()) {
      return false;
    }
    String text = id.substring(begin, end);
    return switch (token) {
      case Token.Literal(String literal) -> text.equals(literal);
      case Token.Sequence(_, int widthMin, _, NumberBase base) ->
          (width == widthMin || base.digit(text.charAt(0)) != 0) && takeNumber(base, text);
      case Token.Opaque(_, _, NumberBase base) -> takeNumber(base, text);
      case Token.Date(_, DateField field, int widthMin) ->
          (width == widthMin || text.charAt(0) != '0') && takeField(field, text);
      case Token.Series _ -> {
        series = Optional.of(text);
        yield Template.isSeries(text);
      }
      case Token.Check(_, Checksum checksum) -> takeCheck(checksum, begin, text);
      case Token.Random(_, _, NumberBase base) -> base.parsesEach(text);
      case Token.Node _ -> {
        node = Optional.of(text);
        yield text.chars().allMatch(c -> token.alphabet().contains((char) c));
      }
      case Token.Epoch _ -> {
        epoch = NumberBase.BASE10.parse(text);
        yield epoch.isPresent();
      }
    };
  }

  private boolean takeNumber(NumberBase base, String text) {
    OptionalLong parsed = base.parse(text);
    parsed.ifPresent(found -> number = found);
    return parsed.isPresent();
  }

  private boolean takeField(DateField field, String text) {
    OptionalLong parsed = NumberBase.BASE10.parse(text);
    if (parsed.isEmpty()) {
      return false;
    }
    int found = (int) parsed.getAsLong();
    Integer before = fields.put(field, found);
    return before == null || before == found;
  }

  /** Accepts any digits. Wrong check digits are reported as invalid, not as a template mismatch. */
  private boolean takeCheck(Checksum checksum, int begin, String text) {
    boolean fits = checksum.within(id, begin).equals(text);
    check = fits ? PrintedId.Check.VALID : PrintedId.Check.INVALID;
    return NumberBase.BASE10.parsesEach(text);
  }

  private Optional<PrintedId> result(TemplateDates dates) {
    Recurrence recurrence = dates.recurrence();
    boolean resets = recurrence.reset() != Reset.NONE;
    if (!dates.printsDocumentDate()) {
      Period period = resets ? period(recurrence) : null;
      return resets && (period == null || !matches(period))
          ? Optional.empty()
          : Optional.of(printed(period, null));
    }
    try {
      LocalDateTime date = earliestDate(dates);
      if (date == null) {
        return Optional.empty();
      }
      Period period = resets ? recurrence.periodOf(date.toLocalDate(), date.getHour()) : null;
      return Optional.of(printed(period, date));
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // The hour does not exist, or the year is out of bounds.
    }
  }

  private PrintedId printed(@Nullable Period period, @Nullable LocalDateTime date) {
    return new PrintedId(
        Optional.ofNullable(period), number, check, node, epoch, series, Optional.ofNullable(date));
  }

  private boolean matches(Period period) {
    for (Map.Entry<DateField, Integer> field : fields.entrySet()) {
      if (field.getKey().of(period) != field.getValue()) {
        return false;
      }
    }
    return true;
  }

  /** Searches the day, month or period that the fields identify, or else all possible years. */
  private @Nullable LocalDateTime earliestDate(TemplateDates dates) {
    Recurrence unit = dates.unit();
    if (unit != null && unit.reset() != Reset.NONE) {
      Set<DateField> known = DateField.knownTo(unit);
      TemplateReading coarse = new TemplateReading(tokens, id);
      coarse.fields.putAll(fields);
      coarse.fields.keySet().retainAll(known);
      Period span = coarse.period(unit);
      return span == null ? null : search(dates, span.firstDay(), TemplateDates.lastDay(span));
    }
    for (DateField whole :
        List.of(DateField.YEAR, DateField.WEEK_YEAR, DateField.FIRST_YEAR, DateField.LAST_YEAR)) {
      int year = year(whole);
      if (year >= 0) {
        int first = Math.max(Period.YEAR_MIN, whole == DateField.YEAR ? year : year - 1);
        return search(dates, LocalDate.of(first, 1, 1), LocalDate.of(year + 1, 12, 31));
      }
    }
    LocalDate first = LocalDate.of(Period.YEAR_MIN, 1, 1);
    return search(dates, first, first.plusYears(CALENDAR_CYCLE_YEARS));
  }

  private @Nullable LocalDateTime search(TemplateDates dates, LocalDate first, LocalDate last) {
    int hour = field(DateField.HOUR, 0);
    for (LocalDate day = first; !day.isAfter(last); day = day.plusDays(1)) {
      if (matches(dates.hourOf(day, hour))) {
        return day.atTime(hour, 0);
      }
    }
    return null;
  }

  private @Nullable Period period(Recurrence recurrence) {
    try {
      return recurrence.reset() == Reset.WEEKLY
          ? Period.ofWeek(recurrence, year(DateField.WEEK_YEAR), field(DateField.WEEK, 0))
          : recurrence.periodOf(day(recurrence), field(DateField.HOUR, 0));
    } catch (DateTimeException | IllegalArgumentException e) {
      return null; // The date does not exist.
    }
  }

  /** Returns a day in the period. Missing fields default to those of its first day. */
  private LocalDate day(Recurrence recurrence) {
    int calendarYear = year(DateField.YEAR);
    if (fields.containsKey(DateField.DAY_OF_YEAR) && calendarYear >= 0) {
      return LocalDate.ofYearDay(calendarYear, field(DateField.DAY_OF_YEAR, 1));
    }
    int month = field(DateField.MONTH, 0);
    int day = field(DateField.DAY, 1);
    if (month > 0 && calendarYear >= 0) {
      return LocalDate.of(calendarYear, month, day);
    }
    YearStart yearStart = recurrence.yearStart();
    int firstYear = firstYear(yearStart, calendarYear);
    if (month == 0) {
      return yearStart.quarter(firstYear, field(DateField.QUARTER, 1));
    }
    boolean inFirstYear =
        month > yearStart.month() || (month == yearStart.month() && day >= yearStart.day());
    return LocalDate.of(inFirstYear ? firstYear : firstYear + 1, month, day);
  }

  /** Returns the calendar year in which the fiscal year begins, from whichever field is present. */
  private int firstYear(YearStart yearStart, int calendarYear) {
    int first = year(DateField.FIRST_YEAR);
    int last = year(DateField.LAST_YEAR);
    if (first >= 0) {
      return first;
    }
    return last < 0 ? calendarYear : yearStart.isJanuary1() ? last : last - 1;
  }

  /** Returns a year from its four-digit or two-digit field; -1 if neither is printed. */
  private int year(DateField whole) {
    if (fields.containsKey(whole)) {
      return field(whole, 0);
    }
    for (Map.Entry<DateField, Integer> found : fields.entrySet()) {
      if (found.getKey().whole() == whole) {
        return DateField.CENTURY + found.getValue();
      }
    }
    return -1;
  }

  private int field(DateField field, int otherwise) {
    return fields.getOrDefault(field, otherwise);
  }
}
