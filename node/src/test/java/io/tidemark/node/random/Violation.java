package io.tidemark.node.random;

import java.util.Arrays;

/** A broken guarantee of the product. */
final class Violation extends AssertionError {
  private static final long serialVersionUID = 1;

  private final String guarantee;

  /**
   * @param guarantee the same for all violations of a kind, so that shrinking stays with one fault
   */
  Violation(String guarantee, String detail) {
    super(guarantee + ": " + detail);
    this.guarantee = guarantee;
  }

  /** Returns what identifies a fault: the broken guarantee, or else where the product threw. */
  static String signature(Throwable thrown) {
    if (thrown instanceof Violation violation) {
      return violation.guarantee;
    }
    if (thrown.getCause() != null) {
      return signature(thrown.getCause());
    }
    return thrown.getClass().getSimpleName()
        + Arrays.stream(thrown.getStackTrace())
            .filter(frame -> frame.getClassName().startsWith("io.tidemark"))
            .findFirst()
            .map(frame -> " in " + frame)
            .orElse("");
  }
}
