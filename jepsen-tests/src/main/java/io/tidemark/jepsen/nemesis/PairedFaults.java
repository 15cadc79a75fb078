package io.tidemark.jepsen.nemesis;

import io.tidemark.jepsen.checker.Archived;
import io.tidemark.jepsen.checker.Sickness;
import io.tidemark.jepsen.db.Archive;
import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.nemesis.Fault.Injection;
import io.tidemark.jepsen.nemesis.Fault.Need;
import io.tidemark.jepsen.os.DiskStalls.Call;
import io.tidemark.jepsen.os.StoreProxy.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/** Two conditions at once that limit who can lead. {@link Sickness} checks the outcome. */
final class PairedFaults {

  /** Longer than the default election timeout, but short enough for a request. */
  private static final Duration LATE_FSYNC = Duration.ofMillis(1_300);

  /** Long enough to see whether leadership stays where it has moved. */
  private static final Duration LASTS = Duration.ofSeconds(45);

  private PairedFaults() {}

  static List<Fault> all() {
    return List.of(
        new Fault("late-voter", Need.SICK, PairedFaults::lateVoter),
        new Fault("drained-sole-writer", Need.SICK_WITH_ARCHIVE, PairedFaults::drainedSoleWriter));
  }

  /** Only a bare majority runs, one of its followers is slow, and its leader restarts. */
  private static Injection lateVoter(Db db, SplittableRandom random) {
    Node leader = Victims.leader(db, random);
    Node slow = Victims.any(db.others(leader), random);
    db.others(leader).stream()
        .filter(node -> !node.equals(slow))
        .limit((db.nodes().size() - 1) / 2)
        .forEach(Node::terminate);
    slow.stalls().delay(Set.of(Call.FSYNC), SickFaults.filesOf(slow), LATE_FSYNC);
    Db.require(slow + " fsyncs nothing", slow.stalls()::hasStruck);
    leader.kill();
    db.start(leader);
    Db.require(leader + " does not start", () -> leader.client().get("/health/liveness").isOk());
    return Injection.of(db.nodes(), LASTS, slow.stalls()::heal)
        .withDetail(Sickness.LEADER_STAYS, false)
        .withDetail(Sickness.STOPS, true)
        .withDetail(Sickness.SERVES_REFS, leader.name())
        .withDetail(Sickness.CULPRIT, slow.name())
        .withDetail(Sickness.NAMED, true)
        .withDetail(Sickness.CHECK, "progress");
  }

  /** In {@code sync}, only a drained voter reaches the archive's store. */
  private static Injection drainedSoleWriter(Db db, SplittableRandom random) {
    Archive archive = db.archive();
    archive.enter(Archive.SYNC);
    Node writer = Victims.follower(db, random);
    operate(writer, "drain");
    StoreFaults.strike(archive, db.others(writer), Failure.DOWN);
    Runnable heal =
        () -> {
          archive.proxy().heal();
          operate(writer, "undrain");
          archive.awaitCaughtUp();
        };
    return Injection.of(writer, LASTS, heal)
        .withDetail(Archived.MODE, Archive.SYNC)
        .withDetail(Sickness.LEADER_STAYS, false)
        .withDetail(Sickness.STOPS, true)
        .withDetail(Sickness.NAMED, true)
        .withDetail(Sickness.LEADS, writer.name());
  }

  private static void operate(Node node, String action) {
    String route = "/v1/cluster/members/%s/%s".formatted(node.name(), action);
    Db.require(
        "could not %s %s".formatted(action, node), () -> node.client().post(route, "{}").isOk());
  }
}
