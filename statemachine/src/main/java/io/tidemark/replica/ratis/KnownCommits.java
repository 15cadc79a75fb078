package io.tidemark.replica.ratis;

import io.tidemark.core.value.LogPosition;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Advances a follower's commit index from the leader's responses to proposals and reads. Ratis
 * would wait for the next entry or heartbeat.
 *
 * <p>Correctness: a position says that the log of its term's leader is committed up to its index.
 * If this log has an entry of that term at or before the index, both logs are equal up to that
 * entry (Raft's Log Matching Property).
 *
 * <p>Thread-safe; never blocks. At most one task waits for the log, whose disk may hang.
 */
public final class KnownCommits {

  /** Port: this member's log. */
  interface Log {
    long commitIndex();

    long flushIndex();

    /** Commits up to an entry if it has this term, and otherwise does nothing. May block. */
    void commitIfPresent(long term, long index);
  }

  private final Log log;
  private final Executor executor;
  private volatile LogPosition known = LogPosition.NOTHING;
  private @Nullable CompletableFuture<Void> next;
  private boolean running;

  KnownCommits(Log log, Executor executor) {
    this.log = log;
    this.executor = executor;
  }

  /** Creates the one instance for a division that has started. */
  public static KnownCommits attachTo(RaftServer.Division division) {
    AcknowledgementGuard guard = PeerRoutes.of(division).guard();
    KnownCommits commits =
        new KnownCommits(new FollowerLog(division, guard), Thread::startVirtualThread);
    guard.afterEachAppend(commits::appended);
    return commits;
  }

  /**
   * Records a commit. Entries that are not on disk yet are committed once they are.
   *
   * @return completes after the first attempt, which hangs if the disk does
   */
  public CompletableFuture<Void> learn(LogPosition committed) {
    synchronized (this) {
      if (committed.index() > known.index()) {
        known = committed;
      }
    }
    return advance().copy();
  }

  void appended() {
    var _ = advance();
  }

  private long reachableIndex(LogPosition committed) {
    return Math.min(committed.index(), log.flushIndex());
  }

  private synchronized CompletableFuture<Void> advance() {
    if (reachableIndex(known) <= log.commitIndex()) {
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<Void> attempt = next == null ? new CompletableFuture<>() : next;
    next = attempt;
    if (!running) {
      running = true;
      executor.execute(this::drain);
    }
    return attempt;
  }

  private void drain() {
    for (var attempt = takeNext(); attempt != null; attempt = takeNext()) {
      LogPosition committed = known;
      log.commitIfPresent(committed.term(), reachableIndex(committed));
      attempt.complete(null);
    }
  }

  private synchronized @Nullable CompletableFuture<Void> takeNext() {
    CompletableFuture<Void> attempt = next;
    next = null;
    running = attempt != null;
    return attempt;
  }
}
