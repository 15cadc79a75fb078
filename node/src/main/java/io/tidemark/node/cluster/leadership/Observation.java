package io.tidemark.node.cluster.leadership;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.MemberHealth;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * All that a leader knows when it decides whether to stay.
 *
 * @param followers the other voters that have responded to Raft within an election timeout
 * @param probes the results that have arrived since the previous observation
 */
record Observation(
    long nowMillis,
    long term,
    Timeouts timeouts,
    Voters voters,
    boolean syncArchive,
    Leader leader,
    List<Follower> followers,
    Map<Reason, ProbeResult> probes) {

  /**
   * @param health what it reports to the others
   * @param writing how long its log waits for entries that a majority has stored without it
   * @param applying the same for entries that such a majority has applied
   * @param notAppliedMillis how long it has applied nothing at all, although a follower is ahead
   * @param notCommittedMillis how long nothing has been committed, although it has stored more
   * @param lateRatio the share of late responses on its best link
   * @param cutOffMillis how long a majority without it has worked, but had broken links to it
   * @param archiveFailingMillis how long its writing of the archive has been failing
   * @param wasReplaced whether another leader has committed since its network last made it leave
   */
  record Leader(
      MemberHealth health,
      Waits writing,
      Waits applying,
      long notAppliedMillis,
      long notCommittedMillis,
      double lateRatio,
      long cutOffMillis,
      long archiveFailingMillis,
      boolean drained,
      boolean wasReplaced) {}

  /** See {@link IndexWaits}. */
  record Waits(long waitingMillis, long longestMillis, boolean slow) {}

  /**
   * @param report its latest, or {@link MemberHealth#UNKNOWN}
   * @param matchIndex the last index that it has stored
   * @param lagMillis the longest that it has recently applied an entry after this member
   * @param replacesLostEntries whether it could lead with only the help of voters that fail to
   *     acknowledge this leader's entries
   * @param replacesBrokenLinks the same with voters whose links to this leader are broken
   * @param readyInZone whether the waits of the preferred zone allow it to take over
   */
  record Follower(
      NodeName name,
      MemberHealth report,
      long matchIndex,
      long lagMillis,
      boolean replacesLostEntries,
      boolean replacesBrokenLinks,
      boolean readyInZone) {}

  List<Follower> followers(Predicate<Follower> test) {
    return followers.stream().filter(test).toList();
  }

  /** Returns the followers that pass the test if they are a majority, and otherwise none. */
  List<Follower> majority(Predicate<Follower> test) {
    List<Follower> passed = followers(test);
    return voters.isMajority(passed.stream().map(Follower::name).toList()) ? passed : List.of();
  }
}
