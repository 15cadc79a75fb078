package io.tidemark.core.register;

import io.tidemark.core.line.ForeignValue;

/**
 * A document that another system, or the cluster before a restore, has issued.
 *
 * @param epoch the epoch that its ID prints; any epoch if the template prints none
 * @param ref may be empty
 * @param transaction may be empty
 */
public record ImportRow(
    ForeignValue number, long epoch, String ref, String transaction, State state) {

  /** What the row says about the document's fate. */
  public enum State {
    /** A new document is issued, and a known one may be in either state. */
    UNSTATED,
    ISSUED,
    CANCELLED
  }
}
