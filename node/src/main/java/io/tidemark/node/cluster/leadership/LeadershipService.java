package io.tidemark.node.cluster.leadership;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.MemberHealth;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.config.Zones;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link LeadershipPolicy} while this member leads: it observes, carries out the decision,
 * and logs and counts each move. Thread-safe. Nothing here blocks.
 */
public final class LeadershipService implements DrainListener {

  private static final Logger LOG = LoggerFactory.getLogger(LeadershipService.class);

  /** The Raft operations that this class needs. None of them waits for a lock or a file. */
  public interface Raft {

    NodeName self();

    @Nullable NodeName leader();

    /** Returns the term in which this node leads, or -1 if it doesn't. */
    long leadingTerm();

    long flushIndex();

    long commitIndex();

    long appliedIndex();

    Voters voters();

    /** Returns the last index that each other voter has stored, if it has responded recently. */
    Map<NodeName, Long> matchIndexes(long silenceMillisMax);

    boolean needsSnapshot(NodeName follower);

    /** Returns the size of the oldest append that a follower hasn't responded to, or 0. */
    int unansweredBytes(NodeName follower);

    /** Stops contacting the followers in this term, and steps down as soon as Ratis can. */
    void resign(long term);
  }

  /** What this class needs besides Raft. Nothing blocks, and each future completes normally. */
  public interface Cluster {

    /** Returns what this member reports to the others. */
    MemberHealth health();

    /** Returns whether replies wait for the archive. */
    boolean isArchiveSync();

    /** Returns whether this member tries to write the archive, and fails. */
    boolean isArchiveFailing();

    /** Has a voter test the archive, within two seconds. Completes with true if there is none. */
    CompletableFuture<Boolean> canWriteArchive(NodeName voter);

    /** Requests another voter's status. One that doesn't respond within a second is down. */
    CompletableFuture<MemberStatus> status(NodeName voter);

    /** Tells the voters in the background why the leader of a term is giving way. */
    void announce(long term, Reason reason);

    /** Transfers leadership in the background. */
    void transferTo(NodeName successor, long timeoutMillis);
  }

  /** What the service is made of. */
  public record Parts(
      Raft raft,
      Cluster cluster,
      PeerHealth peers,
      Candidacy candidacy,
      Zones zones,
      long electionMillisMax) {}

  private final Parts parts;
  private final Raft raft;
  private final Map<Reason, Long> moves = new ConcurrentHashMap<>();
  private long nowMillis;
  private Memory memory = Memory.EMPTY;
  private @Nullable LeaderSensors sensors;
  private @Nullable NodeName predecessor;
  private boolean drained;

  /** Completes when another member is known to lead. */
  private CompletableFuture<Void> replaced = new CompletableFuture<>();

  public LeadershipService(Parts parts) {
    this.parts = parts;
    this.raft = parts.raft();
  }

  /** Must be called every {@link ProgressWatch#POLL_MILLIS}. */
  public synchronized void poll() {
    nowMillis += ProgressWatch.POLL_MILLIS;
    LeaderSensors leading = currentSensors();
    if (leading == null) {
      return;
    }
    leading.poll(nowMillis);
    Observation seen = leading.observe(nowMillis, drained, leading.probes.takeResults());
    LeadershipPolicy.Decision decision = LeadershipPolicy.decide(seen, memory);
    memory = decision.memory();
    switch (decision.action()) {
      case Action.Stay() -> {}
      case Action.Probe probe -> leading.probes.start(probe);
      case Action.Transfer(Reason reason, NodeName successor, long timeoutMillis) -> {
        begin(reason, "hands over to " + successor);
        parts.cluster().announce(leading.term, reason);
        parts.cluster().transferTo(successor, timeoutMillis);
      }
      case Action.Resign(Reason reason, boolean continued) -> {
        if (!continued) {
          begin(reason, "resigns");
          parts.cluster().announce(leading.term, reason);
        }
        raft.resign(leading.term);
      }
    }
  }

  /** Returns null if this member doesn't lead. */
  private @Nullable LeaderSensors currentSensors() {
    long term = raft.leadingTerm();
    if (term < 0) {
      sensors = null;
      NodeName leader = raft.leader();
      if (leader != null && !leader.equals(raft.self())) {
        predecessor = leader;
        replaced.complete(null);
      }
    } else if (sensors == null || sensors.term != term) {
      sensors = new LeaderSensors(parts, term, predecessor);
      predecessor = null;
      if (replaced.isDone()) {
        replaced = new CompletableFuture<>();
      }
    }
    return sensors;
  }

  private void begin(Reason reason, String move) {
    count(reason);
    String message = "this leader %s, because %s".formatted(move, reason.description);
    if (reason.isNetworkFault()) {
      LOG.warn("{}; check its firewall and MTU", message);
      parts.candidacy().withdraw(reason.description, raft.commitIndex());
    } else if (reason == Reason.DRAINED || reason == Reason.ZONE || reason == Reason.REQUESTED) {
      LOG.info("{}", message);
    } else {
      LOG.warn("{}", message);
    }
  }

  @Override
  public synchronized CompletableFuture<Void> drained() {
    drained = true;
    return currentSensors() == null ? CompletableFuture.completedFuture(null) : replaced.copy();
  }

  @Override
  public synchronized void resumed() {
    drained = false;
  }

  /**
   * Returns the best responsive voter for a leader that is stopping, is being removed or was told
   * to leave.
   */
  public synchronized Optional<NodeName> bestSuccessor() {
    return Optional.ofNullable(currentSensors())
        .map(leading -> leading.observe(nowMillis, drained, Map.of()))
        .flatMap(LeadershipPolicy::bestSuccessor);
  }

  /** Logs and counts a transfer that was requested. */
  public void beginRequestedTransfer(NodeName successor) {
    begin(Reason.REQUESTED, "hands over to " + successor);
  }

  /** Counts a step-down of the {@link MajorityWatch}. */
  public void countLostMajority() {
    count(Reason.NO_MAJORITY);
  }

  private void count(Reason reason) {
    moves.merge(reason, 1L, Long::sum);
  }

  /** Returns how many transfers and resignations this process has started for a reason. */
  public long moves(Reason reason) {
    return moves.getOrDefault(reason, 0L);
  }
}
