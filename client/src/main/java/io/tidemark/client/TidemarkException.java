package io.tidemark.client;

import java.io.Serial;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Why a call was not granted.
 *
 * <p>The client has repeated the call already wherever that could help. What it got no answer to
 * may have taken effect: see {@link #isOutcomeUnknown()}.
 */
public final class TidemarkException extends RuntimeException {
  @Serial private static final long serialVersionUID = 1;

  /** The code if no node answered in time. */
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

  /** A refusal by the client itself: nothing happened. */
  static TidemarkException refused(String code, String detail) {
    return new TidemarkException(code, 0, detail, 0, false);
  }

  /** The one that a future failed with; null if it is of another kind. */
  static @Nullable TidemarkException in(@Nullable Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof TidemarkException problem ? problem : null;
  }

  /** The same with another detail, and the stack of the thread that asks now. */
  TidemarkException explained(String explanation) {
    TidemarkException explained =
        new TidemarkException(code, status, explanation, retryAfterSeconds, outcomeUnknown);
    explained.initCause(this);
    return explained;
  }

  /** The same, but something may have happened. */
  TidemarkException withOutcomeUnknown() {
    return new TidemarkException(code, status, detail, retryAfterSeconds, true);
  }

  /**
   * What a program should look at, such as {@code namespace_not_found}. The codes of nodes are
   * listed in {@code docs/reference/http-api.md}.
   */
  public String code() {
    return code;
  }

  /** The HTTP status; 0 if the problem is none that a node told. */
  public int status() {
    return status;
  }

  /** What is wrong, for people. */
  public String detail() {
    return detail;
  }

  /** When the same call may succeed, if a node said so. */
  public Optional<Duration> retryAfter() {
    return retryAfterSeconds == 0
        ? Optional.empty()
        : Optional.of(Duration.ofSeconds(retryAfterSeconds));
  }

  /** Whether a later call would be refused as well. */
  boolean isLasting() {
    return (status >= 400 && status < 500 && status != 429) || status == 507;
  }

  /** Whether the call may have taken effect all the same. */
  public boolean isOutcomeUnknown() {
    return outcomeUnknown;
  }
}
