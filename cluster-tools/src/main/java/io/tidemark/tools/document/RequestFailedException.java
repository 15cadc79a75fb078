package io.tidemark.tools.document;

import io.tidemark.tools.client.Failure;

/** A request failed, and retrying did not help. */
final class RequestFailedException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final transient Failure failure;

  RequestFailedException(Failure failure) {
    super(failure.lines().getFirst());
    this.failure = failure;
  }

  Failure failure() {
    return failure;
  }
}
