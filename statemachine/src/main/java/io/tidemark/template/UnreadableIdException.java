package io.tidemark.template;

/** A text does not identify exactly one ID. The message continues a sentence about the text. */
public final class UnreadableIdException extends Exception {

  private static final long serialVersionUID = 1L;

  private final boolean resemblesId;
  private final boolean isMisfit;

  UnreadableIdException(String message, boolean resemblesId) {
    this(message, resemblesId, false);
  }

  private UnreadableIdException(String message, boolean resemblesId, boolean isMisfit) {
    // A file may have a million such cells, so there is no stack trace.
    super(message, null, false, false);
    this.resemblesId = resemblesId;
    this.isMisfit = isMisfit;
  }

  static UnreadableIdException misfit(String message, boolean resemblesId) {
    return new UnreadableIdException(message, resemblesId, true);
  }

  /** Returns whether the text fits no template, unlike an ambiguous ID or a wrong check digit. */
  public boolean isMisfit() {
    return isMisfit;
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
