package io.tidemark.crypto;

import io.tidemark.core.encryption.WrappedKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Port: the master keys that a node or a command was given. Thread-safe. */
@FunctionalInterface
public interface MasterKeys {
  /** No key was given. */
  MasterKeys NONE = List::of;

  /** Returns the keys without blocking. The first one wraps new data keys. */
  List<MasterKey> all();

  /** Returns the key with this id, or null. It may block while it reads the keys again. */
  default @Nullable MasterKey find(String id) {
    return all().stream().filter(key -> key.id().equals(id)).findFirst().orElse(null);
  }

  /**
   * Unwraps a data key.
   *
   * @throws MissingKeyException if its master key is not among these
   * @throws DecryptionException if it was modified
   */
  default DataKey unwrap(WrappedKey wrapped) {
    return new DataKey(require(wrapped.masterKeyId()).unwrap(wrapped), wrapped);
  }

  /**
   * Returns the key with this id.
   *
   * @throws MissingKeyException if there is none
   */
  default MasterKey require(String id) {
    MasterKey master = find(id);
    if (master == null) {
      throw new MissingKeyException(id, all());
    }
    return master;
  }
}
