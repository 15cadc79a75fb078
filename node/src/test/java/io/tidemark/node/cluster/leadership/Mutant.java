package io.tidemark.node.cluster.leadership;

import io.tidemark.node.support.SourceEdit;

/** A rule that is taken out of the source, and the scenario that must notice it. */
@SuppressWarnings("ImmutableEnumChecker") // A record of strings.
enum Mutant {
  // The triggers.
  HUNG_LOG_IGNORED(Scenario.HUNG_LOG_NEEDS_NO_REPORT, "Trigger", "logHangs(seen),", ""),
  APPLYING_IGNORED(
      Scenario.HUNG_READS_LEAVE_TO_THE_QUICKER, "Trigger", "applyingIsBehind(seen),", ""),
  LOST_ENTRIES_IGNORED(Scenario.LOST_ENTRIES_RESIGN, "Trigger", "entriesAreLost(seen),", ""),
  LOST_ENTRIES_HIDE_A_HUNG_LOG(
      Scenario.HUNG_LOG_AND_LOST_ENTRIES_RESIGN, "Trigger", "(hangsAndIsCutOff &&", "(false &&"),
  ARCHIVE_IGNORED(Scenario.DRAINED_SOLE_WRITER_LEADS, "Trigger", "archiveFails(seen),", ""),
  BROKEN_LINKS_IGNORED(Scenario.CUT_OFF_LEAVES_WITHOUT_A_STATUS, "Trigger", "isCutOff(seen),", ""),
  DRAIN_IGNORED(Scenario.DRAINED_SOLE_WRITER_LEADS, "Trigger", "isDrained(seen),", ""),
  SLOWNESS_IGNORED(Scenario.SLOW_LOG_LEAVES, "Trigger", "isSlow(seen),", ""),
  ZONE_IGNORED(
      Scenario.ZONE_WAITS_AND_THEN_MOVES,
      "Trigger",
      "seen.followers(Follower::readyInZone)",
      "List.of()"),

  // When a disk counts as worse than the others.
  MINORITY_SUFFICES(
      Scenario.SLOW_LEADER_WITHOUT_A_BETTER_MAJORITY_STAYS,
      "Observation",
      "? passed : List.of()",
      "? passed : passed"),
  HUNG_READS_NEED_A_BETTER_MAJORITY(
      Scenario.HUNG_READS_LEAVE_TO_THE_ONLY_FOLLOWER,
      "Trigger",
      "seen.followers(applies)",
      "seen.majority(applies)"),
  SHARED_SLOW_FSYNC_COUNTS(
      Scenario.SHARED_SLOW_FSYNC_STAYS,
      "Trigger",
      "it.report().logWaitMillis() <= excessMillis",
      "true"),
  OVERLOAD_COUNTS(
      Scenario.OVERLOADED_LEADER_STAYS, "Trigger", "leader.lateRatio() < LATE_RATIO_MAX", "true"),
  ONE_LATE_LINK_IS_OVERLOAD(
      Scenario.ONE_LATE_LINK_IS_NO_OVERLOAD, "PeerHealth", ".min() .orElse(0)", ".max().orElse(0)"),
  FOLLOWERS_THAT_BECOME_SLOW_COUNT(
      Scenario.SLOW_READS_THAT_REACH_THE_LEADER_FIRST_STAY,
      "Trigger",
      "&& appliesQuickly(it))));",
      ")));"),
  SLOW_FOLLOWER_KEEPS_A_LEADER_THAT_IS_FAR_BEHIND(
      Scenario.FAR_BEHIND_LEAVES_DESPITE_A_SLOW_FOLLOWER,
      "Trigger",
      "behindMillis >= timeouts.farBehindMillis()",
      "false"),
  HUNG_LEADER_NEEDS_EVERY_REPORT(
      Scenario.HUNG_LOG_NEEDS_NO_REPORT,
      "Trigger",
      "<= excessMillis)",
      "<= excessMillis && !it.report().equals(MemberHealth.UNKNOWN))"),
  VERY_SLOW_LOG_COMMITS_NOTHING(
      Scenario.VERY_SLOW_SOLE_WRITER_STAYS,
      "Trigger",
      ": Defect.LOG_BEHIND",
      ": Defect.COMMITS_NOTHING"),
  HUNG_LOG_IS_ONLY_BEHIND(
      Scenario.HUNG_SOLE_WRITER_LEAVES,
      "Trigger",
      "waitingMillis >= seen.timeouts().stalledMillis()",
      "false"),

  // Who may take over.
  GRAVER_DEFECT_ALLOWED(
      Scenario.DRAINED_SOLE_WRITER_LEADS,
      "Successors",
      "defect.isGraverThan(trigger.defect())",
      "false"),
  BEHIND_IGNORES_THE_ARCHIVE(
      Scenario.BEHIND_SOLE_WRITER_STAYS,
      "Trigger",
      ": Defect.APPLYING_BEHIND",
      ": Defect.COMMITS_NOTHING"),
  SHARED_DEFECT_FORBIDS_A_MOVE(
      Scenario.BEHIND_LEAVES_IF_NOBODY_CAN_WRITE, "Successors", "!own.contains(defect)", "true"),
  SUCCESSOR_MAY_BE_FURTHER_BEHIND(
      Scenario.BEHIND_NEVER_LEAVES_TO_ONE_FURTHER_BEHIND,
      "Trigger",
      "it.report().appliedIndex() > leader.health().appliedIndex()",
      "true"),
  LAG_OF_A_FOLLOWER_IGNORED(
      Scenario.BEHIND_IS_NOT_HANDED_BACK,
      "Successors",
      "follower.lagMillis() >= seen.timeouts().behindMillis()",
      "false"),
  WAITING_FOR_THE_LEADER_IS_A_DEFECT(
      Scenario.CUT_OFF_LEAVES_TO_FOLLOWERS_THAT_WAIT_FOR_IT,
      "Defect",
      "? report.slowApplyMillis()",
      "? Long.MAX_VALUE"),
  GIVING_WAY_FORGOTTEN(
      Scenario.GAVE_WAY_IS_NOT_HANDED_BACK, "Defect", "!report.soundNetwork()", "false"),
  ASYNC_ARCHIVE_IS_AS_GRAVE_AS_SYNC(
      Scenario.DRAINED_SOLE_WRITER_LEAVES_AN_ASYNC_ARCHIVE,
      "Successors",
      "seen.syncArchive() ?",
      "true ?"),
  ASYNC_ARCHIVE_JUSTIFIES_A_SLOW_SUCCESSOR(
      Scenario.ASYNC_ARCHIVE_JUSTIFIES_NO_SLOW_SUCCESSOR,
      "Trigger",
      ": it.report().fitToLead()",
      ": it.report().working()"),

  // Who is preferred.
  DEFECTS_NOT_RANKED(
      Scenario.HUNG_LOG_AVOIDS_A_DRAINED_VOTER,
      "Successors",
      ".thenComparing(this::defectsOf, Defect.BETTER_IS_GREATER)",
      ""),
  QUICK_FOLLOWER_NOT_PREFERRED(
      Scenario.HUNG_READS_LEAVE_TO_THE_QUICKER,
      "Successors",
      ".thenComparing(Trigger::appliesQuickly)",
      ""),
  CURRENT_FOLLOWER_NOT_PREFERRED(
      Scenario.HUNG_LOG_PICKS_THE_MOST_CURRENT,
      "Successors",
      ".thenComparingLong(Follower::matchIndex)",
      ""),

  // Probes.
  ARCHIVE_PROBED_ONLY_ONCE(
      Scenario.END_OF_AN_OUTAGE_MOVES_NOTHING,
      "LeadershipPolicy",
      "reason == Reason.ARCHIVE",
      "false"),
  STATUS_NOT_ASKED_FOR_DRAINING(
      Scenario.SLOW_LEADER_SEES_UNREPORTED_DRAINS,
      "Successors",
      ": response.draining()",
      ": false"),
  DRAIN_NEEDS_NO_SERVING_SUCCESSOR(
      Scenario.DRAINED_LEADER_SKIPS_A_VOTER_THAT_DOES_NOT_SERVE,
      "Successors",
      "DRAINED -> response.keepsUp()",
      "DRAINED -> true"),
  CUT_OFF_NEEDS_A_STATUS(
      Scenario.CUT_OFF_LEAVES_WITHOUT_A_STATUS, "Successors", "reason == Reason.CUT_OFF", "false"),

  // Timing.
  HUNG_LEADER_NEVER_RESIGNS(
      Scenario.HUNG_LOG_LEAVES, "LeadershipPolicy", "reason.resignsIfTransferFails()", "false"),
  SLOW_SUCCESSOR_GETS_NO_TIME(
      Scenario.VERY_SLOW_SOLE_WRITER_TAKES_OVER,
      "LeadershipPolicy",
      "TRANSFER_MILLIS + diskMillis",
      "TRANSFER_MILLIS"),
  RESIGNS_DURING_A_SLOW_TRANSFER(
      Scenario.BEHIND_WAITS_FOR_A_SLOW_TRANSFER,
      "LeadershipPolicy",
      "successor.report().slow()",
      "false"),
  HUNG_LEADER_WAITS_FOR_A_SLOW_DISK(
      Scenario.HUNG_LOG_LEAVES_AFTER_A_SHARED_PAUSE,
      "LeadershipPolicy",
      "successor.report().slow()",
      "true"),
  PAUSES_END_WITH_THE_TERM(
      Scenario.DEFECT_THAT_FOLLOWS_LEADERSHIP_MOVES_RARELY,
      "Memory",
      "new Memory(current, pauses)",
      "new Memory(current, Map.of())"),
  REASONS_SHARE_THEIR_PAUSES(
      Scenario.LESSER_PAUSE_DELAYS_NO_GRAVER_MOVE,
      "Memory",
      "Pause pause = pauses.get(reason);",
      "Pause pause = pauses.get(Reason.SLOW);"),
  ZONE_IGNORES_A_VOTER_THAT_IS_DOWN(
      Scenario.ZONE_WAITS_LONGER_WHILE_A_VOTER_IS_DOWN,
      "ZoneSensor",
      "servingNow.size() == asked",
      "true"),
  ZONE_IGNORES_THE_PREDECESSOR(
      Scenario.ZONE_WAITS_FOR_A_PREDECESSOR_THAT_STILL_SERVES,
      "ZoneSensor",
      "servingNow.contains(predecessor)",
      "false");

  final Scenario caughtBy;
  final SourceEdit edit;

  Mutant(Scenario caughtBy, String type, String found, String replacement) {
    this.caughtBy = caughtBy;
    this.edit = new SourceEdit("cluster/leadership/" + type, found, replacement);
  }
}
