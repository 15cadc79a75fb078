package io.tidemark.redis;

/** Signals a protocol error, after which the connection closes. */
final class MalformedCommandException extends Exception {

  private static final long serialVersionUID = 1;

  MalformedCommandException(String message) {
    super(message, null, false, false);
  }
}
