package io.tidemark.jepsen.nemesis;

import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.nemesis.Fault.Injection;
import io.tidemark.jepsen.nemesis.Fault.Need;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import tools.jackson.databind.JsonNode;

/** Faults of an encrypted cluster. */
final class EncryptionFaults {
  private static final Duration UNTIL_CHANGE = Duration.ofSeconds(20);
  private static final Duration POLL = Duration.ofMillis(100);

  private EncryptionFaults() {}

  static List<Fault> all() {
    return List.of(
        new Fault("tamper-log", Need.ENCRYPTION, EncryptionFaults::tamper),
        new Fault("kill-key-change", Need.ENCRYPTION, EncryptionFaults::killDuringChange));
  }

  /**
   * Modifies an entry that a node must replay. The others have no quorum without that node, or they
   * would soon send it a snapshot that replaces the entry.
   */
  private static Injection tamper(Db db, SplittableRandom random) {
    Node leader = Victims.leader(db, random);
    List<Node> followers = db.others(leader);
    Node victim = followers.isEmpty() ? leader : Victims.any(followers, random);
    followers.stream()
        .filter(node -> node != victim)
        .limit(db.nodes().size() / 2)
        .forEach(Node::kill);
    victim.kill();
    Path log = DataFiles.logDirectory(victim);
    OptionalLong entry = LogTampering.firstEncrypted(log, DataFiles.snapshotIndex(victim));
    if (entry.isEmpty()) {
      return Injection.of(db.nodes(), Duration.ZERO, Injection::nothing)
          .withDetail(Injection.STRUCK, false);
    }
    long index = entry.getAsLong();
    int bit = random.nextInt(Integer.MAX_VALUE);
    Runnable flip =
        () -> {
          LogTampering.flip(log, index, bit);
          victim.assumeFsynced();
        };
    flip.run();
    db.start(victim);
    Db.await(Db.PATIENCE, () -> !victim.isAlive() || victim.isReady());
    if (victim.isAlive()) {
      throw new IllegalStateException(
          "%s did not halt at the modified entry %d".formatted(victim, index));
    }
    return Injection.of(db.nodes(), Duration.ZERO, flip)
        .withDetail("victim", victim)
        .withDetail("index", index);
  }

  /** Kills a node as soon as the status shows that it is working on a key change. */
  private static Injection killDuringChange(Db db, SplittableRandom random) {
    Node victim = Victims.any(db.nodes(), random);
    long deadline = System.nanoTime() + UNTIL_CHANGE.toNanos();
    String step = pendingStep(victim);
    while (step.isEmpty() && System.nanoTime() < deadline) {
      Db.pause(POLL);
      step = pendingStep(victim);
    }
    victim.kill();
    return Injection.of(victim, Duration.ZERO, Injection::nothing)
        .withDetail(Injection.STRUCK, !step.isEmpty())
        .withDetail("step", step);
  }

  private static String pendingStep(Node node) {
    for (JsonNode member : node.client().get(Db.ENCRYPTION).body().path("nodes")) {
      if (member.path("name").asString().equals(node.name())) {
        return member.path("pending").asString("");
      }
    }
    return "";
  }
}
