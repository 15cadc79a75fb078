package io.tidemark.node.service.request;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.value.FieldFault;
import java.util.List;

/**
 * Fails a request. This is how all blocking code reports a {@link Problem}. It is an expected
 * result rather than a fault, so it has no stack trace and never halts a node.
 */
public final class ProblemException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient Problem problem;

  public ProblemException(Problem problem) {
    super(problem.detail(), null, false, false);
    this.problem = problem;
  }

  /** The request had no effect and would fail again. */
  public static ProblemException refused(Problem.Code code, String detail) {
    return new ProblemException(Problem.refused(code, detail));
  }

  /** The request had no effect because of invalid fields. */
  public static ProblemException refused(
      Problem.Code code, String detail, List<FieldFault> faults) {
    return new ProblemException(Problem.refused(code, detail, faults));
  }

  /** The request had no effect and may succeed shortly. */
  public static ProblemException unavailable(Problem.Code code, String detail) {
    return new ProblemException(Problem.unavailable(code, detail));
  }

  /** The request may have taken effect. */
  public static ProblemException unknown(Problem.Code code, String detail, boolean retryable) {
    return new ProblemException(Problem.unknown(code, detail, retryable));
  }

  /** The rules of the state machine reject the request. */
  public static ProblemException of(Outcome.Rejected rejected) {
    return new ProblemException(Problem.of(rejected));
  }

  public static ProblemException invalidPageToken(String token) {
    return refused(
        Problem.Code.PAGE_TOKEN_INVALID,
        "'%s' is not a page token of this API; take next_page_token of the page before"
            .formatted(token));
  }

  public Problem problem() {
    return problem;
  }

  /** Returns whether the request failed with this code and certainly had no effect. */
  public boolean isRefusal(Problem.Code code) {
    return problem.code() == code && !mayHaveTakenEffect();
  }

  public boolean mayHaveTakenEffect() {
    return problem.effect() == Problem.Effect.UNKNOWN;
  }
}
