package io.tidemark.node.cluster.start;

import io.tidemark.core.access.RootKey;
import io.tidemark.core.restore.Restoration;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.ExchangeClient;
import io.tidemark.node.cluster.exchange.PeerId;
import io.tidemark.node.cluster.exchange.PeerRpc;
import io.tidemark.node.cluster.exchange.Probe;
import io.tidemark.node.cluster.exchange.Sighting;
import io.tidemark.node.cluster.exchange.WrongPeerException;
import io.tidemark.node.cluster.formation.PeerObservation;
import io.tidemark.node.cluster.formation.Stage;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.support.failure.Causes;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Probes all other peers in parallel. Not thread-safe. */
public final class ProbeRounds {

  /** The pause between two rounds of probes. */
  public static final long ROUND_PAUSE_MILLIS = 100;

  static final long PROBE_MILLIS_MAX = 1_000;

  private final NodeName self;
  private final SortedMap<NodeName, HostPort> peers;
  private final ExchangeClient client;
  private final SortedMap<String, Sighting> sightings;
  private final boolean sendsAll;

  /** A peer's response to a probe, or the reason why there is none. */
  public sealed interface ProbeResult {
    record Responded(Probe.Response probe) implements ProbeResult {}

    /** The address leads to a node with another name. */
    record WrongNode(PeerId actual) implements ProbeResult {}

    record Failed(String reason) implements ProbeResult {}
  }

  public ProbeRounds(NodeName self, SortedMap<NodeName, HostPort> peers, ExchangeClient client) {
    this(self, peers, client, new TreeMap<>(), false);
  }

  /**
   * @param sightings by node name; each peer is sent its own
   * @param sendsAll whether peers are sent all of them, to compare with theirs
   */
  ProbeRounds(
      NodeName self,
      SortedMap<NodeName, HostPort> peers,
      ExchangeClient client,
      SortedMap<String, Sighting> sightings,
      boolean sendsAll) {
    this.sightings = sightings;
    this.sendsAll = sendsAll;
    this.self = self;
    this.peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
    this.client = client;
  }

  /** Probes every peer once. Blocks until each has responded or timed out. */
  SortedMap<NodeName, ProbeResult> probeAll() {
    SortedMap<NodeName, CompletableFuture<ProbeResult>> calls = new TreeMap<>();
    peers.forEach((name, address) -> {
      if (!name.equals(self)) {
        calls.put(name, probeOne(name, address));
      }
    });
    SortedMap<NodeName, ProbeResult> responses = new TreeMap<>();
    calls.forEach((name, call) -> responses.put(name, call.join()));
    return responses;
  }

  /** Probes an address for a node with this node's own name. */
  public ProbeResult probeSelfAt(HostPort address) {
    return probeOne(self, address).join();
  }

  /**
   * Interprets the responses for cluster formation.
   *
   * @param rootKey this node's root key, or null
   * @param masterKeys the ids of this node's master keys, the primary first
   */
  SortedMap<NodeName, PeerObservation> observations(
      SortedMap<NodeName, ProbeResult> responses,
      @Nullable RootKey rootKey,
      List<String> masterKeys) {
    SortedMap<NodeName, PeerObservation> observations = new TreeMap<>();
    responses.forEach(
        (name, response) -> observations.put(name, observe(response, rootKey, masterKeys)));
    return observations;
  }

  private CompletableFuture<ProbeResult> probeOne(NodeName name, HostPort address) {
    Probe.Request request =
        new Probe.Request(
            self.value(), false, null, sightings.get(name.value()), sendsAll ? sightings : null);
    return client
        .call(name, address, PeerRpc.PROBE, request, PROBE_MILLIS_MAX)
        .<ProbeResult>thenApply(ProbeResult.Responded::new)
        .exceptionally(ProbeRounds::failed);
  }

  private static ProbeResult failed(Throwable thrown) {
    return thrown.getCause() instanceof WrongPeerException wrong
        ? new ProbeResult.WrongNode(wrong.actual())
        : new ProbeResult.Failed(Causes.rootMessage(thrown));
  }

  private PeerObservation observe(
      ProbeResult response, @Nullable RootKey rootKey, List<String> masterKeys) {
    return switch (response) {
      case ProbeResult.Failed(String reason) -> new PeerObservation.Silent(reason);
      case ProbeResult.WrongNode(PeerId actual) ->
          new PeerObservation.Mismatch("responds as node " + actual.node());
      case ProbeResult.Responded(Probe.Response probe) ->
          observe(probe, rootKey).ifSameMasterKey(probe.masterKeys(), masterKeys);
    };
  }

  private PeerObservation observe(Probe.Response probe, @Nullable RootKey rootKey) {
    String id = String.valueOf(probe.clusterId());
    return switch (probe.phase()) {
      case FORMED -> new PeerObservation.At(new Stage.Formed(id), sawRaft(probe.seen()));
      case APPLICANT, JOINING ->
          new PeerObservation.Mismatch("is configured to join cluster " + id);
      case STARTING -> ifSamePeers(probe, new PeerObservation.Starting());
      case EMPTY -> ifSamePeers(probe, founder(new Stage.Empty(), probe, rootKey));
      case PREPARED -> ifSamePeers(probe, founder(new Stage.Prepared(id), probe, rootKey));
      case RESTORED -> ifSamePeers(probe, new PeerObservation.At(new Stage.Restored(id)));
    };
  }

  private static PeerObservation founder(
      Stage stage, Probe.Response probe, @Nullable RootKey rootKey) {
    String theirs = probe.rootKey();
    return PeerObservation.ofFounder(stage, theirs == null ? null : RootKey.parse(theirs), rootKey);
  }

  private PeerObservation ifSamePeers(Probe.Response probe, PeerObservation observe) {
    return probe.peers().equals(StartExchange.texts(peers))
        ? observe
        : new PeerObservation.Mismatch(
            "is configured with peers %s, this node with %s"
                .formatted(probe.peers(), StartExchange.texts(peers)));
  }

  /**
   * Every node of a restored cluster starts with the initial index, so that index proves nothing.
   */
  private static boolean sawRaft(Probe.ObservedProgress seen) {
    return seen.incarnation() > 0 || seen.heldIndex() > Restoration.BEGIN.index();
  }
}
