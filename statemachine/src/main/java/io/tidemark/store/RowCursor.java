package io.tidemark.store;

import org.jspecify.annotations.Nullable;

/** A position in a range of RocksDB's rows. Not thread-safe. */
interface RowCursor extends AutoCloseable {

  /** Returns the current row's key, or null at the end of the range. */
  byte @Nullable [] key();

  byte[] value();

  /** Moves on, and returns the new {@link #key}. */
  byte @Nullable [] next();

  @Override
  void close();
}
