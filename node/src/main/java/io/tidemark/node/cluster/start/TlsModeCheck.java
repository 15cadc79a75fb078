package io.tidemark.node.cluster.start;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.ExchangeClient;
import io.tidemark.node.cluster.exchange.Inquiry;
import io.tidemark.node.cluster.exchange.PeerRpc;
import io.tidemark.node.cluster.peer.TlsState;
import io.tidemark.node.cluster.peer.Vitals;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.PeerTlsMode;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.config.identity.StartRefusedException.Kind;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.NotSslRecordException;
import org.jspecify.annotations.Nullable;

/**
 * Checks that this node's peer TLS mode is compatible with its peers' modes. Migration from
 * plaintext to TLS goes in steps, and a node that is two steps away from a healthy member could not
 * communicate with it. Peers that don't respond in time are ignored.
 */
public final class TlsModeCheck {

  private static final long REQUEST_MILLIS_MAX = 500;

  private final NodeConfig config;
  private final ExchangeClient client;

  public TlsModeCheck(NodeConfig config, ExchangeClient client) {
    this.config = config;
    this.client = client;
  }

  /**
   * Checks all peers.
   *
   * @throws StartRefusedException if this node and a peer could not connect to each other
   */
  public void require(SortedMap<NodeName, HostPort> peers) throws StartRefusedException {
    SortedMap<NodeName, CompletableFuture<Optional<PeerTlsMode>>> modes = new TreeMap<>();
    peers.forEach((peer, address) -> {
      if (!peer.equals(config.name())) {
        modes.put(peer, requestMode(peer, address));
      }
    });
    for (Map.Entry<NodeName, HostPort> peer : peers.entrySet()) {
      CompletableFuture<Optional<PeerTlsMode>> request = modes.get(peer.getKey());
      Optional<PeerTlsMode> found = request == null ? Optional.empty() : request.join();
      if (found.isPresent()) {
        requireCompatible(peer.getKey(), peer.getValue(), found.get());
      }
    }
  }

  private void requireCompatible(NodeName peer, HostPort address, PeerTlsMode found)
      throws StartRefusedException {
    PeerTlsMode own = config.peerTls().mode();
    if (!found.isCompatibleWith(own)) {
      throw new StartRefusedException(
          Kind.CONFLICT,
          "node %s has peer_tls.mode '%s', and node %s at %s has '%s', so that they could not call each other; restart %s with '%s' first"
              .formatted(config.name(), own, peer, address, found, peer, found.towards(own)));
    }
  }

  /** Requests a peer's TLS mode. Completes with empty if it can't be determined in time. */
  private CompletableFuture<Optional<PeerTlsMode>> requestMode(NodeName peer, HostPort address) {
    return client
        .call(peer, address, PeerRpc.STATUS, new Inquiry.Request(""), REQUEST_MILLIS_MAX)
        .handle(TlsModeCheck::mode);
  }

  private static Optional<PeerTlsMode> mode(
      Inquiry.@Nullable Response response, @Nullable Throwable thrown) {
    if (response != null) {
      Vitals vitals = response.vitals();
      TlsState tls = vitals == null ? null : vitals.tls();
      // A peer that reports no mode runs a version without TLS.
      return Optional.of(
          tls == null || tls.mode() == null ? PeerTlsMode.OFF : PeerTlsMode.parse(tls.mode()));
    }
    for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
      if (cause instanceof NotSslRecordException) {
        return Optional.of(PeerTlsMode.OFF);
      }
    }
    return Optional.empty();
  }
}
