package io.tidemark.importer.document;

import io.tidemark.http.api.file.SuggestedOption;
import io.tidemark.importer.table.TableRow;
import io.tidemark.period.Period;
import io.tidemark.period.Reset;
import io.tidemark.template.PrintedId;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.MonthDay;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the year of a date that has only a day and a month. */
final class MissingYears {

  private static final Pattern COMPACT_DATE = Pattern.compile("20\\d\\d[01]\\d{3}");
  private static final Pattern YEAR = Pattern.compile("(?<!\\d)20\\d\\d(?!\\d)");

  /** A year in the fixed text or the series of an ID, which the counter follows. */
  private static final Pattern YEAR_IN_ID = Pattern.compile(YEAR + "(?=\\D+\\d)");

  private final @Nullable Integer stated;
  private final IdFormat ids;
  private final Optional<String> titleYear;

  /** A batch of bookings states its first and last day above the header. Ascending. */
  private final List<LocalDate> batchDays;

  MissingYears(List<TableRow> titles, @Nullable Integer stated, IdFormat ids) {
    List<String> cells = titles.stream().flatMap(row -> row.filled().stream()).toList();
    this.stated = stated;
    this.ids = ids;
    this.titleYear =
        cells.stream().map(YEAR::matcher).filter(Matcher::find).map(Matcher::group).findFirst();
    this.batchDays =
        cells.stream()
            .filter(COMPACT_DATE.asMatchPredicate())
            .flatMap(cell -> DateText.meanings(cell).values().stream())
            .distinct()
            .map(LocalDate::parse)
            .sorted()
            .toList();
  }

  /** Returns the year, or null if neither the user, the file nor the ID gives one. */
  @Nullable Integer of(MonthDay day, String id) {
    if (stated != null) {
      return stated;
    }
    if (batchDays.size() > 1) {
      int year = firstYearFrom(batchDays.getFirst(), day);
      if (!day.atYear(year).isAfter(batchDays.getLast())
          && day.atYear(year + 1).isAfter(batchDays.getLast())) {
        return year;
      }
    }
    PrintedId printed = ids.read(id).orElse(null);
    if (printed != null && printed.period().isPresent()) {
      Period period = printed.period().get();
      // A document may be dated shortly before or after a short period.
      return firstYearFrom(
          period.firstDay().minusMonths(period.reset() == Reset.YEARLY ? 0 : 5), day);
    }
    Matcher year = YEAR_IN_ID.matcher(id);
    if (year.find()) {
      return Integer.valueOf(year.group());
    }
    // An ID that prints no year has its earliest date in the last century.
    return printed == null
        ? null
        : printed.date().map(LocalDateTime::getYear).filter(each -> each > 2000).orElse(null);
  }

  SuggestedOption remedy() {
    return titleYear
        .map(year -> SuggestedOption.of("year", year, "assumes the year in the file's title"))
        .orElseGet(() ->
            SuggestedOption.of(
                "column", "date=", "leaves the dates unknown; to keep them, pass --year instead"));
  }

  private static int firstYearFrom(LocalDate first, MonthDay day) {
    return first.getYear() + (day.isBefore(MonthDay.from(first)) ? 1 : 0);
  }
}
