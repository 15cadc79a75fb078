package io.tidemark.jepsen.nemesis;

import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import java.util.List;
import java.util.SplittableRandom;

/** Selects the nodes that a fault targets. */
final class Victims {

  private Victims() {}

  /** Returns the leader, or any node if none is known. */
  static Node leader(Db db, SplittableRandom random) {
    return db.leader().filter(db.nodes()::contains).orElseGet(() -> any(db.nodes(), random));
  }

  /** A node that does not lead. */
  static Node follower(Db db, SplittableRandom random) {
    return any(db.others(leader(db, random)), random);
  }

  static Node any(List<Node> nodes, SplittableRandom random) {
    return nodes.get(random.nextInt(nodes.size()));
  }
}
