package io.tidemark.http.file.document;

import io.tidemark.http.api.file.SuggestedOption;
import io.tidemark.http.file.table.TableRow;
import io.tidemark.http.json.ApiNames;
import java.io.IOException;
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

  /** Most files have few distinct dates. */
  private static final int CACHED_DATES_MAX = 10_000;

  private final ChosenColumns columns;
  private final MissingYears years;
  private final FileFindings findings;
  private final boolean isUtc;
  private final Set<DateOrder> possible;
  private final Map<String, String> dates = new HashMap<>();
  private String evidence = "--date-format";
  private boolean hasSeenAllRows;
  private String latestText = "";
  private Map<DateOrder, String> latestMeanings = Map.of();

  DateColumn(ChosenColumns columns, FileOptions options, IdFormat ids, FileFindings findings) {
    this.columns = columns;
    this.years = new MissingYears(columns.header().titles(), options.year(), ids);
    this.findings = findings;
    this.isUtc = Headings.saysUtc(columns.heading(Column.DATE));
    this.possible =
        options.dateOrder() == null
            ? EnumSet.allOf(DateOrder.class)
            : EnumSet.of(options.dateOrder());
  }

  /** Returns a row's date in the API's format; empty if it has none, or a problem. */
  String read(TableRow row, String id) throws IOException {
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
  private Map<DateOrder, String> meanings(String text) {
    if (!text.equals(latestText)) {
      latestText = text;
      latestMeanings =
          DateText.meanings((isUtc && LOCAL_TIME.matcher(text).matches()) ? text + "Z" : text);
    }
    return latestMeanings;
  }

  private String resolve(int row, String id, String text) throws IOException {
    Map<DateOrder, String> meanings = meanings(text);
    narrow(row, text, meanings.keySet());
    List<String> readings = readings(meanings);
    if (readings.size() > 1 && !hasSeenAllRows) {
      narrowByAllRows();
      readings = readings(meanings);
    }
    if (readings.size() == 1
        || (!readings.isEmpty()
            && possible.contains(DateOrder.DMY)
            && DAY_FIRST.matcher(text).lookingAt())) {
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
      List<String> orders = possible.stream().map(ApiNames::of).toList();
      findings.problem(
          row,
          id,
          "date '%s' can mean %s; pass --date-format dmy, mdy or ymd"
              .formatted(text, String.join(" or ", readings)),
          new SuggestedOption(
              "date_format",
              orders.getFirst(),
              "assumes that %s is %s".formatted(text, readings.getFirst()),
              orders.subList(1, orders.size())));
    }
    return "";
  }

  private List<String> readings(Map<DateOrder, String> meanings) {
    List<String> readings = new ArrayList<>();
    meanings.forEach(
        (order, date) -> {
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
      for (Iterator<TableRow> each = rows.iterator(); possible.size() > 1 && each.hasNext(); ) {
        TableRow row = each.next();
        String text = text(row);
        if (!seen.contains(text) && row.filled().size() > 1) {
          narrow(row.number(), text, DateText.meanings(text).keySet());
          if (seen.size() < CACHED_DATES_MAX && DateText.isDate(text)) {
            seen.add(text);
          }
        }
      }
    }
  }

  private void narrow(int row, String text, Set<DateOrder> valid) {
    if (!Collections.disjoint(valid, possible) && possible.retainAll(valid)) {
      evidence = "%s in row %d".formatted(text, row);
    }
  }
}
