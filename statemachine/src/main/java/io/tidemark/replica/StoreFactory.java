package io.tidemark.replica;

import io.tidemark.core.state.Store;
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
}
