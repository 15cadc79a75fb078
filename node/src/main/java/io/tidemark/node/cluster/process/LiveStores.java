package io.tidemark.node.cluster.process;

import io.tidemark.core.state.Store;
import io.tidemark.crypto.DataKey;
import io.tidemark.replica.live.StoreFactory;
import io.tidemark.store.HybridStore;
import io.tidemark.store.TableTotals;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Opens live stores, and reports the size of the current one. */
public final class LiveStores implements StoreFactory {

  private final long bytesMax;
  private volatile @Nullable HybridStore latest;

  /**
   * @param bytesMax address space for each store; the file grows only as it is filled
   */
  public LiveStores(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  @Override
  public Store openEmpty(Path directory) {
    return HybridStore.openEmpty(directory, bytesMax);
  }

  @Override
  public HybridStore openEncrypted(Path directory, DataKey key) {
    return HybridStore.openEmpty(directory, bytesMax, key);
  }

  @Override
  public HybridStore openCheckpoint(Path directory, @Nullable DataKey key) {
    return HybridStore.openCheckpoint(directory, bytesMax, key);
  }

  @Override
  public void activated(Store store) {
    latest = (HybridStore) store;
  }

  /** Returns the size of the current map, which may be less than was asked for. */
  long bytesMax() {
    HybridStore store = latest;
    return store == null ? bytesMax : store.mapBytes();
  }

  /** Returns how much of the map is in use; -1 if no store is open. */
  long usedBytes() {
    return measure(HybridStore::mapUsedBytes);
  }

  /** Returns the size of the history's files; -1 if no store is open. */
  public long historyBytes() {
    return measure(HybridStore::historyBytes);
  }

  /** Returns how much compactions still have to rewrite; -1 if no store is open. */
  public long pendingCompactionBytes() {
    return measure(HybridStore::pendingCompactionBytes);
  }

  /** Returns the totals after the last applied entry. Only the apply thread may call it. */
  public Map<String, TableTotals> comparableTotals() {
    return Objects.requireNonNull(latest, "no store is open").comparableTotals();
  }

  private long measure(ToLongFunction<HybridStore> size) {
    HybridStore store = latest;
    try {
      return store == null ? -1 : size.applyAsLong(store);
    } catch (IllegalStateException e) {
      return -1; // The store was closed, for replacement or shutdown.
    }
  }
}
