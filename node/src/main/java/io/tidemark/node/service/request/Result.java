package io.tidemark.node.service.request;

import java.util.function.Supplier;

/**
 * A value or a problem, on the non-blocking path that issues IDs. Blocking services throw a {@link
 * ProblemException} instead.
 *
 * @param <T> the value of a successful request
 */
public sealed interface Result<T> {

  /** The request succeeded. */
  record Success<T>(T value) implements Result<T> {}

  /** The request failed; the problem says why, and whether it may have taken effect. */
  record Failure<T>(Problem problem) implements Result<T> {}

  /** Returns a successful result. */
  static <T> Result<T> of(T value) {
    return new Success<>(value);
  }

  /** Returns a failed result. */
  static <T> Result<T> failure(Problem problem) {
    return new Failure<>(problem);
  }

  /** Calls a blocking service, and returns its value or its problem. */
  static <T> Result<T> attempt(Supplier<T> call) {
    try {
      return of(call.get());
    } catch (ProblemException e) {
      return failure(e.problem());
    }
  }

  /** Returns whether this is a failure with that code. */
  default boolean failedWith(Problem.Code code) {
    return this instanceof Failure<T>(Problem problem) && problem.code() == code;
  }

  /** Returns the value, or throws the problem. */
  default T orThrow() {
    return switch (this) {
      case Success<T>(T value) -> value;
      case Failure<T>(Problem problem) -> throw new ProblemException(problem);
    };
  }
}
