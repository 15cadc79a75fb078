package io.tidemark.node.operate.search;

import java.util.EnumSet;

/** How well a match answers a search, the best first. What is on record comes before any guess. */
public enum Rank {
  /** The text is its ID, its ref or its name. */
  EXACT,
  /** The text is a whole ID that is in a gap or was reserved. */
  KNOWN_ID,
  /** The text is the bare number of a document. */
  NUMBER,
  /**
   * The text is a snowflake whose worker number was in use at its time, or a timestamp that a
   * namespace has passed.
   */
  SNOWFLAKE,
  /** The text is a whole ID of which there is no record. */
  UNKNOWN_ID,
  /** The text is its ref or its name in another spelling, or the end of it. */
  SIMILAR_NAME,
  /** The text describes the number of a document or in a gap, as {@code invoice 31} does. */
  DESCRIBED_NUMBER,
  /** The text is a bare number that is in a gap, or that a plain sequence has reserved. */
  KNOWN_NUMBER,
  /** As {@link #SNOWFLAKE}, but so short that it may be any counter's number. */
  SHORT_SNOWFLAKE,
  /** The text describes a number of which there is no record. */
  DESCRIBED_GUESS,
  /** The text only has the form of an ID. */
  FORM,
  /** The text is a bare number that a gapless sequence has no record of. */
  GAPLESS_GUESS,
  /** The text is a bare number that another sequence may have issued. */
  UNRECORDED_GUESS,
  /** The text lacks the last digit of its ref. */
  LONGER_NAME,
  /** The text is a number outside of what a sequence has used. */
  UNLIKELY;

  /** Returns whether the text is less than the whole ID, ref or name. */
  public boolean isApproximate() {
    return !EnumSet.of(EXACT, KNOWN_ID, SNOWFLAKE, UNKNOWN_ID, SHORT_SNOWFLAKE, FORM)
        .contains(this);
  }

  /** Returns whether nothing on record fits the text itself. */
  public boolean isGuess() {
    return isWorseThan(KNOWN_NUMBER);
  }

  /** Returns whether a match of this rank is worth showing beside the best one. */
  boolean isShownBeside(Rank best) {
    return switch (this) {
      case EXACT, KNOWN_ID, NUMBER, SIMILAR_NAME, DESCRIBED_NUMBER, KNOWN_NUMBER -> true;
      case SHORT_SNOWFLAKE -> best.isWorseThan(NUMBER);
      case GAPLESS_GUESS, UNRECORDED_GUESS ->
          best == KNOWN_NUMBER || best == SHORT_SNOWFLAKE || best.isWorseThan(FORM);
      case SNOWFLAKE, UNKNOWN_ID, DESCRIBED_GUESS, FORM, LONGER_NAME, UNLIKELY -> best == this;
    };
  }

  boolean isWorseThan(Rank other) {
    return compareTo(other) > 0;
  }
}
