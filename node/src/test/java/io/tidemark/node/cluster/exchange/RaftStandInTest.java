package io.tidemark.node.cluster.exchange;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.tidemark.core.value.NodeName;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.node.cluster.member.LocalCluster;
import io.tidemark.node.cluster.member.LocalNode;
import io.tidemark.node.cluster.start.StartExchange;
import io.tidemark.node.cluster.tls.PeerTransport;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.PeerTls;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class RaftStandInTest {

  private static final UUID CLUSTER = UUID.fromString("00000000-0000-4000-8000-000000000001");

  @TempDir Path root;

  /** The members of an earlier release hold no roll call, so Raft's requests must be noticed. */
  @Test
  void raftRequestsAreReportedAndFailWhileRaftIsNotRunning() throws Exception {
    LocalNode node = new LocalCluster(root, 1).node(1);
    HostPort address = node.config.raft();
    List<MemberCall> calls = new CopyOnWriteArrayList<>();
    PeerIdentity identity = new PeerIdentity(new NodeName("n1"), () -> {});
    identity.onForeignCall(calls::add);
    StartExchange exchange = new StartExchange(node.config, node, MasterKeys.NONE);
    ManagedChannel channel =
        NettyChannelBuilder.forTarget(address.toString()).usePlaintext().build();
    try (var _ =
        ExchangeServer.start(
            address, exchange, new PeerTransport(PeerTls.OFF, InstantSource.system()), identity)) {
      assertEquals(Status.Code.UNIMPLEMENTED, vote(channel, "n1"));
      assertEquals(Status.Code.FAILED_PRECONDITION, vote(channel, "n3"));
      assertEquals(
          Status.Code.UNIMPLEMENTED,
          failure(
              channel,
              RaftServerProtocolServiceGrpc.getAppendEntriesMethod(),
              AppendEntriesRequestProto.newBuilder().setServerRequest(to("n1")).build()));
    } finally {
      channel.shutdownNow();
    }

    assertEquals(
        List.of(
            new MemberCall(CLUSTER.toString(), "n2", MemberCall.Kind.FROM_MEMBER, address),
            new MemberCall(CLUSTER.toString(), "n2", MemberCall.Kind.FROM_LEADER, address)),
        calls);
  }

  private static Status.Code vote(ManagedChannel channel, String addressee) {
    return failure(
        channel,
        RaftServerProtocolServiceGrpc.getRequestVoteMethod(),
        RequestVoteRequestProto.newBuilder().setServerRequest(to(addressee)).build());
  }

  private static <Q, A> Status.Code failure(
      ManagedChannel channel, MethodDescriptor<Q, A> method, Q request) {
    return assertThrows(
            StatusRuntimeException.class,
            () -> ClientCalls.blockingUnaryCall(channel, method, CallOptions.DEFAULT, request))
        .getStatus()
        .getCode();
  }

  private static RaftRpcRequestProto.Builder to(String addressee) {
    return RaftRpcRequestProto.newBuilder()
        .setRequestorId(ByteString.copyFromUtf8("n2"))
        .setReplyId(ByteString.copyFromUtf8(addressee))
        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(RaftGroupId.valueOf(CLUSTER)));
  }
}
