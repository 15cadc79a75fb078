package io.tidemark.jepsen.nemesis;

import io.tidemark.jepsen.client.CallResult;
import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.db.OperatorCommand;
import io.tidemark.jepsen.nemesis.Fault.Injection;
import io.tidemark.jepsen.nemesis.Fault.Need;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Faults that destroy the cluster and restore a new one from a backup or a surviving disk. */
final class BackupFaults {
  private static final Duration AGE = Duration.ofSeconds(10);

  /** Exceeds the rate at which a run's clients use one line. */
  private static final String RESERVED_PER_SECOND = "1000000";

  private BackupFaults() {}

  static List<Fault> all() {
    return List.of(
        new Fault("restore-backup", Need.REWIND, BackupFaults::restore),
        new Fault("restore-held", Need.HOLD, BackupFaults::restoreHeld),
        new Fault("restore-survivor", Need.RESTORE, BackupFaults::restoreSurvivor));
  }

  private static Injection restore(Db db, SplittableRandom random) {
    Path backup = save(db);
    Db.pause(AGE);
    restoreFrom(db, backup);
    db.startAll();
    return Injection.of(db.nodes(), Duration.ZERO, Injection::nothing);
  }

  /** Restores with a hold, and then again without the flag, before anyone has resumed. */
  private static Injection restoreHeld(Db db, SplittableRandom random) {
    Path backup = save(db);
    Db.pause(AGE);
    restoreFrom(db, backup, "--hold", Fault.HELD_NAMESPACE);
    db.startAll();
    if (!db.awaitAllServing(Db.PATIENCE)) {
      throw new IllegalStateException("the cluster does not serve after the first restore");
    }
    restoreFrom(db, save(db));
    db.startAll();
    return Injection.of(db.nodes(), Duration.ZERO, Injection::nothing)
        .withDetail("held", Fault.HELD_NAMESPACE);
  }

  private static Path save(Db db) {
    Path backup = db.nodes().getFirst().beside(".backup");
    OperatorCommand.start(db, "snapshot", "save", backup.toString(), "--force").requireSuccess();
    return backup;
  }

  /** Loses all nodes but the leader, whose state has every change that was acknowledged. */
  private static Injection restoreSurvivor(Db db, SplittableRandom random) {
    Node survivor = Victims.leader(db, random);
    db.others(survivor).parallelStream().forEach(Node::kill);
    restoreFromDisk(db, survivor);
    db.startAll();
    return Injection.of(db.nodes(), Duration.ZERO, Injection::nothing);
  }

  /** Restores the cluster from a running node's last state, which it can save without a quorum. */
  static void restoreFromDisk(Db db, Node survivor) {
    CallResult taken =
        survivor.client().post("/v1/cluster/members/%s/snapshot".formatted(survivor.name()), "");
    survivor.kill();
    List<Path> snapshots = DataFiles.snapshots(survivor);
    if (snapshots.isEmpty()) {
      throw new IllegalStateException("%s has no snapshot: %s".formatted(survivor, taken));
    }
    // The whole disk, because a snapshot is incomplete without its checkpoint.
    Path copy = survivor.beside("-survivor");
    survivor.copyTo(copy);
    restoreFrom(db, copy.resolve(survivor.dataDir().relativize(snapshots.getLast())));
    Node.remove(copy);
  }

  /**
   * Stops the cluster permanently and restores the data directories of a new one. It holds only
   * what the flags name, so that the clients go on without an operator.
   */
  private static void restoreFrom(Db db, Path backup, String... flags) {
    db.nodes().parallelStream().forEach(Node::kill);
    String stopped = Instant.now().toString();
    for (Node node : db.nodes()) {
      Node.remove(node.dataDir());
      List<String> arguments =
          new ArrayList<>(
              List.of(
                  "snapshot",
                  "restore",
                  backup.toString(),
                  "--data-dir",
                  node.dataDir().toString(),
                  "--name",
                  node.name(),
                  "--peers",
                  db.peers(),
                  "--reserved-at-most",
                  RESERVED_PER_SECOND,
                  "--clock-error-at-most",
                  "2",
                  "--restored-at",
                  stopped,
                  "--no-hold",
                  "*/*",
                  "--old-cluster-stopped"));
      arguments.addAll(List.of(flags));
      arguments.addAll(db.masterKeys().offlineFlags());
      OperatorCommand.offline(db, arguments.toArray(String[]::new)).requireSuccess();
      node.assumeFsynced();
    }
  }
}
