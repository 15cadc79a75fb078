package io.tidemark.node.member;

import io.tidemark.core.NodeName;
import io.tidemark.core.Restoration;
import io.tidemark.core.RootKey;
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

/** Asks all other peers at once who they are. One thread. */
final class ProbeRounds {

  private static final long ANSWER_MILLIS_MAX = 1_000;

  private final NodeName self;
  private final SortedMap<NodeName, HostPort> peers;
  private final ExchangeClient client;

  /** What came back from a peer: an answer, or why there is none. */
  sealed interface Response {
    record Answered(Probe.Answer answer) implements Response {}

    /** The address leads to a node with another name. */
    record WrongNode(PeerId actual) implements Response {}

    record Failed(String reason) implements Response {}
  }

  ProbeRounds(NodeName self, SortedMap<NodeName, HostPort> peers, ExchangeClient client) {
    this.self = self;
    this.peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
    this.client = client;
  }

  /** One round; lasts no longer than the slowest answer, or its deadline. */
  SortedMap<NodeName, Response> ask() {
    SortedMap<NodeName, CompletableFuture<Response>> calls = new TreeMap<>();
    peers.forEach(
        (name, address) -> {
          if (!name.equals(self)) {
            calls.put(name, ask(name, address));
          }
        });
    SortedMap<NodeName, Response> responses = new TreeMap<>();
    calls.forEach((name, call) -> responses.put(name, call.join()));
    return responses;
  }

  /** Probes an address for a node with this node's own name. */
  Response askAt(HostPort address) {
    return ask(self, address).join();
  }

  /**
   * What the responses mean for forming.
   *
   * @param rootKey the one that this node goes by; null for none
   */
  SortedMap<NodeName, Sight> sights(
      SortedMap<NodeName, Response> responses, @Nullable RootKey rootKey) {
    SortedMap<NodeName, Sight> sights = new TreeMap<>();
    responses.forEach((name, response) -> sights.put(name, sight(response, rootKey)));
    return sights;
  }

  private CompletableFuture<Response> ask(NodeName name, HostPort address) {
    return client
        .call(name, address, Call.PROBE, new Probe.Request(self.value()), ANSWER_MILLIS_MAX)
        .<Response>thenApply(Response.Answered::new)
        .exceptionally(ProbeRounds::failed);
  }

  private static Response failed(Throwable thrown) {
    return thrown.getCause() instanceof WrongPeerException wrong
        ? new Response.WrongNode(wrong.actual())
        : new Response.Failed(RootCause.message(thrown));
  }

  private Sight sight(Response response, @Nullable RootKey rootKey) {
    return switch (response) {
      case Response.Failed(String reason) -> new Sight.Silent(reason);
      case Response.WrongNode(PeerId actual) ->
          new Sight.Stranger("answers as node " + actual.node());
      case Response.Answered(Probe.Answer answer) -> sight(answer, rootKey);
    };
  }

  private Sight sight(Probe.Answer answer, @Nullable RootKey rootKey) {
    String id = String.valueOf(answer.clusterId());
    return switch (answer.phase()) {
      case FORMED -> new Sight.At(new Stage.Formed(id), sawRaft(answer.seen()));
      case APPLICANT, JOINING -> new Sight.Stranger("was told to join cluster " + id);
      case STARTING -> ifSamePeers(answer, new Sight.Starting());
      case EMPTY -> ifSamePeers(answer, founder(new Stage.Empty(), answer, rootKey));
      case PREPARED -> ifSamePeers(answer, founder(new Stage.Prepared(id), answer, rootKey));
      case RESTORED -> ifSamePeers(answer, new Sight.At(new Stage.Restored(id)));
    };
  }

  private static Sight founder(Stage stage, Probe.Answer answer, @Nullable RootKey rootKey) {
    String theirs = answer.rootKey();
    return Sight.ofFounder(stage, theirs == null ? null : RootKey.parse(theirs), rootKey);
  }

  private Sight ifSamePeers(Probe.Answer answer, Sight sight) {
    return answer.peers().equals(StartExchange.texts(peers))
        ? sight
        : new Sight.Stranger(
            "was told of peers %s, this node of %s"
                .formatted(answer.peers(), StartExchange.texts(peers)));
  }

  /** Every node of a restored cluster holds what comes before its log. */
  private static boolean sawRaft(Probe.Sighting seen) {
    return seen.incarnation() > 0 || seen.heldIndex() > Restoration.BEGIN.index();
  }
}
