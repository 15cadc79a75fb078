package io.tidemark.replica.ratis;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;

/**
 * Votes without consulting this member's configuration, which may be stale (Raft's dissertation,
 * 4.1). Ratis decides if that configuration lists both nodes as voters. Otherwise it would refuse,
 * and this class grants the vote if all of these hold (ADR 14):
 *
 * <ol>
 *   <li>The candidate's log is at least as recent as this member's, and has reached its {@link
 *       Admission}. The second condition also applies when Ratis decides.
 *   <li>This member has cast no other vote in the candidate's term, and knows no later term.
 *   <li>It hasn't heard from another leader within the shortest election timeout.
 *   <li>Its own log has reached its admission. No configuration can contain it before that.
 * </ol>
 *
 * <p>A refusal changes nothing, so a removed node can't disturb the cluster. Thread-safe, but the
 * log must not change during {@link #vote}.
 */
final class VoteRule {

  private final Admission admission;
  private volatile long leaderHeardNanos = System.nanoTime();

  VoteRule(Admission admission) {
    this.admission = admission;
  }

  /** Ratis records this in the election timer, which only voters and listeners have. */
  void heardFromLeader() {
    leaderHeardNanos = System.nanoTime();
  }

  RequestVoteReplyProto vote(RaftServer.Division division, RequestVoteRequestProto request)
      throws IOException {
    if (!RatisInternals.hasStarted(division)) {
      throw new IOException("this member is still reading its log");
    }
    if (!admission.isReachedBy(TermIndex.valueOf(request.getCandidateLastEntry()))) {
      return reply(division, request, false);
    }
    RaftPeerId candidate = RaftPeerId.valueOf(request.getServerRequest().getRequestorId());
    if (ratisDecides(division, candidate)) {
      return division.getRaftServer().requestVote(request);
    }
    CompletableFuture<?> formerRoleEnded = CompletableFuture.completedFuture(null);
    RequestVoteReplyProto reply;
    synchronized (division) {
      boolean granted = mayGrant(division, candidate, request);
      if (granted && !request.getPreVote()) {
        formerRoleEnded = grant(division, candidate, request.getCandidateTerm());
      }
      reply = reply(division, request, granted);
    }
    formerRoleEnded.join();
    return reply;
  }

  /** A leader refuses a candidate that it doesn't know, and tells a removed one to stop. */
  private boolean ratisDecides(RaftServer.Division division, RaftPeerId candidate) {
    DivisionInfo info = division.getInfo();
    return info.isLeader()
        || (info.getLifeCycleState() == LifeCycle.State.RUNNING
            && !info.isListener()
            && admission.precedes(division.getRaftConf())
            && ElectionRole.isVoter(division.getRaftConf(), division.getId())
            && ElectionRole.isVoter(division.getRaftConf(), candidate));
  }

  private boolean mayGrant(
      RaftServer.Division division, RaftPeerId candidate, RequestVoteRequestProto request)
      throws IOException {
    TermIndex last = lastEntry(division);
    return division.getInfo().isAlive()
        && admission.isKnown()
        && last.getIndex() >= admission.index()
        && TermIndex.valueOf(request.getCandidateLastEntry()).compareTo(last) >= 0
        && !hasOtherLeader(division, candidate)
        && (request.getPreVote() || isFree(division, candidate, request.getCandidateTerm()));
  }

  private boolean hasOtherLeader(RaftServer.Division division, RaftPeerId candidate) {
    RaftPeerId leader = division.getInfo().getLeaderId();
    long silentMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - leaderHeardNanos);
    return division.getInfo().isLeader()
        || (leader != null
            && !leader.equals(candidate)
            && silentMillis < division.properties().minRpcTimeoutMs());
  }

  private static boolean isFree(RaftServer.Division division, RaftPeerId candidate, long term)
      throws IOException {
    long current = division.getInfo().getCurrentTerm();
    Object votedFor = RatisInternals.call(RatisInternals.VOTED_FOR, stateOf(division));
    return term > current || (term == current && (votedFor == null || votedFor.equals(candidate)));
  }

  /** Stores the vote. Ends a candidacy, but leaves a listener or a starting member as it is. */
  private static CompletableFuture<?> grant(
      RaftServer.Division division, RaftPeerId candidate, long term) throws IOException {
    Object ended =
        RatisInternals.call(
            RatisInternals.CHANGE_TO_FOLLOWER,
            division,
            term,
            /* force */ false,
            /* allowListener */ true,
            "candidate:" + candidate,
            new AtomicBoolean());
    RatisInternals.call(RatisInternals.GRANT_VOTE, stateOf(division), candidate);
    RatisInternals.call(RatisInternals.PERSIST_VOTE, stateOf(division));
    return ended instanceof CompletableFuture<?> future
        ? future
        : CompletableFuture.completedFuture(null);
  }

  private static RequestVoteReplyProto reply(
      RaftServer.Division division, RequestVoteRequestProto request, boolean granted)
      throws IOException {
    RaftRpcRequestProto header = request.getServerRequest();
    return RequestVoteReplyProto.newBuilder()
        .setServerReply(
            RaftRpcReplyProto.newBuilder()
                .setRequestorId(header.getRequestorId())
                .setReplyId(division.getId().toByteString())
                .setRaftGroupId(header.getRaftGroupId())
                .setCallId(header.getCallId())
                .setSuccess(granted))
        .setTerm(division.getInfo().getCurrentTerm())
        .setLastEntry(lastEntry(division).toProto())
        .build();
  }

  /** Returns the end of the log, or of the snapshot if the log is empty. */
  private static TermIndex lastEntry(RaftServer.Division division) throws IOException {
    return RatisInternals.call(RatisInternals.LAST_ENTRY, stateOf(division))
            instanceof TermIndex last
        ? last
        : TermIndex.INITIAL_VALUE;
  }

  private static Object stateOf(RaftServer.Division division) {
    return RatisInternals.read(RatisInternals.DIVISION_STATE, division);
  }
}
