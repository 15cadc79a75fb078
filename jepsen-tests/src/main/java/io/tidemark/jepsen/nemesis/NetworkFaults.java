package io.tidemark.jepsen.nemesis;

import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.nemesis.Fault.Injection;
import io.tidemark.jepsen.nemesis.Fault.Need;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** Faults that drop or delay packets between nodes. Clients can always reach every node. */
final class NetworkFaults {
  private static final Duration CUT = Duration.ofSeconds(12);

  /** Longer than an isolated node relies on its local state. */
  private static final Duration CUT_LONG = Duration.ofSeconds(90);

  private static final Duration SLOW = Duration.ofSeconds(15);

  /** Longer than the nodes' reserved values last. */
  private static final Duration STUCK = Duration.ofSeconds(25);

  private static final int LOSS_PERCENT = 50;
  private static final int SLOW_KILOBITS = 400;

  private NetworkFaults() {}

  static List<Fault> all() {
    return List.of(
        new Fault(
            "isolate-leader",
            Need.NOTHING,
            (db, random) -> isolate(db, Victims.leader(db, random), CUT)),
        new Fault(
            "isolate-follower",
            Need.NOTHING,
            (db, random) -> isolate(db, Victims.follower(db, random), CUT)),
        new Fault(
            "isolate-follower-90s",
            Need.NOTHING,
            (db, random) -> isolate(db, Victims.follower(db, random), CUT_LONG)),
        new Fault(
            "isolate-leader-inbound",
            Need.NOTHING,
            (db, random) -> dropIncoming(db, Victims.leader(db, random))),
        new Fault(
            "isolate-leader-outbound",
            Need.NOTHING,
            (db, random) -> mute(db, Victims.leader(db, random))),
        new Fault("majorities-ring", Need.FIVE, NetworkFaults::ring),
        new Fault("stuck-follower", Need.NOTHING, NetworkFaults::stickFollower),
        new Fault("stuck-election", Need.NOTHING, NetworkFaults::stickElection),
        new Fault("packet-loss", Need.NOTHING, NetworkFaults::loss),
        new Fault(
            "slow-link", Need.NOTHING, (db, random) -> slow(db, Victims.any(db.nodes(), random))),
        new Fault(
            "slow-link-leader", Need.SICK, (db, random) -> slow(db, Victims.leader(db, random))),
        new Fault(
            "slow-link-follower",
            Need.SICK,
            (db, random) -> slow(db, Victims.follower(db, random))));
  }

  /** Nothing passes between the victim and the others. */
  private static Injection isolate(Db db, Node victim, Duration lasts) {
    db.others(victim).forEach(other -> db.network().cut(victim.name(), other.name()));
    return Injection.of(victim, lasts, db.network()::heal);
  }

  /** Drops the victim's incoming traffic only. */
  private static Injection dropIncoming(Db db, Node victim) {
    db.others(victim).forEach(other -> db.network().drop(other.name(), victim.name()));
    return Injection.of(victim, CUT, db.network()::heal);
  }

  /** Drops the victim's outgoing traffic only. */
  private static Injection mute(Db db, Node victim) {
    db.others(victim).forEach(other -> db.network().drop(victim.name(), other.name()));
    return Injection.of(victim, CUT, db.network()::heal);
  }

  /** Every node sees a majority, and no two see the same one. */
  private static Injection ring(Db db, SplittableRandom random) {
    List<Node> nodes = db.nodes();
    int size = nodes.size();
    for (int i = 0; i < size; i++) {
      for (int apart = 2; apart <= size - 2; apart++) {
        db.network().drop(nodes.get(i).name(), nodes.get((i + apart) % size).name());
      }
    }
    return Injection.of(nodes, CUT, db.network()::heal);
  }

  /** Black-holes the leader's existing connections to a follower. New connections work. */
  private static Injection stickFollower(Db db, SplittableRandom random) {
    Node leader = Victims.leader(db, random);
    Node follower = Victims.any(db.others(leader), random);
    int connections = blackHole(db, leader, follower);
    return Injection.of(List.of(), STUCK, db.network()::heal)
        .withDetail("follower", follower.name())
        .withDetail("connections", connections);
  }

  /**
   * Kills the leader and black-holes existing connections between the others. New connections work.
   */
  private static Injection stickElection(Db db, SplittableRandom random) {
    Node leader = rotateLeadership(db, Victims.leader(db, random));
    int connections = 0;
    for (Node one : db.others(leader)) {
      for (Node other : db.others(leader)) {
        if (one != other) {
          connections += blackHole(db, one, other);
        }
      }
    }
    leader.kill();
    return Injection.of(leader, STUCK, db.network()::heal).withDetail("connections", connections);
  }

  /**
   * Makes every node leader once, so that each opens and keeps all Raft connections to its peers.
   *
   * @return the last node, which remains leader
   */
  private static Node rotateLeadership(Db db, Node last) {
    db.others(last).forEach(node -> makeLeader(db, node));
    makeLeader(db, last);
    return last;
  }

  static void makeLeader(Db db, Node node) {
    boolean leads =
        Db.await(
            Db.PATIENCE,
            () -> {
              if (db.leader().equals(Optional.of(node))) {
                return true;
              }
              node.client()
                  .post("/v1/cluster/transfer-leader", "{\"to\":\"%s\"}".formatted(node.name()));
              return false;
            });
    if (!leads) {
      throw new IllegalStateException("could not transfer leadership to " + node.name());
    }
  }

  /** Black-holes connections. One carries requests between the nodes; the rest are Raft's. */
  private static int blackHole(Db db, Node one, Node other) {
    int connections = db.network().stick(one.name(), other.name(), Node.RAFT_PORT);
    if (connections < 2) {
      db.network().heal();
      throw new IllegalStateException(
          "the fault may have had no effect: %s has %d connections to %s, maybe none of Raft's"
              .formatted(one.name(), connections, other.name()));
    }
    return connections;
  }

  private static Injection loss(Db db, SplittableRandom random) {
    db.nodes().forEach(node -> db.network().lose(node.name(), LOSS_PERCENT));
    return Injection.of(db.nodes(), SLOW, db.network()::heal);
  }

  private static Injection slow(Db db, Node victim) {
    db.network().slow(victim.name(), SLOW_KILOBITS);
    return Injection.of(victim, SLOW, db.network()::heal);
  }
}
