package io.tidemark.redis;

/** A command that is refused before it runs. The connection stays usable. */
final class RefusedCommandException extends Exception {

  private static final long serialVersionUID = 1;

  private final String error;

  /**
   * @param error the error response, beginning with its prefix such as {@code ERR}
   */
  RefusedCommandException(String error) {
    super(error, null, false, false);
    this.error = error;
  }

  String error() {
    return error;
  }
}
