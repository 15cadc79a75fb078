package io.tidemark.core;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Begins hashes. A copy of an unused digest costs far less than a search among the providers. */
final class Digests {
  private static final MessageDigest UNUSED = find();

  private Digests() {}

  static MessageDigest sha256() {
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
