package io.tidemark.node.cluster.exchange;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.member.TestPorts;
import io.tidemark.node.cluster.tls.PeerTransport;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.PeerTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.Descriptors;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Node n1 sends requests to an address where the intended node may or may not be. */
@Timeout(60)
class PeerIdentityTest {

  private static final String OURS = new UUID(1, 1).toString();
  private static final String THEIRS = new UUID(2, 2).toString();
  private static final NodeName N2 = new NodeName("n2");
  private static final NodeName N5 = new NodeName("n5");

  private final AtomicInteger senderMismatches = new AtomicInteger();
  private final AtomicInteger receiverMismatches = new AtomicInteger();
  private final AtomicInteger executed = new AtomicInteger();

  private final PeerIdentity sender =
      new PeerIdentity(new NodeName("n1"), senderMismatches::incrementAndGet);
  private final ExchangeClient client =
      new ExchangeClient(new PeerTransport(PeerTls.OFF, InstantSource.system()), sender);
  private final PeerTransport receiverTransport =
      new PeerTransport(PeerTls.OFF, InstantSource.system());
  private final List<ManagedChannel> channels = new ArrayList<>();
  private final List<String> reconnected = new CopyOnWriteArrayList<>();
  private volatile long admittedAtIndex = 10;
  private Server server;
  private final HostPort address = new HostPort("127.0.0.1", TestPorts.next());

  @BeforeEach
  void register() {
    sender.setCluster(OURS);
    sender.setRaft(new FakeRaft(0));
    RaftResponderCheck.register(sender);
  }

  @AfterEach
  void close() {
    RaftResponderCheck.unregister(sender);
    client.close();
    channels.forEach(ManagedChannel::shutdownNow);
    server.shutdownNow();
  }

  @Test
  void responsesOfTheAddresseeAreAccepted() throws IOException {
    serve("n2", OURS);
    assertTrue(applied(N2).reached());
    assertTrue(applied(N2).reached());
    assertEquals("n2", append(N2).join().getServerReply().getReplyId().toStringUtf8());
    assertEquals(0, senderMismatches.get() + receiverMismatches.get());
  }

  @Test
  void anotherMemberCannotRespondForTheAddressee() throws IOException {
    serve("n2", OURS);
    assertTrue(applied(N2).reached());
    assertNothingCountsFor(N5, new PeerId("n2", OURS));
  }

  @Test
  void aNodeOfAnotherClusterCannotRespondForItsNamesake() throws IOException {
    serve("n5", THEIRS);
    assertNothingCountsFor(N5, new PeerId("n5", THEIRS));
  }

  @Test
  void aProbeReportsAnotherClusterButFailsForAnotherName() throws IOException {
    serve("n2", THEIRS);
    assertEquals(THEIRS, probe(N2).clusterId());
    CompletionException e = assertThrows(CompletionException.class, () -> probe(N5));
    assertInstanceOf(WrongPeerException.class, e.getCause());
  }

  @Test
  void aProcessThatStartedBeforeItsNameWasAdmittedAgainIsIgnored() throws IOException {
    serve("n2", OURS);
    admittedAtIndex = 11;
    CompletionException e = assertThrows(CompletionException.class, () -> applied(N2));
    assertTrue(e.getMessage().contains("reached a removed process of node n2"), e.getMessage());
    assertThrows(CompletionException.class, () -> append(N2).join());
    assertEquals(2, senderMismatches.get());
  }

  @Test
  void aResponseThatNamesNoSenderCountsForNobody() throws IOException {
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", address.port()))
            .addService(ExchangeService.definition(new NamedExchange("n2", OURS), sender))
            .build()
            .start();
    CompletionException e = assertThrows(CompletionException.class, () -> applied(N2));
    assertTrue(e.getMessage().contains("without a body or a sender"), e.getMessage());
  }

  /** A Ratis upgrade that adds a method must not leave it unchecked. */
  @Test
  void everyRaftMethodHasItsHeadersRead() throws Exception {
    serve("n2", OURS);
    Descriptors.ServiceDescriptor service =
        org.apache.ratis.proto.grpc.GrpcProtos.getDescriptor()
            .findServiceByName("RaftServerProtocolService");
    assertFalse(service.getMethods().isEmpty());
    for (Descriptors.MethodDescriptor method : service.getMethods()) {
      assertEquals(
          RaftRpcRequestProto.getDefaultInstance(),
          RaftMessages.requestHeader(emptyMessage(method.getInputType())));
      assertEquals(
          RaftRpcReplyProto.getDefaultInstance(),
          RaftMessages.responseHeader(emptyMessage(method.getOutputType())));
    }
  }

  private static Object emptyMessage(Descriptors.Descriptor type) throws Exception {
    return Class.forName("org.apache.ratis.proto.RaftProtos$" + type.getName())
        .getMethod("getDefaultInstance")
        .invoke(null);
  }

  private void assertNothingCountsFor(NodeName addressee, PeerId responder) {
    executed.set(0);
    CompletionException e = assertThrows(CompletionException.class, () -> applied(addressee));
    WrongPeerException wrong = assertInstanceOf(WrongPeerException.class, e.getCause());
    assertEquals(responder, wrong.actual());
    assertTrue(wrong.wasRejected());
    assertThrows(CompletionException.class, () -> append(addressee).join());
    assertEquals(2, senderMismatches.get());
    assertEquals(List.of(addressee.value()), reconnected);
    assertEquals(2, receiverMismatches.get());
    assertEquals(0, executed.get());
  }

  private Applied.Response applied(NodeName node) {
    return client
        .call(node, address, PeerRpc.APPLIED, new Applied.Request(OURS, 3, 9), 30_000)
        .join();
  }

  private Probe.Response probe(NodeName node) {
    return client.call(node, address, PeerRpc.PROBE, new Probe.Request("n1"), 30_000).join();
  }

  /** Over a channel that is built as Ratis builds its own. */
  private CompletableFuture<AppendEntriesReplyProto> append(NodeName node) {
    CompletableFuture<AppendEntriesReplyProto> response = new CompletableFuture<>();
    RaftServerProtocolServiceGrpc.newStub(connect(address.toString()))
        .appendEntries(
            new StreamObserver<>() {
              @Override
              public void onNext(AppendEntriesReplyProto reply) {
                response.complete(reply);
              }

              @Override
              public void onError(Throwable thrown) {
                response.completeExceptionally(thrown);
              }

              @Override
              public void onCompleted() {}
            })
        .onNext(
            AppendEntriesRequestProto.newBuilder()
                .setServerRequest(
                    RaftRpcRequestProto.newBuilder()
                        .setRequestorId(ByteString.copyFromUtf8("n1"))
                        .setReplyId(ByteString.copyFromUtf8(node.value()))
                        .setRaftGroupId(group(OURS)))
                .build());
    return response;
  }

  private ManagedChannel connect(String dialled) {
    ManagedChannel channel =
        NettyChannelBuilder.forTarget(address.toString())
            .overrideAuthority(dialled)
            .usePlaintext()
            .build();
    channels.add(channel);
    return channel;
  }

  private static RaftGroupIdProto group(String clusterId) {
    return ProtoUtils.toRaftGroupIdProtoBuilder(RaftGroupId.valueOf(UUID.fromString(clusterId)))
        .build();
  }

  private void serve(String name, String clusterId) throws IOException {
    NettyServerBuilder builder =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", address.port()));
    PeerExchange exchange = new NamedExchange(name, clusterId);
    PeerIdentity identity =
        new PeerIdentity(new NodeName(name), receiverMismatches::incrementAndGet);
    identity.setCluster(clusterId);
    identity.setRaft(new FakeRaft(10));
    ExchangeService.addTo(builder, exchange, receiverTransport, identity);
    server = builder.addService(new Follower(name, clusterId)).build().start();
  }

  private final class FakeRaft implements PeerIdentity.Raft {

    private final long startedAtIndex;

    FakeRaft(long startedAtIndex) {
      this.startedAtIndex = startedAtIndex;
    }

    @Override
    public long startedAtIndex() {
      return startedAtIndex;
    }

    @Override
    public long admittedAtIndex(String node) {
      return admittedAtIndex;
    }

    @Override
    public void reconnect(String node) {
      reconnected.add(node);
    }
  }

  private final class NamedExchange extends ExchangeTest.EchoExchange {

    private final String name;
    private final String clusterId;

    NamedExchange(String name, String clusterId) {
      this.name = name;
      this.clusterId = clusterId;
    }

    @Override
    public CompletableFuture<Probe.Response> probe(Probe.Request request) {
      return CompletableFuture.completedFuture(
          new Probe.Response(
              name,
              Probe.Phase.FORMED,
              clusterId,
              new TreeMap<>(),
              new TreeSet<>(),
              0,
              Probe.ObservedProgress.NOTHING,
              null,
              null,
              List.of(),
              null,
              new TreeMap<>()));
    }

    @Override
    public CompletableFuture<Applied.Response> applied(Applied.Request request) {
      executed.incrementAndGet();
      return super.applied(request);
    }
  }

  /** Acknowledges everything in its own name, as Ratis does. */
  private final class Follower
      extends RaftServerProtocolServiceGrpc.RaftServerProtocolServiceImplBase {

    private final AppendEntriesReplyProto acknowledgement;

    Follower(String name, String clusterId) {
      acknowledgement =
          AppendEntriesReplyProto.newBuilder()
              .setServerReply(
                  RaftRpcReplyProto.newBuilder()
                      .setReplyId(ByteString.copyFromUtf8(name))
                      .setRaftGroupId(group(clusterId)))
              .build();
    }

    @Override
    public StreamObserver<AppendEntriesRequestProto> appendEntries(
        StreamObserver<AppendEntriesReplyProto> responses) {
      return new StreamObserver<>() {
        @Override
        public void onNext(AppendEntriesRequestProto request) {
          executed.incrementAndGet();
          responses.onNext(acknowledgement);
        }

        @Override
        public void onError(Throwable thrown) {}

        @Override
        public void onCompleted() {}
      };
    }
  }
}
