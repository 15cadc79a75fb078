package io.tidemark.node.member.start;

import io.tidemark.core.access.RootKey;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.exchange.ExchangeClient;
import io.tidemark.node.exchange.Probe;
import io.tidemark.node.formation.Formation;
import io.tidemark.node.formation.Step;
import io.tidemark.node.identity.DataDirectory;
import io.tidemark.node.identity.Identity;
import io.tidemark.node.identity.StartRefusedException;
import io.tidemark.node.identity.StartRefusedException.Kind;
import java.io.IOException;
import java.util.List;
import java.util.Map;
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

  private final NodeConfig config;
  private final DataDirectory directory;
  private final ExchangeClient client;
  private final StartProgress progress;
  private final Supplier<String> uuids;

  /**
   * @param uuids generates random UUIDs in canonical form
   */
  public FirstStart(
      NodeConfig config,
      DataDirectory directory,
      ExchangeClient client,
      StartProgress progress,
      Supplier<String> uuids) {
    this.config = config;
    this.directory = directory;
    this.client = client;
    this.progress = progress;
    this.uuids = uuids;
  }

  /**
   * Forms a cluster with the peers, unless this node already belongs to one.
   *
   * @param rootKey the new cluster's root key; null for a cluster without authentication
   * @param masterKeys the ids of this node's master keys, the primary first
   */
  public void form(@Nullable RootKey rootKey, List<String> masterKeys)
      throws IOException, StartRefusedException, InterruptedException {
    SortedMap<NodeName, HostPort> peers =
        directory.identity().map(Identity::peers).orElse(config.peers());
    ProbeRounds rounds = new ProbeRounds(config.name(), peers, client);
    Formation formation =
        new Formation(config.name(), peers, new DirectoryDisk(directory), uuids, rootKey);
    while (!isFormed()) {
      Step step =
          formation.advance(
              rounds.observations(rounds.probeAll(), formation.rootKey(), masterKeys));
      LOG.debug("forming: {}", step);
      switch (step) {
        case Step.Wait(String reason) -> {
          directory.claim();
          progress.waiting(reason);
          TimeUnit.MILLISECONDS.sleep(ProbeRounds.ROUND_PAUSE_MILLIS);
        }
        case Step.Refuse(String reason) -> throw new StartRefusedException(Kind.CONFLICT, reason);
        case Step.GenerateId ignored -> {}
        case Step.Adopt ignored -> {}
        case Step.Form ignored -> {}
      }
    }
  }

  /** A joining node counts as formed, because it no longer takes part in formation. */
  private boolean isFormed() {
    return directory
        .identity()
        .filter(
            identity ->
                identity.phase() == Identity.Phase.FORMED
                    || identity.phase() == Identity.Phase.JOINING)
        .isPresent();
  }

  /**
   * Waits until the leader admits this node. It must not run Raft earlier: if it lost its disk and
   * is still a voter, it would vote without remembering its earlier votes.
   *
   * @param join the id of the cluster, or {@link NodeConfig#JOIN_EXISTING}
   */
  public void awaitAdmission(String join, StartExchange exchange)
      throws IOException, StartRefusedException, InterruptedException {
    ProbeRounds rounds = new ProbeRounds(config.name(), config.peers(), client);
    @Nullable String wanted = join.equals(NodeConfig.JOIN_EXISTING) ? null : join;
    exchange.setClusterToJoin(wanted);
    while (!isFormed()) {
      wanted = clusterOfPeers(wanted, rounds.probeAll());
      exchange.setClusterToJoin(wanted);
      directory.claim();
      progress.waiting(
          wanted == null
              ? "node %s waits for a member of the cluster to join among %s; start them"
                  .formatted(config.name(), config.peers())
              : "node %s waits to be added to cluster %s; run: tidemark member add %s %s"
                  .formatted(
                      config.name(), wanted, config.name(), config.peers().get(config.name())));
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
