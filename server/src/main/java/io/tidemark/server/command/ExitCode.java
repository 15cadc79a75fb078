package io.tidemark.server.command;

/** The exit codes of commands. A node that halts itself uses 70 and above. */
public enum ExitCode {
  OK(0),
  FAILED(1),
  USAGE(2),
  /** No endpoint responded. */
  UNREACHABLE(3),
  NOT_ALLOWED(4),
  UNHEALTHY(5),
  CONFLICT(6),
  /** The request may or may not have taken effect. */
  OUTCOME_UNKNOWN(7),
  /** A comparison with {@code --exit-code} found a difference. */
  DIFFERENT(8),
  /** A file needs a master key that was not given. A node exits with the same code. */
  KEY_MISSING(77);

  private final int code;

  ExitCode(int code) {
    this.code = code;
  }

  /** Returns the numeric exit code. */
  public int code() {
    return code;
  }
}
