package io.tidemark.replica;

import io.tidemark.core.state.Store;
import io.tidemark.store.HybridStore;
import java.nio.file.Path;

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

  /**
   * Opens a store on a checkpoint. Only a factory of {@link HybridStore}s can, and only their
   * snapshots have checkpoints.
   *
   * @param directory contains nothing but the checkpoint, in {@link HybridStore#historyIn}
   */
  default HybridStore openCheckpoint(Path directory) {
    throw new UnsupportedOperationException("this kind of store has no checkpoints");
  }
}
