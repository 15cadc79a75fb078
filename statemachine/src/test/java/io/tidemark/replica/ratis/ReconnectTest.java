package io.tidemark.replica.ratis;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Replacing the connections to a silent peer. */
@Tag("slow")
@Timeout(60)
final class ReconnectTest {

  /** Less than the 3 s for which Ratis waits by itself. */
  private static final long FAILED_MILLIS_MAX = 2_500;

  @TempDir Path home;

  @Test
  void theStreamOfHeartbeatsFailsAtOnce() throws Exception {
    CompletableFuture<Void> opened = new CompletableFuture<>();
    try (TestCluster cluster = new TestCluster(home, 3);
        Closeable _ =
            ignoreAppends(TestCluster.portOf(cluster.member(2).peer()), opened)::shutdownNow) {
      Member member = cluster.member(1);
      member.start(cluster.group());
      RaftPeerId silent = cluster.member(2).peer().getId();
      ManagedChannel before = heartbeats(member, silent);
      CompletableFuture<Status> ended = new CompletableFuture<>();
      before
          .newCall(
              RaftServerProtocolServiceGrpc.getAppendEntriesMethod(),
              CallOptions.DEFAULT.withWaitForReady())
          .start(
              new ClientCall.Listener<AppendEntriesReplyProto>() {
                @Override
                public void onClose(Status status, Metadata trailers) {
                  ended.complete(status);
                }
              },
              new Metadata());
      opened.get();

      Thread reconnecting =
          Thread.startVirtualThread(() -> PeerRoutes.reconnect(member.server(), silent));

      assertFalse(ended.get(FAILED_MILLIS_MAX, TimeUnit.MILLISECONDS).isOk());
      reconnecting.join();
      assertNotSame(before, heartbeats(member, silent));
    }
  }

  private static Server ignoreAppends(int port, CompletableFuture<Void> opened) throws IOException {
    ServerServiceDefinition service =
        ServerServiceDefinition.builder(RaftServerProtocolServiceGrpc.SERVICE_NAME)
            .addMethod(
                RaftServerProtocolServiceGrpc.getAppendEntriesMethod(),
                (_, _) -> {
                  opened.complete(null);
                  return new ServerCall.Listener<>() {};
                })
            .build();
    return NettyServerBuilder.forAddress(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
        .addService(service)
        .build()
        .start();
  }

  private static ManagedChannel heartbeats(Member member, RaftPeerId peer) throws IOException {
    Object client = PeerRoutes.of(member.division()).services().getProxies().getProxy(peer);
    return (ManagedChannel) RatisInternals.read(RatisInternals.HEARTBEAT_CHANNEL, client);
  }
}
