package io.tidemark.node.cluster.leadership;

import java.util.Locale;

/** Why a leader gives up its leadership, and how often it may do so. */
public enum Reason {
  NO_MAJORITY("no majority responds", Pauses.NONE),
  ENTRIES_LOST("its entries didn't reach the other voters", new Pauses(0, 30_000, 600_000)),
  LOG_HANGS("it can't write its log; check its disk", Pauses.NONE),
  APPLYING_HANGS("it can't apply its log; check its disk", Pauses.NONE),
  ARCHIVE("it can't write the archive", new Pauses(3_000, 4_000, 4_000)),
  BEHIND("it applies its log seconds late; check its disk", new Pauses(1_000, 4_000, 60_000)),
  CUT_OFF("requests between it and the other voters failed", new Pauses(3_000, 30_000, 600_000)),
  DRAINED("it is drained", new Pauses(1_000, 2_000, 60_000)),
  SLOW("most entries wait only for it; check its disk", new Pauses(30_000, 300_000, 300_000)),
  ZONE("it is outside the preferred zone", new Pauses(60_000, 60_000, 3_600_000)),
  REQUESTED("it is stopping, is being removed, or was told to", Pauses.NONE);

  /**
   * @param retryMillis after a term's first move, whose successor may just have been busy. Also
   *     after a probe that found no successor, doubling for a while
   * @param millisMin after any other move
   * @param millisMax the limit up to which that pause doubles
   */
  record Pauses(long retryMillis, long millisMin, long millisMax) {
    static final Pauses NONE = new Pauses(0, 0, 0);
  }

  final String description;

  @SuppressWarnings("ImmutableEnumChecker") // A record of numbers.
  final Pauses pauses;

  Reason(String description, Pauses pauses) {
    this.description = description;
    this.pauses = pauses;
  }

  /** Returns its name in metrics. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** A leader that hangs can't afford to wait for a response. */
  boolean needsProbe() {
    return this != ENTRIES_LOST && this != LOG_HANGS && this != APPLYING_HANGS;
  }

  /** Returns whether the leader is of so little use that any election is better. */
  boolean resignsIfTransferFails() {
    return this == LOG_HANGS || this == APPLYING_HANGS || this == BEHIND;
  }

  boolean isNetworkFault() {
    return this == ENTRIES_LOST || this == CUT_OFF;
  }
}
