package io.tidemark.node.service;

/**
 * The result of a request: a value or a problem.
 *
 * @param <T> the value of a successful request
 */
public sealed interface Answer<T> {

  /** The request succeeded. */
  record Granted<T>(T value) implements Answer<T> {}

  /** The request failed; the problem says why, and whether it may have taken effect. */
  record Denied<T>(Problem problem) implements Answer<T> {}

  /** Returns a successful result. */
  static <T> Answer<T> of(T value) {
    return new Granted<>(value);
  }

  /** Returns a failed result. */
  static <T> Answer<T> denied(Problem problem) {
    return new Denied<>(problem);
  }
}
