package io.tidemark.replica.ratis;

import io.tidemark.replica.ratis.ElectionRounds.Request;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Objects;
import java.util.SortedSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a candidate's requests, and waits as {@link ElectionRounds} decides. Thread-safe. */
public final class VoteRequests {

  private static final Logger LOG = LoggerFactory.getLogger(VoteRequests.class);

  private static final long POLL_MILLIS = 20;

  /** A request that fails after this long has timed out, or lost its connection to a reconnect. */
  private static final long TIMED_OUT_MILLIS = 1_000;

  /** Sends the request once, through all guards. */
  @FunctionalInterface
  interface Attempt {
    RequestVoteReplyProto send() throws IOException;
  }

  private final long electionMillisMax;
  private final ElectionRounds rounds;

  VoteRequests(long electionMillisMax) {
    this.electionMillisMax = electionMillisMax;
    this.rounds = new ElectionRounds(electionMillisMax, LOG::warn);
    CandidateTimeout.prepare();
  }

  /** Returns the requests of a running server. */
  public static VoteRequests of(RaftServer.Division division) {
    return PeerRoutes.of(division).votes();
  }

  /** Returns the voters that have recently responded too late to this member. */
  public SortedSet<String> lateVoters() {
    return rounds.lateVoters(nowMillis());
  }

  void leaderKnown() {
    rounds.leaderKnown();
  }

  /** Runs on one of Ratis' threads, which it interrupts when the round ends. */
  RequestVoteReplyProto send(
      RaftServer.Division division, RequestVoteRequestProto message, Attempt attempt)
      throws IOException {
    String voter = message.getServerRequest().getReplyId().toStringUtf8();
    Request request = new Request(voter, message.getCandidateTerm(), message.getPreVote());
    DivisionInfo candidate = division.getInfo();
    CandidateTimeout.install(division, () -> roundMillis(candidate));
    long sentMillis = nowMillis();
    long waitMillis = rounds.send(request, sentMillis);
    RequestVoteReplyProto reply;
    try {
      reply =
          waitMillis == ElectionRounds.USUAL_WAIT
              ? attempt.send()
              : await(attempt, candidate, request.term(), sentMillis + waitMillis);
    } catch (IOException | RuntimeException e) {
      if (Thread.currentThread().isInterrupted()) {
        unanswered(request, candidate);
      } else {
        rounds.failed(request, reasonOf(e));
      }
      throw e;
    }
    if (reply == null) {
      unanswered(request, candidate);
      throw new IOException(voter + " did not vote in time");
    }
    rounds.responded(request, reply.getServerReply().getSuccess(), sentMillis, nowMillis());
    return reply;
  }

  /** A voter isn't late if another member has cut the round short. */
  private void unanswered(Request request, DivisionInfo candidate) {
    if (!candidate.isCandidate()) {
      rounds.failed(request, "the candidacy ended");
    }
  }

  /** A long round ends with its last request, so Ratis' own timeout lies beyond that. */
  private long roundMillis(DivisionInfo candidate) {
    long term = candidate.getCurrentTerm();
    if (!candidate.isCandidate()) {
      return ElectionRounds.USUAL_WAIT; // The term may be another member's.
    }
    long millis = rounds.beginVote(term, nowMillis());
    return millis == ElectionRounds.USUAL_WAIT ? millis : millis + electionMillisMax;
  }

  /**
   * Returns the response, or null if there is none by the deadline. Also gives up once the
   * candidacy is over: Ratis responds to the new leader or candidate only after the election's
   * thread has ended, and that thread waits for this request.
   */
  private static @Nullable RequestVoteReplyProto await(
      Attempt attempt, DivisionInfo candidate, long term, long deadlineMillis) throws IOException {
    FutureTask<RequestVoteReplyProto> reply = new FutureTask<>(() -> repeat(attempt));
    Thread.ofPlatform().daemon().name("tidemark-vote").start(reply);
    try {
      while (candidate.isCandidate()
          && candidate.getCurrentTerm() == term
          && nowMillis() < deadlineMillis) {
        try {
          return reply.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
          // Check the candidacy again.
        }
      }
      return null;
    } catch (ExecutionException e) {
      throw new IOException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the election is over");
    } finally {
      reply.cancel(true);
    }
  }

  /**
   * Repeats a request that outlasts its timeout. A voter that has stored its vote meanwhile grants
   * it again, without another fsync.
   */
  private static RequestVoteReplyProto repeat(Attempt attempt) throws IOException {
    while (true) {
      long sentMillis = nowMillis();
      try {
        return attempt.send();
      } catch (IOException | RuntimeException e) {
        if (Thread.currentThread().isInterrupted() || nowMillis() - sentMillis < TIMED_OUT_MILLIS) {
          throw e;
        }
      }
    }
  }

  private static String reasonOf(Throwable thrown) {
    Throwable cause = thrown.getCause();
    return cause != null
        ? reasonOf(cause)
        : Objects.requireNonNullElse(thrown.getMessage(), thrown.getClass().getSimpleName());
  }

  private static long nowMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }
}
