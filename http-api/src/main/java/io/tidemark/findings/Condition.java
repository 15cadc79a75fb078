package io.tidemark.findings;

/**
 * The findings that the alert rules tell apart. The name, in lower case, is the label {@code cause}
 * of their gauge. All other findings share one alert.
 */
enum Condition {
  NO_QUORUM("quorum"),
  TWO_VOTERS("quorum"),
  DOWN("members"),
  DRAINED("members"),
  LAG("lag"),
  CLOCK_OFF("clock"),
  TIME_HELD("clock"),
  TIME_AHEAD("clock"),
  DISK_FULL("disk"),
  MAP_FULL("disk"),
  STATE_FULL("limits"),
  TABLE_FULL("limits"),
  HISTORY_MISMATCH("history"),
  PEER_CERTIFICATE("certificates"),
  HTTPS_CERTIFICATE("certificates"),
  ZONE_MAJORITY("zones"),
  STALLED("progress"),
  SLOW("progress"),
  SNAPSHOT_STALLED("progress"),
  NETWORK_BROKEN("network"),
  NETWORK_SLOW("network"),
  HELD("namespaces"),
  EXHAUSTED("namespaces"),
  FEW_VALUES("namespaces"),
  LAYOUT_ENDS("namespaces"),
  DEAD_LETTERS("compensations"),
  KEY_ENDS("keys"),
  QUOTA("quotas"),
  ARCHIVE_OFF("archive"),
  ARCHIVE_BEHIND("archive"),
  ARCHIVE_BLOCKS("archive"),
  ARCHIVE_UNRESTORABLE("archive"),
  ARCHIVE_UNWRITABLE("archive"),
  ARCHIVE_DAMAGED("archive"),
  ARCHIVE_BASE_OLD("archive"),
  ROLLBACK("rollback");

  private final String check;

  Condition(String check) {
    this.check = check;
  }

  /** Returns the check that finds it. */
  String check() {
    return check;
  }
}
