package io.tidemark.tools.kubernetes;

/**
 * A step would endanger the cluster's data. Repeating it doesn't help; the message says what does.
 */
final class UnsafeStepException extends Exception {
  private static final long serialVersionUID = 1L;

  UnsafeStepException(String message) {
    super(message);
  }
}
