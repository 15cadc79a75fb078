package io.tidemark.snapshot;

import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.Store;
import io.tidemark.core.state.Tables;
import io.tidemark.encoding.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * Fills an empty store in batches, reading the next batch while the previous one is stored. Not
 * thread-safe.
 */
final class SnapshotLoad implements SnapshotInput.Rows, AutoCloseable {

  private static final int BATCH_ROWS_MAX = 10_000;

  /**
   * Kept small, because every garbage collection copies the decoded rows that are not stored yet.
   */
  private static final int BATCH_BYTES_MAX = 512 << 10;

  private final Store store;
  private final Schema schema;
  private final ExecutorService writer =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("tidemark-load").factory());
  private CompletableFuture<Void> stored = CompletableFuture.completedFuture(null);
  private List<Consumer<Tables>> batch = new ArrayList<>();
  private int batchBytes;

  SnapshotLoad(Store store, Schema schema) {
    this.store = store;
    this.schema = schema;
  }

  void requireEmpty() {
    boolean empty =
        store.read(view -> Section.of(schema).stream().allMatch(section -> section.isEmpty(view)));
    if (!empty) {
      throw new IllegalArgumentException("a snapshot can be loaded into an empty store only");
    }
  }

  @Override
  public String step() {
    return "loading the rows";
  }

  @Override
  public void add(Section<?, ?> section, byte[] key, byte[] record) {
    batch.add(section.put(key, record));
    batchBytes += key.length + record.length;
    if (batch.size() >= BATCH_ROWS_MAX || batchBytes >= BATCH_BYTES_MAX) {
      flush();
    }
  }

  /** Stores the cluster record, which makes the store usable. No rows may follow. */
  void finish(ClusterRecord cluster) {
    flush();
    awaitStored();
    store.writeOnly(tables -> tables.putCluster(cluster));
  }

  /** Waits for the batch that is being stored. */
  @Override
  public void close() {
    writer.close();
  }

  private void flush() {
    awaitStored();
    List<Consumer<Tables>> rows = batch;
    stored =
        CompletableFuture.runAsync(
            () -> store.writeOnly(tables -> rows.forEach(put -> put.accept(tables))), writer);
    batch = new ArrayList<>();
    batchBytes = 0;
  }

  private void awaitStored() {
    try {
      stored.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}
