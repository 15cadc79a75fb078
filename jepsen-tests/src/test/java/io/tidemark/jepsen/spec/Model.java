package io.tidemark.jepsen.spec;

/** The correct protocol, split into models that are small enough to check exhaustively. */
enum Model {
  /** The main model: the values of one line, processes and messages. */
  RESERVATION("Reservation", "Reservation.cfg", 100_000),
  /** The same with ranges of several values, and fewer messages. */
  RESERVATION_RANGES("Reservation", "ReservationRanges.cfg", 10_000),
  /** Ordered counters in the log and in the leader's memory. */
  COUNTERS("Counters", "Counters.cfg", 10_000),
  /** The same with SETs and retries, and fewer terms. */
  COUNTERS_SETS("Counters", "CountersSets.cfg", 10_000),
  /** Windows of worker numbers, and the handover of a number. */
  WORKERS("Windows", "Workers.cfg", 3_000),
  /** Windows on each process's own time line. */
  TIME_LINES("Windows", "TimeLines.cfg", 1_000),
  /** Backups, and the lines and incarnations of clusters that are restored from them. */
  RESTORE("Restore", "Restore.cfg", 1_000),
  /** Backup and restore for worker numbers. */
  RESTORE_WINDOWS("Restore", "RestoreWindows.cfg", 1_000),
  /** How replicated time is derived from the voters' clocks. */
  REPLICATED_TIME("ReplicatedTime", "ReplicatedTime.cfg", 100),
  /** Numbers that belong to transactions, and the gaps that they leave. */
  TRANSACTIONS("Transactions", "Transactions.cfg", 1_000),
  /** Issuers' leases and polls, and when a changed rule is in force on them. */
  ISSUERS("Issuers", "Issuers.cfg", 10_000),
  /** Elections while the members change, and a node returns without its disk. */
  VOTES("Votes", "Votes.cfg", 100_000),
  /** Three leaders of one cluster that compete for segment numbers. */
  ARCHIVE_LEADERS("Archive", "ArchiveLeaders.cfg", 1_000),
  /** A cluster and a copy of its disks, which share an archive. */
  ARCHIVE_COPIES("Archive", "ArchiveCopies.cfg", 1_000),
  /** A restore while the cluster leaves and enters the mode sync. */
  ARCHIVE_MODES("Archive", "ArchiveModes.cfg", 1_000),
  /** New bases, and segment numbers that retention frees during a restore. */
  ARCHIVE_RETENTION("Archive", "ArchiveRetention.cfg", 1_000),
  /** Two successors, while the old cluster still runs. */
  ARCHIVE_SUCCESSORS("Archive", "ArchiveSuccessors.cfg", 1_000);

  private final String module;
  private final String configuration;
  private final long statesMin;

  Model(String module, String configuration, long statesMin) {
    this.module = module;
    this.configuration = configuration;
    this.statesMin = statesMin;
  }

  String module() {
    return module;
  }

  /** The name of TLC's configuration file. */
  String configuration() {
    return configuration;
  }

  /**
   * The minimum number of distinct states. Fewer means that the bounds exclude intended behaviour.
   */
  long statesMin() {
    return statesMin;
  }
}
