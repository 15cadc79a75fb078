package io.tidemark.encoding;

import java.util.function.BiConsumer;

/** A table that is stored as the bytes of its {@link TableEncoding}. */
public interface EncodedRows {

  /** Visits each encoded key and record, in key order. */
  void forEachEncoded(BiConsumer<byte[], byte[]> visitor);
}
