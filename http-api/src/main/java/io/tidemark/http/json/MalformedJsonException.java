package io.tidemark.http.json;

/** Signals a body that is not valid JSON (RFC 8259) or exceeds the parser's limits. */
public final class MalformedJsonException extends Exception {

  private static final long serialVersionUID = 1L;

  private final String reason;

  MalformedJsonException(String reason) {
    super(reason, null, false, false);
    this.reason = reason;
  }

  /** Returns what is wrong, and where. */
  public String reason() {
    return reason;
  }
}
