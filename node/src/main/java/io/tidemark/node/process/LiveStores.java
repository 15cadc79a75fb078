package io.tidemark.node.process;

import io.tidemark.core.state.Store;
import io.tidemark.replica.StoreFactory;
import io.tidemark.store.HybridStore;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Opens live stores, and reports the map usage of the latest one. */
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
    return track(HybridStore.openEmpty(directory, bytesMax));
  }

  @Override
  public HybridStore openCheckpoint(Path directory) {
    return track(HybridStore.openCheckpoint(directory, bytesMax));
  }

  private HybridStore track(HybridStore opened) {
    latest = opened;
    return opened;
  }

  long bytesMax() {
    return bytesMax;
  }

  /** Returns how much of the map is in use; -1 if no store is open. */
  long usedBytes() {
    HybridStore store = latest;
    try {
      return store == null ? -1 : store.mapUsedBytes();
    } catch (IllegalStateException e) {
      return -1; // The store was closed, for replacement or shutdown.
    }
  }
}
