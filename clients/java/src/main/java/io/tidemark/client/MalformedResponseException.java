package io.tidemark.client;

/** Thrown for a response that is truncated or did not come from a Tidemark node. */
final class MalformedResponseException extends Exception {
  private static final long serialVersionUID = 1;

  MalformedResponseException(String message) {
    super(message);
  }
}
