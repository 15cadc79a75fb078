package io.tidemark.node.cluster.start;

import io.tidemark.core.access.RootKey;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.ExchangeClient;
import io.tidemark.node.cluster.exchange.Probe;
import io.tidemark.node.cluster.formation.Formation;
import io.tidemark.node.cluster.formation.Step;
import io.tidemark.node.config.ApiKeyFile;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.identity.DataDirectory;
import io.tidemark.node.config.identity.Identity;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.config.identity.StartRefusedException.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The first start of a node: it either forms a cluster with its peers, or waits until the leader of
 * an existing cluster admits it. Neither has a timeout.
 */
public final class FirstStart {

  private static final Logger LOG = LoggerFactory.getLogger(FirstStart.class);

  /** A node may wait for admission for days, so it probes less often than a founder. */
  private static final int JOIN_PAUSES = 5;

  private final NodeConfig config;
  private final DataDirectory directory;
  private final ExchangeClient client;
  private final SecondClusterGuard guard;
  private final StartProgress progress;
  private final Supplier<String> uuids;
  private final EmptyArchiveCheck archive;
  private final EarlierBackupCheck backups;
  private final FormationRecord record;

  /**
   * The cluster of a peer, or one that has removed or called this node. It then never forms one.
   */
  private @Nullable String found;

  /**
   * @param uuids generates random UUIDs in canonical form
   */
  public FirstStart(
      NodeConfig config,
      DataDirectory directory,
      ExchangeClient client,
      SecondClusterGuard guard,
      StartProgress progress,
      Supplier<String> uuids) {
    this.config = config;
    this.directory = directory;
    this.client = client;
    this.guard = guard;
    this.progress = progress;
    this.uuids = uuids;
    this.archive =
        new EmptyArchiveCheck(
            config.name(), config.archive(), config.masterKeys(), config.joinsAutomatically());
    this.backups = new EarlierBackupCheck(config);
    this.record = new FormationRecord(config);
  }

  /**
   * Returns once this node belongs to a cluster. An empty node that knows of a cluster waits until
   * the leader admits it. It must not run Raft earlier: if it lost its disk and is still a voter,
   * it would vote without remembering its earlier votes.
   *
   * @param masterKeys the ids of this node's master keys, the primary first
   */
  public void run(StartExchange exchange, List<String> masterKeys)
      throws IOException, StartRefusedException, InterruptedException {
    SortedMap<NodeName, HostPort> peers =
        directory.identity().map(identity -> identity.members().peers()).orElse(config.peers());
    ProbeRounds rounds = new ProbeRounds(config.name(), peers, client);
    if (directory.identity().isEmpty()) {
      found = directory.formerClusterId().orElse(null);
    }
    while (!isFormed()) {
      Optional<Identity> own = directory.identity();
      String named;
      try {
        named = namedCluster(own);
      } catch (IOException e) {
        exchange.setClusterToJoin(null);
        pause(
            "node %s can't use cluster_id_file %s: %s; correct the file"
                .formatted(config.name(), config.start().discovery().clusterIdFile(), e),
            JOIN_PAUSES);
        continue;
      }
      if (own.isEmpty() && (named != null || found != null || !config.mayForm())) {
        applyToJoin(named, rounds, exchange);
      } else if (own.isPresent() && named != null && !named.equals(own.get().clusterId())) {
        pause(
            "node %s has begun to form cluster %s, but %s names cluster %s; empty the data directory, or that file"
                .formatted(config.name(), own.get().clusterId(), source(), named),
            JOIN_PAUSES);
      } else {
        form(peers, rounds, exchange, masterKeys);
      }
    }
  }

  /** Returns the cluster that the settings name. A restore makes a new one on purpose. */
  private @Nullable String namedCluster(Optional<Identity> own) throws IOException {
    if (own.filter(identity -> identity.phase() == Identity.Phase.RESTORED).isPresent()) {
      return null;
    }
    String join = config.clusterToJoin();
    return join != null ? join : config.start().discovery().readClusterId().orElse(null);
  }

  /** Runs one round of formation. */
  private void form(
      SortedMap<NodeName, HostPort> peers,
      ProbeRounds rounds,
      StartExchange exchange,
      List<String> masterKeys)
      throws IOException, StartRefusedException, InterruptedException {
    SortedMap<NodeName, ProbeRounds.ProbeResult> responses = rounds.probeAll();
    RootKey rootKey = null;
    if (directory.identity().isEmpty()) {
      if (config.joinsAutomatically()) {
        found = clusterOfPeers(null, responses);
        if (found != null) {
          return;
        }
      }
      found = callingCluster(responses);
      if (found != null) {
        return;
      }
    }
    // Beside a peer with a cluster, formation refuses with a more exact reason.
    if (responses.values().stream().noneMatch(FirstStart::hasCluster)) {
      Optional<String> reason = traceOfEarlierCluster();
      if (reason.isPresent()) {
        pause(reason.get(), JOIN_PAUSES);
        return;
      }
    }
    if (directory.identity().isEmpty()) {
      rootKey = rootKey();
      exchange.offerToFound(rootKey);
    }
    Formation formation =
        new Formation(config.name(), peers, new DirectoryDisk(directory), uuids, rootKey);
    Step step = formation.advance(rounds.observations(responses, formation.rootKey(), masterKeys));
    LOG.debug("forming: {}", step);
    switch (step) {
      case Step.Wait(String reason) -> pause(reason, 1);
      case Step.Refuse(String reason) -> throw new StartRefusedException(Kind.CONFLICT, reason);
      case Step.GenerateId _, Step.Adopt _, Step.Form _ -> {}
    }
  }

  /** Returns why the node must wait, or refuses the start. Nothing keeps a restore from forming. */
  private Optional<String> traceOfEarlierCluster()
      throws IOException, StartRefusedException, InterruptedException {
    Identity own = directory.identity().orElse(null);
    if (own != null) {
      // An attempt to form may have been left in the directory over which the disk is mounted.
      return own.phase() == Identity.Phase.PREPARED
          ? record.reasonToWait(own.clusterId())
          : Optional.empty();
    }
    Optional<String> reason = archive.reasonToWait();
    if (reason.isEmpty()) {
      reason = backups.reasonToWait();
    }
    return reason.isPresent() ? reason : record.reasonToWait(null);
  }

  /**
   * Returns the cluster that has called this empty node as its member, if the node joins by itself.
   *
   * @throws StartRefusedException if there is such a cluster, and the node does not join by itself
   */
  private @Nullable String callingCluster(SortedMap<NodeName, ProbeRounds.ProbeResult> responses)
      throws IOException, StartRefusedException, InterruptedException {
    // Otherwise formation has a more exact reason to wait or to refuse.
    if (directory.otherClusterId().isEmpty()
        && responses.values().stream().allMatch(FirstStart::hasNoCluster)) {
      guard.listenWhileEmpty();
    }
    String calling = directory.otherClusterId().orElse(null);
    if (calling != null && !config.joinsAutomatically()) {
      throw guard.refusalWhileEmpty(calling);
    }
    return calling;
  }

  private static boolean hasCluster(ProbeRounds.ProbeResult response) {
    return response instanceof ProbeRounds.ProbeResult.Responded(Probe.Response probe)
        && (probe.phase() == Probe.Phase.FORMED || probe.phase() == Probe.Phase.RESTORED);
  }

  private static boolean hasNoCluster(ProbeRounds.ProbeResult response) {
    return response instanceof ProbeRounds.ProbeResult.Responded(Probe.Response probe)
        && (probe.phase() == Probe.Phase.EMPTY || probe.phase() == Probe.Phase.PREPARED);
  }

  /** Reads the root key for a cluster that this node founds. Later starts don't need the file. */
  private @Nullable RootKey rootKey() throws StartRefusedException {
    Path file = config.start().rootKeyFile();
    try {
      return file == null ? null : ApiKeyFile.readRoot(file);
    } catch (IllegalArgumentException e) {
      throw new StartRefusedException(
          Kind.USAGE,
          "root_key_file: %s; the data directory is empty, so the node would form a cluster with that key; if its cluster exists, start it with --join existing"
              .formatted(e.getMessage()),
          e);
    }
  }

  /** A joining node counts as formed, because it no longer takes part in formation. */
  private boolean isFormed() {
    return directory
        .identity()
        .filter(identity ->
            identity.phase() == Identity.Phase.FORMED || identity.phase() == Identity.Phase.JOINING)
        .isPresent();
  }

  /** Runs one round of waiting for admission. */
  private void applyToJoin(@Nullable String named, ProbeRounds rounds, StartExchange exchange)
      throws IOException, StartRefusedException, InterruptedException {
    exchange.setClusterToJoin(named != null ? named : found);
    SortedMap<NodeName, ProbeRounds.ProbeResult> responses = rounds.probeAll();
    if (named == null) {
      found = clusterOfPeers(found, responses);
      exchange.setClusterToJoin(found);
      pause(
          found == null
              ? "node %s waits for a member of the cluster to join among %s; start them"
                  .formatted(config.name(), config.peers())
              : waitsToBeAdded(found),
          JOIN_PAUSES);
    } else if (named.equals(config.clusterToJoin())) {
      var _ = clusterOfPeers(named, responses);
      pause(waitsToBeAdded(named), JOIN_PAUSES);
    } else {
      pause(waitsForClusterInFile(named, clusterOfPeers(null, responses)), JOIN_PAUSES);
    }
  }

  private String waitsToBeAdded(String clusterId) {
    return "node %s waits to be added to cluster %s; run: tidemark member add %s %s%s"
        .formatted(
            config.name(),
            clusterId,
            config.name(),
            config.peers().get(config.name()),
            config.joinsAutomatically()
                ? " (if it is still a member: tidemark member rejoin %s), or tidemark cluster reconcile"
                    .formatted(config.name())
                : "");
  }

  /** The file can be corrected while the node runs, so a mismatch does not end the start. */
  private String waitsForClusterInFile(String named, @Nullable String ofPeers) {
    if (ofPeers == null) {
      return "node %s is empty and only joins cluster %s, which %s names, but none of its peers responds as a member; check that its disk is mounted, and start the members. If their data is lost, restore a backup. Emptying that file forms a new cluster, which issues the same IDs again"
          .formatted(config.name(), named, source());
    }
    return ofPeers.equals(named)
        ? waitsToBeAdded(named)
        : "node %s only joins cluster %s, which %s names, but its peers belong to cluster %s; if that is the right one, as after a restore, write its id to the file"
            .formatted(config.name(), named, source(), ofPeers);
  }

  private String source() {
    return "cluster_id_file " + config.start().discovery().clusterIdFile();
  }

  /** Waits for some round pauses, or until the node is admitted. */
  private void pause(String reason, int pauses) throws IOException, InterruptedException {
    directory.claim();
    progress.waiting(reason);
    for (int i = 0; i < pauses && !isFormed(); i++) {
      TimeUnit.MILLISECONDS.sleep(ProbeRounds.ROUND_PAUSE_MILLIS);
    }
  }

  /** Returns the cluster to join. All peers that have a cluster must agree on it. */
  private @Nullable String clusterOfPeers(
      @Nullable String wanted, SortedMap<NodeName, ProbeRounds.ProbeResult> responses)
      throws StartRefusedException {
    @Nullable String found = wanted;
    for (Map.Entry<NodeName, ProbeRounds.ProbeResult> entry : responses.entrySet()) {
      if (entry.getValue() instanceof ProbeRounds.ProbeResult.Responded(Probe.Response probe)
          && probe.phase() == Probe.Phase.FORMED) {
        if (found != null && !found.equals(probe.clusterId())) {
          throw new StartRefusedException(
              Kind.CONFLICT,
              "node %s is configured to join cluster %s, but node %s at %s is a member of cluster %s; correct --join or --peers"
                  .formatted(
                      config.name(),
                      found,
                      entry.getKey(),
                      config.peers().get(entry.getKey()),
                      probe.clusterId()));
        }
        found = probe.clusterId();
      }
    }
    return found;
  }
}
