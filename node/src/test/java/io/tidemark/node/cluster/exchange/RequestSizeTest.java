package io.tidemark.node.cluster.exchange;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.node.cluster.buffer.PeerBuffers;
import io.tidemark.node.cluster.tls.PeerTransport;
import io.tidemark.node.config.PeerTls;
import io.tidemark.replica.ratis.RaftSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.EnumSet;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.Codec;
import org.apache.ratis.thirdparty.io.grpc.CompressorRegistry;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requests that the port of a running Raft server accepts. */
@Timeout(120)
final class RequestSizeTest {
  /** A quarter of this would not hold the largest append. */
  private static final int DIRECT_BYTES_MAX = 32 << 20;

  @ParameterizedTest
  @CsvSource({"1, false, true", "2, false, false", "1, true, false"})
  void theLargestAppendFitsButNothingLargerOrCompressed(
      int appends, boolean compressed, boolean accepted) throws IOException {
    Server server =
        ExchangeService.customizer(
                new ExchangeTest.EchoExchange(),
                new PeerTransport(PeerTls.OFF, InstantSource.system()),
                ExchangeTest.identity("n1"))
            .customize(
                NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                    .maxInboundMessageSize(Integer.MAX_VALUE),
                EnumSet.of(GrpcServices.Type.SERVER))
            .protocolNegotiator(
                new PeerBuffers(
                    new PeerTransport(PeerTls.OFF, InstantSource.system()).serverNegotiator(),
                    ExchangeService.bufferBytes(DIRECT_BYTES_MAX)))
            .build()
            .start();
    CompressorRegistry compressing = CompressorRegistry.newEmptyInstance();
    compressing.register(new Codec.Gzip());
    ManagedChannel channel =
        NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
            .usePlaintext()
            .compressorRegistry(compressed ? compressing : CompressorRegistry.getDefaultInstance())
            .maxInboundMessageSize(Integer.MAX_VALUE)
            .build();
    try {
      assertEquals(accepted, isAccepted(channel, appends * RaftSettings.APPEND_BYTES_MAX));
    } finally {
      channel.shutdownNow();
      server.shutdownNow();
    }
  }

  private static boolean isAccepted(ManagedChannel channel, int bytes) {
    try {
      Propose.Response echo =
          ClientCalls.blockingUnaryCall(
              channel,
              PeerRpc.PROPOSE.descriptor(),
              MessageChecksums.addTo(CallOptions.DEFAULT),
              new Propose.Request("c", new byte[bytes], 0));
      return echo.replies().length == bytes;
    } catch (StatusRuntimeException _) {
      return false;
    }
  }
}
