package io.tidemark.client;

import java.io.Serial;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a call fails.
 *
 * <p>The client has already retried wherever that could help. A request that got no response may
 * have taken effect: see {@link #isOutcomeUnknown()}.
 */
public final class TidemarkException extends RuntimeException {
  @Serial private static final long serialVersionUID = 1;

  /** The code if no node responded in time. */
  public static final String NO_ANSWER = "no_answer";

  /** The code if the client was closed. */
  public static final String CLOSED = "client_closed";

  /** The code if the calling thread was interrupted. */
  public static final String INTERRUPTED = "interrupted";

  private final String code;
  private final int status;
  private final String detail;
  private final long retryAfterSeconds;
  private final boolean outcomeUnknown;

  TidemarkException(
      String code, int status, String detail, long retryAfterSeconds, boolean outcomeUnknown) {
    super(status == 0 ? code + ": " + detail : "%d %s: %s".formatted(status, code, detail));
    this.code = code;
    this.status = status;
    this.detail = detail;
    this.retryAfterSeconds = retryAfterSeconds;
    this.outcomeUnknown = outcomeUnknown;
  }

  /** Creates an error that originates in the client, for a request that had no effect. */
  static TidemarkException refused(String code, String detail) {
    return new TidemarkException(code, 0, detail, 0, false);
  }

  /** Unwraps a future's failure; returns null if it is another type of exception. */
  static @Nullable TidemarkException in(@Nullable Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof TidemarkException problem ? problem : null;
  }

  /** Returns a copy with another detail and the current thread's stack trace. */
  TidemarkException explained(String explanation) {
    TidemarkException explained =
        new TidemarkException(code, status, explanation, retryAfterSeconds, outcomeUnknown);
    explained.initCause(this);
    return explained;
  }

  /** Returns a copy that says that the request may have taken effect. */
  TidemarkException withOutcomeUnknown() {
    return new TidemarkException(code, status, detail, retryAfterSeconds, true);
  }

  /**
   * Returns the machine-readable error code, such as {@code namespace_not_found}. The server's
   * codes are listed in {@code docs/reference/errors.md}.
   */
  public String code() {
    return code;
  }

  /** Returns the HTTP status; 0 if the error did not come from a response. */
  public int status() {
    return status;
  }

  /** Returns a human-readable description. */
  public String detail() {
    return detail;
  }

  /** Returns how long to wait before retrying, if the response specified it. */
  public Optional<Duration> retryAfter() {
    return retryAfterSeconds == 0
        ? Optional.empty()
        : Optional.of(Duration.ofSeconds(retryAfterSeconds));
  }

  /** Returns whether the error is permanent, so that a retry would fail too. */
  boolean isPermanent() {
    return (status >= 400 && status < 500 && status != 429) || status == 507;
  }

  /** Returns whether the call may have taken effect despite the error. */
  public boolean isOutcomeUnknown() {
    return outcomeUnknown;
  }
}
