package io.tidemark.replica.live;

import io.tidemark.core.state.Store;
import io.tidemark.crypto.DataKey;
import io.tidemark.store.HybridStore;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Port: creates the store that holds the live state. */
@FunctionalInterface
public interface StoreFactory {

  /**
   * Opens an empty store.
   *
   * @param emptyDirectory an existing empty directory for the store's exclusive use; it is deleted
   *     some time after the store is closed
   * @throws RuntimeException if the store can't be opened
   */
  Store openEmpty(Path emptyDirectory);

  /** Like {@link #openEmpty}, for a store that encrypts its rows. */
  default HybridStore openEncrypted(Path emptyDirectory, DataKey key) {
    throw new UnsupportedOperationException("this kind of store can't be encrypted");
  }

  /** Is told when a store becomes the live one, which may be long after it was opened. */
  default void activated(Store store) {}

  /** Returns a factory of {@link HybridStore}s whose LMDB part has this maximum size. */
  static StoreFactory hybrid(long mapSizeBytes) {
    return new StoreFactory() {
      @Override
      public Store openEmpty(Path directory) {
        return HybridStore.openEmpty(directory, mapSizeBytes);
      }

      @Override
      public HybridStore openEncrypted(Path directory, DataKey key) {
        return HybridStore.openEmpty(directory, mapSizeBytes, key);
      }

      @Override
      public HybridStore openCheckpoint(Path directory, @Nullable DataKey key) {
        return HybridStore.openCheckpoint(directory, mapSizeBytes, key);
      }
    };
  }

  /**
   * Opens a store on a checkpoint. Only a factory of {@link HybridStore}s can, and only their
   * snapshots have checkpoints.
   *
   * @param directory contains nothing but the checkpoint, in {@link HybridStore#historyIn}
   * @param key null unless the checkpoint is encrypted
   */
  default HybridStore openCheckpoint(Path directory, @Nullable DataKey key) {
    throw new UnsupportedOperationException("this kind of store has no checkpoints");
  }
}
