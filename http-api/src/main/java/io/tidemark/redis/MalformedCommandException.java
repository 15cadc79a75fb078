package io.tidemark.redis;

/** Signals a protocol error after which the start of the next command can't be found. */
final class MalformedCommandException extends Exception {

  private static final long serialVersionUID = 1;

  MalformedCommandException(String message) {
    super(message, null, false, false);
  }
}
