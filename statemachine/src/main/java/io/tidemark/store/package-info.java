/**
 * The implementations of {@link io.tidemark.core.state.Store}: one on LMDB, one that adds RocksDB
 * for the history, and one in memory.
 */
@NullMarked
package io.tidemark.store;

import org.jspecify.annotations.NullMarked;
