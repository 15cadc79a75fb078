package io.tidemark.jepsen.nemesis;

import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.db.StateFile;
import io.tidemark.jepsen.nemesis.Fault.Injection;
import io.tidemark.jepsen.nemesis.Fault.Need;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Faults that interrupt the migration from logical snapshots to checkpoints. */
final class MigrationFaults {

  private static final Duration POLL = Duration.ofMillis(2);

  /** The directory that each step creates: loading the rows, writing the checkpoint, storing it. */
  private static final List<String> STEPS =
      List.of("replica/live/1/history", "replica/outgoing/checkpoint.tmp", "replica/checkpoints");

  private MigrationFaults() {}

  static List<Fault> all() {
    return List.of(new Fault("kill-migration", Need.NO_ENCRYPTION, MigrationFaults::kill));
  }

  /**
   * Gives all nodes the files that they have when an upgrade has just raised the feature level, and
   * kills each at another step. A single node would fall behind and install a checkpoint instead.
   */
  private static Injection kill(Db db, SplittableRandom random) {
    List<Node> nodes = db.nodes();
    Db.await(Db.PATIENCE, () -> nodes.stream().noneMatch(n -> DataFiles.snapshots(n).isEmpty()));
    nodes.parallelStream().forEach(Node::kill);
    nodes.forEach(MigrationFaults::undoMigration);
    List<CompletableFuture<Boolean>> kills = new ArrayList<>();
    int first = random.nextInt(STEPS.size());
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (Node node : nodes) {
        Path step = node.dataDir().resolve(STEPS.get((first + kills.size()) % STEPS.size()));
        kills.add(CompletableFuture.supplyAsync(() -> killAt(db, node, step), threads));
      }
    }
    return Injection.of(nodes, Duration.ZERO, Injection::nothing)
        .withDetail(Injection.STRUCK, kills.stream().allMatch(CompletableFuture::join));
  }

  private static void undoMigration(Node node) {
    List<Path> snapshots = DataFiles.snapshots(node);
    StateFile.makeLogical(snapshots.getLast());
    // An earlier fault may have corrupted an older one, which the node never loads.
    snapshots.subList(0, snapshots.size() - 1).forEach(Node::remove);
    Node.remove(node.checkpoints());
    Node.removeBelow(node.dataDir().resolve("replica/live"));
    Node.removeBelow(node.dataDir().resolve("replica/outgoing"));
    node.assumeFsynced();
  }

  /** Returns whether the node was killed in time. It is restarted, as the others need a quorum. */
  private static boolean killAt(Db db, Node node, Path step) {
    db.start(node);
    long deadline = System.nanoTime() + Db.PATIENCE.toNanos();
    while (!Files.exists(step) && !Files.exists(node.checkpoints())) {
      if (!node.isAlive() || System.nanoTime() > deadline) {
        return false;
      }
      Db.pause(POLL);
    }
    node.kill();
    boolean inTime = DataFiles.snapshots(node).stream().noneMatch(StateFile::hasCheckpoint);
    db.start(node);
    return inTime;
  }
}
