package io.tidemark.store;

import java.util.Arrays;
import java.util.Comparator;

/** An encoded key and record. */
@SuppressWarnings("ArrayRecordComponent") // Rows are only passed on, never compared with equals.
record Row(byte[] key, byte[] record) {
  static final Comparator<Row> BY_KEY = Comparator.comparing(Row::key, Arrays::compareUnsigned);
}
