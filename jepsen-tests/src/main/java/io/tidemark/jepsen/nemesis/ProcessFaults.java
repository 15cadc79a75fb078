package io.tidemark.jepsen.nemesis;

import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.nemesis.Fault.Damage;
import io.tidemark.jepsen.nemesis.Fault.Injection;
import io.tidemark.jepsen.nemesis.Fault.Need;
import io.tidemark.jepsen.os.Machine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Faults that kill, pause or duplicate processes. */
final class ProcessFaults {
  private static final int TRANSFERS = 10;
  private static final long TWIN_SECONDS_MAX = 30;

  /** Measured from the start of the second process. */
  private static final Duration ONE_ENDS_WITHIN = Duration.ofSeconds(40);

  private ProcessFaults() {}

  static List<Fault> all() {
    return List.of(
        new Fault("kill-leader", Need.NOTHING, (db, random) -> kill(Victims.leader(db, random))),
        new Fault(
            "kill-follower", Need.NOTHING, (db, random) -> kill(Victims.follower(db, random))),
        new Fault("kill-all", Need.NOTHING, (db, _) -> killAll(db)),
        new Fault("restart-all", Need.NOTHING, (db, _) -> endAll(db, Node::terminate)),
        new Fault("lose-quorum", Need.NOTHING, (db, random) -> loseQuorum(db, random, 20)),
        new Fault("lose-quorum-60s", Need.NOTHING, (db, random) -> loseQuorum(db, random, 60)),
        new Fault(
            "pause-leader-2s", Need.NOTHING, (db, random) -> pause(Victims.leader(db, random), 2)),
        new Fault(
            "pause-leader-15s",
            Need.NOTHING,
            (db, random) -> pause(Victims.leader(db, random), 15)),
        new Fault(
            "pause-leader-70s",
            Need.NOTHING,
            (db, random) -> pause(Victims.leader(db, random), 70)),
        new Fault(
            "pause-follower-2s",
            Need.NOTHING,
            (db, random) -> pause(Victims.follower(db, random), 2)),
        new Fault(
            "pause-follower-15s",
            Need.NOTHING,
            (db, random) -> pause(Victims.follower(db, random), 15)),
        new Fault(
            "pause-follower-70s",
            Need.NOTHING,
            (db, random) -> pause(Victims.follower(db, random), 70)),
        new Fault("transfer-leader", Need.NOTHING, ProcessFaults::transferLeader),
        new Fault("rolling-restart", Need.NOTHING, ProcessFaults::rollingRestart),
        new Fault("twin", Need.REJOIN, ProcessFaults::twin),
        new Fault("clone", Need.REJOIN, ProcessFaults::cloneRunning));
  }

  static Injection kill(Node victim) {
    victim.kill();
    return Injection.of(victim, Duration.ofSeconds(2), Injection::nothing);
  }

  /** Startup is CPU-bound, so its bound needs the machine's speed, measured while no node runs. */
  private static Injection killAll(Db db) {
    return endAll(db, Node::kill).withDetail("slowdown", Machine.slowdown());
  }

  private static Injection endAll(Db db, Consumer<Node> end) {
    db.nodes().parallelStream().forEach(end);
    return Injection.of(db.nodes(), Duration.ofMillis(200), Injection::nothing);
  }

  /** Removes the quorum. The remaining nodes issue their reserved values and then report errors. */
  private static Injection loseQuorum(Db db, SplittableRandom random, int seconds) {
    Node survivor = Victims.any(db.nodes(), random);
    db.others(survivor).parallelStream().forEach(Node::kill);
    return Injection.of(db.nodes(), Duration.ofSeconds(seconds), Injection::nothing);
  }

  static Injection pause(Node victim, int seconds) {
    victim.stop();
    return Injection.of(victim, Duration.ofSeconds(seconds), victim::resume);
  }

  private static Injection transferLeader(Db db, SplittableRandom random) {
    for (int i = 0; i < TRANSFERS; i++) {
      String to = Victims.any(db.nodes(), random).name();
      // Occasional rejections and failures do not matter here.
      Victims.any(db.nodes(), random)
          .client()
          .post("/v1/cluster/transfer-leader", "{\"to\":\"%s\"}".formatted(to));
    }
    return Injection.of(List.of(), Duration.ZERO, Injection::nothing);
  }

  /** Restarts the nodes one at a time, waiting for each to serve again. */
  private static Injection rollingRestart(Db db, SplittableRandom random) {
    for (Node node : db.nodes()) {
      node.terminate();
      db.start(node);
      Db.await(Db.PATIENCE, node::isReady);
    }
    return Injection.of(db.nodes(), Duration.ZERO, Injection::nothing);
  }

  /** Starts a second process from a copy of the data taken at the first one's last stop. */
  private static Injection twin(Db db, SplittableRandom random) {
    Node victim = Victims.follower(db, random);
    victim.kill();
    Path copy = copyOf(victim);
    db.start(victim);
    Db.await(Db.PATIENCE, victim::isReady);
    return beside(db, victim, copy);
  }

  /**
   * Starts a second process from a copy taken while the node ran, like a cloned virtual machine.
   */
  private static Injection cloneRunning(Db db, SplittableRandom random) {
    Node victim = Victims.any(db.nodes(), random);
    victim.stop();
    Path copy;
    try {
      copy = copyOf(victim);
    } finally {
      victim.resume();
    }
    return beside(db, victim, copy);
  }

  private static Path copyOf(Node victim) {
    Path copy = victim.beside("-twin");
    try {
      Files.createDirectories(copy);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    victim.copyTo(copy.resolve("data"));
    return copy;
  }

  /** One of the two processes must exit. If the original exits, its disk is now the stale one. */
  private static Injection beside(Db db, Node victim, Path copy) {
    Process twin = victim.startTwin(copy.resolve("data"), db.peers());
    return Injection.ofFiles(
        victim,
        Duration.ZERO,
        () -> {
          boolean oneEnded = Db.await(ONE_ENDS_WITHIN, () -> !twin.isAlive() || !victim.isAlive());
          if (!oneEnded) {
            // Shows whether the copy was stuck or only slow.
            CorruptionFaults.write(
                victim.log().resolveSibling(victim + "-twin-threads.txt"),
                Node.threads(twin).getBytes(StandardCharsets.UTF_8));
          }
          end(twin);
          Node.remove(copy);
          if (!oneEnded) {
            throw new IllegalStateException("both processes of %s kept running".formatted(victim));
          }
        },
        Damage.WITHOUT_CURE);
  }

  private static void end(Process process) {
    process.destroyForcibly();
    try {
      if (!process.waitFor(TWIN_SECONDS_MAX, TimeUnit.SECONDS)) {
        throw new IllegalStateException("the duplicate process does not exit");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
