package io.tidemark.crypto;

import org.jspecify.annotations.Nullable;

/** Thrown when a ciphertext is not authentic: it was damaged, modified or moved. */
public final class DecryptionException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  DecryptionException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
