package io.tidemark.tools.certs;

/** A certificate command was refused and changed nothing. */
final class CertificateRefusedException extends Exception {

  private static final long serialVersionUID = 1;

  /** The exit code for an unusable file. */
  static final int FAILED = 1;

  /** The exit code for a failed safety check. */
  static final int CONFLICT = 6;

  private final int exitCode;

  /**
   * @param message names the file and how to fix the problem
   */
  CertificateRefusedException(int exitCode, String message) {
    super(message);
    this.exitCode = exitCode;
  }

  int exitCode() {
    return exitCode;
  }
}
