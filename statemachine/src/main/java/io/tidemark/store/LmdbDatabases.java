package io.tidemark.store;

import io.tidemark.encoding.Schema;
import io.tidemark.encoding.TableEncoding;
import java.nio.ByteBuffer;
import java.util.List;
import org.lmdbjava.Dbi;
import org.lmdbjava.DbiFlags;
import org.lmdbjava.Env;

/**
 * The databases of the environment. Keys are compared as unsigned bytes.
 *
 * @param meta the version of the {@link StoreHeader}
 * @param tables one for each table of the schema, in its order
 */
record LmdbDatabases(Schema schema, Dbi<ByteBuffer> meta, List<OfTable<?, ?>> tables) {
  /** A table's database and encoding. */
  record OfTable<K extends Comparable<? super K>, V>(
      Dbi<ByteBuffer> rows, TableEncoding<K, V> encoding, LastRecord<V> records) {
    OfTable(Dbi<ByteBuffer> rows, TableEncoding<K, V> encoding) {
      this(rows, encoding, new LastRecord<>(encoding::decode));
    }
  }

  static LmdbDatabases open(Env<ByteBuffer> env, Schema schema) {
    return new LmdbDatabases(
        schema,
        open(env, "meta"),
        schema.stored().stream()
            .<OfTable<?, ?>>map(table -> new OfTable<>(open(env, table.id().name()), table))
            .toList());
  }

  /** Returns how many databases {@link #open} opens. */
  static int count(Schema schema) {
    return schema.stored().size() + 1;
  }

  /** Allocates a reusable key buffer. LMDB only reads keys from off-heap memory. */
  static ByteBuffer allocateKey() {
    return ByteBuffer.allocateDirect(TableEncoding.KEY_BYTES_MAX);
  }

  private static Dbi<ByteBuffer> open(Env<ByteBuffer> env, String name) {
    return env.dbiBuilder().name(name).defaultComparator().flags(DbiFlags.MDB_CREATE).open();
  }
}
