package io.tidemark.node.cluster.exchange;

import io.tidemark.node.cluster.tls.PeerTransport;
import io.tidemark.node.config.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the peer exchange on the Raft port while Raft is not running. */
public final class ExchangeServer implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ExchangeServer.class);
  private static final long CLOSE_MILLIS_MAX = 2_000;

  private final Server server;

  private ExchangeServer(Server server) {
    this.server = server;
  }

  /**
   * Binds the port and starts serving.
   *
   * @throws IOException if the port is in use, or the host is not a local address
   */
  public static ExchangeServer start(
      HostPort address, PeerExchange exchange, PeerTransport transport, PeerIdentity identity)
      throws IOException {
    InetSocketAddress socket = new InetSocketAddress(address.host(), address.port());
    if (socket.isUnresolved()) {
      throw new IOException("host '%s' can't be resolved".formatted(address.host()));
    }
    NettyServerBuilder builder =
        NettyServerBuilder.forAddress(socket).maxInboundMessageSize(PeerRpc.PAYLOAD_BYTES_MAX);
    return new ExchangeServer(
        ExchangeService.addTo(builder, exchange, transport, identity)
            .addService(RaftStandIn.definition())
            .build()
            .start());
  }

  /** Returns the bound port. */
  public int port() {
    return server.getPort();
  }

  /**
   * Releases the port. Calls in progress fail. gRPC closes the listening socket first, so a
   * connection that is slow to close doesn't keep Raft from starting.
   */
  @Override
  public void close() {
    server.shutdownNow();
    try {
      if (!server.awaitTermination(CLOSE_MILLIS_MAX, TimeUnit.MILLISECONDS)) {
        LOG.info("connections to the Raft port are still closing after {} ms", CLOSE_MILLIS_MAX);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
