package io.tidemark.store;

import io.tidemark.core.state.ClusterRecord;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The values of a {@link LmdbStore} that nearly every log entry changes. They stay on the heap,
 * because the store is rebuilt at each start anyway. LMDB only holds the version, which tells a
 * reader the header that belongs to its transaction.
 *
 * @param cluster null until the store has one
 * @param historyGeneration see {@link History}
 * @param totals of each table, in schema order; never modified
 * @param changes see {@link RowChecksums#changes}
 */
record StoreHeader(
    long version,
    @Nullable ClusterRecord cluster,
    long historyGeneration,
    List<TableTotals> totals,
    long changes) {

  static final long FIRST_VERSION = 0;

  static StoreHeader empty(int tables) {
    return new StoreHeader(
        FIRST_VERSION, null, 0, Collections.nCopies(tables, TableTotals.EMPTY), 0);
  }

  StoreHeader withChanges(long count) {
    return new StoreHeader(version, cluster, historyGeneration, totals, count);
  }
}
