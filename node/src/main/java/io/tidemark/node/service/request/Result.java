package io.tidemark.node.service.request;

/**
 * The result of a request: a value or a problem.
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
}
