package io.tidemark.node.cluster.leadership;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.MemberHealth;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a leader give way when the cluster waits only for it. Ratis commits no entry that the
 * leader hasn't flushed, and keeps sending heartbeats meanwhile, so no election would start. {@link
 * LeaderNetworkWatch} does the same for a broken network.
 *
 * <ol>
 *   <li>A leader gives way only to followers that are a majority without it and do better. So a
 *       sole voter keeps leading, as does a leader whose followers' disks are no better.
 *   <li>A leader that hangs tries a transfer, which is quicker than an election. Then it resigns.
 *   <li>A leader that is slow hands over, at most once in five minutes.
 * </ol>
 *
 * <p>Called every {@link ProgressWatch#POLL_MILLIS}, by one thread. Time is counted in polls.
 */
public final class SickLeaderWatch {

  private static final Logger LOG = LoggerFactory.getLogger(SickLeaderWatch.class);

  private static final long RESIGN_AFTER_MILLIS = 500;
  private static final long HAND_OVER_PAUSE_MILLIS = 300_000;
  private static final long HAND_OVER_RETRY_MILLIS = 30_000;
  private static final double LATE_RATIO_MAX = 0.1;

  /** A quarter of the 10 s that a report covers, so a short checkpoint rules out no follower. */
  private static final long SLOW_APPLY_MILLIS_MAX = 2_500;

  /** The Raft operations that this class needs. None of them waits for a lock or a file. */
  public interface Raft {

    NodeName self();

    /** Returns the term in which this node leads, or -1 if it doesn't. */
    long leadingTerm();

    long flushIndex();

    long appliedIndex();

    /** Returns the last index that each other voter has stored, if it has responded recently. */
    Map<NodeName, Long> matchIndexes(long silenceMillisMax);

    boolean isMajority(Set<NodeName> members);

    /** Stops contacting the followers in this term, and steps down as soon as Ratis can. */
    void resign(long term);
  }

  /** Transfers leadership in the background. */
  public interface Transfers {

    /** Transfers it without any delay. */
    void transferTo(NodeName successor);

    /** Transfers it to the first of these voters that can also write the archive, if any. */
    void offerTo(List<NodeName> candidates);

    /** Returns whether a leader can serve only if it can write the archive. */
    boolean needsArchive();

    /** Returns whether this node has tested that it can write the archive, or there is none. */
    boolean canWriteArchive();
  }

  private final Raft raft;
  private final Transfers transfers;
  private final PeerHealth peers;
  private final long electionMillisMax;
  private final long hungMillis;
  private long nowMillis;
  private long pausedUntilMillis;
  private Term term = new Term(-1);

  /** What is measured and decided in one term of leadership. */
  private final class Term {
    final long number;
    final IndexWaits writing = new IndexWaits();
    final IndexWaits applying = new IndexWaits();
    final Standstill notApplied = new Standstill();
    long handOverFromMillis = pausedUntilMillis;
    long resignAtMillis = Long.MAX_VALUE;

    Term(long number) {
      this.number = number;
    }
  }

  public SickLeaderWatch(Raft raft, Transfers transfers, PeerHealth peers, long electionMillisMax) {
    this.raft = raft;
    this.transfers = transfers;
    this.peers = peers;
    this.electionMillisMax = electionMillisMax;
    this.hungMillis = Math.max(ProgressWatch.HUNG_MILLIS, electionMillisMax);
  }

  public void poll() {
    nowMillis += ProgressWatch.POLL_MILLIS;
    long leading = raft.leadingTerm();
    if (leading != term.number) {
      term = new Term(leading);
    }
    if (nowMillis >= term.resignAtMillis) {
      term.resignAtMillis = nowMillis + electionMillisMax;
      raft.resign(leading);
    } else if (leading >= 0 && term.resignAtMillis == Long.MAX_VALUE) {
      compareWithFollowers();
    }
  }

  private void compareWithFollowers() {
    Map<NodeName, Long> stored = raft.matchIndexes(electionMillisMax);
    ToLongFunction<NodeName> matchIndex = follower -> stored.getOrDefault(follower, -1L);
    List<NodeName> followers = highestFirst(stored.keySet(), matchIndex);
    term.writing.poll(reachedByMajority(stored.keySet(), matchIndex), raft.flushIndex());
    term.applying.poll(
        reachedByMajority(stored.keySet(), follower -> peers.of(follower).appliedIndex()),
        raft.appliedIndex());
    term.notApplied.poll(raft.appliedIndex(), term.applying.waitingMillis() > 0);

    long writeMillis = term.writing.waitingMillis();
    if (writeMillis >= hungMillis) {
      // If all disks are slow, they take turns at being one fsync behind.
      giveWay("write", majorityOf(followers, it -> writeMillis >= hungMillis + it.logWaitMillis()));
    } else if (term.applying.waitingMillis() >= 2 * hungMillis) {
      // Applying gets longer, because it also pauses for a checkpoint or a change of keys.
      giveWay("apply", successorsAmong(majorityOf(followers, this::appliesBetter)));
    } else if (nowMillis >= term.handOverFromMillis) {
      handOver(majorityOf(followers, this::isFaster));
    }
  }

  /**
   * A slow disk doesn't delay the roll call, but overload does, and it would follow the leadership.
   */
  private boolean isShortOfCpu() {
    return peers.lowestLateRatio(raft.self()) >= LATE_RATIO_MAX;
  }

  private boolean applyingHangs() {
    return term.notApplied.millis() >= hungMillis;
  }

  /** A leader that hangs or is far behind is worse than even a slow follower. */
  private boolean appliesBetter(MemberHealth follower) {
    boolean isFarBehind = term.applying.waitingMillis() >= 4 * hungMillis;
    return !follower.stalled() && (applyingHangs() || isFarBehind || appliesQuickly(follower));
  }

  /** Returns those that may replace a leader that is behind at applying, the quick ones first. */
  private List<NodeName> successorsAmong(List<NodeName> followers) {
    return followers.stream()
        .filter(it -> peers.of(it).appliedIndex() > raft.appliedIndex())
        .filter(it -> applyingHangs() || !wouldHandBack(peers.of(it)))
        .sorted(Comparator.comparing(it -> !appliesQuickly(peers.of(it))))
        .toList();
  }

  /** A leader that needs the archive and can't write it hands over to a voter that can. */
  private boolean wouldHandBack(MemberHealth follower) {
    return transfers.needsArchive()
        && transfers.canWriteArchive()
        && !follower.archiveFault().isEmpty();
  }

  /** Returns whether this leader is slow at something that the follower does faster. */
  private boolean isFaster(MemberHealth follower) {
    if (term.writing.isSlow() && writesFaster(follower, term.writing)) {
      return true;
    }
    return term.applying.isSlow()
        && !isShortOfCpu()
        && writesFaster(follower, term.applying)
        && appliesQuickly(follower);
  }

  /** A disk that has just become slow has a long wait, but isn't reported as slow yet. */
  private static boolean writesFaster(MemberHealth follower, IndexWaits own) {
    return follower.fitToLead() && 2 * follower.logWaitMillis() <= own.longestMillis();
  }

  /** If all disks become slow at reading, the leader may count as slow before its followers. */
  private static boolean appliesQuickly(MemberHealth follower) {
    return follower.slowApplyMillis() <= SLOW_APPLY_MILLIS_MAX;
  }

  private void giveWay(String work, List<NodeName> better) {
    if (!better.isEmpty()) {
      LOG.warn("this leader can't {} its log, but {} can; giving up leadership", work, better);
      term.resignAtMillis = nowMillis + RESIGN_AFTER_MILLIS;
      transfers.transferTo(Collections.max(better, peers.byFitness()));
    }
  }

  private void handOver(List<NodeName> faster) {
    if (!faster.isEmpty()) {
      LOG.warn("most entries wait only for this leader; handing over to one of {}", faster);
      pausedUntilMillis = nowMillis + HAND_OVER_PAUSE_MILLIS;
      term.handOverFromMillis = nowMillis + HAND_OVER_RETRY_MILLIS;
      transfers.offerTo(faster);
    }
  }

  /** Returns the followers that pass the test if they are a majority, and otherwise none. */
  private List<NodeName> majorityOf(List<NodeName> followers, Predicate<MemberHealth> test) {
    List<NodeName> passed = followers.stream().filter(it -> test.test(peers.of(it))).toList();
    return raft.isMajority(Set.copyOf(passed)) ? passed : List.of();
  }

  /** Returns the highest index that a majority has reached without the leader, or -1. */
  private long reachedByMajority(Set<NodeName> followers, ToLongFunction<NodeName> index) {
    Set<NodeName> ahead = new HashSet<>();
    for (NodeName follower : highestFirst(followers, index)) {
      ahead.add(follower);
      if (raft.isMajority(ahead)) {
        return index.applyAsLong(follower);
      }
    }
    return -1;
  }

  private static List<NodeName> highestFirst(
      Set<NodeName> members, ToLongFunction<NodeName> index) {
    return members.stream().sorted(Comparator.comparingLong(index).reversed()).toList();
  }
}
