package io.tidemark.crypto;

import io.tidemark.core.encryption.WrappedKey;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The key that encrypts a cluster's log, snapshots and stores. Each use derives a key of its own
 * from it. Thread-safe.
 */
public final class DataKey {
  /** The length of {@link #keyedHash}. */
  public static final int HASH_BYTES = 20;

  private final byte[] key;
  private final WrappedKey wrapped;
  private final MessageCipher entries;
  private final MessageCipher rows;
  private final SecretKeySpec hashKey;
  private final Queue<Mac> idleMacs = new ConcurrentLinkedQueue<>();

  DataKey(byte[] key, WrappedKey wrapped) {
    this.key = key;
    this.wrapped = wrapped;
    this.entries = new MessageCipher(key, "tidemark log entry");
    this.rows = new MessageCipher(key, "tidemark row value");
    this.hashKey =
        new SecretKeySpec(
            Hkdf.derive(key, "tidemark row key", new byte[0], Hkdf.KEY_BYTES), "HmacSHA256");
  }

  /** Generates a random key. */
  public static DataKey generate(MasterKey master) {
    byte[] key = RandomBytes.next(Hkdf.KEY_BYTES);
    return new DataKey(
        key, master.wrap(key, HexFormat.of().formatHex(RandomBytes.next(WrappedKey.ID_BYTES))));
  }

  /** Returns the same key, wrapped by another master key. */
  public DataKey wrappedBy(MasterKey master) {
    return new DataKey(key, master.wrap(key, id()));
  }

  public String id() {
    return wrapped.dataKeyId();
  }

  public WrappedKey wrapped() {
    return wrapped;
  }

  MessageCipher entries() {
    return entries;
  }

  /** Returns the cipher for the values in the stores. */
  public MessageCipher rows() {
    return rows;
  }

  /**
   * Derives the key of a snapshot file.
   *
   * @param header must contain a random salt; the key authenticates all of it
   */
  public SecretKeySpec snapshotKey(byte[] header) {
    return new SecretKeySpec(Hkdf.derive(key, "tidemark snapshot", header, Hkdf.KEY_BYTES), "AES");
  }

  /** Returns the truncated HMAC-SHA-256 of a table's tag and the start of a row's key. */
  public byte[] keyedHash(int tag, byte[] rowKey, int length) {
    Mac mac =
        Objects.requireNonNullElseGet(idleMacs.poll(), () -> Hmac.withKey(hashKey.getEncoded()));
    mac.update((byte) tag);
    mac.update(rowKey, 0, length);
    byte[] hash = Arrays.copyOf(mac.doFinal(), HASH_BYTES);
    idleMacs.add(mac);
    return hash;
  }

  /** Omits the key. */
  @Override
  public String toString() {
    return "DataKey[%s]".formatted(id());
  }
}
