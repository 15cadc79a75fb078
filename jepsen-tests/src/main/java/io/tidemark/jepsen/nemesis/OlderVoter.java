package io.tidemark.jepsen.nemesis;

import io.tidemark.jepsen.checker.Exits;
import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.nemesis.Fault.Injection;
import io.tidemark.jepsen.nemesis.Fault.Need;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;

/**
 * After a crash of all nodes, only two kinds return: one from a snapshot of its disk, and those
 * that were already down. They are a majority that lacks committed entries, so the older disk must
 * not vote. Its newest directory is then put back, as its refusal advises.
 */
final class OlderVoter {

  /** Progress is recorded and exchanged about every second. */
  private static final Duration UNTIL_KNOWN = Duration.ofSeconds(5);

  private static final Duration UNDER_LOAD = Duration.ofSeconds(3);

  /** The only one that has seen the disk further on than its snapshot. */
  private enum Observer {
    STATE_DIRECTORY,
    LAGGING_PEERS
  }

  private OlderVoter() {}

  static List<Fault> all() {
    return List.of(
        new Fault(
            "older-voter",
            Need.ROLLBACK,
            (db, random) -> inject(db, random, Observer.STATE_DIRECTORY)),
        new Fault(
            "older-voter-new-machine",
            Need.ROLLBACK,
            (db, random) -> inject(db, random, Observer.LAGGING_PEERS)));
  }

  private static Injection inject(Db db, SplittableRandom random, Observer observer) {
    Node leader = Victims.leader(db, random);
    Node victim = Victims.any(db.others(leader), random);
    List<Node> lagging =
        db.others(leader).stream()
            .filter(node -> !node.equals(victim))
            .limit(db.nodes().size() / 2)
            .toList();
    Path older = victim.beside("-older");
    victim.stop();
    if (observer == Observer.STATE_DIRECTORY) {
      lagging.forEach(Node::kill);
    }
    victim.copyTo(older);
    victim.resume();
    advance(victim);
    if (observer == Observer.LAGGING_PEERS) {
      lagging.forEach(Node::terminate);
      advance(victim);
    }

    db.nodes().parallelStream().forEach(Node::kill);
    Path newest = victim.beside("-newest");
    victim.copyTo(newest);
    if (observer == Observer.LAGGING_PEERS) {
      victim.wipe();
    }
    victim.replaceDataWith(older);
    db.start(victim);
    lagging.forEach(db::start);
    Db.require(victim + " neither exits nor serves", () -> !victim.isAlive() || victim.serves());
    return Injection.of(db.nodes(), UNDER_LOAD, () -> putBack(db, victim, newest));
  }

  private static void advance(Node victim) {
    Db.require(victim + " does not serve", victim::serves);
    Db.pause(UNTIL_KNOWN);
  }

  private static void putBack(Db db, Node victim, Path newest) {
    if (!Objects.equals(victim.exitCode(), Exits.CONFLICT)) {
      throw new IllegalStateException(victim + " did not refuse its older disk");
    }
    victim.replaceDataWith(newest);
    db.start(victim);
  }
}
