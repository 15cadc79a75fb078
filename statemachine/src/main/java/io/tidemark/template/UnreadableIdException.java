package io.tidemark.template;

/** A text does not identify exactly one ID. The message continues a sentence about the text. */
public final class UnreadableIdException extends Exception {

  private static final long serialVersionUID = 1L;

  private final boolean resemblesId;

  UnreadableIdException(String message, boolean resemblesId) {
    // A file may have a million such cells, so there is no stack trace.
    super(message, null, false, false);
    this.resemblesId = resemblesId;
  }

  /** Returns whether the text is an ambiguous or mistyped ID, and not a word such as "Total". */
  public boolean resemblesId() {
    return resemblesId;
  }

  @Override
  public String getMessage() {
    return String.valueOf(super.getMessage());
  }
}
