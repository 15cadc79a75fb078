package io.tidemark.core.register;

import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.value.FeatureLevel;

/**
 * A document that another system, or the cluster before a restore, has issued.
 *
 * @param epoch the epoch that its ID prints; any epoch if the template prints none
 * @param ref may be empty
 * @param transaction may be empty
 * @param reason why it was cancelled; may be empty, and is ignored unless the document is cancelled
 */
public record ImportRow(
    ForeignValue number, long epoch, String ref, String transaction, State state, String reason) {

  int featureLevel() {
    return Math.max(
        number.details().featureLevel(),
        reason.isEmpty() ? FeatureLevel.REGISTER : FeatureLevel.IMPORT_UPDATES);
  }

  /** What the row says about the document's fate. */
  public enum State {
    /** A new document is issued, and a known one may be in either state. */
    UNSTATED,
    ISSUED,
    CANCELLED
  }
}
