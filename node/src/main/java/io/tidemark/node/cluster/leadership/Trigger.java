package io.tidemark.node.cluster.leadership;

import io.tidemark.node.cluster.leadership.Observation.Follower;
import io.tidemark.node.cluster.leadership.Observation.Leader;
import io.tidemark.node.cluster.leadership.Observation.Waits;
import io.tidemark.node.cluster.peer.MemberHealth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * A defect of the leader, with the followers that seem to lack it. A defect of its disk or network
 * counts only if a majority without it does better. So a sole voter keeps leading, as does a leader
 * whose followers' disks are no better. A leader that has stopped applying is the exception: it
 * serves nobody, but still stores entries, and so completes its successor's majority.
 */
record Trigger(Reason reason, Defect defect, List<Follower> better) {

  private static final long ARCHIVE_FAILING_MILLIS = 2_000;
  private static final double LATE_RATIO_MAX = 0.1;

  /** A quarter of the 10 s that a report covers, so a short checkpoint rules out no follower. */
  private static final long SLOW_APPLY_MILLIS_MAX = 2_500;

  /** Returns all that apply to a leader, the gravest first. */
  static List<Trigger> all(Observation seen) {
    List<Trigger> all =
        new ArrayList<>(
            List.of(
                logHangs(seen),
                applyingIsBehind(seen),
                entriesAreLost(seen),
                archiveFails(seen),
                isCutOff(seen),
                isDrained(seen),
                isSlow(seen),
                isOutsideZone(seen)));
    all.removeIf(trigger -> trigger.better().isEmpty());
    all.sort(Comparator.comparing(Trigger::defect));
    return all;
  }

  /**
   * Ratis commits no entry that the leader hasn't flushed, but keeps sending heartbeats, so no
   * election would start. If all disks are slow, they take turns at being one fsync behind.
   */
  private static Trigger logHangs(Observation seen) {
    long waitingMillis = seen.leader().writing().waitingMillis();
    long excessMillis = waitingMillis - seen.timeouts().logHangsMillis();
    return new Trigger(
        Reason.LOG_HANGS,
        waitingMillis >= seen.timeouts().stalledMillis()
            ? Defect.COMMITS_NOTHING
            : Defect.LOG_BEHIND,
        excessMillis < 0
            ? List.of()
            : seen.majority(it -> it.report().logWaitMillis() <= excessMillis));
  }

  /** A leader that hangs or is far behind is worse than even a slow follower. */
  private static Trigger applyingIsBehind(Observation seen) {
    Leader leader = seen.leader();
    Timeouts timeouts = seen.timeouts();
    // The entry that was late may have been applied during the probe.
    long behindMillis =
        seen.probes().containsKey(Reason.BEHIND)
            ? leader.applying().longestMillis()
            : leader.applying().waitingMillis();
    boolean hangs = leader.notAppliedMillis() >= timeouts.logHangsMillis();
    boolean acceptsSlow = hangs || behindMillis >= timeouts.farBehindMillis();
    boolean stalled = leader.notAppliedMillis() >= timeouts.stalledMillis();
    Predicate<Follower> applies =
        it -> !it.report().stalled() && (acceptsSlow || appliesQuickly(it));
    List<Follower> able =
        stalled
            ? seen.followers(applies)
            : behindMillis < timeouts.behindMillis() ? List.of() : seen.majority(applies);
    return new Trigger(
        hangs ? Reason.APPLYING_HANGS : Reason.BEHIND,
        stalled ? Defect.COMMITS_NOTHING : Defect.APPLYING_BEHIND,
        able.stream()
            .filter(it -> it.report().appliedIndex() > leader.health().appliedIndex())
            .toList());
  }

  /** If its log hangs too, no entry is overdue, and no follower gets ahead either. */
  private static Trigger entriesAreLost(Observation seen) {
    Leader leader = seen.leader();
    boolean isOverdue = leader.notCommittedMillis() >= seen.timeouts().unacknowledgedMillis();
    boolean hangsAndIsCutOff =
        leader.health().logWaitMillis() >= seen.timeouts().stalledMillis()
            && leader.cutOffMillis() >= seen.timeouts().cutOffMillis();
    return new Trigger(
        Reason.ENTRIES_LOST,
        Defect.COMMITS_NOTHING,
        seen.followers(it ->
            (isOverdue && it.replacesLostEntries())
                || (hangsAndIsCutOff && it.replacesBrokenLinks())));
  }

  /**
   * In {@code sync} a slow voter is better than none, because nothing is acknowledged meanwhile.
   */
  private static Trigger archiveFails(Observation seen) {
    boolean sync = seen.syncArchive();
    return new Trigger(
        Reason.ARCHIVE,
        sync ? Defect.NO_SYNC_ARCHIVE : Defect.NO_ASYNC_ARCHIVE,
        seen.leader().archiveFailingMillis() < ARCHIVE_FAILING_MILLIS
            ? List.of()
            : seen.followers(it -> sync ? it.report().working() : it.report().fitToLead()));
  }

  private static Trigger isCutOff(Observation seen) {
    return new Trigger(
        Reason.CUT_OFF,
        Defect.CUT_OFF,
        seen.leader().cutOffMillis() < seen.timeouts().cutOffMillis()
            ? List.of()
            : seen.followers(Follower::replacesBrokenLinks));
  }

  private static Trigger isDrained(Observation seen) {
    return new Trigger(
        Reason.DRAINED,
        Defect.DRAINED,
        seen.leader().drained() ? seen.followers(it -> !it.report().draining()) : List.of());
  }

  private static Trigger isSlow(Observation seen) {
    Leader leader = seen.leader();
    boolean writesSlowly = leader.writing().slow();
    // A slow disk doesn't delay the roll call, but overload does, and it follows the leadership.
    boolean appliesSlowly = leader.applying().slow() && leader.lateRatio() < LATE_RATIO_MAX;
    return new Trigger(
        Reason.SLOW,
        Defect.SLOW,
        !writesSlowly && !appliesSlowly
            ? List.of()
            : seen.majority(it ->
                (writesSlowly && writesFaster(it.report(), leader.writing()))
                    || (appliesSlowly
                        && writesFaster(it.report(), leader.applying())
                        && appliesQuickly(it))));
  }

  private static Trigger isOutsideZone(Observation seen) {
    return new Trigger(Reason.ZONE, Defect.OUTSIDE_ZONE, seen.followers(Follower::readyInZone));
  }

  /** A disk that has just become slow has a long wait, but isn't reported as slow yet. */
  private static boolean writesFaster(MemberHealth follower, Waits own) {
    return follower.fitToLead() && 2 * follower.logWaitMillis() <= own.longestMillis();
  }

  /** If all disks become slow at reading, the leader may count as slow before its followers. */
  static boolean appliesQuickly(Follower follower) {
    return follower.report().slowApplyMillis() <= SLOW_APPLY_MILLIS_MAX;
  }
}
