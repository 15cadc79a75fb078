package io.tidemark.jepsen.spec;

import java.util.Locale;

/** The protocol with one rule removed, and the property that TLC must then refute. */
enum BrokenModel {
  PUBLISH_BEFORE_COMMIT("Reservation", "Reservation.cfg", "NoDuplicate"),
  BUFFER_KEPT_AT_RESTART("Reservation", "Reservation.cfg", "NoDuplicate"),
  ANSWERS_UNCHECKED("Reservation", "Reservation.cfg", "NoDuplicate"),
  ANSWERS_BY_NONCE_ALONE("Reservation", "Reservation.cfg", "NoDuplicate"),
  BOTH_ENDS_OF_A_RANGE("Reservation", "Reservation.cfg", "NoDuplicate"),
  SNAPSHOT_MISSING("Reservation", "Reservation.cfg", "MarkRises"),
  NO_CONFIRMATION("Counters", "Counters.cfg", "Ordered"),
  CONFIRMED_BEFORE_THE_REQUEST("Counters", "Counters.cfg", "Ordered"),
  FORWARDED_VOTE_REUSED("Counters", "Counters.cfg", "Ordered"),
  RANGE_USED_AFTER_ITS_MARK_MOVED("Counters", "Counters.cfg", "Ordered"),
  RANGE_USED_IN_A_LATER_TERM("Counters", "Counters.cfg", "Ordered"),
  READ_ANSWERED_IN_A_LATER_TERM("Counters", "Counters.cfg", "Ordered"),
  RANGE_USED_BUT_NOT_SHOWN("Counters", "Counters.cfg", "Ordered"),
  READ_IGNORES_THE_RANGE("Counters", "Counters.cfg", "Ordered"),
  RETRY_GETS_ANOTHER_RANGE("Counters", "CountersSets.cfg", "NoDuplicate"),
  SET_IGNORES_THE_RANGE("Counters", "CountersSets.cfg", "Ordered"),
  SET_IGNORES_THE_GAP("Counters", "CountersSets.cfg", "OneSetWins"),
  SET_IGNORES_THE_LAST_TAKE("Counters", "CountersSets.cfg", "OneSetWins"),
  SKIP_RECORDED_IN_ANY_TERM("Counters", "CountersSets.cfg", "OneSetWins"),
  WORKER_REUSED_EARLY("Windows", "Workers.cfg", "WindowDisjoint"),
  RELEASED_UP_TO_REPLICATED_TIME("Windows", "Workers.cfg", "NoDuplicate"),
  REFUSAL_IGNORED("Windows", "Workers.cfg", "IssuedInsideReserved"),
  STAMPS_BY_THE_CLOCK("Windows", "TimeLines.cfg", "NoDuplicate"),
  INCARNATION_REUSED("Windows", "TimeLines.cfg", "NoDuplicate"),
  RESTORED_WITHOUT_RAISE("Restore", "Restore.cfg", "NoDuplicate"),
  BOUND_TOO_LOW("Restore", "Restore.cfg", "NoDuplicate"),
  NO_FLOOR_FOR_UNSEEN_LINES("Restore", "Restore.cfg", "NoDuplicate"),
  NO_FLOOR_FOR_WORKERS("Restore", "RestoreWindows.cfg", "WindowDisjoint"),
  EARLIER_RESTORE_NOT_COUNTED("Restore", "Restore.cfg", "IncarnationsDiffer"),
  INCARNATIONS_NOT_RAISED("Restore", "Restore.cfg", "IncarnationsDiffer"),
  LATEST_CLOCK("ReplicatedTime", "ReplicatedTime.cfg", "WildClocksMoveNothing"),
  TIME_FOLLOWS_THE_CLOCKS("ReplicatedTime", "ReplicatedTime.cfg", "MarkRises"),
  FORGOTTEN_EARLY("Transactions", "Transactions.cfg", "OneNumber"),
  NUMBER_BEFORE_THE_COMMIT("Transactions", "Transactions.cfg", "ToldIsCommitted"),
  PROMISE_NOT_COUNTED("Transactions", "Transactions.cfg", "PromisesAreKept"),
  GAP_NOT_EXPLAINED("Transactions", "Transactions.cfg", "EveryValueAccountedFor"),
  EXPIRED_BY_ONE_CLOCK("Transactions", "Transactions.cfg", "ExpiredInTime"),
  GAP_IGNORED("Issuers", "Issuers.cfg", "InForceIsTrue"),
  ACKNOWLEDGED_BEFORE_APPLIED("Issuers", "Issuers.cfg", "InForceIsTrue"),
  ONE_STEP_COVERED("Issuers", "Issuers.cfg", "UnlistedHasStopped"),
  HOLD_COUNTED_FROM_THE_RESPONSE("Issuers", "Issuers.cfg", "UnlistedHasStopped"),
  TIME_CATCHES_UP_IN_MANY_STEPS("Issuers", "Issuers.cfg", "UnlistedHasStopped"),
  EMPTY_NODE_VOTES("Votes", "Votes.cfg", "NothingLost"),
  ADMISSION_IGNORED("Votes", "Votes.cfg", "NothingLost"),
  ADMISSION_BY_INDEX_ONLY("Votes", "Votes.cfg", "NothingLost"),
  ADMISSION_TERM_FORGOTTEN("Votes", "Votes.cfg", "NothingLost"),
  TERM_DISCARDED_WITH_THE_LOG("Votes", "Votes.cfg", "NothingLost"),
  CAMPAIGN_AS_THE_PREDECESSOR("Votes", "Votes.cfg", "NothingLost"),
  VOTER_CONSULTS_ITS_CONFIGURATION("Votes", "Votes.cfg", "Electable"),
  NO_CAMPAIGN_WHILE_JOINT("Votes", "Votes.cfg", "Electable"),
  REPLY_BEFORE_ARCHIVING("Archive", "ArchiveModes.cfg", "NothingLost"),
  FENCE_IGNORED("Archive", "ArchiveModes.cfg", "NothingLost"),
  EXACT_WHILE_LEAVING("Archive", "ArchiveModes.cfg", "NothingLost"),
  SECOND_ENTRY_NAMES_NO_FIRST("Archive", "ArchiveModes.cfg", "NothingLost"),
  FORCED_DESPITE_THE_PROMISE("Archive", "ArchiveModes.cfg", "NothingLost"),
  CLUSTER_ID_TRUSTED("Archive", "ArchiveCopies.cfg", "NoDuplicate"),
  TOKEN_OUTLASTS_ITS_TERM("Archive", "ArchiveCopies.cfg", "NoDuplicate"),
  DEPOSED_LEADER_HALTS("Archive", "ArchiveLeaders.cfg", "HaltsForAReason"),
  LATE_SEGMENT_NOT_EXPECTED("Archive", "ArchiveLeaders.cfg", "HaltsForAReason"),
  BASE_NAMED_EARLY("Archive", "ArchiveRetention.cfg", "Restorable"),
  NO_LISTING_AFTER_THE_FENCE("Archive", "ArchiveRetention.cfg", "NothingLost"),
  NO_LISTING_AFTER_A_PAUSE("Archive", "ArchiveCopies.cfg", "NoDuplicate");

  private final String module;
  private final String configuration;
  private final String refutes;

  BrokenModel(String module, String configuration, String refutes) {
    this.module = module;
    this.configuration = configuration;
    this.refutes = refutes;
  }

  String module() {
    return module;
  }

  /** The name of TLC's configuration file. One in {@code broken} takes precedence. */
  String configuration() {
    return configuration;
  }

  /** The invariant or property that doesn't hold without the rule. */
  String refutes() {
    return refutes;
  }

  /** The name of the fault in the TLA+ modules. */
  String fault() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
