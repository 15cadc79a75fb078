package io.tidemark.core.line;

import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;

/**
 * Values of a line that no document has, and why. Its key is that of a range which begins with the
 * first of them.
 *
 * @param end behind the last one
 * @param reason as somebody gave it; may be empty
 * @param timeMillis by replicated time
 * @param by who did it; empty for the cluster itself
 * @param transaction whose values they were; empty if there was none
 */
public record GapRecord(
    long end, Cause cause, String reason, long timeMillis, String by, String transaction) {

  /** Where these records are stored. */
  public static final TableId<RangeKey, GapRecord> TABLE =
      new TableId<>("gaps", 27, FeatureLevel.ACCESS, 20_000_000);

  /** Why no document has the values. */
  public enum Cause {
    /** It is not decided yet. */
    OPEN,
    VOIDED,
    EXPIRED,
    CANCELLED,
    /** An operator raised the mark. */
    RAISED,
    /** The cluster was restored from a backup, after which the old one may have issued them. */
    RESTORED
  }
}
