package io.tidemark.store;

import io.tidemark.core.state.Store;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.View;
import io.tidemark.encoding.Schema;
import java.util.function.Function;

/**
 * An in-memory store for tests, simulation, and offline work on a snapshot. Committed versions are
 * immutable; a write transaction copies the tables that it changes.
 */
public final class MemoryStore implements Store {

  private final StoreLock lock = new StoreLock();
  private final Schema schema;
  private volatile MemoryVersion committed;

  /** Creates an empty store, without a cluster record. */
  public MemoryStore() {
    this(Schema.CURRENT);
  }

  /** Creates an empty store with these tables. */
  public MemoryStore(Schema schema) {
    this.schema = schema;
    this.committed = MemoryVersion.empty(schema);
  }

  @Override
  public <R> R read(Function<? super View, R> query) {
    return lock.reading(() -> in(new MemoryTables(schema, committed, false), query));
  }

  @Override
  public <R> R write(Function<? super Tables, R> change) {
    return lock.writing(() -> {
      MemoryTables tables = new MemoryTables(schema, committed, true);
      R result = in(tables, change);
      committed = tables.version();
      return result;
    });
  }

  @Override
  public void close() {
    lock.close(() -> committed = MemoryVersion.empty(schema));
  }

  private static <R> R in(MemoryTables tables, Function<? super MemoryTables, R> function) {
    try {
      return function.apply(tables);
    } finally {
      tables.end();
    }
  }
}
