package io.tidemark.node.cluster.start;

import io.tidemark.core.access.RootKey;
import io.tidemark.core.value.NodeName;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.node.cluster.exchange.Admit;
import io.tidemark.node.cluster.exchange.Applied;
import io.tidemark.node.cluster.exchange.ChangeMembers;
import io.tidemark.node.cluster.exchange.Dismiss;
import io.tidemark.node.cluster.exchange.Drain;
import io.tidemark.node.cluster.exchange.HandOver;
import io.tidemark.node.cluster.exchange.Inquiry;
import io.tidemark.node.cluster.exchange.PeerExchange;
import io.tidemark.node.cluster.exchange.Pending;
import io.tidemark.node.cluster.exchange.Probe;
import io.tidemark.node.cluster.exchange.ProbeStore;
import io.tidemark.node.cluster.exchange.Propose;
import io.tidemark.node.cluster.exchange.ReadIndex;
import io.tidemark.node.cluster.exchange.Sighting;
import io.tidemark.node.cluster.exchange.TakeSnapshot;
import io.tidemark.node.cluster.peer.DrainControl;
import io.tidemark.node.cluster.peer.MemberChange;
import io.tidemark.node.cluster.peer.MemberHealth;
import io.tidemark.node.cluster.peer.SnapshotResult;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.Move;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.identity.DataDirectory;
import io.tidemark.node.config.identity.Identity;
import io.tidemark.node.recovery.archive.AdmissionCheck;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Handles peer requests from the data directory's contents while Raft is not running. */
public final class StartExchange implements PeerExchange {

  private final NodeConfig config;
  private final SelfReport self;
  private final MasterKeys masterKeys;
  private volatile @Nullable Opened opened;
  private volatile @Nullable String wanted;
  private volatile Probe.Skips skips = Probe.Skips.NONE;
  private volatile boolean probedBySelf;
  private volatile Move move = Move.NONE;
  private volatile @Nullable RootKey initialRootKey;
  private volatile Probe.Phase whileEmpty = Probe.Phase.STARTING;

  private record Opened(
      DataDirectory directory, PeerProgressStore progressStore, OlderDiskGuard disk) {}

  public StartExchange(NodeConfig config, SelfReport self, MasterKeys masterKeys) {
    this.config = config;
    this.self = self;
    this.masterKeys = masterKeys;
  }

  /**
   * Starts responding from the directory. Until then, probes only report that the node is starting.
   */
  public void open(DataDirectory directory, PeerProgressStore progressStore, OlderDiskGuard disk) {
    opened = new Opened(directory, progressStore, disk);
  }

  /** Offers this node, while it is empty, as a founder of a cluster with the given root key. */
  synchronized void offerToFound(@Nullable RootKey rootKey) {
    wanted = null;
    initialRootKey = rootKey;
    whileEmpty = Probe.Phase.EMPTY;
  }

  /** Sets the cluster that this node wants to join; null while that is unknown. */
  synchronized void setClusterToJoin(@Nullable String clusterId) {
    wanted = clusterId;
    whileEmpty = Probe.Phase.APPLICANT;
  }

  /** Makes the node apply for admission at its new address, although it already has an identity. */
  public void applyAgain(String clusterId) {
    wanted = clusterId;
    move = Move.NODE;
  }

  /** From now on probes get the peers in the settings, as this node's plan for a cluster move. */
  void proposeMove() {
    move = Move.CLUSTER;
  }

  /** From now on probes get what the directory records again. */
  void endMove() {
    move = Move.NONE;
  }

  /**
   * Returns whether this node received its own probe, which proves that its address leads to it.
   */
  public boolean wasProbedBySelf() {
    return probedBySelf;
  }

  /** Sets the offered and agreed skips that are reported to peers. */
  public void setSkips(Probe.Skips found) {
    skips = found;
  }

  @Override
  public CompletableFuture<Probe.Response> probe(Probe.Request request) {
    probedBySelf |= request.node().equals(config.name().value());
    Opened now = opened;
    if (now == null) {
      return fromConfig(Probe.Phase.STARTING, null);
    }
    @Nullable Identity identity = now.directory().identity().orElse(null);
    if (identity == null) {
      return fromConfig(whileEmpty, wanted);
    }
    Move moving = move;
    if (moving != Move.NONE && identity.phase() == Identity.Phase.FORMED) {
      return fromConfig(
          moving == Move.NODE ? Probe.Phase.APPLICANT : Probe.Phase.STARTING,
          identity.clusterId(),
          identity.members().index());
    }
    Probe.Response response =
        recorded(
            identity,
            now.progressStore().of(new NodeName(request.node())),
            skips,
            masterKeys,
            /* health= */ null,
            now.disk().others());
    return CompletableFuture.completedFuture(
        UnfinishedRemoval.conceal(response, request, now.directory()));
  }

  /** Builds a probe response from the node's configuration rather than its identity file. */
  private CompletableFuture<Probe.Response> fromConfig(
      Probe.Phase phase, @Nullable String clusterId) {
    return fromConfig(phase, clusterId, -1);
  }

  private CompletableFuture<Probe.Response> fromConfig(
      Probe.Phase phase, @Nullable String clusterId, long membersIndex) {
    return CompletableFuture.completedFuture(
        new Probe.Response(
            config.name().value(),
            phase,
            clusterId,
            texts(config.peers()),
            new TreeSet<>(),
            membersIndex,
            Probe.ObservedProgress.NOTHING,
            skips,
            text(initialRootKey),
            MasterKeyCheck.ids(masterKeys),
            null,
            new TreeMap<>()));
  }

  /** Builds a probe response from the identity file. */
  public static Probe.Response recorded(
      Identity identity,
      Probe.ObservedProgress seen,
      Probe.Skips skips,
      MasterKeys masterKeys,
      @Nullable MemberHealth health,
      SortedMap<String, Sighting> sightings) {
    return new Probe.Response(
        identity.node().value(),
        switch (identity.phase()) {
          case PREPARED -> Probe.Phase.PREPARED;
          case JOINING -> Probe.Phase.JOINING;
          case RESTORED -> Probe.Phase.RESTORED;
          case FORMED -> Probe.Phase.FORMED;
        },
        identity.clusterId(),
        texts(identity.members().peers()),
        new TreeSet<>(identity.members().listeners().stream().map(NodeName::value).toList()),
        identity.members().index(),
        seen,
        skips,
        text(identity.rootKey()),
        MasterKeyCheck.ids(masterKeys),
        health,
        sightings);
  }

  private static @Nullable String text(@Nullable RootKey rootKey) {
    return rootKey == null ? null : rootKey.text();
  }

  @Override
  public CompletableFuture<Propose.Response> propose(Propose.Request request) {
    return CompletableFuture.completedFuture(
        new Propose.Response(
            Propose.Verdict.REFUSED, -1, -1, null, "node %s is starting".formatted(config.name())));
  }

  @Override
  public CompletableFuture<Inquiry.Response> status(Inquiry.Request request) {
    return CompletableFuture.completedFuture(
        new Inquiry.Response(
            recordedClusterId(),
            config.httpAddress().toString(),
            null,
            null,
            -1,
            -1,
            -1,
            self.version(),
            self.notReadyReason(),
            self.clockMillis(),
            self.vitals(),
            null));
  }

  @Override
  public CompletableFuture<ReadIndex.Response> readIndex(ReadIndex.Request request) {
    return CompletableFuture.completedFuture(new ReadIndex.Response(-1));
  }

  @Override
  public CompletableFuture<Applied.Response> applied(Applied.Request request) {
    return CompletableFuture.completedFuture(new Applied.Response(false, -1));
  }

  @Override
  public CompletableFuture<HandOver.Response> handOver(HandOver.Request request) {
    return CompletableFuture.completedFuture(
        new HandOver.Response(null, "node %s is starting".formatted(config.name())));
  }

  @Override
  public CompletableFuture<ProbeStore.Response> probeStore(ProbeStore.Request request) {
    UUID marker = request.marker();
    // A node that restarts after its admission knows its cluster only from its directory.
    boolean ours =
        request.clusterId().equals(wanted) || request.clusterId().equals(recordedClusterId());
    return marker == null || !ours
        ? PeerExchange.super.probeStore(request)
        : AdmissionCheck.respond(config.archive(), marker).thenApply(ProbeStore.Response::new);
  }

  private @Nullable String recordedClusterId() {
    Opened now = opened;
    return now == null ? null : now.directory().identity().map(Identity::clusterId).orElse(null);
  }

  /** Records that the leader has admitted this node, which may then run Raft. */
  @Override
  public CompletableFuture<Admit.Response> admit(Admit.Request request) {
    Opened now = opened;
    if (now == null) {
      return notAdmitted("it is starting");
    }
    synchronized (this) {
      @Nullable Identity identity = now.directory().identity().orElse(null);
      if (identity != null && !isRemovedForMove(identity, request)) {
        return identity.phase() == Identity.Phase.JOINING
                && identity.clusterId().equals(request.clusterId())
            ? CompletableFuture.completedFuture(new Admit.Response(true, ""))
            : notAdmitted("its directory belongs to cluster " + identity.clusterId());
      }
      if (!request.clusterId().equals(wanted) || !request.node().equals(config.name().value())) {
        return notAdmitted("it was started as %s to join %s".formatted(config.name(), wanted));
      }
      try {
        admitted(now.directory(), request);
      } catch (IOException e) {
        return notAdmitted("its directory can't be written: " + e.getMessage());
      }
    }
    return CompletableFuture.completedFuture(new Admit.Response(true, ""));
  }

  /** Only a configuration that is newer than the directory's own shows that it was removed. */
  private boolean isRemovedForMove(Identity identity, Admit.Request request) {
    return move == Move.NODE
        && identity.phase() == Identity.Phase.FORMED
        && request.membersIndex() > identity.members().index();
  }

  /**
   * Creates the storage before the identity, as formation does, so that a member that lost its
   * storage is never mistaken for a new one.
   */
  private void admitted(DataDirectory directory, Admit.Request request) throws IOException {
    SortedMap<NodeName, HostPort> members = new TreeMap<>();
    request
        .members()
        .forEach((name, address) -> members.put(new NodeName(name), HostPort.parse(address)));
    Set<NodeName> listeners =
        request.listeners().stream().map(NodeName::new).collect(Collectors.toSet());
    if (request.listener()) {
      listeners.add(config.name());
    }
    // A node that moves keeps its log until the new identity is durable; MemberStart discards it.
    if (directory.identity().isEmpty()) {
      directory.forgetOtherCluster();
      new DirectoryDisk(directory).formatRaft(request.clusterId());
    }
    directory.record(
        Identity.joining(
                request.clusterId(), config.name(), members, listeners, request.membersIndex())
            .admittedIn(request.term()));
    directory.deleteSetAside(); // Until now it kept this node from forming a cluster.
  }

  @Override
  public CompletableFuture<Drain.Response> drain(Drain.Request request) {
    return CompletableFuture.completedFuture(
        new Drain.Response(
            DrainControl.Verdict.NOT_SERVING, "node %s is starting".formatted(config.name())));
  }

  @Override
  public CompletableFuture<TakeSnapshot.Response> takeSnapshot(TakeSnapshot.Request request) {
    return CompletableFuture.completedFuture(
        new TakeSnapshot.Response(
            SnapshotResult.notTaken(
                SnapshotResult.Verdict.NOT_SERVING,
                "node %s is starting".formatted(config.name()))));
  }

  @Override
  public CompletableFuture<Pending.Response> pending(Pending.Request request) {
    return CompletableFuture.completedFuture(Pending.Response.NONE);
  }

  private CompletableFuture<Admit.Response> notAdmitted(String why) {
    return CompletableFuture.completedFuture(
        new Admit.Response(false, "node %s can't be admitted: %s".formatted(config.name(), why)));
  }

  @Override
  public CompletableFuture<ChangeMembers.Response> changeMembers(ChangeMembers.Request request) {
    return CompletableFuture.completedFuture(
        new ChangeMembers.Response(
            MemberChange.Verdict.NO_LEADER, -1, "node %s is starting".formatted(config.name())));
  }

  @Override
  public CompletableFuture<Dismiss.Response> dismiss(Dismiss.Request request) {
    return CompletableFuture.completedFuture(new Dismiss.Response(false));
  }

  /** Converts names and addresses to their wire format. */
  public static SortedMap<String, String> texts(Map<NodeName, ?> peers) {
    SortedMap<String, String> texts = new TreeMap<>();
    peers.forEach((name, address) -> texts.put(name.value(), address.toString()));
    return texts;
  }
}
