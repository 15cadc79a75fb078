package io.tidemark.node.cluster.formation;

import io.tidemark.core.access.RootKey;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.identity.Identity;
import java.io.IOException;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes this node from an empty directory to membership, in durable steps that {@link
 * FormationRules} decides. After a crash it resumes from the last write. Not thread-safe.
 */
public final class Formation {

  private final NodeName self;
  private final SortedMap<NodeName, HostPort> peers;
  private final FormationDisk disk;
  private final Supplier<String> clusterIds;
  private final @Nullable RootKey configuredKey;
  private final FormationRules rules;

  /**
   * @param peers all members of the new cluster, including {@code self}
   * @param clusterIds generates random ids
   * @param configuredKey the configured root key; null for a cluster without authentication
   */
  public Formation(
      NodeName self,
      SortedMap<NodeName, HostPort> peers,
      FormationDisk disk,
      Supplier<String> clusterIds,
      @Nullable RootKey configuredKey) {
    this.self = self;
    this.peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
    this.disk = disk;
    this.clusterIds = clusterIds;
    this.configuredKey = configuredKey;
    this.rules = new FormationRules(self, peers);
  }

  /** Returns the stage that is recorded on disk. */
  public Stage stage() {
    return stageOf(disk.identity());
  }

  /**
   * Returns this node's root key. Once an identity is recorded, it overrides the configured key.
   */
  public @Nullable RootKey rootKey() {
    Identity known = disk.identity().orElse(null);
    return known == null ? configuredKey : known.rootKey();
  }

  /** Returns the stage of a disk with this identity. */
  public static Stage stageOf(Optional<Identity> identity) {
    return identity
        .<Stage>map(known ->
            switch (known.phase()) {
              case PREPARED -> new Stage.Prepared(known.clusterId());
              case JOINING, FORMED -> new Stage.Formed(known.clusterId());
              case RESTORED -> new Stage.Restored(known.clusterId());
            })
        .orElseGet(Stage.Empty::new);
  }

  /**
   * Decides the next step from one round of probes, and executes it.
   *
   * @param observations one per other peer, all probed after this process read its disk
   * @return the executed step
   */
  public Step advance(SortedMap<NodeName, PeerObservation> observations) throws IOException {
    Stage stage = stage();
    Step step = rules.next(stage, observations);
    switch (step) {
      case Step.GenerateId() ->
          disk.record(Identity.prepared(clusterIds.get(), self, peers, configuredKey));
      case Step.Adopt(String id) -> disk.record(Identity.prepared(id, self, peers, configuredKey));
      case Step.Form(String id) when !(stage instanceof Stage.Formed) -> form(id);
      case Step.Form ignored -> {}
      case Step.Wait ignored -> {}
      case Step.Refuse ignored -> {}
    }
    return step;
  }

  /**
   * Creates the storage first. A formed directory therefore always has storage, so a member that
   * lost it is never mistaken for a new one.
   */
  private void form(String clusterId) throws IOException {
    disk.formatRaft(clusterId);
    disk.record(disk.identity().orElseThrow().formed());
  }
}
