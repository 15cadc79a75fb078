package io.tidemark.store;

import io.tidemark.core.state.ClusterRecord;
import org.jspecify.annotations.Nullable;

/**
 * The values of a {@link LmdbStore} that nearly every log entry changes. They stay on the heap,
 * because the store is rebuilt at each start anyway. LMDB only holds the version, which tells a
 * reader the header that belongs to its transaction.
 *
 * @param cluster null until the store has one
 * @param historyGeneration see {@link History}
 */
record StoreHeader(long version, @Nullable ClusterRecord cluster, long historyGeneration) {

  static final StoreHeader EMPTY = new StoreHeader(0, null, 0);
}
