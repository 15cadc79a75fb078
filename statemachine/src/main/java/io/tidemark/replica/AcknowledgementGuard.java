package io.tidemark.replica;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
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
 * <p>Thread-safe.
 */
final class AcknowledgementGuard {

  /** The maximum number of times that an acknowledgement polls for the fsync. */
  static final int POLLS_MAX = 6_000;

  private final Member member;
  private final Executor later;
  private final ReentrantLock order = new ReentrantLock();

  /** Completes when all requests passed to the log so far have. Guarded by {@link #order}. */
  private CompletableFuture<@Nullable Void> begun = CompletableFuture.completedFuture(null);

  /** One callback per pending response, to fail it. Bounded by the leaders' in-flight requests. */
  private final Set<Consumer<IOException>> pending = ConcurrentHashMap.newKeySet();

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

    long currentTerm(RaftRpcRequestProto request) throws IOException;
  }

  /**
   * @param later runs a task after a few milliseconds; a response waits for at most {@link
   *     #POLLS_MAX} such delays
   */
  AcknowledgementGuard(Member member, Executor later) {
    this.member = member;
    this.later = later;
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
    if (request.getEntriesCount() == 0) {
      return handleHeartbeat(request);
    }
    CompletableFuture<AppendEntriesReplyProto> outcome;
    Consumer<IOException> failure;
    order.lock();
    try {
      CompletableFuture<@Nullable Void> before = begun;
      CompletableFuture<AppendEntriesReplyProto> reply = member.append(request);
      begun = before.thenCombine(reply.handle((response, thrown) -> null), (earlier, last) -> null);
      outcome =
          reply.thenCompose(
              response ->
                  response.getResult() == AppendResult.SUCCESS
                      ? before.thenCompose(
                          nothing -> new Acknowledgement(request, response).outcome())
                      : CompletableFuture.completedFuture(response));
      failure = outcome::completeExceptionally;
      pending.add(failure);
    } finally {
      order.unlock();
    }
    var _ = outcome.whenComplete((response, thrown) -> pending.remove(failure));
    return outcome;
  }

  /**
   * Handles a heartbeat. One that would raise the term waits until no older request is between its
   * term check and its append.
   */
  private CompletableFuture<AppendEntriesReplyProto> handleHeartbeat(
      AppendEntriesRequestProto heartbeat) throws IOException {
    return heartbeat.getLeaderTerm() == member.currentTerm(heartbeat.getServerRequest())
        ? member.append(heartbeat)
        : runExclusively(() -> member.append(heartbeat));
  }

  /** Handles a vote request while no other request is between its term check and its append. */
  RequestVoteReplyProto vote(RequestVoteRequestProto request) throws IOException {
    return runExclusively(() -> member.vote(request));
  }

  /** Runs a request exclusively: no append, vote or snapshot installation starts concurrently. */
  <T> T runExclusively(Request<T> request) throws IOException {
    order.lock();
    try {
      return request.run();
    } finally {
      order.unlock();
    }
  }

  /**
   * Installs a snapshot while no other request is between its term check and its append.
   *
   * <p>When a snapshot replaces the log, Ratis drops the pending writes and never responds to the
   * requests that brought them ({@code SegmentedRaftLogWorker.syncWithSnapshot}). So this method
   * fails those requests and stops waiting for them; the leader resends them if necessary. The
   * fsynced index continues from the end of the snapshot.
   *
   * @param replaced tests whether the response means that the log was replaced
   */
  <T> T install(Request<T> snapshot, Predicate<T> replaced) throws IOException {
    T response;
    List<Consumer<IOException>> voided = List.of();
    order.lock();
    try {
      response = snapshot.run();
      if (replaced.test(response)) {
        begun = CompletableFuture.completedFuture(null);
        voided = List.copyOf(pending);
      }
    } finally {
      order.unlock();
    }
    voided.forEach(
        failure ->
            failure.accept(
                new IOException(
                    "a snapshot has replaced the log; the leader must resend the entries")));
    return response;
  }

  /** Returns whether an append or a vote is waiting for the lock. For tests. */
  boolean isAwaited() {
    return order.hasQueuedThreads();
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
