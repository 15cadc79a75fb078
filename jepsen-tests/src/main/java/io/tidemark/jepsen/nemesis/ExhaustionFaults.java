package io.tidemark.jepsen.nemesis;

import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.nemesis.Fault.Injection;
import io.tidemark.jepsen.nemesis.Fault.Need;
import io.tidemark.jepsen.os.ThreadLimit;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/** Faults in which a node runs out of threads or direct memory. It must recover, or exit. */
final class ExhaustionFaults {
  private static final Duration WITHOUT_THREADS = Duration.ofSeconds(5);

  /** The JVM's warning, which it logs even if the error is swallowed. */
  private static final String THREAD_REFUSED = "Failed to start the native thread";

  /** Enough to open the store, but not for the Raft log and the peers' connections. */
  private static final String LITTLE_DIRECT_MEMORY = "-XX:MaxDirectMemorySize=2m";

  private ExhaustionFaults() {}

  static List<Fault> all() {
    return List.of(
        new Fault("no-threads-failover", Need.EXHAUSTION, ExhaustionFaults::failover),
        new Fault("no-threads-hand-over", Need.EXHAUSTION, ExhaustionFaults::handOver),
        new Fault("no-direct-memory", Need.EXHAUSTION, ExhaustionFaults::noDirectMemory));
  }

  /** Kills the leader while a follower can't start threads. */
  private static Injection failover(Db db, SplittableRandom random) {
    Node leader = Victims.leader(db, random);
    Runnable heal = withoutThreads(Victims.any(db.others(leader), random));
    leader.kill();
    return Injection.of(db.nodes(), WITHOUT_THREADS, heal);
  }

  /** Moves leadership to one follower while another can't start threads. */
  private static Injection handOver(Db db, SplittableRandom random) {
    Node leader = Victims.leader(db, random);
    List<Node> followers = db.others(leader);
    Node victim = Victims.any(followers, random);
    Node successor = followers.stream().filter(node -> node != victim).findFirst().orElseThrow();
    Runnable heal = withoutThreads(victim);
    leader.client().post("/v1/cluster/transfer-leader", "{\"to\":\"%s\"}".formatted(successor));
    return Injection.of(victim, WITHOUT_THREADS, heal);
  }

  /** Imposes the limit, and returns the step that lifts it. */
  private static Runnable withoutThreads(Node victim) {
    long logged = victim.log().toFile().length();
    ThreadLimit limit = ThreadLimit.impose(victim.pid());
    return () -> {
      Db.require("the cgroup of " + victim + " can't be removed", limit::tryLift);
      if (logAfter(victim, logged).contains(THREAD_REFUSED)) {
        requireExit(victim, logged, "unable to create native thread");
      }
    };
  }

  private static Injection noDirectMemory(Db db, SplittableRandom random) {
    Node victim = Victims.follower(db, random);
    victim.kill();
    long logged = victim.log().toFile().length();
    victim.setJavaOptions(LITTLE_DIRECT_MEMORY);
    db.start(victim);
    victim.setJavaOptions("");
    return Injection.of(
        victim, Duration.ZERO, () -> requireExit(victim, logged, "direct buffer memory"));
  }

  private static void requireExit(Node victim, long logged, String cause) {
    Db.require("%s lingers after '%s'".formatted(victim, cause), () -> !victim.isAlive());
    if (logAfter(victim, logged)
        .lines()
        .noneMatch(line -> line.contains("fatal error") && line.contains(cause))) {
      throw new IllegalStateException("%s exited without naming '%s'".formatted(victim, cause));
    }
  }

  private static String logAfter(Node node, long bytes) {
    try (InputStream log = Files.newInputStream(node.log())) {
      log.skipNBytes(bytes);
      return new String(log.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
