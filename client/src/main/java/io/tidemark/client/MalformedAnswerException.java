package io.tidemark.client;

/** Thrown for a response that is truncated or did not come from a Tidemark node. */
final class MalformedAnswerException extends Exception {
  private static final long serialVersionUID = 1;

  MalformedAnswerException(String message) {
    super(message);
  }
}
