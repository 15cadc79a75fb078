package io.tidemark.node.cluster.leadership;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.LinkState;
import io.tidemark.node.cluster.peer.MemberHealth;
import io.tidemark.replica.ratis.AppendStreams;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a leader give way when its network carries heartbeats, but not its work.
 *
 * <ol>
 *   <li>It leaves only for a proven replacement: voters that are a majority without it, and have
 *       just reported that they reach each other and write their logs promptly.
 *   <li>If those voters don't acknowledge its entries and nothing commits, it resigns. A transfer
 *       would wait for these entries.
 *   <li>If its links to those voters are broken in another way, it transfers. It never resigns
 *       then, because it still serves its own callers.
 *   <li>It does nothing while the voters are being changed.
 * </ol>
 *
 * <p>Called every {@link ProgressWatch#POLL_MILLIS}, by one thread. Time is counted in polls.
 */
public final class LeaderNetworkWatch {

  private static final Logger LOG = LoggerFactory.getLogger(LeaderNetworkWatch.class);

  private static final long UNACKNOWLEDGED_MILLIS = 5_000;
  private static final long CUT_OFF_MILLIS = 3_000;

  /** The Raft operations that this class needs. None of them waits for a lock or a file. */
  public interface Raft extends SickLeaderWatch.Raft {

    long commitIndex();

    boolean hasJointConfiguration();

    boolean needsSnapshot(NodeName follower);

    /** Returns the size of the oldest append that a follower hasn't responded to, or 0. */
    int unansweredBytes(NodeName follower);
  }

  private final Raft raft;
  private final SickLeaderWatch.Transfers transfers;
  private final PeerHealth peers;
  private final Candidacy candidacy;
  private final long electionMillisMax;
  private final AttemptPause resignations = new AttemptPause();
  private final AttemptPause handOvers = new AttemptPause();
  private long nowMillis;
  private Term term = new Term(-1);

  /** What is measured and decided in one term of leadership. */
  private static final class Term {
    final long number;
    final Standstill commits = new Standstill();
    final Map<NodeName, Follower> followers = new HashMap<>();
    long cutOffMillis;

    /** The voters that were asked to take over, in order. */
    final List<NodeName> asked = new ArrayList<>();

    long resignAtMillis = Long.MAX_VALUE;

    Term(long number) {
      this.number = number;
    }
  }

  private static final class Follower {
    final Standstill acknowledgements = new Standstill();

    /** Kept until the next acknowledgement, because a new connection starts with no append. */
    int unansweredBytes;
  }

  public LeaderNetworkWatch(
      Raft raft,
      SickLeaderWatch.Transfers transfers,
      PeerHealth peers,
      Candidacy candidacy,
      long electionMillisMax) {
    this.raft = raft;
    this.transfers = transfers;
    this.peers = peers;
    this.candidacy = candidacy;
    this.electionMillisMax = electionMillisMax;
  }

  public void poll() {
    nowMillis += ProgressWatch.POLL_MILLIS;
    long leading = raft.leadingTerm();
    if (leading != term.number) {
      term = new Term(leading);
    }
    if (leading < 0 && candidacy.wasReplaced()) {
      // Resigning has helped, so it need not wait if this member is elected and fails again.
      resignations.reset();
    }
    if (leading >= 0 && term.resignAtMillis == Long.MAX_VALUE && !raft.hasJointConfiguration()) {
      Map<NodeName, Long> stored = new HashMap<>(raft.matchIndexes(electionMillisMax));
      stored.keySet().removeIf(raft::needsSnapshot);
      measure(stored);
      if (!resignIfUnacknowledged(stored.keySet())) {
        transferIfCutOff(stored);
      }
    }
    if (nowMillis >= term.resignAtMillis) {
      term.resignAtMillis = nowMillis + electionMillisMax;
      raft.resign(leading);
    }
  }

  private void measure(Map<NodeName, Long> stored) {
    long flushed = raft.flushIndex();
    long committed = raft.commitIndex();
    term.commits.poll(committed, committed < flushed);
    stored.forEach(
        (name, matchIndex) -> {
          Follower follower = follower(name);
          follower.acknowledgements.poll(matchIndex, matchIndex < flushed);
          follower.unansweredBytes =
              follower.acknowledgements.millis() == 0
                  ? 0
                  : Math.max(follower.unansweredBytes, raft.unansweredBytes(name));
        });
  }

  private boolean resignIfUnacknowledged(Set<NodeName> voters) {
    if (term.commits.millis() < scaled(UNACKNOWLEDGED_MILLIS)) {
      return false;
    }
    List<NodeName> successors = successorsAmong(voters.stream().filter(this::isOverdue).toList());
    if (successors.isEmpty() || !resignations.tryAttempt(nowMillis)) {
      return false;
    }
    withdraw("its entries didn't reach the other voters", successors);
    term.resignAtMillis = nowMillis;
    return true;
  }

  /** A slow link gets time for the append's size. One that loses large packets needs none. */
  private boolean isOverdue(NodeName voter) {
    Follower follower = follower(voter);
    long sendingMillis =
        peers.isLink(voter, LinkState.LOSES_LARGE_PACKETS)
            ? 0
            : 1_000L * follower.unansweredBytes / AppendStreams.BYTES_PER_SECOND_MIN;
    return follower.acknowledgements.millis() >= scaled(UNACKNOWLEDGED_MILLIS) + sendingMillis;
  }

  private void transferIfCutOff(Map<NodeName, Long> stored) {
    List<NodeName> successors =
        successorsAmong(
            peers.cutOffFrom(raft.self()).stream().filter(stored::containsKey).toList());
    term.cutOffMillis = successors.isEmpty() ? 0 : term.cutOffMillis + ProgressWatch.POLL_MILLIS;
    if (term.cutOffMillis < scaled(CUT_OFF_MILLIS)) {
      return;
    }
    Optional<NodeName> successor =
        successors.stream()
            .filter(voter -> !transfers.needsArchive() || peers.of(voter).archiveFault().isEmpty())
            .max(
                Comparator.comparing((NodeName voter) -> !term.asked.contains(voter))
                    .thenComparing(peers.byFitness())
                    .thenComparing(voter -> stored.getOrDefault(voter, -1L)));
    // The first transfer is retried without a pause, because its successor may just have been busy.
    if (successor.isPresent() && (term.asked.size() == 1 || handOvers.tryAttempt(nowMillis))) {
      term.asked.add(successor.get());
      term.cutOffMillis = 0;
      withdraw("requests between it and the other voters failed", List.of(successor.get()));
      transfers.transferTo(successor.get());
    }
  }

  /** Returns those of these voters that could lead with the help of only the others. */
  private List<NodeName> successorsAmong(List<NodeName> voters) {
    SortedMap<NodeName, MemberHealth> able = peers.recent();
    able.keySet().retainAll(voters);
    able.values().removeIf(ProgressWatch::waitsForDisk);
    List<NodeName> successors = new ArrayList<>();
    able.forEach(
        (candidate, own) -> {
          Set<NodeName> connected = new HashSet<>(Set.of(candidate));
          able.forEach(
              (voter, report) -> {
                if (own.reaches(voter) && report.reaches(candidate)) {
                  connected.add(voter);
                }
              });
          if (raft.isMajority(connected)) {
            successors.add(candidate);
          }
        });
    return successors;
  }

  private void withdraw(String reason, List<NodeName> successors) {
    LOG.warn(
        "this leader gives way to one of {}, because {}; check its firewall and MTU",
        successors,
        reason);
    candidacy.withdraw(reason, raft.commitIndex());
  }

  private Follower follower(NodeName name) {
    return term.followers.computeIfAbsent(name, _ -> new Follower());
  }

  /** Lengthens a wait in proportion to an election timeout of over two seconds. */
  private long scaled(long millis) {
    return Math.max(millis, millis * electionMillisMax / ProgressWatch.HUNG_MILLIS);
  }
}
