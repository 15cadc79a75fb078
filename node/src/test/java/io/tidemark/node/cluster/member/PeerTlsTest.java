package io.tidemark.node.cluster.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.MemberChange;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.peer.TlsState;
import io.tidemark.node.cluster.peer.Vitals;
import io.tidemark.node.cluster.tls.PeerTransport;
import io.tidemark.node.cluster.tls.TestingAuthority;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.NodeConfigs;
import io.tidemark.node.config.PeerTlsMode;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.log.Submission;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.GroupListRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftClientReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto;
import org.apache.ratis.proto.grpc.AdminProtocolServiceGrpc;
import org.apache.ratis.proto.grpc.RaftClientProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Members that use TLS or are migrating to it, over real sockets and files. */
@Timeout(180)
@Tag("slow")
class PeerTlsTest {

  private static final long REQUEST_TIMEOUT_MILLIS = 5_000;

  @TempDir Path root;
  private TestingAuthority authority;
  private LocalCluster cluster;

  @BeforeEach
  void prepare() throws IOException {
    authority = new TestingAuthority(root.resolve("certs"));
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private void form(int size, PeerTlsMode mode) throws Exception {
    cluster = new LocalCluster(root, size);
    for (LocalNode node : cluster.nodes) {
      configure(node, mode);
    }
    cluster.startAll();
  }

  private void configure(LocalNode node, PeerTlsMode mode) throws IOException {
    node.config = NodeConfigs.with(node.config, "peerTls", authority.issued(mode, node.name));
  }

  private static void requireCommits(LocalNode node) {
    Awaitility.await()
        .atMost(LocalCluster.WAIT_MAX)
        .until(() ->
            node.submit(new IncarnationCommand.ReportClock()).get()
                instanceof Submission.Committed);
  }

  @Test
  void aRunningClusterMigratesToTlsAndBackNodeByNode() throws Exception {
    form(3, PeerTlsMode.OFF);
    for (PeerTlsMode mode :
        new PeerTlsMode[] {
          PeerTlsMode.ACCEPT, PeerTlsMode.PREFER, PeerTlsMode.REQUIRED, PeerTlsMode.PREFER
        }) {
      for (LocalNode node : cluster.nodes) {
        node.close();
        configure(node, mode);
        node.start().get(60, TimeUnit.SECONDS);
        cluster.awaitRegistered(node);
        cluster.nodes.forEach(PeerTlsTest::requireCommits);
      }
      for (MemberStatus member :
          cluster.node(1).member().peers().statuses(REQUEST_TIMEOUT_MILLIS).join()) {
        assertEquals(mode.toString(), tls(member).mode());
        assertTrue(tls(member).certificateEndMillis() > System.currentTimeMillis());
      }
    }
  }

  private static TlsState tls(MemberStatus member) {
    Vitals vitals = member.process().vitals();
    return vitals == null || vitals.tls() == null ? new TlsState(null, 0) : vitals.tls();
  }

  @Test
  void aNodeWhoseModeIsTwoStepsAheadDoesNotStart() throws Exception {
    form(3, PeerTlsMode.OFF);
    LocalNode hasty = cluster.node(1);
    hasty.close();
    configure(hasty, PeerTlsMode.PREFER);
    ExecutionException e = assertThrows(ExecutionException.class, () -> hasty.start().get());
    StartRefusedException refused = assertInstanceOf(StartRefusedException.class, e.getCause());
    assertEquals(StartRefusedException.Kind.CONFLICT, refused.kind());
    assertTrue(
        refused.getMessage().endsWith("restart n2 with 'accept' first"), refused.getMessage());

    configure(hasty, PeerTlsMode.ACCEPT);
    hasty.start().get(60, TimeUnit.SECONDS);
    cluster.awaitRegistered(hasty);
  }

  @Test
  void aNodeJoinsAClusterThatRequiresTls() throws Exception {
    form(3, PeerTlsMode.REQUIRED);
    NodeName name = new NodeName("n4");
    Map<NodeName, HostPort> peers = new TreeMap<>(cluster.peers);
    peers.put(name, new HostPort("127.0.0.1", TestPorts.next()));
    try (LocalNode joining =
        new LocalNode(name, root.resolve("n4"), peers, cluster.leader().member().clusterId())) {
      configure(joining, PeerTlsMode.REQUIRED);
      var _ = joining.start();
      MemberChange add =
          new MemberChange(
              MemberChange.Action.ADD, name, joining.config.raft(), null, MemberChange.ANY_INDEX);
      Awaitility.await()
          .atMost(LocalCluster.WAIT_MAX)
          .until(() ->
              cluster
                      .leader()
                      .member()
                      .roster()
                      .change(add, REQUEST_TIMEOUT_MILLIS)
                      .join()
                      .verdict()
                  == MemberChange.Verdict.DONE);
      cluster.awaitRegistered(joining);
      requireCommits(joining);
    }
  }

  @ParameterizedTest
  @EnumSource
  void theRatisClientApiIsClosedInEveryMode(PeerTlsMode mode) throws Exception {
    form(1, mode);
    PeerTransport stranger =
        new PeerTransport(authority.issued(mode, new NodeName("n2")), InstantSource.system());
    HostPort address = cluster.node(1).config.raft();
    ManagedChannel channel =
        stranger
            .configureClient(NettyChannelBuilder.forAddress(address.host(), address.port()))
            .build();
    try {
      requireClosed(channel);
    } finally {
      channel.shutdownNow();
    }
  }

  private static void requireClosed(ManagedChannel channel) {
    StatusRuntimeException admin =
        assertThrows(
            StatusRuntimeException.class,
            () ->
                AdminProtocolServiceGrpc.newBlockingStub(channel)
                    .groupList(GroupListRequestProto.getDefaultInstance()));
    assertEquals(Status.Code.PERMISSION_DENIED, admin.getStatus().getCode());

    CompletableFuture<Status.Code> ended = new CompletableFuture<>();
    RaftClientProtocolServiceGrpc.newStub(channel)
        .unordered(
            new StreamObserver<>() {
              @Override
              public void onNext(RaftClientReplyProto reply) {}

              @Override
              public void onError(Throwable thrown) {
                ended.complete(Status.fromThrowable(thrown).getCode());
              }

              @Override
              public void onCompleted() {
                ended.complete(Status.Code.OK);
              }
            })
        .onNext(RaftClientRequestProto.getDefaultInstance());
    assertEquals(Status.Code.PERMISSION_DENIED, ended.join());
  }
}
