package io.tidemark.replica.ratis;

import io.tidemark.replica.disk.SnapshotStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.ProtoUtils;

/**
 * Ratis' gRPC transport, with an {@link AcknowledgementGuard} in front of the log and a {@link
 * SnapshotTransfer} in front of incoming snapshots. A {@link PacedAppender} sends to each follower.
 * Ratis instantiates this class by name, as configured by {@link RaftSettings}.
 */
public final class GuardedGrpc implements RpcType {

  private static final int POLL_MILLIS = 10;

  /** How long a request from a peer waits for earlier ones. */
  static final int WAIT_MILLIS_MAX = 10_000;

  @Override
  public String name() {
    return GuardedGrpc.class.getName();
  }

  @Override
  public RpcFactory newFactory(Parameters parameters) {
    RatisInternals.resolve();
    SerialFilter.install();
    return new GrpcFactory(parameters) {
      @Override
      public GrpcServices newRaftServerRpc(RaftServer server) {
        Member member =
            new Member(server, Admission.of(parameters), CommittedEntries.of(parameters));
        AcknowledgementGuard guard = newGuard(member);
        return PeerRoutes.wrap(
            server,
            super.newRaftServerRpc(guard(server, guard, member.committed())),
            guard,
            parameters);
      }

      @Override
      public LogAppender newLogAppender(
          RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
        PeerRoutes.of(server).route(follower.getPeer());
        removeAppender(leader, follower.getId());
        return new PacedAppender(server, leader, follower);
      }
    };
  }

  /**
   * A leader that is elected during a promotion creates an appender for the new voter, and another
   * for the former listener. Ratis would throw, and stay a leader that does nothing.
   */
  private static void removeAppender(LeaderState leader, RaftPeerId follower) {
    Predicate<LogAppender> existing = appender -> appender.getFollowerId().equals(follower);
    try {
      RatisInternals.call(RatisInternals.REMOVE_APPENDERS, leader, existing);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static AcknowledgementGuard newGuard(Member member) {
    return new AcknowledgementGuard(
        member,
        CompletableFuture.delayedExecutor(POLL_MILLIS, TimeUnit.MILLISECONDS),
        WAIT_MILLIS_MAX);
  }

  /** Returns a running server as its peers see it. For tests. */
  static RaftServer guard(RaftServer server) {
    return guard(server, PeerRoutes.of(server).guard(), CommittedEntries.of(null));
  }

  /** Wraps the server so that requests from peers pass through the guards. */
  private static RaftServer guard(
      RaftServer server, AcknowledgementGuard guard, CommittedEntries committed) {
    SnapshotTransfer transfer = new SnapshotTransfer();
    return (RaftServer)
        Proxy.newProxyInstance(
            GuardedGrpc.class.getClassLoader(),
            new Class<?>[] {RaftServer.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "appendEntriesAsync" ->
                      guard.append((AppendEntriesRequestProto) arguments[0]);
                  case "requestVote" -> guard.vote((RequestVoteRequestProto) arguments[0]);
                  case "startLeaderElection" ->
                      takeOver(server, guard, (StartLeaderElectionRequestProto) arguments[0]);
                  case "installSnapshot" ->
                      receive(
                          server,
                          guard,
                          committed,
                          transfer,
                          (InstallSnapshotRequestProto) arguments[0]);
                  case "appendEntries" ->
                      throw new UnsupportedOperationException("entries come by appendEntriesAsync");
                  default -> invoke(method, server, arguments);
                });
  }

  /** A transfer skips the pre-vote, so a successor that can't run would raise its term in vain. */
  private static StartLeaderElectionReplyProto takeOver(
      RaftServer server, AcknowledgementGuard guard, StartLeaderElectionRequestProto request)
      throws IOException {
    guard.requireFlushedLog(request.getServerRequest());
    LeadershipControl.of(division(server, request.getServerRequest())).requireCandidacyAllowed();
    return server.startLeaderElection(request);
  }

  /**
   * Rejects chunks from a deposed leader before they reach Ratis or abort another transfer. Ratis
   * would reject them by their term, but still adopt the configuration that they carry ({@code
   * SnapshotInstallationHandler.installSnapshotImpl}).
   */
  private static InstallSnapshotReplyProto receive(
      RaftServer server,
      AcknowledgementGuard guard,
      CommittedEntries committed,
      SnapshotTransfer transfer,
      InstallSnapshotRequestProto request)
      throws IOException {
    RaftServer.Division division = division(server, request.getServerRequest());
    committed.require(division, request);
    long term = division.getInfo().getCurrentTerm();
    return request.getLeaderTerm() < term
        ? notLeader(request, term)
        : transfer.take(request, () -> guard.install(() -> pass(server, request)));
  }

  /**
   * Checks the term again, now that no vote and no entry from another leader can raise it. This
   * member's own candidacy still can, but then the chunk is from the last leader that it knew.
   */
  private static InstallSnapshotReplyProto pass(
      RaftServer server, InstallSnapshotRequestProto request) throws IOException {
    RaftServer.Division division = division(server, request.getServerRequest());
    long term = division.getInfo().getCurrentTerm();
    if (request.getLeaderTerm() < term) {
      return notLeader(request, term);
    }
    if (request.getSnapshotChunk().getRequestIndex() == 0) {
      deletePartialTransfers(division);
    }
    ListenerPromotion.prepare(division);
    InstallSnapshotRequestProto chunk = new InstallPreparation(division, request).run();
    return division.getStateMachine() instanceof ReplicaStateMachine replica
        ? replica.install(() -> server.installSnapshot(chunk))
        : server.installSnapshot(chunk);
  }

  private static InstallSnapshotReplyProto notLeader(
      InstallSnapshotRequestProto request, long term) {
    RaftRpcRequestProto header = request.getServerRequest();
    return InstallSnapshotReplyProto.newBuilder()
        .setServerReply(
            RaftRpcReplyProto.newBuilder()
                .setRequestorId(header.getRequestorId())
                .setReplyId(header.getReplyId())
                .setRaftGroupId(header.getRaftGroupId())
                .setCallId(header.getCallId())
                .setSuccess(false))
        .setTerm(term)
        .setResult(InstallSnapshotResult.NOT_LEADER)
        .setRequestIndex(request.getSnapshotChunk().getRequestIndex())
        .build();
  }

  /**
   * Deletes the leftovers of earlier transfers when a new one begins. Ratis rejects any late chunks
   * of those, because their predecessors are gone. Must not be called during an installation.
   */
  private static void deletePartialTransfers(RaftServer.Division division) throws IOException {
    if (division.getStateMachine().getStateMachineStorage() instanceof SnapshotStorage storage) {
      storage.deleteReceived();
    }
  }

  /**
   * Returns the division that the request is addressed to.
   *
   * @throws IOException if the request is for an unknown group, as Ratis itself would
   */
  private static RaftServer.Division division(RaftServer server, RaftRpcRequestProto request)
      throws IOException {
    return server.getDivision(ProtoUtils.toRaftGroupId(request.getRaftGroupId()));
  }

  private record Member(
      RaftServer server, Admission admission, CommittedEntries committed, VoteRule votes)
      implements AcknowledgementGuard.Member {

    Member(RaftServer server, Admission admission, CommittedEntries committed) {
      this(server, admission, committed, new VoteRule(admission));
    }

    @Override
    public CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request)
        throws IOException {
      RaftServer.Division division = division(server, request.getServerRequest());
      committed.require(division, request);
      ListenerPromotion.prepare(division);
      if (request.getLeaderTerm() >= division.getInfo().getCurrentTerm()) {
        votes.heardFromLeader();
      }
      CompletableFuture<AppendEntriesReplyProto> reply =
          LoggedConfigurations.append(server, division, request);
      ElectionRole.update(division, admission);
      return reply;
    }

    @Override
    public RequestVoteReplyProto vote(RequestVoteRequestProto request) throws IOException {
      return votes.vote(division(server, request.getServerRequest()), request);
    }

    @Override
    public long syncedIndex(RaftRpcRequestProto request) throws IOException {
      return division(server, request).getRaftLog().getFlushIndex();
    }

    @Override
    public long lastIndex(RaftRpcRequestProto request) throws IOException {
      TermIndex last = division(server, request).getRaftLog().getLastEntryTermIndex();
      return last == null ? RaftLog.INVALID_LOG_INDEX : last.getIndex();
    }

    @Override
    public long currentTerm(RaftRpcRequestProto request) throws IOException {
      return division(server, request).getInfo().getCurrentTerm();
    }
  }

  private static Object invoke(Method method, RaftServer server, Object[] arguments)
      throws Throwable {
    try {
      return method.invoke(server, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}
