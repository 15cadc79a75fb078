package io.tidemark.node.cluster.leadership;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.leadership.Observation.Follower;
import io.tidemark.node.cluster.leadership.Observation.Leader;
import io.tidemark.node.cluster.peer.MemberHealth;
import io.tidemark.node.recovery.archive.ArchiveControl;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Compares the followers with their leader and with each other, by their {@link Defect}s.
 *
 * @param probe corrects the reports, which may be old; null without one
 */
record Successors(Observation seen, @Nullable ProbeResult probe) {

  /** Returns the followers that lack the trigger's defect, and add no graver one. */
  List<Follower> allowedBy(Trigger trigger) {
    Set<Defect> own = defectsOfLeader();
    return trigger.better().stream()
        .filter(it -> passesProbe(it, trigger.reason()))
        .filter(it ->
            defectsOf(it).stream()
                .noneMatch(
                    defect -> defect.isGraverThan(trigger.defect()) && !own.contains(defect)))
        .toList();
  }

  private boolean passesProbe(Follower follower, Reason reason) {
    if (probe == null) {
      return true;
    }
    ProbeResult.Response response = probe.responses().get(follower.name());
    if (response == null) {
      return reason == Reason.CUT_OFF; // That may be the leader's fault, and the reports remain.
    }
    return switch (reason) {
      case ARCHIVE -> response.canWriteArchive() && !probe.leaderCanWriteArchive();
      case DRAINED -> response.keepsUp();
      case ZONE -> response.keepsUp() && response.inPreferredZone();
      default -> true;
    };
  }

  /** Orders the followers so that the best successor is the greatest. */
  Comparator<Follower> ranking() {
    return Comparator.comparing((Follower it) -> !it.report().equals(MemberHealth.UNKNOWN))
        .thenComparing(this::defectsOf, Defect.BETTER_IS_GREATER)
        .thenComparing(it -> it.report().archiveFault().isEmpty()) // It may be untested.
        // This comes late, because a follower that waits for a sick leader isn't working either.
        .thenComparing(it -> it.report().working())
        .thenComparing(Trigger::appliesQuickly)
        .thenComparingLong(Follower::matchIndex)
        .thenComparing(Follower::name, Comparator.<NodeName>reverseOrder());
  }

  private Set<Defect> defectsOf(Follower follower) {
    MemberHealth report = follower.report();
    ProbeResult.Response response = probe == null ? null : probe.responses().get(follower.name());
    Set<Defect> defects = Defect.reportedIn(report, seen.timeouts());
    if (lacksArchive(report, response)) {
      defects.add(noArchive());
    }
    if (follower.lagMillis() >= seen.timeouts().behindMillis()) {
      defects.add(Defect.APPLYING_BEHIND);
    }
    if (response == null ? report.draining() : response.draining()) {
      defects.add(Defect.DRAINED);
    }
    if (response == null || !response.inPreferredZone()) {
      defects.add(Defect.OUTSIDE_ZONE);
    }
    return defects;
  }

  /** A probe that the leader fails too proves no fault, because it asks more than writing does. */
  private boolean lacksArchive(MemberHealth report, ProbeResult.@Nullable Response response) {
    if (response != null && (response.canWriteArchive() || leaderPassedProbe())) {
      return !response.canWriteArchive();
    }
    return ArchiveControl.isFault(report.archiveFault());
  }

  private boolean leaderPassedProbe() {
    return probe != null && probe.leaderCanWriteArchive();
  }

  /** Includes those that justify no move, because a successor may share them. */
  private Set<Defect> defectsOfLeader() {
    Leader leader = seen.leader();
    Set<Defect> defects = Defect.reportedIn(leader.health(), seen.timeouts());
    defects.remove(Defect.COMMITS_NOTHING); // Such a voter can't take over.
    boolean archiveFails =
        leader.archiveFailingMillis() > 0 || ArchiveControl.isFault(leader.health().archiveFault());
    if (archiveFails && !leaderPassedProbe()) {
      defects.add(noArchive());
    }
    if (leader.drained()) {
      defects.add(Defect.DRAINED);
    }
    return defects;
  }

  private Defect noArchive() {
    return seen.syncArchive() ? Defect.NO_SYNC_ARCHIVE : Defect.NO_ASYNC_ARCHIVE;
  }
}
