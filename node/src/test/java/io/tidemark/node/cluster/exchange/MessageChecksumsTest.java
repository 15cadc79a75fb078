package io.tidemark.node.cluster.exchange;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.tidemark.core.value.NodeName;
import io.tidemark.network.PortForward;
import io.tidemark.node.cluster.member.TestPorts;
import io.tidemark.node.cluster.tls.PeerTransport;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.PeerTls;
import io.tidemark.node.log.Submission;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.StatusException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.BlockingClientCall;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Node n2 echoes a text, over a plaintext connection that flips one bit of it once. */
@Timeout(60)
class MessageChecksumsTest {

  private static final String TEXT = "x".repeat(32);
  private static final NodeName N2 = new NodeName("n2");
  private static final RaftGroupId GROUP = RaftGroupId.randomId();
  private static final String CLUSTER = GROUP.getUuid().toString();

  enum Direction {
    REQUEST,
    RESPONSE
  }

  private final AtomicReference<Direction> corruptNext = new AtomicReference<>();
  private final List<String> received = new CopyOnWriteArrayList<>();
  private final PeerIdentity sender = identity(new NodeName("n1"));
  private final ExchangeClient client =
      new ExchangeClient(new PeerTransport(PeerTls.OFF, InstantSource.system()), sender);
  private final HostPort address = new HostPort("127.0.0.1", TestPorts.next());
  private Server server;
  private PortForward network;
  private ManagedChannel raftChannel;

  @BeforeEach
  void start() throws IOException {
    var builder = NettyServerBuilder.forAddress(new InetSocketAddress(address.host(), 0));
    ExchangeService.addTo(
        builder,
        new Leader(),
        new PeerTransport(PeerTls.OFF, InstantSource.system()),
        identity(N2));
    server = builder.addService(new Follower()).build().start();
    network =
        new PortForward(
            address.port(),
            server.getPort(),
            out -> corrupting(Direction.REQUEST, out),
            out -> corrupting(Direction.RESPONSE, out));
    RaftResponderCheck.register(sender);
    raftChannel = NettyChannelBuilder.forTarget(address.toString()).usePlaintext().build();
  }

  @AfterEach
  void stop() throws IOException {
    RaftResponderCheck.unregister(sender);
    raftChannel.shutdownNow();
    client.close();
    network.close();
    server.shutdownNow();
  }

  @ParameterizedTest
  @EnumSource
  void aCorruptProposalHasAnUnknownOutcomeAndItsRetrySucceeds(Direction direction) {
    corruptNext.set(direction);
    CompletionException failure = assertThrows(CompletionException.class, this::propose);
    assertInstanceOf(Submission.Unknown.class, Propose.failed("n2", failure));
    assertEquals(direction == Direction.REQUEST ? List.of() : List.of(TEXT), received);
    assertEquals(TEXT, propose());
  }

  @ParameterizedTest
  @EnumSource
  void aCorruptMessageEndsARaftStreamAndANewStreamWorks(Direction direction) throws Exception {
    var stream = openStream();
    assertEquals(TEXT, append(stream));
    received.clear();

    corruptNext.set(direction);
    assertThrows(StatusException.class, () -> append(stream));
    assertEquals(direction == Direction.REQUEST ? List.of() : List.of(TEXT), received);
    assertEquals(TEXT, append(openStream()));
  }

  @ParameterizedTest
  @EnumSource
  void theFirstMessageOfARaftStreamIsCheckedToo(Direction direction) {
    corruptNext.set(direction);
    assertThrows(StatusException.class, () -> append(openStream()));
  }

  private String propose() {
    var request = new Propose.Request(CLUSTER, TEXT.getBytes(UTF_8), 30_000);
    return new String(
        client.call(N2, address, PeerRpc.PROPOSE, request, 30_000).join().replies(), UTF_8);
  }

  private BlockingClientCall<AppendEntriesRequestProto, AppendEntriesReplyProto> openStream() {
    return ClientCalls.blockingBidiStreamingCall(
        raftChannel, RaftServerProtocolServiceGrpc.getAppendEntriesMethod(), CallOptions.DEFAULT);
  }

  private static String append(
      BlockingClientCall<AppendEntriesRequestProto, AppendEntriesReplyProto> stream)
      throws InterruptedException, StatusException {
    var header =
        RaftRpcRequestProto.newBuilder()
            .setRequestorId(ByteString.copyFromUtf8(TEXT))
            .setReplyId(ByteString.copyFromUtf8(N2.value()))
            .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(GROUP));
    stream.write(AppendEntriesRequestProto.newBuilder().setServerRequest(header).build());
    return stream.read().getServerReply().getRequestorId().toStringUtf8();
  }

  private static PeerIdentity identity(NodeName name) {
    PeerIdentity identity = new PeerIdentity(name, () -> {});
    identity.setCluster(CLUSTER);
    return identity;
  }

  private OutputStream corrupting(Direction direction, OutputStream socket) {
    return new FilterOutputStream(socket) {
      private int matched;

      @Override
      public void write(int value) throws IOException {
        matched = value == 'x' ? matched + 1 : 0;
        boolean flip = matched == TEXT.length() / 2 && corruptNext.compareAndSet(direction, null);
        out.write(flip ? value ^ 1 : value);
      }
    };
  }

  private final class Leader extends ExchangeTest.EchoExchange {
    @Override
    public CompletableFuture<Propose.Response> propose(Propose.Request request) {
      received.add(new String(request.entry(), UTF_8));
      return super.propose(request);
    }
  }

  private final class Follower
      extends RaftServerProtocolServiceGrpc.RaftServerProtocolServiceImplBase {
    @Override
    public StreamObserver<AppendEntriesRequestProto> appendEntries(
        StreamObserver<AppendEntriesReplyProto> responses) {
      return new StreamObserver<>() {
        @Override
        public void onNext(AppendEntriesRequestProto request) {
          RaftRpcRequestProto header = request.getServerRequest();
          received.add(header.getRequestorId().toStringUtf8());
          var echo =
              RaftRpcReplyProto.newBuilder()
                  .setRequestorId(header.getRequestorId())
                  .setReplyId(header.getReplyId())
                  .setRaftGroupId(header.getRaftGroupId());
          responses.onNext(AppendEntriesReplyProto.newBuilder().setServerReply(echo).build());
        }

        @Override
        public void onError(Throwable thrown) {}

        @Override
        public void onCompleted() {}
      };
    }
  }
}
