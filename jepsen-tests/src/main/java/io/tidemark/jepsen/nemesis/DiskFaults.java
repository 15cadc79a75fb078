package io.tidemark.jepsen.nemesis;

import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.nemesis.Fault.Damage;
import io.tidemark.jepsen.nemesis.Fault.Injection;
import io.tidemark.jepsen.nemesis.Fault.Need;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Faults that fill, wipe or roll back disks. */
final class DiskFaults {
  private static final Duration FULL = Duration.ofSeconds(10);
  private static final Duration AGE = Duration.ofSeconds(10);
  private static final Duration WITHOUT_TWO = Duration.ofSeconds(15);

  private DiskFaults() {}

  static List<Fault> all() {
    return List.of(
        new Fault("disk-full", Need.DISKS, DiskFaults::full),
        new Fault("disk-full-at-start", Need.DISKS, DiskFaults::fullAtStart),
        new Fault("lose-snapshots", Need.REJOIN, DiskFaults::loseSnapshots),
        new Fault("wipe-follower", Need.REJOIN, DiskFaults::wipe),
        new Fault("older-disk", Need.REJOIN, DiskFaults::older),
        new Fault("older-volume", Need.REJOIN, DiskFaults::olderVolume),
        new Fault("wipe-two", Need.REWIND, DiskFaults::wipeTwo),
        new Fault("power-cut", Need.POWER, DiskFaults::powerCut),
        new Fault("power-cut-all", Need.POWER, DiskFaults::powerCutAll));
  }

  private static Injection full(Db db, SplittableRandom random) {
    Node victim = Victims.any(db.nodes(), random);
    victim.disk().fillUpTo(0);
    return Injection.of(victim, FULL, victim.disk()::free);
  }

  /** Starts the node on a full disk. */
  private static Injection fullAtStart(Db db, SplittableRandom random) {
    Node victim = Victims.any(db.nodes(), random);
    victim.kill();
    victim.disk().fillUpTo(0);
    db.start(victim);
    return Injection.ofFiles(victim, FULL, victim.disk()::free, Damage.WITHOUT_CURE);
  }

  /** Deletes all of a node's snapshots, which loses the entries that its log no longer holds. */
  private static Injection loseSnapshots(Db db, SplittableRandom random) {
    Node victim = Victims.follower(db, random);
    victim.kill();
    try {
      for (Path snapshot : DataFiles.snapshots(victim)) {
        Files.delete(snapshot);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Injection.ofFiles(victim, Duration.ZERO, Injection::nothing, Damage.WITHOUT_CURE);
  }

  /** Wipes a node, which then rejoins as the operations guide describes. */
  private static Injection wipe(Db db, SplittableRandom random) {
    Node victim = Victims.follower(db, random);
    victim.kill();
    victim.wipe();
    return Injection.ofFiles(victim, Duration.ZERO, Injection::nothing, Damage.WITHOUT_CURE);
  }

  /** Rolls a node back on a new machine, so that only its peers know better. */
  private static Injection older(Db db, SplittableRandom random) {
    Node victim = Victims.follower(db, random);
    rollBack(db, victim, victim::wipe);
    return Injection.ofFiles(victim, Duration.ZERO, Injection::nothing, Damage.WITHOUT_CURE);
  }

  /** Rolls back a node's data, and keeps its state directory. The node must never serve from it. */
  private static Injection olderVolume(Db db, SplittableRandom random) {
    Node victim = Victims.any(db.nodes(), random);
    rollBack(db, victim, victim::wipeData);
    return Injection.ofFiles(
            victim, Duration.ZERO, Injection::nothing, new Damage("older-volume", null, () -> true))
        .withDetail("path", ".");
  }

  private static void rollBack(Db db, Node victim, Runnable wipe) {
    Path copy = victim.beside("-older");
    victim.kill();
    victim.copyTo(copy);
    db.start(victim);
    Db.await(Db.PATIENCE, victim::isReady);
    Db.pause(AGE);
    victim.kill();
    wipe.run();
    victim.replaceDataWith(copy);
  }

  private static Injection powerCut(Db db, SplittableRandom random) {
    Node victim = Victims.any(db.nodes(), random);
    victim.cutPower();
    return Injection.of(victim, Duration.ZERO, Injection::nothing);
  }

  private static Injection powerCutAll(Db db, SplittableRandom random) {
    db.nodes().parallelStream().forEach(Node::kill);
    db.nodes().forEach(Node::cutPower);
    return Injection.of(db.nodes(), Duration.ZERO, Injection::nothing);
  }

  /**
   * Wipes two of three nodes, which must not form their own cluster. The cluster is then restored
   * from the remaining disk.
   */
  private static Injection wipeTwo(Db db, SplittableRandom random) {
    Node left = Victims.any(db.nodes(), random);
    List<Node> lost = db.others(left);
    lost.parallelStream().forEach(Node::kill);
    lost.forEach(Node::wipe);
    lost.forEach(db::start);
    return new Injection(
        db.nodes(),
        WITHOUT_TWO,
        () -> {
          for (Node node : lost) {
            if (node.isReady()) {
              throw new IllegalStateException(node + " lost its disk and issues");
            }
          }
          BackupFaults.restoreFromDisk(db, left);
        },
        Damage.WITHOUT_CURE,
        Map.of());
  }
}
