package io.tidemark.importer.reconcile;

import io.tidemark.importer.document.IdFormat;
import io.tidemark.template.PrintedId;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * The documents to compare, on both sides. Null selects all.
 *
 * @param to inclusive
 */
public record ComparedRange(
    @Nullable String period,
    @Nullable String series,
    @Nullable LocalDate from,
    @Nullable LocalDate to) {

  public ComparedRange {
    if (from != null && to != null && to.isBefore(from)) {
      throw new IllegalArgumentException("must not be earlier than the first date");
    }
  }

  /** Returns false if the ID prints another period or series. */
  boolean mayHave(String id, IdFormat ids) {
    PrintedId printed = (period == null && series == null) ? null : ids.read(id).orElse(null);
    return printed == null
        || ((period == null
                || printed.period().map(each -> each.label().equals(period)).orElse(true))
            && (series == null || printed.series().map(series::equals).orElse(true)));
  }

  /** An unknown day, which is empty, matches no filter. */
  boolean hasDay(String day) {
    if (from == null && to == null) {
      return true;
    }
    return !day.isEmpty()
        && (from == null || day.compareTo(from.toString()) >= 0)
        && (to == null || day.compareTo(to.toString()) <= 0);
  }
}
