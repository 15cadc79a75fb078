package io.tidemark.core.value;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** SHA-256 (FIPS 180-4). Clones an unused digest, which is much cheaper than a provider lookup. */
public final class Sha256 {
  /** The length of a hash. */
  public static final int BYTES = 32;

  private static final MessageDigest UNUSED = find();

  private Sha256() {}

  /** Hashes the UTF-8 bytes of a text. */
  public static byte[] of(String text) {
    return begin().digest(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns a fresh digest. */
  public static MessageDigest begin() {
    try {
      return (MessageDigest) UNUSED.clone();
    } catch (CloneNotSupportedException e) {
      return find();
    }
  }

  private static MessageDigest find() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }
}
