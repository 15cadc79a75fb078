package io.tidemark.node.member.start;

/** Finds the root cause of an exception. */
public final class RootCause {

  private RootCause() {}

  /** Returns the root cause's message, or its class name if it has no message. */
  public static String message(Throwable thrown) {
    Throwable root = thrown;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return root.getMessage() == null ? root.toString() : root.getMessage();
  }
}
