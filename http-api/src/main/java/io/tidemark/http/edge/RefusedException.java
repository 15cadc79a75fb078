package io.tidemark.http.edge;

/**
 * Fails a request with an error response. It is checked so that the compiler enforces handling. It
 * has no stack trace, because it is an expected result that is only thrown to get out of a
 * framework callback.
 */
public final class RefusedException extends Exception {

  private static final long serialVersionUID = 1L;

  private final transient Refusal refusal;

  RefusedException(Refusal refusal) {
    super(refusal.detail(), null, false, false);
    this.refusal = refusal;
  }

  /** Returns the error to report. */
  public Refusal refusal() {
    return refusal;
  }
}
