package io.tidemark.crypto;

import io.tidemark.core.encryption.WrappedKey;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;

/** Derives independent keys from one key with HKDF-SHA-256 (RFC 5869). */
public final class Hkdf {
  /** The length of all keys. */
  public static final int KEY_BYTES = 32;

  private Hkdf() {}

  /** Derives bytes. The purpose, followed by the context, is HKDF's info. */
  public static byte[] derive(byte[] key, byte[] salt, String purpose, byte[] context, int length) {
    byte[] words = purpose.getBytes(StandardCharsets.US_ASCII);
    byte[] info = Arrays.copyOf(words, words.length + context.length);
    System.arraycopy(context, 0, info, words.length, context.length);
    try {
      return KDF.getInstance("HKDF-SHA256")
          .deriveData(
              HKDFParameterSpec.ofExtract().addIKM(key).addSalt(salt).thenExpand(info, length));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has HKDF", e);
    }
  }

  static byte[] derive(byte[] key, String purpose, byte[] context, int length) {
    return derive(key, new byte[0], purpose, context, length);
  }

  /** Returns the id of a master key or a backup key. It reveals nothing about a random key. */
  public static byte[] idOf(byte[] key) {
    return derive(key, "tidemark backup key id", new byte[0], WrappedKey.ID_BYTES);
  }
}
