package io.tidemark.jepsen.nemesis;

import io.tidemark.archive.ArchiveKeys;
import io.tidemark.archive.ChainLink;
import io.tidemark.archive.Segment;
import io.tidemark.core.fault.Fault.Cause;
import io.tidemark.jepsen.checker.Archived;
import io.tidemark.jepsen.db.Archive;
import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.db.OperatorCommand;
import io.tidemark.jepsen.nemesis.Fault.Injection;
import io.tidemark.jepsen.nemesis.Fault.Need;
import io.tidemark.jepsen.os.StoreProxy.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;

/** Faults that call for an exact restore from the archive, and damage that must prevent one. */
final class ArchiveFaults {

  private static final String FENCE_LIVE = "--fence-live";

  /** Long enough for a reader to look up what clients are waiting for. */
  private static final Duration CUT_OFF = Duration.ofSeconds(6);

  private static final Duration SIDE_BY_SIDE = Duration.ofSeconds(4);
  private static final Duration HALT_MAX = Duration.ofSeconds(30);

  private final Db db;
  private final Archive archive;
  private final SplittableRandom random;
  private final Path backup;

  private ArchiveFaults(Db db, SplittableRandom random) {
    this.db = db;
    this.archive = db.archive();
    this.random = random;
    this.backup = db.nodes().getFirst().beside(".restored");
  }

  static List<Fault> all() {
    return List.of(
        of("restore-archive", ArchiveFaults::loseDisks),
        of("restore-archive-outage", ArchiveFaults::loseStoreThenDisks),
        of("restore-archive-kills", ArchiveFaults::killEachStep),
        of("restore-archive-live", ArchiveFaults::fenceLive),
        of("restore-archive-cut-off", ArchiveFaults::fenceCutOff),
        of("restore-archive-partition", ArchiveFaults::failOverAndBack),
        of("flip-segment", faults -> faults.damageSegment(faults::flip)),
        of("delete-segment", faults -> faults.damageSegment(faults.archive.bucket()::delete)));
  }

  private static Fault of(String name, Function<ArchiveFaults, Injection> fault) {
    return new Fault(
        name,
        Need.ARCHIVE,
        (db, random) -> {
          db.archive().enter(Archive.SYNC);
          return fault.apply(new ArchiveFaults(db, random));
        });
  }

  private Injection loseDisks() {
    destroyCluster();
    archive.restore(backup).requireSuccess();
    return replaceCluster();
  }

  /** The lost disks have committed entries that the archive lacks. */
  private Injection loseStoreThenDisks() {
    archive.fail(db.nodes(), Failure.DOWN);
    Db.pause(CUT_OFF);
    destroyCluster();
    archive.restore(backup, FENCE_LIVE).requireSuccess();
    return replaceCluster();
  }

  /**
   * Kills the restore while it reads and when it has fenced. Then loses the new cluster between its
   * first base and its first segment, and kills the next one at that segment.
   */
  private Injection killEachStep() {
    destroyCluster();
    killAt("GET", ArchiveKeys.BASES, archive.restore(backup, FENCE_LIVE)::kill);
    killAt("PUT", ArchiveKeys.SEGMENTS, archive.restore(backup, FENCE_LIVE)::kill);
    archive.restore(backup).requireSuccess();

    replaceCluster();
    killAt("PUT", ArchiveKeys.BASES, this::destroyCluster);
    archive.restore(backup).requireSuccess();
    Injection restored = replaceCluster();
    killAt("PUT", ArchiveKeys.SEGMENTS, () -> db.nodes().forEach(Node::kill));
    return restored;
  }

  /** Kills a process that has just been started, when the store has executed such a request. */
  private void killAt(String method, String keyPrefix, Runnable kill) {
    AtomicBoolean killed = new AtomicBoolean();
    archive
        .proxy()
        .beforeResponse(
            request -> request.startsWith(method) && request.contains("/" + keyPrefix),
            () -> {
              kill.run();
              killed.set(true);
            });
    Db.require("there was no %s of %s".formatted(method, keyPrefix), killed::get);
  }

  /** The fence races with the segments of a healthy cluster. */
  private Injection fenceLive() {
    AtomicBoolean refused = new AtomicBoolean();
    db.masterKeys()
        .withoutNewKeys(() -> {
          refused.set(archive.restore(backup).isRefused(FENCE_LIVE));
          if (refused.get()) {
            archive.restore(backup, FENCE_LIVE).requireSuccess();
          }
        });
    return replaceOnceHalted().withDetail(Archived.REFUSED, refused.get());
  }

  /** The cluster finds the fence when it reaches the store again, before it has a successor. */
  private Injection fenceCutOff() {
    archive.fail(db.nodes(), Failure.DOWN);
    archive.restore(backup, FENCE_LIVE).requireSuccess();
    archive.proxy().heal();
    return replaceOnceHalted();
  }

  /**
   * The cluster is cut off from the store, but keeps running and keeps most of its clients. The
   * others move to a successor of one node on another host. When the partition heals, the old
   * cluster must halt. Then the successor is lost too, and restored on the original hosts.
   */
  private Injection failOverAndBack() {
    Node moved = db.nodes().getFirst();
    Path directory = moved.beside("-successor");
    String host = db.network().addressOf(Db.OUTSIDE_HOST);
    archive.fail(db.nodes(), Failure.DOWN);
    archive.restore(backup, FENCE_LIVE).requireSuccess();
    restoreNode(moved, directory, "%s=%s:%d".formatted(moved.name(), host, Node.RAFT_PORT))
        .requireSuccess();
    Node.remove(backup);

    Process successor = moved.startNamesake(Db.OUTSIDE_HOST, directory);
    boolean halted;
    try {
      moved.serveThrough(host + ":" + Node.HTTP_PORT);
      Db.require("the successor does not serve", () -> Node.issues(moved.service()));
      Db.pause(SIDE_BY_SIDE);
      archive.proxy().heal();
      halted = awaitHalt();
    } finally {
      successor.destroyForcibly().onExit().join();
      moved.serveDirectly();
    }
    Node.remove(directory);
    destroyCluster();
    archive.restore(backup, FENCE_LIVE).requireSuccess();
    return replaceCluster().withDetail(Archived.HALTED, halted);
  }

  private Injection replaceOnceHalted() {
    boolean halted = awaitHalt();
    Injection injection =
        halted ? replaceCluster() : Injection.of(db.nodes(), Duration.ZERO, Injection::nothing);
    return injection.withDetail(Archived.HALTED, halted);
  }

  /** Returns whether all nodes exit because of the fence. */
  private boolean awaitHalt() {
    Integer fenced = Cause.FENCED.exitCode();
    return Db.await(
        HALT_MAX, () -> db.nodes().stream().allMatch(node -> fenced.equals(node.exitCode())));
  }

  /**
   * Damages the last segment but one. A restore must refuse that without fencing the cluster, which
   * is cut off meanwhile, so that no new base makes the segment unnecessary.
   */
  private Injection damageSegment(Consumer<String> damage) {
    Db.require("no segments follow the last base", this::cutOffAfterTwoSegments);
    Injection injection = Injection.of(db.nodes(), Duration.ZERO, archive.proxy()::heal);
    long number = archive.lastNumber() - 1;

    String key = Archive.keyOf(number);
    byte[] intact = archive.bucket().get(key);
    damage.accept(key);
    boolean refused = archive.restore(backup, FENCE_LIVE).isRefused(Long.toString(number));
    archive.bucket().put(key, intact);
    if (!refused) {
      return replaceCluster().withDetail(Archived.REFUSED, false);
    }
    db.masterKeys().withoutNewKeys(() -> archive.verify().requireSuccess());
    return injection.withDetail(Archived.REFUSED, !Files.exists(backup));
  }

  /** Stops the archive from growing. Returns whether a restore needs its last two segments. */
  private boolean cutOffAfterTwoSegments() {
    archive.proxy().heal();
    archive.awaitCaughtUp();
    StoreFaults.strike(archive, db.nodes(), Failure.DOWN);
    return link(archive.lastNumber()) instanceof Segment last
        && last.number() > 1
        && link(last.number() - 1) instanceof Segment previous
        && previous.lastIndex() > last.base().index();
  }

  private ChainLink link(long number) {
    return ChainLink.decode(number, archive.bucket().get(Archive.keyOf(number)));
  }

  private void flip(String key) {
    byte[] bytes = archive.bucket().get(key);
    bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
    archive.bucket().put(key, bytes);
  }

  private void destroyCluster() {
    db.nodes().parallelStream().forEach(Node::kill);
    db.nodes().forEach(node -> Node.remove(node.dataDir()));
  }

  /** Starts a new cluster from the restored file, in place of whatever is left of the old one. */
  private Injection replaceCluster() {
    destroyCluster();
    archive.proxy().heal();
    db.nodes().parallelStream()
        .forEach(node -> restoreNode(node, node.dataDir(), db.peers()).requireSuccess());
    db.nodes().forEach(Node::assumeFsynced);
    Node.remove(backup);
    db.startAll();
    return Injection.of(db.nodes(), Duration.ZERO, Injection::nothing);
  }

  private OperatorCommand restoreNode(Node node, Path directory, String peers) {
    List<String> arguments = new ArrayList<>(List.of("snapshot", "restore", backup.toString()));
    arguments.addAll(
        List.of("--data-dir", directory.toString(), "--name", node.name(), "--peers", peers));
    arguments.addAll(db.masterKeys().offlineFlags());
    return OperatorCommand.offline(db, arguments.toArray(String[]::new));
  }
}
