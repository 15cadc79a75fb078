package io.tidemark.redis;

import io.tidemark.node.service.request.Problem;

/**
 * Formats a problem as a Redis error: an upper-case prefix that clients recognize, then the problem
 * code used over HTTP, then the detail.
 */
final class ErrorText {

  private ErrorText() {}

  static String of(Problem problem) {
    return "%s %s"
        .formatted(
            word(problem),
            problem.code() == Problem.Code.CREDENTIALS_REQUIRED
                ? "Authentication required: send AUTH with a Tidemark API key as the password"
                : "%s: %s".formatted(problem.code().word(), problem.detail()));
  }

  private static String word(Problem problem) {
    return switch (problem.code()) {
      case CREDENTIALS_REQUIRED -> "NOAUTH";
      case CREDENTIALS_INVALID -> "WRONGPASS";
      case NOT_ALLOWED -> "NOPERM";
      case WRONG_KIND -> "WRONGTYPE";
      case NOT_READY -> "LOADING";
      default -> problem.retryable() ? "TRYAGAIN" : "ERR";
    };
  }
}
