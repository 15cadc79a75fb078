package io.tidemark.node.cluster.leadership;

/** Something that is wrong with a simulated member, or that sets it apart from the others. */
enum Condition {
  DOWN(Kind.NETWORK),
  ISOLATED(Kind.NETWORK),
  LOSES_LARGE_PACKETS(Kind.NETWORK),
  LOSES_INCOMING_LARGE_PACKETS(Kind.NETWORK),
  /** It can call the others, but they can't call it. */
  CLOSED_PORT(Kind.NETWORK),

  LOG_HANGS(Kind.DISK),
  FSYNC_3000_MILLIS(Kind.DISK),
  FSYNC_1300_MILLIS(Kind.DISK),
  FSYNC_400_MILLIS(Kind.DISK),
  READS_HANG(Kind.DISK),
  /** It applies two entries per second, and so falls further and further behind. */
  READS_CRAWL(Kind.DISK),
  /** It applies every entry over a second late, but keeps up. */
  READS_SLOW(Kind.DISK),

  /** While it leads, it applies entries late and responds late. */
  OVERLOADED_AS_LEADER(Kind.OTHER),
  /** While it leads, it is like {@link #READS_CRAWL}. */
  CRAWLS_AS_LEADER(Kind.OTHER),

  NO_ARCHIVE(Kind.OTHER),
  DRAINED(Kind.OTHER),
  /** All voters prefer the zone of the members that have this condition. */
  IN_PREFERRED_ZONE(Kind.OTHER),
  /** Its reports don't show a drain yet, although its status does. */
  DRAIN_UNREPORTED(Kind.OTHER),

  /** Its reports are a second old, and half of its responses are late. */
  LATE_REPORTS(Kind.REPORTS),
  /** It responds to Raft, but reports nothing, like version 1.0. */
  NO_REPORTS(Kind.REPORTS);

  enum Kind {
    NETWORK,
    DISK,
    REPORTS,
    OTHER
  }

  final Kind kind;

  Condition(Kind kind) {
    this.kind = kind;
  }
}
