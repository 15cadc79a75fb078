package io.tidemark.node.issue.simulation;

import io.tidemark.core.command.Entry;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.log.Submission;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One process's unreliable connection to the {@link SimulatedCluster}. */
final class SimulatedLog implements ReplicatedLog {

  /** How long after its timeout an entry may still be committed. */
  static final long LATE_MILLIS_MAX = 5_000;

  private static final List<Happening> MISHAPS =
      List.of(
          Happening.ENTRY_REFUSED,
          Happening.ENTRY_LOST,
          Happening.ENTRY_COMMITTED_LATE,
          Happening.REPLY_LOST,
          Happening.REPLY_LATE);

  private final World world;
  private final SimulatedCluster cluster;
  private final Member member;
  private final SimulatedProcess process;
  private long leaderlessSinceNanos = Long.MAX_VALUE;

  /** When the latest of the successful reads began. */
  long readBeganMillis;

  /** Whether the process was given the reply of another entry, and so has a reason to halt. */
  boolean misdelivered;

  SimulatedLog(World world, SimulatedCluster cluster, Member member, SimulatedProcess process) {
    this.world = world;
    this.cluster = cluster;
    this.member = member;
    this.process = process;
    process.every(200, this::heartbeat);
  }

  private void heartbeat() {
    if (cluster.isConnected(member)) {
      leaderlessSinceNanos = Long.MAX_VALUE;
      cluster.replicate(member, cluster.commitIndex());
    } else if (leader() != null) {
      leaderlessSinceNanos = process.nanos();
    }
  }

  @Override
  public CompletableFuture<Submission> submit(Entry entry, long timeoutMillis) {
    Happening mishap = isUnlucky() ? world.chance.oneOf(MISHAPS) : null;
    if (mishap != null) {
      world.happened(mishap, member);
    }
    if (mishap == Happening.ENTRY_REFUSED || (leader() == null && world.chance.percent(50))) {
      return CompletableFuture.completedFuture(new Submission.Refused("no leader accepts it"));
    }
    CompletableFuture<Submission> result = new CompletableFuture<>();
    process.after(timeoutMillis, () -> result.complete(new Submission.Unknown("timed out")));
    if (mishap == Happening.ENTRY_LOST || !cluster.isConnected(member)) {
      return result;
    }
    long delay =
        mishap == Happening.ENTRY_COMMITTED_LATE
            ? timeoutMillis + world.chance.between(1, LATE_MILLIS_MAX)
            : latencyMillis();
    long replyDelay =
        mishap == Happening.REPLY_LATE ? world.chance.between(0, timeoutMillis) : latencyMillis();
    // The entry has left the process, so it may be committed after a crash.
    world.scheduler.after(
        delay,
        () -> {
          if (cluster.hasLeader()) {
            Submission committed = cluster.commit(entry);
            if (mishap != Happening.REPLY_LOST) {
              process.after(replyDelay, () -> deliver(committed, result));
            }
          }
        });
    return result;
  }

  private void deliver(Submission committed, CompletableFuture<Submission> result) {
    if (result.isDone() || !member.isReachable()) {
      return;
    }
    if (isUnlucky() && world.chance.percent(5)) {
      world.happened(Happening.REPLY_OF_ANOTHER_ENTRY, member);
      misdelivered = true;
      result.complete(cluster.recentResult());
    } else {
      result.complete(committed);
    }
  }

  /** Blocks in virtual time and returns a completed future, because the caller joins it. */
  @Override
  public CompletableFuture<ReadPoint> readPoint(long timeoutMillis) {
    CompletableFuture<ReadPoint> result = new CompletableFuture<>();
    boolean connected = cluster.isConnected(member);
    if (connected) {
      long beganMillis = world.nowMillis();
      int index = cluster.commitIndex();
      long delay = isUnlucky() ? world.chance.between(0, 2 * timeoutMillis) : latencyMillis();
      process.after(delay, () -> finishRead(beganMillis, index, result));
    }
    process.after(
        connected ? timeoutMillis : world.chance.between(0, timeoutMillis),
        () -> {
          if (result.complete(new ReadPoint.Unreachable("no quorum"))) {
            world.happened(Happening.READ_FAILED, member);
          }
        });
    process.await(result);
    return result;
  }

  private void finishRead(long beganMillis, int index, CompletableFuture<ReadPoint> result) {
    if (!result.isDone()) {
      cluster.catchUp(member, index);
      readBeganMillis = Math.max(readBeganMillis, beganMillis);
      result.complete(new ReadPoint.Reached(SimulatedCluster.position(member.applied)));
    }
  }

  @Override
  public @Nullable NodeName leader() {
    return leaderlessSinceNanos == Long.MAX_VALUE ? cluster.members.getFirst().name : null;
  }

  @Override
  public long leaderlessSinceNanos() {
    return leaderlessSinceNanos;
  }

  private boolean isUnlucky() {
    return world.chance.percent(cluster.unreliablePercent);
  }

  private long latencyMillis() {
    return world.chance.between(1, 15);
  }
}
