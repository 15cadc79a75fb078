package io.tidemark.node.member;

import io.tidemark.core.access.RootKey;
import io.tidemark.core.restore.Restoration;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.exchange.Call;
import io.tidemark.node.exchange.ExchangeClient;
import io.tidemark.node.exchange.PeerId;
import io.tidemark.node.exchange.Probe;
import io.tidemark.node.exchange.WrongPeerException;
import io.tidemark.node.formation.Sight;
import io.tidemark.node.formation.Stage;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Probes all other peers in parallel. Not thread-safe. */
final class ProbeRounds {

  private static final long PROBE_MILLIS_MAX = 1_000;

  private final NodeName self;
  private final SortedMap<NodeName, HostPort> peers;
  private final ExchangeClient client;

  /** A peer's response to a probe, or the reason why there is none. */
  sealed interface Response {
    record Answered(Probe.Answer probe) implements Response {}

    /** The address leads to a node with another name. */
    record WrongNode(PeerId actual) implements Response {}

    record Failed(String reason) implements Response {}
  }

  ProbeRounds(NodeName self, SortedMap<NodeName, HostPort> peers, ExchangeClient client) {
    this.self = self;
    this.peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
    this.client = client;
  }

  /** Probes every peer once. Blocks until each has responded or timed out. */
  SortedMap<NodeName, Response> ask() {
    SortedMap<NodeName, CompletableFuture<Response>> calls = new TreeMap<>();
    peers.forEach(
        (name, address) -> {
          if (!name.equals(self)) {
            calls.put(name, probeOne(name, address));
          }
        });
    SortedMap<NodeName, Response> responses = new TreeMap<>();
    calls.forEach((name, call) -> responses.put(name, call.join()));
    return responses;
  }

  /** Probes an address for a node with this node's own name. */
  Response askAt(HostPort address) {
    return probeOne(self, address).join();
  }

  /**
   * Interprets the responses for cluster formation.
   *
   * @param rootKey this node's root key, or null
   */
  SortedMap<NodeName, Sight> sights(
      SortedMap<NodeName, Response> responses, @Nullable RootKey rootKey) {
    SortedMap<NodeName, Sight> sights = new TreeMap<>();
    responses.forEach((name, response) -> sights.put(name, observe(response, rootKey)));
    return sights;
  }

  private CompletableFuture<Response> probeOne(NodeName name, HostPort address) {
    return client
        .call(name, address, Call.PROBE, new Probe.Request(self.value()), PROBE_MILLIS_MAX)
        .<Response>thenApply(Response.Answered::new)
        .exceptionally(ProbeRounds::failed);
  }

  private static Response failed(Throwable thrown) {
    return thrown.getCause() instanceof WrongPeerException wrong
        ? new Response.WrongNode(wrong.actual())
        : new Response.Failed(RootCause.message(thrown));
  }

  private Sight observe(Response response, @Nullable RootKey rootKey) {
    return switch (response) {
      case Response.Failed(String reason) -> new Sight.Silent(reason);
      case Response.WrongNode(PeerId actual) ->
          new Sight.Stranger("responds as node " + actual.node());
      case Response.Answered(Probe.Answer probe) -> observe(probe, rootKey);
    };
  }

  private Sight observe(Probe.Answer probe, @Nullable RootKey rootKey) {
    String id = String.valueOf(probe.clusterId());
    return switch (probe.phase()) {
      case FORMED -> new Sight.At(new Stage.Formed(id), sawRaft(probe.seen()));
      case APPLICANT, JOINING -> new Sight.Stranger("is configured to join cluster " + id);
      case STARTING -> ifSamePeers(probe, new Sight.Starting());
      case EMPTY -> ifSamePeers(probe, founder(new Stage.Empty(), probe, rootKey));
      case PREPARED -> ifSamePeers(probe, founder(new Stage.Prepared(id), probe, rootKey));
      case RESTORED -> ifSamePeers(probe, new Sight.At(new Stage.Restored(id)));
    };
  }

  private static Sight founder(Stage stage, Probe.Answer probe, @Nullable RootKey rootKey) {
    String theirs = probe.rootKey();
    return Sight.ofFounder(stage, theirs == null ? null : RootKey.parse(theirs), rootKey);
  }

  private Sight ifSamePeers(Probe.Answer probe, Sight observe) {
    return probe.peers().equals(StartExchange.texts(peers))
        ? observe
        : new Sight.Stranger(
            "is configured with peers %s, this node with %s"
                .formatted(probe.peers(), StartExchange.texts(peers)));
  }

  /**
   * Every node of a restored cluster starts with the initial index, so that index proves nothing.
   */
  private static boolean sawRaft(Probe.Sighting seen) {
    return seen.incarnation() > 0 || seen.heldIndex() > Restoration.BEGIN.index();
  }
}
