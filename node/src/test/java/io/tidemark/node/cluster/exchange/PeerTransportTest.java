package io.tidemark.node.cluster.exchange;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.member.TestPorts;
import io.tidemark.node.cluster.tls.PeerTransport;
import io.tidemark.node.cluster.tls.TestingAuthority;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.PeerTls;
import io.tidemark.node.config.PeerTlsMode;
import io.tidemark.node.support.certificate.TlsFiles;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Which peers are accepted on the Raft port, over real sockets. */
@Timeout(60)
class PeerTransportTest {

  private static final NodeName N1 = new NodeName("n1");
  private static final NodeName N2 = new NodeName("n2");
  private static final long DEADLINE_MILLIS = 10_000;

  @TempDir Path root;
  private final List<AutoCloseable> open = new ArrayList<>();
  private TestingAuthority authority;
  private final HostPort address = new HostPort("127.0.0.1", TestPorts.next());

  @BeforeEach
  void prepare() throws IOException {
    authority = new TestingAuthority(root.resolve("certs"));
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable one : open.reversed()) {
      one.close();
    }
  }

  /** Starts node n1 as the server, in this mode. */
  private void serve(PeerTlsMode mode) throws IOException {
    serve(authority.issued(mode, N1));
  }

  private void serve(PeerTls settings) throws IOException {
    open.add(
        ExchangeServer.start(
            address,
            new ExchangeTest.EchoExchange(),
            new PeerTransport(settings, InstantSource.system()),
            ExchangeTest.identity("n1")));
  }

  @Test
  void aPeerThatStallsInItsHandshakeDoesNotKeepThePortFromRaft() throws Exception {
    serve(PeerTlsMode.REQUIRED);
    PeerTls client = authority.issued(PeerTlsMode.REQUIRED, N2);
    try (var _ = new Socket(address.host(), address.port());
        Socket stalled = new Socket(address.host(), address.port())) {
      SSLEngine engine = SSLContext.getDefault().createSSLEngine();
      engine.setUseClientMode(true);
      SSLParameters parameters = engine.getSSLParameters();
      parameters.setApplicationProtocols(new String[] {"h2"});
      engine.setSSLParameters(parameters);
      ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
      engine.wrap(ByteBuffer.allocate(0), hello);
      stalled.getOutputStream().write(hello.array(), 0, hello.position());
      assertNotEquals(-1, stalled.getInputStream().read());

      open.removeLast().close();
      serve(PeerTlsMode.REQUIRED);

      assertEquals("n2", call(client));
    }
  }

  /** The result for a client that expects n1. */
  private String call(PeerTls settings) {
    return call(settings, N2.value());
  }

  private String call(PeerTls settings, String claimed) {
    try (ExchangeClient client =
        new ExchangeClient(
            new PeerTransport(settings, InstantSource.system()), ExchangeTest.identity("n2"))) {
      return send(client, claimed);
    }
  }

  private String send(ExchangeClient client, String claimed) {
    return client
        .call(N1, address, PeerRpc.PROBE, new Probe.Request(claimed), DEADLINE_MILLIS)
        .join()
        .node();
  }

  private void requireRefused(PeerTls settings) {
    assertThrows(CompletionException.class, () -> call(settings));
  }

  @ParameterizedTest
  @EnumSource
  void nodesReachEachOtherIfTheirModesAreAtMostOneStepApart(PeerTlsMode mode) throws IOException {
    serve(mode);
    for (PeerTlsMode other : PeerTlsMode.values()) {
      PeerTls settings = authority.issued(other, N2);
      boolean reached = mode.acceptsTls() && other.connectsWithTls();
      reached |= mode.acceptsPlaintext() && !other.connectsWithTls();
      if (reached) {
        assertEquals("n2", call(settings));
      } else {
        requireRefused(settings);
      }
      assertTrue(reached || !mode.isCompatibleWith(other), mode + " and " + other);
    }
  }

  @Test
  void aCertificateFromAnotherCaIsRejectedOnBothSides() throws IOException {
    serve(PeerTlsMode.REQUIRED);
    TestingAuthority stranger = new TestingAuthority(root.resolve("stranger"));
    requireRefused(stranger.issued(PeerTlsMode.REQUIRED, N2));

    // The server trusts the client, but the client does not trust the server.
    PeerTls known = authority.issued(PeerTlsMode.REQUIRED, N2);
    requireRefused(new PeerTls(PeerTlsMode.REQUIRED, known.own(), stranger.file()));
    assertEquals("n2", call(known));
  }

  @Test
  void twoCasAreTrustedWhileTheFileContainsBoth() throws IOException {
    TestingAuthority next = new TestingAuthority(root.resolve("next"));
    Path both = root.resolve("both.crt");
    Files.writeString(both, Files.readString(authority.file()) + Files.readString(next.file()));
    serve(
        new PeerTls(PeerTlsMode.REQUIRED, authority.issued(PeerTlsMode.REQUIRED, N1).own(), both));
    PeerTls old = authority.issued(PeerTlsMode.REQUIRED, N2);
    assertEquals("n2", call(old));
    TlsFiles renewed = next.issued(PeerTlsMode.REQUIRED, N2).own();
    assertEquals("n2", call(new PeerTls(PeerTlsMode.REQUIRED, renewed, both)));

    Files.copy(next.file(), both, StandardCopyOption.REPLACE_EXISTING);
    await().untilAsserted(() -> requireRefused(old));
  }

  @Test
  void theServerMustBeTheMemberExpectedAtThatAddress() throws IOException {
    serve(authority.issued(PeerTlsMode.REQUIRED, N2));
    requireRefused(authority.issued(PeerTlsMode.REQUIRED, N2));
  }

  @Test
  void anExpiredCertificateIsRejected() throws IOException {
    serve(PeerTlsMode.REQUIRED);
    authority.issue(N2, Instant.now().minus(Duration.ofDays(1)), Duration.ofHours(1));
    requireRefused(authority.settings(PeerTlsMode.REQUIRED, N2));
  }

  @Test
  void aCertificateThatNamesNoNodeIsRefused() throws IOException {
    serve(PeerTlsMode.REQUIRED);
    PeerTls settings = authority.issued(PeerTlsMode.REQUIRED, N2);
    // The CA's own certificate is valid, but belongs to no node.
    Path key = root.resolve("authority.key");
    Files.writeString(key, authority.keyText());
    requireRefused(
        new PeerTls(
            PeerTlsMode.REQUIRED, new TlsFiles(authority.file(), key), settings.authority()));
  }

  @Test
  void renewedFilesAreLoadedWithoutARestart() throws IOException {
    authority.issue(N1, Instant.now().minus(Duration.ofDays(1)), Duration.ofHours(1));
    serve(authority.settings(PeerTlsMode.REQUIRED, N1));
    PeerTls caller = authority.issued(PeerTlsMode.REQUIRED, N2);
    requireRefused(caller);
    authority.issue(N1, Instant.now(), Duration.ofDays(1));
    await().ignoreExceptions().until(() -> call(caller).equals("n2"));
  }

  @Test
  void anUnreadableFileLeavesTheCurrentCertificateInUse() throws IOException {
    PeerTls settings = authority.issued(PeerTlsMode.REQUIRED, N1);
    serve(settings);
    Files.writeString(settings.own().certificate(), "half a cer");
    assertEquals("n2", call(authority.issued(PeerTlsMode.REQUIRED, N2)));
  }

  @Test
  void aCallerCannotImpersonateAnotherNode() throws Exception {
    serve(PeerTlsMode.REQUIRED);
    PeerTls caller = authority.issued(PeerTlsMode.REQUIRED, N2);
    CompletionException e = assertThrows(CompletionException.class, () -> call(caller, "n3"));
    assertEquals(Status.Code.PERMISSION_DENIED, Status.fromThrowable(e).getCode());
  }

  @Test
  void aNodeCanTransferCheckpointsOnlyInItsOwnName() throws Exception {
    serve(PeerTlsMode.REQUIRED);
    PeerTls caller = authority.issued(PeerTlsMode.REQUIRED, N2);
    var read = new ReadCheckpoint.Request("c", "n3", "id", "name", 0, 1);
    var offer = new OfferCheckpoint.Request("c", "n3", address.toString(), "id", 1);
    try (ExchangeClient client =
        new ExchangeClient(
            new PeerTransport(caller, InstantSource.system()), ExchangeTest.identity("n2"))) {
      for (var response :
          List.of(
              client.call(N1, address, PeerRpc.READ_CHECKPOINT, read, DEADLINE_MILLIS),
              client.call(N1, address, PeerRpc.OFFER_CHECKPOINT, offer, DEADLINE_MILLIS))) {
        CompletionException e = assertThrows(CompletionException.class, response::join);
        assertEquals(Status.Code.PERMISSION_DENIED, Status.fromThrowable(e).getCode());
      }
    }
  }

  /** Guarded in the same way as Ratis's own service, which runs beside the exchange. */
  @Test
  void aNodeCanRequestVotesOnlyInItsOwnName() throws Exception {
    PeerTransport transport =
        new PeerTransport(authority.issued(PeerTlsMode.REQUIRED, N1), InstantSource.system());
    Server server =
        ExchangeService.addTo(
                NettyServerBuilder.forPort(address.port()),
                new ExchangeTest.EchoExchange(),
                transport,
                ExchangeTest.identity("n1"))
            .addService(new Voter())
            .build()
            .start();
    open.add(server::shutdownNow);
    PeerTransport caller =
        new PeerTransport(authority.issued(PeerTlsMode.REQUIRED, N2), InstantSource.system());
    var votes = RaftServerProtocolServiceGrpc.newBlockingStub(connect(caller));
    assertEquals(7, votes.requestVote(vote("n2")).getTerm());
    StatusRuntimeException e =
        assertThrows(StatusRuntimeException.class, () -> votes.requestVote(vote("n3")));
    assertEquals(Status.Code.PERMISSION_DENIED, e.getStatus().getCode());
    assertTrue(String.valueOf(e.getMessage()).contains("belongs to node n2"), e.getMessage());
  }

  private static RequestVoteRequestProto vote(String candidate) {
    return RequestVoteRequestProto.newBuilder()
        .setServerRequest(
            RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8(candidate))
                .setReplyId(ByteString.copyFromUtf8("n1"))
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(RaftGroupId.randomId())))
        .build();
  }

  private static final class Voter
      extends RaftServerProtocolServiceGrpc.RaftServerProtocolServiceImplBase {

    @Override
    public void requestVote(
        RequestVoteRequestProto request, StreamObserver<RequestVoteReplyProto> observer) {
      RaftRpcReplyProto.Builder header =
          RaftRpcReplyProto.newBuilder()
              .setReplyId(request.getServerRequest().getReplyId())
              .setRaftGroupId(request.getServerRequest().getRaftGroupId());
      observer.onNext(RequestVoteReplyProto.newBuilder().setServerReply(header).setTerm(7).build());
      observer.onCompleted();
    }
  }

  private ManagedChannel connect(PeerTransport caller) {
    ManagedChannel channel =
        caller
            .configureClient(NettyChannelBuilder.forAddress(address.host(), address.port()))
            .build();
    open.add(channel::shutdownNow);
    return channel;
  }
}
