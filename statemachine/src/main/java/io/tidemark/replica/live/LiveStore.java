package io.tidemark.replica.live;

import io.tidemark.core.state.Store;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.View;
import io.tidemark.crypto.DataKey;
import io.tidemark.files.DurableFiles;
import io.tidemark.replica.disk.CheckpointStorage;
import io.tidemark.store.HybridStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the current store. Installing a snapshot replaces it with a new one.
 *
 * <ol>
 *   <li>A reader sees the same store throughout. A store is only closed after its last reader has
 *       finished.
 *   <li>Only the apply thread writes to the store or replaces it.
 *   <li>Files left in the directory by an earlier process are never opened.
 * </ol>
 */
public final class LiveStore {

  private static final Logger LOG = LoggerFactory.getLogger(LiveStore.class);

  private final Path directory;
  private final StoreFactory stores;
  private volatile @Nullable Lease current;
  private int opened;

  /** The stores whose files are not deleted yet. */
  private final Set<Lease> open = ConcurrentHashMap.newKeySet();

  public LiveStore(Path directory, StoreFactory stores) {
    this.directory = directory;
    this.stores = stores;
  }

  /** Deletes what an earlier process left. */
  public void clear() throws IOException {
    DurableFiles.deleteTree(directory);
    Files.createDirectories(directory);
  }

  /** Fills a new store and makes it current. If that fails, the old store stays current. */
  public void replace(Consumer<? super Store> fill) throws IOException {
    Path home = newHome();
    replace(home, stores.openEmpty(home), fill);
  }

  /** Opens an empty encrypted store beside the current one. */
  public Candidate prepare(DataKey key) throws IOException {
    Path home = newHome();
    return new Candidate(new Lease(stores.openEncrypted(home, key), home));
  }

  /** A store that may replace the current one. Call either of its two last methods, once. */
  public final class Candidate {
    private final Lease lease;

    private Candidate(Lease lease) {
      this.lease = lease;
    }

    public Store store() {
      return lease.store;
    }

    public Path home() {
      return lease.home;
    }

    /** Makes it current. The old store is deleted in the background. */
    public void activate() {
      Lease old = makeCurrent(lease);
      if (old != null) {
        old.leave();
      }
    }

    public void discard() {
      lease.leave();
    }
  }

  /** Returns the key of the current store, or null. */
  public @Nullable DataKey key() {
    Lease lease = current;
    return lease == null ? null : HybridStore.keyOf(lease.store);
  }

  /** Returns the keys of all stores that still have files; empty for one without encryption. */
  public List<Optional<DataKey>> openKeys() {
    return open.stream().map(lease -> Optional.ofNullable(HybridStore.keyOf(lease.store))).toList();
  }

  /** Like {@link #replace}, with a store whose history starts as a checkpoint. */
  public void replace(
      CheckpointStorage checkpoints,
      String manifestId,
      @Nullable DataKey key,
      Consumer<? super HybridStore> fill)
      throws IOException {
    Path home = newHome();
    checkpoints.link(manifestId, HybridStore.historyIn(home));
    replace(home, stores.openCheckpoint(home, key), fill);
  }

  private Path newHome() throws IOException {
    return Files.createDirectory(directory.resolve(Integer.toString(++opened)));
  }

  private <S extends Store> void replace(Path home, S store, Consumer<? super S> fill) {
    boolean filled = false;
    try {
      fill.accept(store);
      filled = true;
    } finally {
      if (!filled) {
        store.close();
      }
    }
    Lease old = makeCurrent(new Lease(store, home));
    if (old != null) {
      old.release();
    }
  }

  private @Nullable Lease makeCurrent(Lease next) {
    Lease old = current;
    stores.activated(next.store);
    current = next;
    return old;
  }

  /**
   * Runs a query on the latest committed state. Any thread may call it.
   *
   * @throws IllegalStateException before startup or after closing
   */
  public <R> R read(Function<? super View, R> query) {
    return use(store -> store.read(query));
  }

  /** Like {@link #read}, for work that needs the store itself. It must not write. */
  public <R> R use(Function<Store, R> work) {
    Lease lease = lease();
    try {
      return work.apply(lease.store);
    } finally {
      lease.leave();
    }
  }

  /** Returns whether the store has neither been replaced nor closed. */
  public boolean isCurrent(Store store) {
    Lease lease = current;
    return lease != null && lease.store.equals(store);
  }

  public <R> R write(Function<? super Tables, R> change) {
    Lease lease = lease();
    try {
      return lease.store.write(change);
    } finally {
      lease.release();
    }
  }

  /** Closes the store once its last reader has finished. Does not block. */
  public void close() {
    Lease old = current;
    current = null;
    if (old != null) {
      old.release();
    }
  }

  private Lease lease() {
    while (true) {
      Lease lease = current;
      if (lease == null) {
        throw new IllegalStateException("the replica is not running");
      }
      if (lease.tryAcquire()) {
        return lease;
      }
    }
  }

  /** A reference-counted store. Being the current store counts as one reference. */
  private final class Lease {

    private final Store store;
    private final Path home;
    private final AtomicInteger users = new AtomicInteger(1);

    Lease(Store store, Path home) {
      this.store = store;
      this.home = home;
      open.add(this);
    }

    boolean tryAcquire() {
      return users.getAndUpdate(n -> n == 0 ? 0 : n + 1) != 0;
    }

    /**
     * Releases a reader's reference. Cleans up on another thread, because I/O threads must not wait
     * for a large file to be deleted.
     */
    void leave() {
      if (users.decrementAndGet() == 0) {
        Thread.ofPlatform().daemon().name("tidemark-store-end").start(this::end);
      }
    }

    void release() {
      if (users.decrementAndGet() == 0) {
        end();
      }
    }

    private void end() {
      store.close();
      try {
        DurableFiles.deleteTree(home);
        open.remove(this);
      } catch (IOException e) {
        LOG.warn("{} can't be deleted; the next start deletes it", home, e);
      }
    }
  }
}
