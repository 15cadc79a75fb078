package io.tidemark.replica;

import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.state.Store;
import io.tidemark.core.state.View;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.replica.apply.LogReplay;
import io.tidemark.replica.disk.SnapshotStorage;
import io.tidemark.replica.live.LiveStore;
import io.tidemark.snapshot.Progress;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.SnapshotSource;
import io.tidemark.store.HybridStore;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongSupplier;

/**
 * Builds a copy of the live store under another data key, while the replica keeps running. A
 * background thread loads a snapshot and replays the log; the apply thread replays the last entries
 * and switches over.
 *
 * <ol>
 *   <li>The copy replaces the live store only if both are equal at the same log index.
 *   <li>Nothing is durable before the next snapshot, so a killed node simply starts again.
 * </ol>
 */
final class StoreRewrite {
  /** The apply thread takes over when the copy is at most this many entries behind. */
  private static final long LAG_ENTRIES_MAX = 64;

  private final LiveStore live;
  private final LiveStore.Candidate copy;
  private final LogReplay log;
  private final LongSupplier appliedIndex;
  private final CompletableFuture<Void> caughtUp = new CompletableFuture<>();
  private volatile long copiedIndex;
  private volatile boolean cancelled;

  StoreRewrite(LiveStore live, DataKey key, LogReplay log, LongSupplier appliedIndex)
      throws IOException {
    this.live = live;
    this.copy = live.prepare(key);
    this.log = log;
    this.appliedIndex = appliedIndex;
  }

  /** Starts copying from a snapshot, and closes the pin once that is loaded. */
  void start(SnapshotStorage.Pin snapshot, MasterKeys masters) {
    copiedIndex = snapshot.snapshot().getIndex();
    SnapshotSource source =
        SnapshotSource.of(snapshot.file())
            .withKeys(masters)
            .workingIn(copy.home())
            .reportingTo(new Cancellation());
    Thread.ofPlatform()
        .daemon()
        .name("tidemark-rewrite")
        .start(() -> {
          try {
            try (snapshot) {
              SnapshotFile.load(source, copy.store());
            }
            while (!cancelled && appliedIndex.getAsLong() - copiedIndex > LAG_ENTRIES_MAX) {
              replay();
            }
            caughtUp.complete(null);
          } catch (IOException | RuntimeException e) {
            caughtUp.completeExceptionally(e);
          }
        });
  }

  private void replay() throws IOException {
    log.advance(copy.store(), appliedIndex.getAsLong());
    copiedIndex = LogReplay.indexOf(copy.store());
  }

  String dataKeyId() {
    return Objects.requireNonNull(HybridStore.keyOf(copy.store())).id();
  }

  /** Returns the index after which the log must be kept. */
  long copiedIndex() {
    return copiedIndex;
  }

  /** Returns whether the background thread has finished or failed. */
  boolean isReady() {
    return caughtUp.isDone();
  }

  /**
   * Makes the copy the live store. Call it on the apply thread, once it {@link #isReady}.
   *
   * @throws RuntimeException if the copy failed or differs; it must then be cancelled
   */
  void finish() throws IOException {
    try {
      caughtUp.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
    while (copiedIndex < appliedIndex.getAsLong()) {
      replay();
    }
    if (!summaryOf(copy.store()).equals(live.use(StoreRewrite::summaryOf))) {
      throw new BrokenInvariantException(
          "the snapshot and the log don't give the state that this node has in its live store");
    }
    copy.activate();
  }

  private static List<Object> summaryOf(Store store) {
    return List.of(store.read(View::cluster), ((HybridStore) store).comparableTotals());
  }

  /** Deletes the copy, once the background thread has stopped. Does not block. */
  void cancel() {
    cancelled = true;
    var _ = caughtUp.whenComplete((_, _) -> copy.discard());
  }

  /** Ends the loading of a snapshot. */
  private final class Cancellation implements Progress {
    @Override
    public void begin(String step, long totalBytes) {}

    @Override
    public void advance(long bytes) {
      if (cancelled) {
        throw new CancellationException();
      }
    }
  }
}
