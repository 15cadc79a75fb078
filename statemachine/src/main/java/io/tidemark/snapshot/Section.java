package io.tidemark.snapshot;

import io.tidemark.core.state.IdempotencyBatch;
import io.tidemark.core.state.IdempotencyIndex;
import io.tidemark.core.state.ReadableTable;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.View;
import io.tidemark.encoding.EncodedRows;
import io.tidemark.encoding.Schema;
import io.tidemark.encoding.TableEncoding;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * One table's rows in a snapshot. An empty table writes nothing, so versions that don't know the
 * table can still read the file.
 *
 * @param <K> key
 * @param <V> record
 */
record Section<K extends Comparable<? super K>, V>(TableEncoding<K, V> encoding) {

  /** The tag after the last row. */
  static final int END_TAG = 0;

  /** Returns the sections of all tables, in file order. */
  static List<Section<?, ?>> of(Schema schema) {
    return schema.tables().stream().<Section<?, ?>>map(Section::new).toList();
  }

  /** Returns the tag that precedes each row. */
  int tag() {
    return encoding.id().tag();
  }

  /** Visits the table's rows in order. */
  void forEach(View view, BiConsumer<byte[], byte[]> rows) {
    ReadableTable<K, V> table = view.table(encoding.id());
    if (table instanceof EncodedRows stored) {
      stored.forEachEncoded(rows);
      return;
    }
    table.scanAll((key, record) -> {
      rows.accept(encoding.encodeKey(key), encoding.encode(record));
      return true;
    });
  }

  boolean isEmpty(View view) {
    return view.table(encoding.id()).rows() == 0;
  }

  /**
   * Returns an action that stores the row. Decodes immediately, so encoding errors are thrown here.
   */
  Consumer<Tables> put(byte[] key, byte[] record) {
    K decodedKey = encoding.decodeKey(key);
    V decoded = encoding.decode(record);
    if (decoded instanceof IdempotencyBatch batch) {
      return tables -> new IdempotencyIndex(tables).append((Long) decodedKey, batch);
    }
    return tables -> tables.table(encoding.id()).put(decodedKey, decoded);
  }
}
