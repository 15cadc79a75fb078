package io.tidemark.http.file.document;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads all dates of a file in one order of day, month and year, and never guesses that order. */
final class DateColumn {

  /** Dates with dots conventionally begin with the day. */
  private static final Pattern DOTTED = Pattern.compile("\\d\\d?\\. ?\\d\\d?\\.");

  private final Set<DateOrder> possible;
  private final List<RowProblem> problems;
  private String evidence = "--date-format";

  private DateColumn(@Nullable DateOrder stated, List<RowProblem> problems) {
    this.possible = stated == null ? EnumSet.allOf(DateOrder.class) : EnumSet.of(stated);
    this.problems = problems;
  }

  /** Returns the rows with dates in the API's format. A row with a problem loses its date. */
  static List<DocumentRow> resolve(
      List<DocumentRow> rows, @Nullable DateOrder stated, List<RowProblem> problems) {
    DateColumn column = new DateColumn(stated, problems);
    // Most files have few distinct dates, in runs.
    String previous = "";
    for (DocumentRow row : rows) {
      if (!row.date().equals(previous)) {
        column.narrow(row);
        previous = row.date();
      }
    }
    List<DocumentRow> resolved = new ArrayList<>(rows.size());
    previous = "";
    String date = "";
    for (DocumentRow row : rows) {
      if (!row.date().equals(previous) || date.isEmpty()) {
        date = row.date().isEmpty() ? "" : column.read(row);
        previous = row.date();
      }
      resolved.add(row.withDate(date));
    }
    return resolved;
  }

  private void narrow(DocumentRow row) {
    Set<DateOrder> valid = DateText.meanings(row.date()).keySet();
    if (valid.stream().anyMatch(possible::contains) && possible.retainAll(valid)) {
      evidence = "%s in row %d".formatted(row.date(), row.row());
    }
  }

  private String read(DocumentRow row) {
    Map<DateOrder, String> meanings = DateText.meanings(row.date());
    List<String> dates =
        possible.stream().filter(meanings::containsKey).map(meanings::get).distinct().toList();
    boolean dayFirst = possible.contains(DateOrder.DMY) && DOTTED.matcher(row.date()).lookingAt();
    if (dates.size() == 1 || (dayFirst && !dates.isEmpty())) {
      return dates.getFirst();
    }
    String detail;
    if (meanings.isEmpty()) {
      detail = "is not a date; write it like 2026-01-31";
    } else if (dates.isEmpty()) {
      detail = "has day and month in another order than %s; correct one".formatted(evidence);
    } else {
      detail =
          "can mean %s; pass --date-format dmy, mdy or ymd".formatted(String.join(" or ", dates));
    }
    problems.add(row.problem("date '%s' %s".formatted(row.date(), detail)));
    return "";
  }
}
