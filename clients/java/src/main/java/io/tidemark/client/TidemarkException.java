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

  /** The code if the {@link CredentialProvider} failed, or did not return in time. */
  public static final String CREDENTIALS_UNAVAILABLE = "credentials_unavailable";

  /** What the caller may conclude from a failure. */
  public enum Kind {
    /** The call had no effect, and would fail again. */
    REFUSED,
    /** The call had no effect, and may succeed later. */
    UNAVAILABLE,
    /** The call may have taken effect. Repeat it to find out. */
    OUTCOME_UNKNOWN
  }

  private final String code;
  private final int status;
  private final String detail;
  private final long retryAfterSeconds;
  private final boolean outcomeUnknown;
  private final boolean temporary;

  TidemarkException(
      String code, int status, String detail, long retryAfterSeconds, boolean outcomeUnknown) {
    this(code, status, detail, retryAfterSeconds, outcomeUnknown, false);
  }

  private TidemarkException(
      String code,
      int status,
      String detail,
      long retryAfterSeconds,
      boolean outcomeUnknown,
      boolean temporary) {
    super(status == 0 ? code + ": " + detail : "%d %s: %s".formatted(status, code, detail));
    this.code = code;
    this.status = status;
    this.detail = detail;
    this.retryAfterSeconds = retryAfterSeconds;
    this.outcomeUnknown = outcomeUnknown;
    this.temporary = temporary;
  }

  /** Creates an error that originates in the client, for a request that had no effect. */
  static TidemarkException refused(String code, String detail) {
    return new TidemarkException(code, 0, detail, 0, false);
  }

  /** Like {@link #refused}, for a request that may succeed later. */
  static TidemarkException unavailable(String code, String detail) {
    return refused(code, detail).asTemporary();
  }

  /** Unwraps a future's failure; returns null if it is another type of exception. */
  static @Nullable TidemarkException in(@Nullable Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof TidemarkException problem ? problem : null;
  }

  /** Returns a copy with another detail and the current thread's stack trace. */
  TidemarkException explained(String explanation) {
    TidemarkException explained =
        new TidemarkException(
            code, status, explanation, retryAfterSeconds, outcomeUnknown, temporary);
    explained.initCause(this);
    return explained;
  }

  /** Returns a copy that says that a later retry may succeed. */
  TidemarkException asTemporary() {
    return new TidemarkException(code, status, detail, retryAfterSeconds, outcomeUnknown, true);
  }

  /** Returns a copy that says that the request may have taken effect. */
  TidemarkException withOutcomeUnknown() {
    TidemarkException unknown =
        new TidemarkException(code, status, detail, retryAfterSeconds, true, temporary);
    if (getCause() != null) {
      unknown.initCause(getCause());
    }
    return unknown;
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

  /** Returns whether the client gave up only for lack of time or capacity. */
  boolean isTemporary() {
    return temporary;
  }

  /** Returns whether the call was refused, found no available node, or has an unknown outcome. */
  public Kind kind() {
    if (outcomeUnknown) {
      return Kind.OUTCOME_UNKNOWN;
    }
    return temporary ? Kind.UNAVAILABLE : Kind.REFUSED;
  }

  /** Returns whether the call may have taken effect despite the error. */
  public boolean isOutcomeUnknown() {
    return outcomeUnknown;
  }
}
