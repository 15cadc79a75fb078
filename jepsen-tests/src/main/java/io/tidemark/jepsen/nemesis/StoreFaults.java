package io.tidemark.jepsen.nemesis;

import io.tidemark.jepsen.checker.Archived;
import io.tidemark.jepsen.db.Archive;
import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.db.StateFile;
import io.tidemark.jepsen.nemesis.Fault.Injection;
import io.tidemark.jepsen.nemesis.Fault.Need;
import io.tidemark.jepsen.os.StoreProxy.Failure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Faults of the archive's object store, in both modes. Each first enters its mode, so a run also
 * changes the mode under load.
 */
final class StoreFaults {

  private static final Duration LASTS = Duration.ofSeconds(6);

  /** Long enough for the leader to notice an outage, and for a node to retry a reservation. */
  private static final Duration SAMPLE_EVERY = Duration.ofSeconds(3);

  private StoreFaults() {}

  static List<Fault> all() {
    return Stream.of(Archive.ASYNC, Archive.SYNC)
        .flatMap(mode ->
            Stream.of(
                of("down", mode, (db, random) -> outage(db, random, mode, Failure.DOWN)),
                of("silent", mode, (db, random) -> outage(db, random, mode, Failure.SILENT)),
                of("slow", mode, (db, _) -> impair(db, db.nodes(), Failure.SLOW)),
                of(
                    "lost-responses",
                    mode,
                    (db, _) -> impair(db, db.nodes(), Failure.LOST_RESPONSES)),
                of("conflicts", mode, (db, _) -> impair(db, db.nodes(), Failure.CONFLICTS)),
                of("cut-leader", mode, StoreFaults::cutLeader)))
        .toList();
  }

  private static Fault of(String name, String mode, Fault.Injector injector) {
    return new Fault(
        "store-%s-%s".formatted(name, mode),
        Need.ARCHIVE,
        (db, random) -> {
          db.archive().enter(mode);
          return injector.inject(db, random).withDetail(Archived.MODE, mode);
        });
  }

  /** No node reaches the store. In {@code sync}, this measures what they reserve regardless. */
  private static Injection outage(Db db, SplittableRandom random, String mode, Failure failure) {
    Archive archive = db.archive();
    strike(archive, db.nodes(), failure);
    Runnable heal =
        () -> {
          archive.proxy().heal();
          archive.awaitCaughtUp();
        };
    if (mode.equals(Archive.ASYNC)) {
      return Injection.of(db.nodes(), LASTS, heal);
    }
    Node node = Victims.leader(db, random);
    long first = sampleReserved(db, node);
    long second = sampleReserved(db, node);
    long third = sampleReserved(db, node);
    // A new leader may accept entries for a moment. Only a loop reserves in both intervals.
    return Injection.of(db.nodes(), Duration.ZERO, heal)
        .withDetail(Archived.BURNED, Math.min(second - first, third - second));
  }

  /** Counts all reserved values in a node's own snapshot, because the API withholds the marks. */
  private static long sampleReserved(Db db, Node node) {
    // The clients may all be waiting for idempotent requests, which burn nothing.
    if (Db.await(SAMPLE_EVERY, node::serves)) {
      throw new IllegalStateException(node + " reserves values without the store");
    }
    String route = "/v1/cluster/members/%s/snapshot".formatted(node.name());
    Db.require(node + " takes no snapshot", () -> node.client().post(route, "").isOk());
    try {
      Path snapshot = DataFiles.snapshots(node).getLast();
      return StateFile.describe(snapshot, db.masterKeys(), JsonNodeFactory.instance.objectNode())
          .findValues("reserved_total")
          .stream()
          .mapToLong(JsonNode::asLong)
          .sum();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Only the leader can't reach the store, so it has to hand over. */
  private static Injection cutLeader(Db db, SplittableRandom random) {
    return impair(db, List.of(Victims.leader(db, random)), Failure.DOWN);
  }

  /** Injects a failure despite which the archive must advance. */
  private static Injection impair(Db db, List<Node> nodes, Failure failure) {
    Archive archive = db.archive();
    strike(archive, nodes, failure);
    return Injection.of(
        db.nodes(),
        LASTS,
        () -> {
          archive.awaitCaughtUp();
          archive.proxy().heal();
          archive.awaitCaughtUp();
        });
  }

  /** Makes the store fail, and waits until that has affected a request. */
  static void strike(Archive archive, List<Node> nodes, Failure failure) {
    long before = archive.proxy().hits();
    archive.fail(nodes, failure);
    Db.require("no node uses the store", () -> archive.proxy().hits() > before);
  }
}
