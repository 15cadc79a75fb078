package io.tidemark.node.cluster.formation;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.formation.PeerObservation.At;
import io.tidemark.node.cluster.formation.Stage.Empty;
import io.tidemark.node.cluster.formation.Stage.Formed;
import io.tidemark.node.cluster.formation.Stage.Prepared;
import io.tidemark.node.cluster.formation.Stage.Restored;
import io.tidemark.node.config.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The protocol that forms a new cluster. Nodes only probe each other's durable state and write to
 * their own disk; no node sends commands. The peer whose name sorts first is the <em>initiator</em>
 * and generates the cluster id. This only breaks the tie: all nodes are started the same way, in
 * any order, and no cluster forms without all of them.
 *
 * <pre>
 *   empty --(initiator: all others are "empty")----------------> prepared(random id)
 *   empty --(others: the initiator is "prepared(id)")----------> prepared(id)
 *   prepared(id) --(initiator: all others are "prepared(id)")--> formed(id)
 *   prepared(id) --(others: any peer is "formed(id)")----------> formed(id)
 *   restored(id) --(initiator: all others are "restored(id)")--> formed(id)
 *   restored(id) --(others: any peer is "formed(id)")----------> formed(id)
 * </pre>
 *
 * <p>A node runs Raft only when it is formed. These invariants hold even if messages are lost or
 * delayed and processes crash at any point:
 *
 * <ol>
 *   <li>A disk only moves forward, from empty to prepared to formed, and keeps one id. (Wiping a
 *       disk breaks this; the other invariants cover that case.)
 *   <li>The initiator is formed before any other node. So if any node has ever run Raft, the
 *       initiator's disk is formed or has been wiped since.
 *   <li>An empty node becomes prepared only while the initiator is not formed. By 2, it cannot have
 *       run Raft before being wiped, so it has lost no vote and no entry.
 *   <li>An empty initiator becomes prepared only if all others are empty, so no disk of an earlier
 *       cluster is left. Two wiped nodes out of three therefore never form a second cluster: either
 *       the initiator is formed, or it was wiped and the third node is not empty.
 *   <li>A prepared peer proves that an empty initiator was wiped, and a formed peer proves that any
 *       empty node was wiped. In both cases the empty node refuses to start.
 *   <li>A prepared initiator that finds a formed peer contradicts 2, so its disk is a stale copy.
 *       It refuses to start.
 * </ol>
 *
 * <p>A node is <em>restored</em> if an operator restored a backup into its directory while it was
 * down. Its cluster starts from that state or not at all:
 *
 * <ol start="7">
 *   <li>An empty or prepared node refuses to start if a peer is restored. So the initiator is
 *       restored too, and it becomes formed only while all others are restored with the same id.
 *   <li>A former member that was restored a second time refuses to start if any member has observed
 *       it running. This can't be detected if all members lost their observations, so the restore
 *       command refuses to repeat a restore after an hour.
 * </ol>
 *
 * <p>The nodes of a new cluster may be configured with a root key, which enables authentication:
 *
 * <ol start="9">
 *   <li>All nodes that are prepared for one id, or formed from that stage, have recorded the same
 *       root key or none. The initiator records its own key. The others adopt an id only from an
 *       initiator with their key, because any other is a {@linkplain PeerObservation#ofFounder
 *       mismatch}. So the founders always agree on whether the cluster requires authentication.
 * </ol>
 *
 * <p>A founder with another primary master key is a {@linkplain PeerObservation#ifSameMasterKey
 * mismatch} too. That only delays a step, so the invariants don't depend on it.
 *
 * <p>A second formed id requires that every disk was wiped in between. By 1, each disk has one id
 * at a time. Only the initiator generates ids, and by 4 only when all disks are empty.
 */
final class FormationRules {

  private final NodeName self;
  private final SortedMap<NodeName, HostPort> peers;

  /**
   * @param peers all members, {@code self} included
   */
  FormationRules(NodeName self, SortedMap<NodeName, HostPort> peers) {
    this.self = self;
    this.peers = new TreeMap<>(peers);
  }

  /**
   * Decides the next step.
   *
   * @param own the stage on this node's disk
   * @param observations one per other peer, all probed after this process read its disk
   */
  Step next(Stage own, SortedMap<NodeName, PeerObservation> observations) {
    return switch (own) {
      case Empty ignored -> fromEmpty(observations);
      case Prepared(String id) -> fromPrepared(id, observations);
      case Restored(String id) -> fromRestored(id, observations);
      case Formed(String id) -> new Step.Form(id);
    };
  }

  private Step fromEmpty(SortedMap<NodeName, PeerObservation> observations) {
    @Nullable NodeName formed = first(observations, stage -> stage instanceof Formed);
    if (formed != null) {
      return new Step.Refuse(
          "the data directory of node %s is empty, but node %s is a member of cluster %s already; restore the directory, or remove the node from the cluster and re-add it as a new peer"
              .formatted(self, formed, idOf(observations, formed)));
    }
    @Nullable NodeName restored = first(observations, stage -> stage instanceof Restored);
    if (restored != null) {
      return new Step.Refuse(
          "the data directory of node %s is empty, but node %s was restored from a backup as cluster %s; restore this node, too: run here the command that the first restore printed for it"
              .formatted(self, restored, idOf(observations, restored)));
    }
    return isInitiator() ? initiatorFromEmpty(observations) : otherFromEmpty(observations);
  }

  private Step initiatorFromEmpty(SortedMap<NodeName, PeerObservation> observations) {
    @Nullable NodeName prepared = first(observations, stage -> stage instanceof Prepared);
    if (prepared != null) {
      return new Step.Refuse(
          "the data directory of node %s is empty, but node %s is prepared for cluster %s, which only %s can have begun; if no node of that cluster has ever served, empty the directories of all and start again; otherwise restore this directory"
              .formatted(self, prepared, idOf(observations, prepared), self));
    }
    return areAll(observations, stage -> stage instanceof Empty)
        ? new Step.GenerateId()
        : new Step.Wait(waiting(observations, stage -> stage instanceof Empty));
  }

  private Step otherFromEmpty(SortedMap<NodeName, PeerObservation> observations) {
    if (observations.get(initiator()) instanceof At(Prepared(String id), _)) {
      return new Step.Adopt(id);
    }
    return new Step.Wait(waiting(observations, stage -> stage instanceof Empty));
  }

  private Step fromPrepared(String id, SortedMap<NodeName, PeerObservation> observations) {
    @Nullable NodeName restored = first(observations, stage -> stage instanceof Restored);
    if (restored != null) {
      return new Step.Refuse(
          "node %s is prepared for cluster %s, but node %s was restored from a backup as cluster %s; empty this directory and run here the command that the first restore printed for it"
              .formatted(self, id, restored, idOf(observations, restored)));
    }
    @Nullable NodeName foreign =
        first(observations, stage -> stage instanceof Formed(String other) && !other.equals(id));
    if (foreign != null) {
      return new Step.Refuse(
          "node %s is prepared for cluster %s, but node %s is a member of cluster %s; empty this directory and re-add the node to that cluster as a new peer"
              .formatted(self, id, foreign, idOf(observations, foreign)));
    }
    @Nullable NodeName formed = first(observations, stage -> stage instanceof Formed);
    if (!isInitiator()) {
      return formed != null ? new Step.Form(id) : new Step.Wait(waitingPrepared(id, observations));
    }
    if (formed != null) {
      return new Step.Refuse(
          "node %s has only begun to form cluster %s, but node %s is a member of it already: this directory is an older copy; restore the newest one, or remove the node from the cluster and re-add it as a new peer"
              .formatted(self, id, formed));
    }
    return areAll(observations, new Prepared(id)::equals)
        ? new Step.Form(id)
        : new Step.Wait(waitingPrepared(id, observations));
  }

  private Step fromRestored(String id, SortedMap<NodeName, PeerObservation> observations) {
    @Nullable NodeName other =
        first(
            observations,
            stage ->
                (stage instanceof Restored(String its) && !its.equals(id))
                    || (stage instanceof Formed(String runs) && !runs.equals(id)));
    if (other != null) {
      return new Step.Refuse(
          "node %s was restored as cluster %s, but node %s belongs to cluster %s; all nodes of a restored cluster must be restored from the same backup with the same peers, bounds and --restored-at: empty the data directory of the one that is wrong, and run there the command that the first restore printed for it"
              .formatted(self, id, other, idOf(observations, other)));
    }
    @Nullable NodeName formed = first(observations, stage -> stage instanceof Formed);
    if (formed != null && (isInitiator() || sawRaft(observations))) {
      return new Step.Refuse(
          "node %s was restored as cluster %s, but that cluster has run with this node already: this directory lacks the node's state from that run; restore the directory that it had, or remove the node from the cluster and re-add it as a new peer with an empty one"
              .formatted(self, id));
    }
    // A peer that does not respond may have observed this node running.
    boolean ready =
        isInitiator()
            ? areAll(observations, new Restored(id)::equals)
            : formed != null && areAll(observations, stage -> true);
    return ready ? new Step.Form(id) : new Step.Wait(waitingRestored(id, observations));
  }

  private static boolean sawRaft(SortedMap<NodeName, PeerObservation> observations) {
    return observations.values().stream()
        .anyMatch(observation -> observation instanceof At(_, boolean saw) && saw);
  }

  /** Explains why a restored cluster has not started yet, and how to resolve it. */
  private String waitingRestored(String id, SortedMap<NodeName, PeerObservation> observations) {
    List<String> blockers = new ArrayList<>();
    observations.forEach((peer, observation) -> {
      String name = "%s (%s)".formatted(peer, peers.get(peer));
      switch (observation) {
        case PeerObservation.Silent _, PeerObservation.Starting _, PeerObservation.Mismatch _ ->
            blockers.add("%s %s".formatted(name, whyUnknown(observation)));
        case At(Stage stage, _) when stage instanceof Restored || stage instanceof Formed -> {}
        case At ignored -> blockers.add(name + " is not restored");
      }
    });
    return "restored cluster %s starts when all of %s are restored identically and running; %s"
        .formatted(
            id, peers.keySet(), blockers.isEmpty() ? "all respond" : String.join(", ", blockers));
  }

  /** Returns why a peer's stage is unknown, or an empty string if it is known. */
  private static String whyUnknown(PeerObservation observation) {
    return switch (observation) {
      case PeerObservation.Silent(String reason) -> "does not respond: " + reason;
      case PeerObservation.Starting() -> "is starting";
      case PeerObservation.Mismatch(String detail) -> detail;
      case At _ -> "";
    };
  }

  private String waitingPrepared(String id, SortedMap<NodeName, PeerObservation> observations) {
    return waiting(observations, stage -> stage.equals(new Prepared(id)) || stage instanceof Empty);
  }

  /** Explains why formation is waiting, and how to resolve it. */
  private String waiting(
      SortedMap<NodeName, PeerObservation> observations, Predicate<Stage> expected) {
    List<String> blockers = new ArrayList<>();
    List<String> responded = new ArrayList<>();
    observations.forEach((peer, observation) -> {
      String name = "%s (%s)".formatted(peer, peers.get(peer));
      switch (observation) {
        case PeerObservation.Silent _, PeerObservation.Starting _, PeerObservation.Mismatch _ ->
            blockers.add("%s %s".formatted(name, whyUnknown(observation)));
        case At(Prepared(String id), _) when !expected.test(new Prepared(id)) ->
            blockers.add("%s is prepared for cluster %s".formatted(name, id));
        case At ignored -> responded.add(peer.value());
      }
    });
    if (blockers.isEmpty()) {
      return "forming a cluster of %s; all respond".formatted(peers.keySet());
    }
    return "a new cluster forms only when all of %s agree; %s. Start what is missing with the same peers. If this cluster has served before, %s lost its directory: don't empty the others, restore it or re-add it as a new peer once they run"
        .formatted(peers.keySet(), String.join(", ", blockers), names(responded));
  }

  private String names(List<String> responded) {
    List<String> names = new ArrayList<>(responded);
    names.addFirst(self.value());
    return String.join(", ", names);
  }

  private boolean isInitiator() {
    return self.equals(initiator());
  }

  private NodeName initiator() {
    return peers.firstKey();
  }

  private static boolean areAll(
      SortedMap<NodeName, PeerObservation> observations, Predicate<Stage> wanted) {
    return observations.values().stream()
        .allMatch(observation -> observation instanceof At(Stage stage, _) && wanted.test(stage));
  }

  private static @Nullable NodeName first(
      SortedMap<NodeName, PeerObservation> observations, Predicate<Stage> wanted) {
    for (Map.Entry<NodeName, PeerObservation> entry : observations.entrySet()) {
      if (entry.getValue() instanceof At(Stage stage, _) && wanted.test(stage)) {
        return entry.getKey();
      }
    }
    return null;
  }

  private static String idOf(SortedMap<NodeName, PeerObservation> observations, NodeName peer) {
    return switch (observations.get(peer)) {
      case At(Prepared(String id), _) -> id;
      case At(Restored(String id), _) -> id;
      case At(Formed(String id), _) -> id;
      case null, default -> "unknown";
    };
  }
}
