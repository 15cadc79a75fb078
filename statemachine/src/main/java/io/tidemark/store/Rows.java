package io.tidemark.store;

import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** The encoded rows of one table inside one transaction. Keys are ordered as unsigned bytes. */
interface Rows {

  /** Rows that know their number. */
  interface Counted extends Rows {
    long count();
  }

  byte @Nullable [] get(byte[] key);

  void put(byte[] key, byte[] value);

  void delete(byte[] key);

  /** Visits the rows from a key on, until the visitor returns false. */
  void scan(byte[] from, BiPredicate<byte[], byte[]> visitor);

  /** Visits all rows, until the visitor returns false. */
  void scanAll(BiPredicate<byte[], byte[]> visitor);

  /** See {@link io.tidemark.core.state.ReadableTable#scanUnordered}. */
  default void scanUnordered(
      byte[] first, byte @Nullable [] from, BiPredicate<byte[], byte[]> visitor) {
    scan(from == null ? first : from, visitor);
  }

  /** Identifies the order of {@link #scanUnordered}. It is empty for the order of the keys. */
  default String scanOrder() {
    return "";
  }
}
