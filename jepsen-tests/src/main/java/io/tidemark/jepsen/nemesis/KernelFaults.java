package io.tidemark.jepsen.nemesis;

import io.tidemark.jepsen.checker.Observations;
import io.tidemark.jepsen.checker.Sickness;
import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.nemesis.Fault.Injection;
import io.tidemark.jepsen.nemesis.Fault.Need;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Faults in which the kernel leaves a node half working. {@link Sickness} checks them. */
final class KernelFaults {

  /** Long enough for the monitor to read the victim's metrics. */
  private static final Duration BRIEF_MIN = Duration.ofSeconds(6);

  private static final Duration BRIEF_POLL = Duration.ofMillis(500);
  private static final Duration UNTIL_DROPPED = Duration.ofSeconds(10);
  private static final Duration UNTIL_WARM = Duration.ofMinutes(1);
  private static final int PACKET_BYTES_MAX = 1_400;

  /** An import whose entry needs several full packets. */
  private static final String LARGE_IMPORT =
      IntStream.rangeClosed(1, 200)
          .mapToObj(i -> "%d,order-of-last-year-%d\n".formatted(i, i))
          .collect(Collectors.joining("", "id,ref\n", ""));

  @FunctionalInterface
  private interface Cause {
    /** Makes a node sick, and returns the step that heals it. */
    Runnable inject(Db db, Node victim, SplittableRandom random);
  }

  private record Kind(String name, Need need, Cause cause) {

    Stream<Fault> faults() {
      return Stream.of(
          new Fault(name + "-leader", need, (db, random) -> lasting(db, true, random)),
          new Fault(name + "-follower", need, (db, random) -> lasting(db, false, random)),
          new Fault(name + "-leader-brief", need, this::brief));
    }

    private Injection lasting(Db db, boolean leads, SplittableRandom random) {
      Node victim = leads ? Victims.leader(db, random) : Victims.follower(db, random);
      return checked(victim, leads, SickFaults.LASTS, cause.inject(db, victim, random))
          .withDetail(Sickness.NAMED, true);
    }

    /** Requires the finding itself, because the monitor may not see it before the fault ends. */
    private Injection brief(Db db, SplittableRandom random) {
      Node victim = Victims.leader(db, random);
      Runnable heal = cause.inject(db, victim, random);
      return checked(
          victim,
          true,
          BRIEF_MIN,
          () -> {
            try {
              awaitServiceAndFinding(db, victim);
            } finally {
              heal.run();
            }
          });
    }

    private Injection checked(Node victim, boolean leads, Duration lasts, Runnable heal) {
      return Injection.of(victim, lasts, heal)
          .withDetail(Sickness.LEADER_STAYS, !leads)
          .withDetail(Sickness.RESPONDS, need == Need.SICK_ON_VOLUME);
    }
  }

  private KernelFaults() {}

  static List<Fault> all() {
    return Stream.of(
            new Kind("lose-large-packets", Need.SICK, KernelFaults::loseLargePackets),
            new Kind("close-port", Need.SICK, (db, victim, _) -> closePort(db, victim)),
            new Kind("freeze", Need.SICK_ON_VOLUME, (_, victim, _) -> victim.volume().freeze()))
        .flatMap(Kind::faults)
        .toList();
  }

  private static Runnable closePort(Db db, Node victim) {
    db.network().closePort(victim.name(), Node.RAFT_PORT);
    return db.network()::heal;
  }

  private static Runnable loseLargePackets(Db db, Node victim, SplittableRandom random) {
    String path = "/v1/namespaces/large-" + random.nextInt(Integer.MAX_VALUE);
    String rule = "{\"kind\":\"sequence\",\"mode\":\"gapless\"}";
    // Nodes that have just started on few cores can miss the deadlines of their first requests.
    if (!Db.await(UNTIL_WARM, () -> victim.client().put(path, rule, null).isOk())) {
      throw new IllegalStateException(path + " could not be created");
    }
    Node leader = Victims.leader(db, random);
    db.network().loseLarge(victim.name(), PACKET_BYTES_MAX);
    // A sick leader can't commit it, so the request may time out.
    Thread.startVirtualThread(
        () -> leader.client().post(path + "/documents/import-file", LARGE_IMPORT));
    if (!Db.await(UNTIL_DROPPED, db.network()::hasLostLarge)) {
      db.network().heal();
      throw new IllegalStateException("the fault had no effect: no large packet was sent");
    }
    return db.network()::heal;
  }

  private static void awaitServiceAndFinding(Db db, Node victim) {
    long deadline = System.nanoTime() + SickFaults.LASTS.toNanos();
    boolean named = false;
    while (true) {
      named = named || db.others(victim).stream().anyMatch(node -> reports(node, victim));
      if (named && db.serving().stream().allMatch(node -> node == victim || node.serves())) {
        return;
      }
      if (System.nanoTime() > deadline) {
        throw new IllegalStateException(
            (named ? "the healthy nodes don't serve without " : "no finding named ") + victim);
      }
      Db.pause(BRIEF_POLL);
    }
  }

  private static boolean reports(Node observer, Node victim) {
    return Observations.checksByNode(observer.client().get("/v1/cluster/findings").body())
        .containsKey(victim.name());
  }
}
