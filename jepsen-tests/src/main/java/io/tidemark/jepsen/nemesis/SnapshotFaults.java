package io.tidemark.jepsen.nemesis;

import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.nemesis.Fault.Injection;
import io.tidemark.jepsen.nemesis.Fault.Need;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Faults in which nodes fall behind a compacted log, or die while writing or installing a snapshot.
 */
final class SnapshotFaults {
  private static final Duration UNTIL_PURGED = Duration.ofSeconds(60);
  private static final Duration UNTIL_SEEN = Duration.ofSeconds(20);
  private static final long MICROS_AFTER_MAX = 3_000;
  private static final String BORN = "creationTime";

  private SnapshotFaults() {}

  static List<Fault> all() {
    return List.of(
        new Fault("behind-purged-log", Need.NOTHING, SnapshotFaults::behind),
        new Fault("kill-snapshot-take", Need.NOTHING, (db, random) -> take(db, random, "outgoing")),
        new Fault(
            "kill-snapshot-rename", Need.NOTHING, (db, random) -> take(db, random, "snapshots")),
        new Fault(
            "kill-snapshot-install",
            Need.NOTHING,
            (db, random) -> install(db, random, "incoming", "", Node::kill)),
        new Fault(
            "kill-install-rename",
            Need.NOTHING,
            (db, random) -> install(db, random, "", "snapshots", Node::kill)),
        new Fault(
            "power-cut-install",
            Need.POWER,
            (db, random) ->
                install(db, random, "", "snapshots", SnapshotFaults::cutPowerWhenReady)),
        new Fault("kill-checkpoint", Need.NOTHING, (db, random) -> take(db, random, "checkpoints")),
        new Fault("kill-all-after-checkpoint", Need.NOTHING, (db, _) -> killAllAfterSnapshot(db)),
        new Fault("kill-transfer", Need.NOTHING, (db, random) -> transfer(db, random, false)),
        new Fault(
            "kill-transfer-leader", Need.NOTHING, (db, random) -> transfer(db, random, true)));
  }

  /**
   * Restarts a node after the others have compacted the entries it lacks, so it needs a snapshot.
   */
  private static Injection behind(Db db, SplittableRandom random) {
    Node victim = Victims.follower(db, random);
    boolean behind = fallBehind(db, victim);
    return Injection.of(victim, Duration.ZERO, Injection::nothing)
        .withDetail(Injection.STRUCK, behind);
  }

  private static boolean fallBehind(Db db, Node victim) {
    victim.kill();
    List<Node> others = db.others(victim);
    long last =
        others.stream()
            .flatMap(node ->
                node
                    .client()
                    .get("/v1/cluster?consistency=local")
                    .body()
                    .path("members")
                    .findValues("applied_index")
                    .stream())
            .mapToLong(index -> index.asLong())
            .max()
            .orElse(Long.MAX_VALUE);
    return Db.await(
        UNTIL_PURGED,
        () -> {
          // Each of these is an entry of the log.
          others.forEach(node ->
              node.client().post("/generate", "{\"namespace\":\"%s\"}".formatted(Node.PROBE)));
          return others.stream().allMatch(node -> DataFiles.logStart(node) > last);
        });
  }

  /** Triggers a snapshot and kills the node when a file appears in a directory. */
  private static Injection take(Db db, SplittableRandom random, String directory) {
    Node victim = Victims.any(db.nodes(), random);
    long after = random.nextLong(MICROS_AFTER_MAX);
    try (WatchService watch = victim.dataDir().getFileSystem().newWatchService()) {
      created(victim, directory).register(watch, StandardWatchEventKinds.ENTRY_CREATE);
      Thread.ofVirtual()
          .start(() ->
              victim.client().post("/v1/cluster/members/%s/snapshot".formatted(victim.name()), ""));
      return killed(victim, sawAny(watch, ""), after, Node::kill);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Makes every node start from a snapshot that it took while clients were writing. */
  private static Injection killAllAfterSnapshot(Db db) {
    List<Boolean> taken = db.nodes().parallelStream().map(SnapshotFaults::takeSnapshot).toList();
    db.nodes().parallelStream().forEach(Node::kill);
    return Injection.of(db.nodes(), Duration.ZERO, Injection::nothing)
        .withDetail(Injection.STRUCK, !taken.contains(false));
  }

  /** Watches the files, because the request may time out before the snapshot is complete. */
  private static boolean takeSnapshot(Node node) {
    List<Path> before = DataFiles.snapshots(node);
    node.client().post("/v1/cluster/members/%s/snapshot".formatted(node.name()), "");
    return Db.await(UNTIL_SEEN, () -> !before.containsAll(DataFiles.snapshots(node)));
  }

  /** Kills a node that is receiving a snapshot when a file appears in the target directory. */
  private static Injection install(
      Db db, SplittableRandom random, String directory, String name, Consumer<Node> kill) {
    Node victim = Victims.follower(db, random);
    long after = random.nextLong(MICROS_AFTER_MAX);
    boolean behind = fallBehind(db, victim);
    Path watched = replica(victim).resolve(directory);
    try (WatchService watch = victim.dataDir().getFileSystem().newWatchService()) {
      // Startup recreates the directory for incoming snapshots. Watch the new one.
      Object before = Files.getAttribute(watched, BORN);
      db.start(victim);
      if (!directory.isEmpty()) {
        Db.await(UNTIL_SEEN, () -> isAnother(watched, before));
      }
      watched.register(watch, StandardWatchEventKinds.ENTRY_CREATE);
      return killed(victim, behind && sawAny(watch, name), after, kill);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Cuts the power once the node relies on what it received, which must be durable by then. */
  private static void cutPowerWhenReady(Node node) {
    Db.await(UNTIL_SEEN, node::isReady);
    node.cutPower();
  }

  /** Kills the receiver or the sender when the first file of a checkpoint arrives. */
  private static Injection transfer(Db db, SplittableRandom random, boolean sender) {
    Node receiver = Victims.follower(db, random);
    long after = random.nextLong(MICROS_AFTER_MAX);
    Path checkpoints = created(receiver, "checkpoints");
    boolean behind = fallBehind(db, receiver);
    Node victim = sender ? Victims.leader(db, random) : receiver;
    try (WatchService watch = receiver.dataDir().getFileSystem().newWatchService()) {
      checkpoints.register(watch, StandardWatchEventKinds.ENTRY_CREATE);
      db.start(receiver);
      // The manifest comes first.
      boolean seen = behind && sawAny(watch, file -> file.contains(".sst"));
      Injection killed = killed(victim, seen, after, Node::kill);
      // Without the leader, the remaining node has no quorum until the receiver has caught up.
      return sender
          ? Injection.of(db.nodes(), Duration.ZERO, Injection::nothing)
              .withDetail(Injection.STRUCK, seen)
          : killed;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns one of the replica's directories, which its first snapshot may have to create. */
  private static Path created(Node node, String directory) {
    Path path = replica(node).resolve(directory);
    if (!Files.exists(path)) {
      node.client().post("/v1/cluster/members/%s/snapshot".formatted(node.name()), "");
      Db.await(UNTIL_SEEN, () -> Files.exists(path));
    }
    return path;
  }

  /** Compares creation times, because inode numbers are reused immediately. */
  private static boolean isAnother(Path directory, Object born) {
    try {
      return !Files.getAttribute(directory, BORN).equals(born);
    } catch (IOException e) {
      return false; // It is being replaced.
    }
  }

  private static Path replica(Node node) {
    return node.dataDir().resolve("replica");
  }

  private static Injection killed(
      Node victim, boolean seen, long afterMicros, Consumer<Node> kill) {
    LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(afterMicros));
    kill.accept(victim);
    return Injection.of(victim, Duration.ZERO, Injection::nothing)
        .withDetail(Injection.STRUCK, seen);
  }

  private static boolean sawAny(WatchService watch, String prefix) {
    return sawAny(watch, file -> file.startsWith(prefix));
  }

  private static boolean sawAny(WatchService watch, Predicate<String> name) {
    long deadline = System.nanoTime() + UNTIL_SEEN.toNanos();
    try {
      while (System.nanoTime() < deadline) {
        WatchKey key = watch.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        if (key == null) {
          return false;
        }
        for (WatchEvent<?> event : key.pollEvents()) {
          if (name.test(String.valueOf(event.context()))) {
            return true;
          }
        }
        key.reset();
      }
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
