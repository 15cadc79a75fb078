package io.tidemark.importer.document;

import io.tidemark.http.api.file.RowProblem;
import io.tidemark.http.api.file.SuggestedOption;
import io.tidemark.http.json.ApiNames;
import io.tidemark.importer.table.TableRow;
import java.io.IOException;
import java.time.LocalDate;
import java.time.MonthDay;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads all dates of a file in one order of day, month and year, and never guesses that order. */
final class DateColumn {

  /** Dates with dots, and day and month without a separator, conventionally begin with the day. */
  private static final Pattern DAY_FIRST =
      Pattern.compile("\\d\\d?\\. ?\\d\\d?(?:\\.|$)|\\d{3,4}$");

  private static final Pattern LOCAL_TIME = Pattern.compile("(.{1,40})[ T]\\d\\d?:\\d\\d[:.\\d]*");

  /** The cluster refuses earlier dates, so no confirmation helps. */
  private static final int RECORDED_YEAR_MIN = 1971;

  /** Most files have few distinct dates. */
  private static final int CACHED_DATES_MAX = 10_000;

  private final ChosenColumns columns;
  private final MissingYears years;
  private final FileFindings findings;
  private final FileOptions options;
  private final PlausibleDates plausible;
  private final DateEvidence otherEvidence;
  private final boolean isUtc;
  private final Set<DayMonthOrder> possible;
  private final Map<String, String> dates = new HashMap<>();
  private String evidence = "--date-format";
  private boolean hasSeenAllRows;
  private String latestText = "";
  private Map<DayMonthOrder, String> latestMeanings = Map.of();

  DateColumn(
      ChosenColumns columns,
      FileOptions options,
      IdFormat ids,
      PlausibleDates plausible,
      FileFindings findings) {
    this.options = options;
    this.plausible = plausible;
    this.otherEvidence = new DateEvidence(columns, plausible);
    this.columns = columns;
    this.years = new MissingYears(columns.header().titles(), options.year(), ids);
    this.findings = findings;
    this.isUtc = Headings.saysUtc(columns.heading(Column.DATE));
    this.possible =
        options.dateOrder() == null
            ? EnumSet.allOf(DayMonthOrder.class)
            : EnumSet.of(options.dateOrder());
  }

  /** Returns a row's date in the API's format; empty if it has none, or a problem. */
  String read(TableRow row, String id) throws IOException {
    String date = withYear(row, id);
    if (!date.isEmpty() && !options.allowsUnusualDates()) {
      LocalDate day = DateText.dayOf(date);
      if (day.getYear() < RECORDED_YEAR_MIN) {
        findings.implausible(
            RowProblem.Kind.INVALID_ROW,
            row.number(),
            id,
            "date '%s' is too old to record; correct it, or empty the cell if it is unknown"
                .formatted(text(row)));
      } else if (!plausible.includes(day)) {
        findings.implausible(
            RowProblem.Kind.UNUSUAL_DATE,
            row.number(),
            id,
            "date '%s' is read as %s, which is %s; correct it or --date-format, or pass --allow-unusual-dates if it is right"
                .formatted(
                    text(row), day, plausible.isFuture(day) ? "in the future" : "implausibly old"));
      }
    }
    return date;
  }

  private String withYear(TableRow row, String id) throws IOException {
    String text = text(row);
    String date = text.isEmpty() ? "" : dates.get(text);
    if (date == null) {
      date = resolve(row.number(), id, text);
    }
    if (!DateText.lacksYear(date)) {
      return date;
    }
    MonthDay day = MonthDay.parse(date);
    Integer year = years.of(day, id);
    if (year == null) {
      findings.problem(
          row.number(),
          id,
          "date '%s' has no year, nor has the ID; pass --year".formatted(text),
          years.remedy());
    } else if (day.isValidYear(year)) {
      return day.atYear(year).toString();
    } else {
      findings.problem(row.number(), id, "date '%s' is not a day of %d".formatted(text, year));
    }
    return "";
  }

  /** Drops a time that can't change the day, so that the texts repeat. */
  private String text(TableRow row) {
    String text = columns.text(row, Column.DATE);
    if (isUtc || text.indexOf(':') < 0) {
      return text;
    }
    Matcher time = LOCAL_TIME.matcher(text);
    return time.matches() ? time.group(1) : text;
  }

  boolean hasDate(TableRow row) {
    String text = text(row);
    return dates.containsKey(text) || !meanings(text).isEmpty();
  }

  /** Times rarely repeat, but each is needed twice in a row. */
  private Map<DayMonthOrder, String> meanings(String text) {
    if (!text.equals(latestText)) {
      latestText = text;
      latestMeanings =
          DateText.meanings((isUtc && LOCAL_TIME.matcher(text).matches()) ? text + "Z" : text);
    }
    return latestMeanings;
  }

  private String resolve(int row, String id, String text) throws IOException {
    Map<DayMonthOrder, String> meanings = meanings(text);
    narrow(row, text, meanings.keySet());
    boolean isAmbiguous = meanings.values().stream().distinct().count() > 1;
    if (isAmbiguous && !hasSeenAllRows) {
      narrowByAllRows();
    }
    List<String> readings = readings(meanings);
    if (readings.size() == 1 || (!readings.isEmpty() && isDayFirst(text))) {
      if (isAmbiguous && !checkGivenOrder(row, id, text)) {
        return readings.getFirst();
      }
      if (dates.size() == CACHED_DATES_MAX) {
        dates.clear();
      }
      dates.put(text, readings.getFirst());
      return readings.getFirst();
    }
    if (meanings.isEmpty()) {
      findings.problem(
          row, id, "date '%s' is not a date; write it like 2026-01-31".formatted(text));
    } else if (readings.isEmpty()) {
      findings.problem(
          row,
          id,
          "date '%s' has day and month in another order than %s; correct one"
              .formatted(text, evidence));
    } else {
      askForOrder(row, id, text, meanings);
    }
    return "";
  }

  private boolean isDayFirst(String text) {
    return possible.contains(DayMonthOrder.DMY)
        && DAY_FIRST.matcher(text).lookingAt()
        && otherEvidence.against(DayMonthOrder.DMY) == null
        && !otherEvidence.suggestsYearFirst();
  }

  private boolean checkGivenOrder(int row, String id, String text) {
    DayMonthOrder given = options.dateOrder();
    String contradiction = given == null ? null : otherEvidence.against(given);
    if (contradiction == null || options.allowsUnusualDates()) {
      return true;
    }
    findings.implausible(
        RowProblem.Kind.UNUSUAL_DATE,
        row,
        id,
        "date '%s' is read in another order than %s; correct --date-format, or pass --allow-unusual-dates if it is right"
            .formatted(text, contradiction));
    return false;
  }

  /** Another column may have its own format, so it makes an order likely, but doesn't settle it. */
  private void askForOrder(int row, String id, String text, Map<DayMonthOrder, String> meanings) {
    List<DayMonthOrder> orders = otherEvidence.ranked(possible);
    List<String> names = orders.stream().map(ApiNames::of).toList();
    String reason = "assumes that %s is %s".formatted(text, meanings.get(orders.getFirst()));
    String witness = otherEvidence.against(orders.get(1));
    findings.problem(
        row,
        id,
        "date '%s' can mean %s; pass --date-format dmy, mdy or ymd"
            .formatted(text, String.join(" or ", readings(meanings))),
        (witness != null && otherEvidence.against(orders.getFirst()) == null)
            ? SuggestedOption.likely("date_format", names, reason + ", like " + witness)
            : SuggestedOption.question("date_format", names, reason));
  }

  private List<String> readings(Map<DayMonthOrder, String> meanings) {
    List<String> readings = new ArrayList<>();
    meanings.forEach((order, date) -> {
      if (possible.contains(order) && !readings.contains(date)) {
        readings.add(date);
      }
    });
    return readings;
  }

  /** Rows that are left out count too, but a footer may have its own format. */
  private void narrowByAllRows() throws IOException {
    hasSeenAllRows = true;
    Set<String> seen = new HashSet<>();
    try (Stream<TableRow> rows = columns.header().rows()) {
      for (Iterator<TableRow> each = rows.iterator();
          !otherEvidence.isSettled() && each.hasNext(); ) {
        TableRow row = each.next();
        String text = text(row);
        if (!text.isEmpty()) {
          otherEvidence.addOtherDates(row);
        }
        if (!seen.contains(text) && row.filled().size() > 1) {
          otherEvidence.addDate(text);
          narrow(row.number(), text, DateText.meanings(text).keySet());
          if (seen.size() < CACHED_DATES_MAX && DateText.isDate(text)) {
            seen.add(text);
          }
        }
      }
    }
  }

  private void narrow(int row, String text, Set<DayMonthOrder> valid) {
    if (!Collections.disjoint(valid, possible) && possible.retainAll(valid)) {
      evidence = "%s in row %d".formatted(text, row);
    }
  }
}
