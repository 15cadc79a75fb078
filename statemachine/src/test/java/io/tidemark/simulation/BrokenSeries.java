package io.tidemark.simulation;

import io.tidemark.core.line.SeriesKey;
import io.tidemark.core.series.UnprintedSeries;
import io.tidemark.core.state.Tables;
import java.util.Map;
import java.util.TreeMap;

/** Cores that lack a rule of unprinted series; see {@link BrokenCore}. */
final class BrokenSeries {

  /** Drops the mark of a deleted series with its name. */
  static final Decider FORGETS_DELETED =
      (tables, position, entry) -> {
        rows(tables)
            .forEach((key, row) -> {
              if (row.isDeleted()) {
                tables.table(UnprintedSeries.TABLE).delete(key);
              }
            });
        return Decider.REAL.apply(tables, position, entry);
      };

  /** Raises only the series that the backup lacks. */
  static final Decider IGNORES_RESTORES =
      (tables, position, entry) -> {
        rows(tables)
            .forEach((key, row) ->
                tables
                    .table(UnprintedSeries.TABLE)
                    .put(
                        key,
                        new UnprintedSeries(
                            row.name(),
                            row.storedMark(),
                            Long.MAX_VALUE,
                            row.raised(),
                            row.lastChange())));
        return Decider.REAL.apply(tables, position, entry);
      };

  private BrokenSeries() {}

  private static Map<SeriesKey, UnprintedSeries> rows(Tables tables) {
    Map<SeriesKey, UnprintedSeries> rows = new TreeMap<>();
    tables.table(UnprintedSeries.TABLE).scanAll((key, row) -> rows.put(key, row) == null);
    return rows;
  }
}
