package io.tidemark.replica.snapshot;

import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.state.Store;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.LogPosition;
import io.tidemark.crypto.DataKey;
import io.tidemark.encoding.Schema;
import io.tidemark.encoding.TableEncoding;
import io.tidemark.files.DurableFiles;
import io.tidemark.replica.disk.CheckpointStorage;
import io.tidemark.replica.disk.DurabilityMarker;
import io.tidemark.replica.disk.DurabilityMarkerFile;
import io.tidemark.replica.disk.SnapshotStorage;
import io.tidemark.replica.live.LiveStore;
import io.tidemark.replica.live.ReplicaKeys;
import io.tidemark.snapshot.BrokenSnapshotException;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.SnapshotSource;
import io.tidemark.snapshot.SnapshotSummary;
import io.tidemark.store.HybridStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes snapshots and the durability marker in the background, so that they don't block the apply
 * thread. One thread runs the tasks in submission order.
 */
public final class SnapshotWriter {

  private static final Logger LOG = LoggerFactory.getLogger(SnapshotWriter.class);

  /** How long closing waits for a snapshot that is being written. */
  static final long CLOSE_MILLIS_MAX = 5_000;

  /** Receives the results, on the writer's thread. */
  interface Report {

    /** The snapshot is verified, durable and recorded in the durability marker. */
    void taken(SnapshotSummary snapshot);

    /** The snapshot or the durability marker could not be written. */
    void failed(IOException reason);

    /** The state is unreadable or inconsistent. */
    void broken(RuntimeException reason);
  }

  private final ExecutorService thread;
  private final AtomicBoolean writing = new AtomicBoolean();
  private final TaskProgress progress = new TaskProgress();
  private final LiveStore live;
  private final SnapshotStorage storage;
  private final Path work;
  private final Report report;
  private final ReplicaKeys keys;

  /**
   * @param work the directory that holds a snapshot until it is verified
   */
  public SnapshotWriter(
      LiveStore live, SnapshotStorage storage, Path work, Report report, ReplicaKeys keys) {
    this.keys = keys;
    this.thread =
        Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("tidemark-snapshot").factory());
    this.live = live;
    this.storage = storage;
    this.work = work;
    this.report = report;
  }

  /**
   * Starts a snapshot of the latest committed state, unless one is being written.
   *
   * @return whether it was started
   */
  public boolean begin(DurabilityMarkerFile marker) {
    if (!writing.compareAndSet(false, true)) {
      return false;
    }
    submit(() -> {
      try {
        take(marker);
      } finally {
        writing.set(false);
      }
    });
    return true;
  }

  /**
   * Takes a snapshot of everything applied so far, after any snapshots already started.
   *
   * @return a future of the newest snapshot's position, which is an older snapshot if nothing was
   *     applied since; completes on the writer's thread
   */
  public CompletableFuture<LogPosition> takeNow(DurabilityMarkerFile marker) {
    CompletableFuture<LogPosition> done = new CompletableFuture<>();
    submit(() -> {
      boolean finished = false;
      try {
        take(marker);
        finished = true;
      } finally {
        if (finished) {
          done.complete(storage.position());
        } else {
          done.completeExceptionally(
              new IOException("the snapshot could not be taken; the node's log says why"));
        }
      }
    });
    return done;
  }

  /** Updates the durability marker asynchronously. */
  public void record(DurabilityMarkerFile marker, UnaryOperator<DurabilityMarker> change) {
    submit(() -> marker.update(change));
  }

  /** Deletes the checkpoint files that nothing needs, asynchronously. */
  public void deleteUnusedFilesSoon() {
    submit(this::deleteUnusedFiles);
  }

  /** See {@link TaskProgress#value}. */
  public long progress() {
    return progress.value();
  }

  /** Stops accepting work, and waits a bounded time for work in progress. */
  public void close() {
    thread.shutdown();
    try {
      thread.awaitTermination(CLOSE_MILLIS_MAX, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void take(DurabilityMarkerFile marker) throws IOException {
    Path file = work.resolve("snapshot");
    try {
      SnapshotSummary snapshot =
          live.use(store -> write(store, keyFor(store), file, storage.checkpoints()));
      SnapshotFile.verify(SnapshotSource.of(file).withKeys(keys.masters()));
      if (storage.publish(file, snapshot.applied())) {
        marker.update(last -> last.withSnapshot(snapshot.applied()));
        report.taken(snapshot);
      }
    } finally {
      deleteUnusedFiles();
    }
  }

  private @Nullable DataKey keyFor(Store store) {
    DataKey stored = HybridStore.keyOf(store);
    return stored == null ? null : keys.rewrap(stored);
  }

  private void deleteUnusedFiles() {
    try {
      storage.deleteUnusedCheckpointFiles();
    } catch (IOException | BrokenSnapshotException e) {
      LOG.warn("unused checkpoint files can't be deleted; the next snapshot tries again", e);
    }
  }

  /**
   * Writes a snapshot of a store. Below feature level 6 it is a logical one, which nodes of the
   * previous release can read, unless it is encrypted.
   *
   * @param key the store's key; null if it has none
   * @throws UncheckedIOException if the disk fails
   */
  public static SnapshotSummary write(
      Store store, @Nullable DataKey key, Path file, CheckpointStorage checkpoints) {
    if (!(store instanceof HybridStore hybrid)
        || (key == null && store.read(View::cluster).featureLevel() < FeatureLevel.CHECKPOINTS)) {
      return store.read(view -> write(view, file));
    }
    Path checkpoint = file.resolveSibling("checkpoint");
    unchecked(() -> DurableFiles.deleteTree(checkpoint));
    return hybrid.checkpoint(
        checkpoint,
        view -> {
          try {
            return requireAllRows(
                view,
                SnapshotFile.writeWithCheckpoint(view, checkpoints.add(checkpoint), key, file));
          } catch (IOException e) {
            throw new UncheckedIOException("the checkpoint can't be stored: " + e.getMessage(), e);
          }
        });
  }

  private static void unchecked(Work work) {
    try {
      work.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  static SnapshotSummary write(View view, Path file) {
    return requireAllRows(view, SnapshotFile.write(view, file));
  }

  /** Checks the row count. Otherwise a row that the live store lost would be lost permanently. */
  private static SnapshotSummary requireAllRows(View view, SnapshotSummary summary) {
    long put = view.cluster().rows() + rowsWithBudgets(view);
    if (summary.rows() != put) {
      throw new BrokenInvariantException(
          "the live store has %d rows, but %d were put into it; start the node again, it rebuilds it"
              .formatted(summary.rows(), put));
    }
    return summary;
  }

  /** Counts the rows of tables with their own limit, which the cluster record does not count. */
  private static long rowsWithBudgets(View view) {
    long rows = 0;
    for (TableEncoding<?, ?> table : Schema.CURRENT.tables()) {
      rows += table.id().hasBudget() ? view.table(table.id()).rows() : 0;
    }
    return rows;
  }

  private void submit(Work task) {
    thread.execute(() -> progress.run(() -> runAndReport(task)));
  }

  private void runAndReport(Work task) {
    try {
      task.run();
    } catch (IOException e) {
      report.failed(e);
    } catch (UncheckedIOException e) {
      report.failed(new IOException(e.getMessage(), e));
    } catch (BrokenSnapshotException e) {
      report.failed(new IOException("the snapshot that was just written is broken", e));
    } catch (RuntimeException e) {
      report.broken(e);
    }
  }

  private interface Work {
    void run() throws IOException;
  }
}
