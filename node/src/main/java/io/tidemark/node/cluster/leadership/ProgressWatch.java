package io.tidemark.node.cluster.leadership;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.LinkState;
import io.tidemark.node.cluster.peer.MemberHealth;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures whether this member writes and applies its entries.
 *
 * <ol>
 *   <li>It is <em>stalled</em> once its log or its applying has not advanced for ten seconds while
 *       work was waiting. Work waits if its own log or another member is ahead. So it doesn't
 *       matter whether a disk, a lock or a connection hangs.
 *   <li>It is also stalled once its requests haven't reached the leader for ten seconds.
 *   <li>It is <em>slow</em> while most entries wait long to be written or applied.
 * </ol>
 *
 * <p>One thread polls, and any thread may read the results. Nothing here blocks.
 */
public final class ProgressWatch {

  private static final Logger LOG = LoggerFactory.getLogger(ProgressWatch.class);

  /** The interval at which the watches of this package must be polled. */
  public static final long POLL_MILLIS = 100;

  static final long STALLED_MILLIS = 10_000;

  /** After this wait, writing or applying an entry is considered to hang. */
  static final long HUNG_MILLIS = 2_000;

  private static final long DISK_WAIT_MILLIS = 1_000;

  /** The Raft operations that this class needs. None of them waits for a lock or a file. */
  public interface Raft {

    NodeName self();

    @Nullable NodeName leader();

    /** Returns the index of the log's last entry; empty while the log is locked. */
    OptionalLong tryLastIndex();

    long flushIndex();

    long commitIndex();

    long appliedIndex();

    /** Returns a value that changes while a snapshot's writing advances; -1 if none is written. */
    long snapshotProgress();

    /** Sets whether this member may ask for votes. */
    void allowCandidacy(boolean allowed);
  }

  private final Raft raft;
  private final PeerHealth peers;
  private final Candidacy candidacy;
  private final IndexWaits writing = new IndexWaits();
  private final IndexWaits applying = new IndexWaits();
  private final Standstill notApplied = new Standstill();
  private final Standstill notFlushed = new Standstill();
  private final Standstill snapshot = new Standstill();
  private long cutOffMillis;
  private long stalledMillis;
  private boolean behindPeers;
  private String stall = "";

  public ProgressWatch(Raft raft, PeerHealth peers, Candidacy candidacy) {
    this.raft = raft;
    this.peers = peers;
    this.candidacy = candidacy;
  }

  public void poll() {
    peers.poll(raft.appliedIndex());
    String before = stall();
    measure();
    String after = stall();
    if (before.isEmpty() && !after.isEmpty()) {
      LOG.warn("node {} is stalled: {}", raft.self(), after);
    } else if (!before.isEmpty() && after.isEmpty()) {
      LOG.info("node {} is no longer stalled", raft.self());
    }
  }

  private synchronized void measure() {
    long flushed = raft.flushIndex();
    // The log stays locked while an entry waits for room in its queue.
    long last = raft.tryLastIndex().orElse(flushed + 1);
    long committed = raft.commitIndex();
    long applied = raft.appliedIndex();
    writing.poll(last, flushed);
    applying.poll(committed, applied);
    behindPeers = peers.appliedIndex() > applied;

    boolean awaitsCommit = last > applied && raft.leader() != null;
    boolean workWaits = last > flushed || committed > applied || behindPeers || awaitsCommit;
    notApplied.poll(applied, workWaits);
    // A follower whose log hangs can still apply what it stored before, when it learns of a commit.
    notFlushed.poll(flushed, last > flushed);
    stalledMillis = Math.max(notApplied.millis(), notFlushed.millis());
    cutOffMillis = isCutOffFromLeader() ? cutOffMillis + POLL_MILLIS : 0;
    stall =
        stalledMillis() >= STALLED_MILLIS || missesNewLeader() || isStillCutOff()
            ? describeStall()
            : "";

    long written = raft.snapshotProgress();
    snapshot.poll(written, written >= 0);
    candidacy.poll(raft.self(), raft.leader(), Math.max(committed, peers.appliedIndex()));
    raft.allowCandidacy(candidacy.isAllowed(hangs(applying)));
  }

  /** A member that gave way needs no further proof that its network is broken. */
  private boolean isStillCutOff() {
    return cutOffMillis > 0 && !candidacy.gaveWay().isEmpty();
  }

  /** If all members lose large packets, they stay ready, because small requests still succeed. */
  private boolean isCutOffFromLeader() {
    NodeName leader = raft.leader();
    return leader != null
        && (peers.isLink(leader, LinkState.DOWN)
            || (peers.isLink(leader, LinkState.LOSES_LARGE_PACKETS) && anotherReachesLeader()));
  }

  private boolean anotherReachesLeader() {
    NodeName leader = raft.leader();
    return leader != null && peers.recent().values().stream().anyMatch(it -> it.reaches(leader));
  }

  /** Returns whether a member's disk may be why it hasn't acknowledged an entry. */
  static boolean waitsForDisk(MemberHealth report) {
    return report.logWaitMillis() >= DISK_WAIT_MILLIS;
  }

  /**
   * A member whose disk hangs can't store a new term, and so can't even forward requests to the new
   * leader. It reports that at once.
   */
  private boolean missesNewLeader() {
    NodeName leader = raft.leader();
    return hangs(writing) && behindPeers && (leader == null || leader.equals(raft.self()));
  }

  private boolean hangs(IndexWaits waits) {
    return Math.min(waits.waitingMillis(), stalledMillis) >= HUNG_MILLIS;
  }

  private String describeStall() {
    long seconds = stalledMillis / 1_000;
    if (hangs(writing)) {
      return "it has been unable to write its log for %d s; check its disk".formatted(seconds);
    }
    if (hangs(applying)) {
      return "it has been unable to apply its log for %d s; check its disk".formatted(seconds);
    }
    if (cutOffMillis > 0) {
      // A member that holds no elections keeps the name of a leader that has died.
      return anotherReachesLeader()
          ? "its requests to the leader fail; check the firewall and the MTU between them"
          : "its last leader, %s, responds to no member that it knows of; start that node if it is down, and run 'tidemark cluster findings'"
              .formatted(raft.leader());
    }
    return behindPeers
        ? "it has been behind the other members for %d s without advancing; unless it is downloading a snapshot, check its disk and network"
            .formatted(seconds)
        : "no entry has been committed for %d s; check %s".formatted(seconds, suspect());
  }

  private String suspect() {
    return peers.recent().values().stream().anyMatch(ProgressWatch::waitsForDisk)
        ? "the other voters' disks"
        : "the leader's network";
  }

  /** Returns why this member makes no progress; empty unless it is stalled. */
  public synchronized String stall() {
    return stall;
  }

  /** Returns whether this member is stalled while another one keeps working. */
  public synchronized boolean isLeftBehind() {
    return !stall.isEmpty() && (behindPeers || (cutOffMillis > 0 && anotherReachesLeader()));
  }

  /** Returns how long work has been waiting without progress. */
  public synchronized long stalledMillis() {
    return Math.max(stalledMillis, cutOffMillis);
  }

  /** Returns the share of the other members that report, but have a broken link to this one. */
  public double cutOffRatio() {
    return peers.cutOffRatio(raft.self());
  }

  /** Returns what this member reports to the others. */
  public synchronized MemberHealth health() {
    boolean working = raft.leader() != null && stalledMillis < HUNG_MILLIS && stall.isEmpty();
    return new MemberHealth(
        raft.appliedIndex(),
        working,
        stall,
        slowness(),
        writing.longestMillis(),
        peers.lateResponses(),
        peers.links(),
        candidacy.gaveWay(),
        snapshot.millis(),
        /* archiveFault= */ "",
        applying.slowMillis());
  }

  private String slowness() {
    if (!writing.isSlow() && !applying.isSlow()) {
      return "";
    }
    return "most entries take over "
        + IndexWaits.SLOW_MILLIS
        + " ms to be "
        + (writing.isSlow() ? "written to its log" : "applied");
  }
}
