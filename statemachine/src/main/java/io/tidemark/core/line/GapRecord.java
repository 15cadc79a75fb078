package io.tidemark.core.line;

import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FeatureLevel;

/**
 * Explains why some values of a line belong to no document. The key is the first of those values.
 *
 * @param end exclusive
 * @param reason the reason that the caller gave; may be empty
 * @param timeMillis replicated time
 * @param by the principal that caused the gap; empty for the cluster itself
 * @param transaction the transaction that reserved the values; empty if there was none
 * @param details what its IDs print, as far as that is known
 */
public record GapRecord(
    long end,
    Cause cause,
    String reason,
    long timeMillis,
    String by,
    String transaction,
    DocumentDetails details) {

  /** The reason of the gap that a Redis {@code SET} leaves. It is stored, so it must not change. */
  public static final String REDIS_SET_REASON = "Redis SET";

  /** A gap outlives its document, so it doesn't keep what that corrected. */
  public GapRecord {
    details = details.corrects() == null ? details : details.withCorrects(null);
  }

  /** Returns false for numbers that an import skipped, until someone gives a reason. */
  public boolean isExplained() {
    return cause != Cause.NOT_IMPORTED || !reason.isEmpty();
  }

  /** Changes the reason and the details of the gap at a key, if there is one. */
  public static void amend(
      Transition transition, RangeKey key, String reason, DocumentDetails details) {
    GapRecord gap = transition.view().table(TABLE).get(key);
    if (gap != null) {
      transition.put(
          TABLE,
          key,
          new GapRecord(
              gap.end, gap.cause, reason, gap.timeMillis, gap.by, gap.transaction, details));
    }
  }

  /** Returns a copy that ends elsewhere. */
  GapRecord withEnd(long other) {
    return new GapRecord(other, cause, reason, timeMillis, by, transaction, details);
  }

  /** Where these records are stored. */
  public static final TableId<RangeKey, GapRecord> TABLE =
      new TableId<>("gaps", 27, FeatureLevel.GAPLESS, 20_000_000);

  /** Why no document has the values. */
  public enum Cause {
    /** The transaction is still undecided. */
    OPEN,
    VOIDED,
    EXPIRED,
    CANCELLED,
    /** An operator raised the mark. */
    RAISED,
    /** The cluster was restored from a backup, after which the old one may have issued them. */
    RESTORED,
    /** Another system issued them. */
    EXTERNAL,
    /** An import had a higher number, but not these. */
    NOT_IMPORTED;

    /**
     * Returns whether this cluster never gave the values to anyone, so that they can be imported.
     */
    public boolean isSkip() {
      return this == RAISED || this == RESTORED || this == EXTERNAL || this == NOT_IMPORTED;
    }
  }
}
