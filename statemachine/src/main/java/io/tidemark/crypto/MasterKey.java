package io.tidemark.crypto;

import io.tidemark.core.encryption.WrappedKey;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;

/** A key of 256 random bits that wraps data keys. It is never stored in a data directory. */
public final class MasterKey {
  private final byte[] key;
  private final String id;

  private MasterKey(byte[] key) {
    this.key = key;
    this.id = HexFormat.of().formatHex(Hkdf.idOf(key));
  }

  /**
   * @throws IllegalArgumentException unless there are 32 bytes
   */
  public static MasterKey of(byte[] key) {
    if (key.length != Hkdf.KEY_BYTES) {
      throw new IllegalArgumentException("a master key has 256 bits");
    }
    return new MasterKey(key.clone());
  }

  public static MasterKey generate() {
    return new MasterKey(RandomBytes.next(Hkdf.KEY_BYTES));
  }

  /** Returns the id by which files, messages and events name this key. */
  public String id() {
    return id;
  }

  /** Returns the secret itself, as 64 hex digits. */
  public String reveal() {
    return HexFormat.of().formatHex(key);
  }

  /** Wraps a data key with AES key wrap (RFC 3394). */
  WrappedKey wrap(byte[] dataKey, String dataKeyId) {
    try {
      return new WrappedKey(
          id,
          dataKeyId,
          HexFormat.of().formatHex(cipher(Cipher.ENCRYPT_MODE, dataKeyId).doFinal(dataKey)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has AES key wrap", e);
    }
  }

  byte[] unwrap(WrappedKey wrapped) {
    try {
      return cipher(Cipher.DECRYPT_MODE, wrapped.dataKeyId())
          .doFinal(HexFormat.of().parseHex(wrapped.ciphertext()));
    } catch (GeneralSecurityException e) {
      throw new DecryptionException(
          "the wrapped data key %s was modified".formatted(wrapped.dataKeyId()), e);
    }
  }

  /** The wrapping key depends on the data key's id, which authenticates that id. */
  private Cipher cipher(int mode, String dataKeyId) throws GeneralSecurityException {
    byte[] wrapping =
        Hkdf.derive(key, "tidemark key wrap", HexFormat.of().parseHex(dataKeyId), Hkdf.KEY_BYTES);
    Cipher cipher = Cipher.getInstance("AES/KW/NoPadding");
    cipher.init(mode, new SecretKeySpec(wrapping, "AES"));
    return cipher;
  }

  /** Omits the key. */
  @Override
  public String toString() {
    return "MasterKey[%s]".formatted(id);
  }
}
