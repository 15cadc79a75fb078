package io.tidemark.replica.ratis;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/**
 * Prevents a follower from acknowledging an entry that is not fsynced (Raft, section 5.2 and figure
 * 2: stable storage is updated before responding), or that came from a leader whose term has ended
 * (section 5.1).
 *
 * <p>Ratis only waits for the entries that a request adds to the log. It immediately acknowledges
 * entries that the log already had in memory, fsynced or not. These can come from a request still
 * in flight on a broken stream, or from this member's own time as leader. So an acknowledgement
 * first waits here until all earlier requests have completed, including any truncation that they
 * cause, and then until the acknowledged entries are fsynced.
 *
 * <p>Ratis also checks a request's term and appends its entries without holding a lock across both
 * steps, and may compare logs for a vote between the two. So this class serializes appends, votes
 * and anything else that raises the term, and only sends an acknowledgement if the request's term
 * is still current.
 *
 * <p>While the disk hangs, peers keep sending requests on new streams. So at most one heartbeat and
 * one other request block inside Ratis, the others fail after a timeout, and the size of the
 * unanswered requests is limited.
 *
 * <p>Thread-safe.
 */
final class AcknowledgementGuard {

  /** The maximum number of times that an acknowledgement polls for the fsync. */
  static final int POLLS_MAX = 6_000;

  /** More than the log's queue holds, which doesn't count entries that are sent twice. */
  static final int UNANSWERED_BYTES_MAX =
      RaftSettings.QUEUE_BYTES_MAX + 2 * RaftSettings.APPEND_BYTES_MAX;

  /** What a request counts for besides its own size. */
  private static final int REQUEST_OVERHEAD_BYTES = 2_048;

  private static final int ALL_PERMITS = Integer.MAX_VALUE;
  private static final int DRAIN_SECONDS = 1;

  /** How long a vote request waits for requests that are about to complete. */
  private static final int SETTLE_MILLIS_MAX = 200;

  private final Member member;
  private final Executor later;
  private final long waitMillisMax;
  private final ReentrantLock order = new ReentrantLock();
  private final ReentrantLock heartbeats = new ReentrantLock();
  private final Semaphore unansweredBytes = new Semaphore(UNANSWERED_BYTES_MAX);

  /** Completes when all requests passed to the log so far have. Guarded by {@link #order}. */
  private CompletableFuture<@Nullable Void> begun = CompletableFuture.completedFuture(null);

  /** An append or a heartbeat holds one permit until its response. A snapshot chunk takes all. */
  private final Semaphore inFlight = new Semaphore(ALL_PERMITS, true);

  private volatile Runnable appended = () -> {};

  /** A request from a leader. */
  @FunctionalInterface
  interface Request<T> {
    T run() throws IOException;
  }

  /** Port: this node's Raft server. Its methods fail if the request is for an unknown group. */
  interface Member {

    /** Appends a leader's entries to the log; completes when the new ones are fsynced. */
    CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request)
        throws IOException;

    RequestVoteReplyProto vote(RequestVoteRequestProto request) throws IOException;

    /** Returns the index of the last fsynced entry. Only reliable while no request is in flight. */
    long syncedIndex(RaftRpcRequestProto request) throws IOException;

    /** Returns the index of the log's last entry, fsynced or not; -1 if it is empty. */
    long lastIndex(RaftRpcRequestProto request) throws IOException;

    long currentTerm(RaftRpcRequestProto request) throws IOException;
  }

  /**
   * @param later runs a task after a few milliseconds; a response waits for at most {@link
   *     #POLLS_MAX} such delays
   * @param waitMillisMax the timeout of each wait for earlier requests
   */
  AcknowledgementGuard(Member member, Executor later, long waitMillisMax) {
    this.member = member;
    this.later = later;
    this.waitMillisMax = waitMillisMax;
  }

  /**
   * Appends entries, and responds once the acknowledged entries are on disk.
   *
   * @return {@code NOT_LEADER} if a newer term began in the meantime; fails with an {@link
   *     IOException} if an entry is not fsynced in time
   * @throws IOException if the request can't be accepted now
   */
  CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request)
      throws IOException {
    if (request.getEntriesCount() > 0) {
      return holdUntilAnswered(
          unansweredBytes,
          request.getSerializedSize() + REQUEST_OVERHEAD_BYTES,
          () -> runExclusively(() -> track(() -> appendEntries(request))));
    }
    // A heartbeat must not raise the term between another request's term check and its append.
    return request.getLeaderTerm() == member.currentTerm(request.getServerRequest())
        ? runLocked(heartbeats, () -> track(() -> member.append(request)))
        : runExclusively(() -> track(() -> member.append(request)));
  }

  private CompletableFuture<AppendEntriesReplyProto> appendEntries(
      AppendEntriesRequestProto request) throws IOException {
    CompletableFuture<@Nullable Void> before = begun;
    CompletableFuture<AppendEntriesReplyProto> reply = member.append(request);
    begun = before.thenCombine(reply.handle((response, thrown) -> null), (earlier, last) -> null);
    var _ = reply.thenRun(appended);
    return reply.thenCompose(response ->
        response.getResult() == AppendResult.SUCCESS
            ? before.thenCompose(nothing -> new Acknowledgement(request, response).outcome())
            : CompletableFuture.completedFuture(response));
  }

  private <T> CompletableFuture<T> track(Request<CompletableFuture<T>> request) throws IOException {
    return holdUntilAnswered(inFlight, 1, request);
  }

  private <T> CompletableFuture<T> holdUntilAnswered(
      Semaphore limit, int permits, Request<CompletableFuture<T>> request) throws IOException {
    awaitTurn((time, unit) -> limit.tryAcquire(permits, time, unit), waitMillisMax);
    try {
      CompletableFuture<T> response = request.run();
      var _ = response.whenComplete((_, _) -> limit.release(permits));
      return response;
    } catch (IOException | RuntimeException | Error e) {
      limit.release(permits);
      throw e;
    }
  }

  /** Sets what runs when new entries are on disk. It must not block. */
  void afterEachAppend(Runnable listener) {
    appended = listener;
  }

  /** Handles a vote request while no other request is between its term check and its append. */
  RequestVoteReplyProto vote(RequestVoteRequestProto request) throws IOException {
    return runExclusively(() -> member.vote(request));
  }

  /**
   * Throws unless this member may run for election: its log must be on disk as it is in memory. A
   * leader counts its own flush index towards the quorum, and until a queued truncation has run,
   * that index describes the entries that were replaced. This also keeps a member whose disk hangs
   * from being elected. An append that arrives after this check ends the candidacy.
   */
  void requireFlushedLog(RaftRpcRequestProto request) throws IOException {
    try {
      if (!order.tryLock(SETTLE_MILLIS_MAX, TimeUnit.MILLISECONDS)) {
        throw new IOException("this member can't run for election while it handles a request");
      }
      try {
        begun.get(SETTLE_MILLIS_MAX, TimeUnit.MILLISECONDS);
        if (member.syncedIndex(request) < member.lastIndex(request)) {
          throw new IOException("this member can't run for election until its log is fsynced");
        }
      } finally {
        order.unlock();
      }
    } catch (TimeoutException | ExecutionException e) {
      throw new IOException("this member can't run for election while it writes its log", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the election is over");
    }
  }

  /** Runs a request exclusively: no append, vote or snapshot installation starts concurrently. */
  <T> T runExclusively(Request<T> request) throws IOException {
    return runLocked(order, request);
  }

  private <T> T runLocked(ReentrantLock lock, Request<T> request) throws IOException {
    awaitTurn(lock::tryLock, waitMillisMax);
    try {
      return request.run();
    } finally {
      lock.unlock();
    }
  }

  /** Acquires a lock or permits, or fails the request. */
  static void awaitTurn(Turn turn, long waitMillisMax) throws IOException {
    try {
      if (!turn.tryAcquire(waitMillisMax, TimeUnit.MILLISECONDS)) {
        throw new IOException("this member is still busy with earlier requests; check its disk");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for earlier requests");
    }
  }

  @FunctionalInterface
  interface Turn {
    boolean tryAcquire(long time, TimeUnit unit) throws InterruptedException;
  }

  /**
   * Handles a snapshot chunk once all appends and heartbeats have completed, and holds back new
   * ones. They could commit entries during the installation, and Ratis would drop their writes
   * without a response ({@code SegmentedRaftLogWorker.syncWithSnapshot}).
   *
   * @throws IOException if they don't complete in time
   */
  <T> T install(Request<T> chunk) throws IOException {
    return runExclusively(() -> {
      drain();
      try {
        return chunk.run();
      } finally {
        inFlight.release(ALL_PERMITS);
      }
    });
  }

  private void drain() throws IOException {
    try {
      if (!inFlight.tryAcquire(ALL_PERMITS, DRAIN_SECONDS, TimeUnit.SECONDS)) {
        throw new IOException("this member is still appending entries; resend the snapshot");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted before a snapshot chunk");
    }
  }

  /** Returns whether a request is waiting for another. For tests. */
  boolean isAwaited() {
    return order.hasQueuedThreads() || inFlight.hasQueuedThreads();
  }

  /** A response that waits for the fsync. */
  private final class Acknowledgement implements Runnable {

    private final AppendEntriesRequestProto request;
    private final AppendEntriesReplyProto response;
    private final CompletableFuture<AppendEntriesReplyProto> outcome = new CompletableFuture<>();
    private int polls;

    Acknowledgement(AppendEntriesRequestProto request, AppendEntriesReplyProto response) {
      this.request = request;
      this.response = response;
    }

    CompletableFuture<AppendEntriesReplyProto> outcome() {
      run();
      return outcome;
    }

    @Override
    public void run() {
      try {
        poll();
      } catch (IOException | RuntimeException e) {
        outcome.completeExceptionally(e);
      }
    }

    /** Reads the fsynced index first, because the term must still be the request's after that. */
    private void poll() throws IOException {
      long synced = member.syncedIndex(request.getServerRequest());
      long term = member.currentTerm(request.getServerRequest());
      if (term != request.getLeaderTerm()) {
        outcome.complete(notLeader(term));
      } else if (response.getMatchIndex() <= synced) {
        outcome.complete(response);
      } else if (polls++ < POLLS_MAX) {
        later.execute(this);
      } else {
        throw new IOException(
            "entry %d is in the log, but the log is only fsynced up to %d; the leader must resend it"
                .formatted(response.getMatchIndex(), synced));
      }
    }

    private AppendEntriesReplyProto notLeader(long term) {
      return response.toBuilder()
          .setServerReply(response.getServerReply().toBuilder().setSuccess(false))
          .setResult(AppendResult.NOT_LEADER)
          .setTerm(term)
          .setMatchIndex(RaftLog.INVALID_LOG_INDEX)
          .build();
    }
  }
}
