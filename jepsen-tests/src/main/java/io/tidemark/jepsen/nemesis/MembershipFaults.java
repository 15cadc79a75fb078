package io.tidemark.jepsen.nemesis;

import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.db.OperatorCommand;
import io.tidemark.jepsen.nemesis.Fault.Injection;
import io.tidemark.jepsen.nemesis.Fault.Need;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Faults that add and remove members. */
final class MembershipFaults {

  /** Long enough for a leader without a majority to step down. */
  private static final Duration STEP_DOWN = Duration.ofSeconds(3);

  private MembershipFaults() {}

  static List<Fault> all() {
    return List.of(
        new Fault("member-add-remove", Need.SPARE, (db, random) -> addAndRemove(db, random, false)),
        new Fault(
            "member-add-kill-leader", Need.SPARE, (db, random) -> addAndRemove(db, random, true)),
        new Fault("member-add-crash", Need.SPARE, MembershipFaults::crashWhileAdding));
  }

  /** A node joins under load, perhaps while the leader dies, and leaves again. */
  private static Injection addAndRemove(Db db, SplittableRandom random, boolean leaderDies) {
    Node spare = db.spares().getFirst();
    Node leader = Victims.leader(db, random);
    OperatorCommand add = add(db, spare);
    db.masterKeys()
        .withoutNewKeys(() -> {
          db.startJoining(spare);
          if (leaderDies) {
            Db.pause(Duration.ofMillis(random.nextLong(4_000)));
            leader.kill();
            db.start(leader);
          }
          add.requireSuccess();
        });
    return untilRemoved(db, spare, leaderDies ? List.of(spare, leader) : List.of(spare));
  }

  /**
   * A voter is down, so the change needs every other node. One of them crashes at about the time
   * when the new node becomes a voter, and the operator repeats the command.
   */
  private static Injection crashWhileAdding(Db db, SplittableRandom random) {
    Node spare = db.spares().getFirst();
    Node down = Victims.follower(db, random);
    Node victim = random.nextBoolean() ? spare : Victims.any(db.others(down), random);
    Duration delay = Duration.ofMillis(random.nextLong(300));
    down.kill();
    OperatorCommand add = add(db, spare);
    db.masterKeys()
        .withoutNewKeys(() -> {
          db.startJoining(spare);
          Db.require("the new node got no entries", () -> !DataFiles.LOG.of(spare).isEmpty());
          Db.pause(delay);
          victim.kill();
          add.kill();
          Db.pause(STEP_DOWN);
          if (victim.equals(spare)) {
            db.startJoining(spare);
          } else {
            db.start(victim);
          }
          add(db, spare).requireSuccess();
        });
    return untilRemoved(
            db, spare, Stream.concat(db.nodes().stream(), Stream.of(spare)).distinct().toList())
        .withDetail("crashed", victim);
  }

  private static OperatorCommand add(Db db, Node spare) {
    return OperatorCommand.start(
        db, "member", "add", spare.name(), spare.raftAddress(), "--wait", "100s");
  }

  private static Injection untilRemoved(Db db, Node spare, List<Node> affected) {
    return Injection.of(
        affected,
        Duration.ofSeconds(2),
        () -> {
          OperatorCommand.start(db, "member", "remove", spare.name(), "--yes", "--wait", "60s")
              .requireSuccess();
          spare.kill();
          spare.wipe();
        });
  }
}
