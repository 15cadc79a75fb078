package io.tidemark.http.problem;

/**
 * Fails a request with an error response. It is checked so that the compiler enforces handling. It
 * has no stack trace, because it is an expected result that is only thrown to get out of a
 * framework callback.
 */
public final class ApiErrorException extends Exception {

  private static final long serialVersionUID = 1L;

  private final transient ApiError error;

  ApiErrorException(ApiError refusal) {
    super(refusal.detail(), null, false, false);
    this.error = refusal;
  }

  /** Returns the error to report. */
  public ApiError error() {
    return error;
  }
}
