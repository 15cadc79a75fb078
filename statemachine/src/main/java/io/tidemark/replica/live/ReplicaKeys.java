package io.tidemark.replica.live;

import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Reply;
import io.tidemark.core.encryption.EncryptionOutcome;
import io.tidemark.core.encryption.EncryptionRecord;
import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.state.Store;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.EncryptedEntry;
import io.tidemark.crypto.MasterKey;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.crypto.MissingKeyException;
import io.tidemark.encoding.EntryEncoding;
import io.tidemark.store.HybridStore;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts and decrypts a replica's log entries, and tracks the cluster's current key. Thread-safe.
 */
public final class ReplicaKeys {
  private static final int UNWRAPPED_MAX = 16;

  private final MasterKeys masters;
  private final Map<WrappedKey, DataKey> unwrapped = new ConcurrentHashMap<>();
  private volatile @Nullable DataKey current;

  /** The key that this node offers as leader of a new or restored cluster. */
  private volatile @Nullable DataKey offered;

  public ReplicaKeys(MasterKeys masters) {
    this.masters = masters;
  }

  public MasterKeys masters() {
    return masters;
  }

  /** Returns the key in the applied state, or null if the cluster is not encrypted. */
  public @Nullable DataKey current() {
    return current;
  }

  /**
   * Takes the key from a store that was just loaded.
   *
   * @throws MissingKeyException if this node lacks the master key
   */
  public void loaded(Store store) {
    EncryptionRecord record =
        store.read(view -> Optional.ofNullable(EncryptionRecord.of(view))).orElse(null);
    // No process has registered yet in a new or restored cluster.
    boolean isNew = store.read(view -> view.cluster().current().isEmpty());
    List<MasterKey> given = masters.all();
    current = record == null ? null : unwrap(record.key());
    offered =
        isNew && !given.isEmpty()
            ? Objects.requireNonNullElseGet(
                HybridStore.keyOf(store), () -> DataKey.generate(given.getFirst()))
            : null;
  }

  /**
   * Wraps a store's key with the current master key. The one that wrapped it when the store was
   * opened may have been destroyed since.
   */
  public DataKey rewrap(DataKey stored) {
    DataKey key = current;
    if (key == null || key.wrapped().masterKeyId().equals(stored.wrapped().masterKeyId())) {
      return stored;
    }
    return stored.wrappedBy(masters.require(key.wrapped().masterKeyId()));
  }

  /**
   * Follows an entry that was applied.
   *
   * @throws MissingKeyException if it changed to a master key that this node lacks
   */
  public void applied(@Nullable WrappedKey entryKey, List<Reply> replies) {
    if (current == null && entryKey != null) {
      current = unwrap(entryKey);
    }
    for (Reply reply : replies) {
      if (reply.outcome()
          instanceof EncryptionOutcome.EncryptionKeyChanged(EncryptionRecord record)) {
        current = unwrap(record.key());
      }
    }
    offered = null;
  }

  /** Returns what the leader appends to the log. A ready leader has applied all earlier terms. */
  public ByteString encrypt(ByteString entry) {
    // In this order, because the offer is withdrawn after the current key is set.
    DataKey offer = offered;
    DataKey key = current;
    if (key == null) {
      key = offer;
    }
    return key == null
        ? entry
        : ByteString.copyFrom(EncryptedEntry.encrypt(entry.toByteArray(), key));
  }

  /** Decrypts and decodes the commands of a log entry. */
  public Entry decode(byte[] stored) {
    WrappedKey key = EncryptedEntry.keyOf(ByteBuffer.wrap(stored));
    return EntryEncoding.decode(key == null ? stored : EncryptedEntry.decrypt(stored, unwrap(key)));
  }

  public DataKey unwrap(WrappedKey wrapped) {
    DataKey key = unwrapped.get(wrapped);
    if (key == null) {
      key = masters.unwrap(wrapped);
      if (unwrapped.size() >= UNWRAPPED_MAX) {
        unwrapped.clear();
      }
      unwrapped.put(wrapped, key);
    }
    return key;
  }
}
