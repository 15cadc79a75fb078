package io.tidemark.node.member;

import io.tidemark.core.NodeName;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.PeerTlsMode;
import io.tidemark.node.exchange.Call;
import io.tidemark.node.exchange.ExchangeClient;
import io.tidemark.node.exchange.Inquiry;
import io.tidemark.node.identity.StartRefusedException;
import io.tidemark.node.identity.StartRefusedException.Kind;
import io.tidemark.node.peer.TlsState;
import io.tidemark.node.peer.Vitals;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.NotSslRecordException;
import org.jspecify.annotations.Nullable;

/**
 * Whether this node and its peers are near enough to each other on the way from clear text to TLS.
 * A node that is two steps ahead, or behind, would cut itself off from a member that is well. Who
 * does not answer in time is not waited for.
 */
final class TlsSteps {

  private static final long ANSWER_MILLIS_MAX = 500;

  private final NodeConfig config;
  private final ExchangeClient client;

  TlsSteps(NodeConfig config, ExchangeClient client) {
    this.config = config;
    this.client = client;
  }

  /**
   * Asks all peers.
   *
   * @throws StartRefusedException if this node and one of them could not call each other
   */
  void require(SortedMap<NodeName, HostPort> peers) throws StartRefusedException {
    SortedMap<NodeName, CompletableFuture<Optional<PeerTlsMode>>> modes = new TreeMap<>();
    peers.forEach(
        (peer, address) -> {
          if (!peer.equals(config.name())) {
            modes.put(peer, ask(peer, address));
          }
        });
    for (Map.Entry<NodeName, HostPort> peer : peers.entrySet()) {
      CompletableFuture<Optional<PeerTlsMode>> asked = modes.get(peer.getKey());
      Optional<PeerTlsMode> found = asked == null ? Optional.empty() : asked.join();
      if (found.isPresent()) {
        requireNear(peer.getKey(), peer.getValue(), found.get());
      }
    }
  }

  private void requireNear(NodeName peer, HostPort address, PeerTlsMode found)
      throws StartRefusedException {
    PeerTlsMode own = config.peerTls().mode();
    if (!found.fits(own)) {
      throw new StartRefusedException(
          Kind.CONFLICT,
          "node %s has peer_tls.mode '%s', and node %s at %s has '%s', so that they could not call each other; restart %s with '%s' first"
              .formatted(config.name(), own, peer, address, found, peer, found.towards(own)));
    }
  }

  /** Empty if nobody says in time how it is there. */
  private CompletableFuture<Optional<PeerTlsMode>> ask(NodeName peer, HostPort address) {
    return client
        .call(peer, address, Call.STATUS, new Inquiry.Request(""), ANSWER_MILLIS_MAX)
        .handle(TlsSteps::mode);
  }

  private static Optional<PeerTlsMode> mode(
      Inquiry.@Nullable Answer answer, @Nullable Throwable thrown) {
    if (answer != null) {
      Vitals vitals = answer.vitals();
      TlsState tls = vitals == null ? null : vitals.tls();
      // One that says nothing is of a version without TLS.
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
