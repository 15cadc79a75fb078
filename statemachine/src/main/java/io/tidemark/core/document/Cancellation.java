package io.tidemark.core.document;

/**
 * When and by whom a document was cancelled.
 *
 * @param millis replicated time
 * @param by the principal as stored; may be empty
 * @param confirmed whether it came with the document's import, and a client has requested it since
 */
public record Cancellation(long millis, String by, boolean confirmed) {

  /** Creates a cancellation that nobody has confirmed. */
  public Cancellation(long millis, String by) {
    this(millis, by, false);
  }

  /**
   * Returns whether an overwrite may reverse it. Only a cancellation that came with an import has
   * the time and the principal of its document.
   */
  public boolean isReversible(long issuedMillis, String issuedBy) {
    return !confirmed && millis == issuedMillis && by.equals(issuedBy);
  }
}
