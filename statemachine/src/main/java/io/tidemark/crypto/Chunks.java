package io.tidemark.crypto;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts and decrypts the chunks of a stream with AES-GCM. Each nonce contains the chunk's index
 * and whether it is the last, so modified, reordered, missing and truncated chunks are detected.
 * These nonces are safe because no two files share a key. The construction is STREAM (Hoang,
 * Reyhanitabar, Rogaway and Vizár, 2015).
 */
public final class Chunks {

  /** The plaintext size of every chunk but the last. */
  public static final int PLAIN_BYTES = 1 << 16;

  static final int TAG_BYTES = 16;
  public static final int SEALED_BYTES = PLAIN_BYTES + TAG_BYTES;

  private static final int NONCE_BYTES = 12;

  private final SecretKeySpec key;

  Chunks(SecretKeySpec key) {
    this.key = key;
  }

  /** Returns the size of the plaintext in an encrypted stream of this size. */
  public static long plainBytes(long sealedBytes) {
    return sealedBytes - Math.ceilDiv(sealedBytes, SEALED_BYTES) * TAG_BYTES;
  }

  /** Returns the size of the encrypted stream for a plaintext of this size. */
  public static long sealedBytes(long plainBytes) {
    return plainBytes + Math.max(1, Math.ceilDiv(plainBytes, PLAIN_BYTES)) * TAG_BYTES;
  }

  byte[] seal(byte[] plain, int length, long index, boolean last) {
    try {
      return cipher(Cipher.ENCRYPT_MODE, index, last).doFinal(plain, 0, length);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("a chunk can't be encrypted", e);
    }
  }

  /**
   * @throws GeneralSecurityException if the bytes are not the authentic chunk at this index
   */
  byte[] open(byte[] sealed, long index, boolean last) throws GeneralSecurityException {
    return cipher(Cipher.DECRYPT_MODE, index, last).doFinal(sealed);
  }

  private Cipher cipher(int mode, long index, boolean last) throws GeneralSecurityException {
    ByteBuffer nonce = ByteBuffer.allocate(NONCE_BYTES);
    nonce.putLong(NONCE_BYTES - 1 - Long.BYTES, index);
    nonce.put(NONCE_BYTES - 1, (byte) (last ? 1 : 0));
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce.array()));
    return cipher;
  }
}
