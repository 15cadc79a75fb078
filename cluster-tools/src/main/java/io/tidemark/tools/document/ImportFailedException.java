package io.tidemark.tools.document;

import io.tidemark.tools.client.Failure;

/** A request of an import failed, and retrying did not help. */
final class ImportFailedException extends Exception {

  private static final long serialVersionUID = 1;

  private final transient Failure failure;

  ImportFailedException(Failure failure) {
    super(failure.lines().getFirst());
    this.failure = failure;
  }

  Failure failure() {
    return failure;
  }
}
