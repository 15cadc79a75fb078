package io.tidemark.jepsen.nemesis;

import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.nemesis.Fault.Injection;
import io.tidemark.jepsen.nemesis.Fault.Need;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/**
 * A member's address leads to the wrong node, as after a stale DNS record or a wrong port forward.
 *
 * <p>The leader's side sees the wrong node at the victim's address, and is then cut off from the
 * rest with one vote too few. If the wrong node counted for the victim, both sides would commit.
 * Counting another member twice only makes a difference with five nodes.
 */
final class RoutingFaults {

  private static final Duration CUT = Duration.ofSeconds(12);

  /** Long enough for the leader to reconnect to a silent follower twice. */
  private static final Duration NOTICED_WITHIN = Duration.ofSeconds(15);

  private static final String MISMATCHES = "tidemark_peer_mismatches_total";

  /** What misroutes the connections. */
  private enum Cause {
    DNS,
    FORWARD
  }

  /** Where the victim's address leads. */
  private enum Target {
    MEMBER,
    SELF,
    OTHER_CLUSTER
  }

  private RoutingFaults() {}

  static List<Fault> all() {
    List<Fault> faults = new ArrayList<>();
    for (Cause cause : Cause.values()) {
      for (Target target : Target.values()) {
        faults.add(
            new Fault(
                "%s-to-%s".formatted(cause, target).toLowerCase(Locale.ROOT).replace('_', '-'),
                cause == Cause.DNS ? Need.HOST_NAMES : Need.NOTHING,
                (db, random) -> misroute(db, random, cause, target)));
      }
    }
    return faults;
  }

  private static Injection misroute(Db db, SplittableRandom random, Cause cause, Target target) {
    Node leader = Victims.leader(db, random);
    List<Node> rest = new ArrayList<>(db.others(leader));
    Node victim = rest.remove(random.nextInt(rest.size()));
    List<Node> leaderSide = new ArrayList<>(List.of(leader));
    while (leaderSide.size() < Math.max(db.nodes().size() / 2, target == Target.MEMBER ? 2 : 1)) {
      leaderSide.add(rest.remove(random.nextInt(rest.size())));
    }
    rest.add(victim);

    Runnable stopOtherCluster =
        target == Target.OTHER_CLUSTER ? startNamesake(db, victim) : Injection::nothing;
    double before = mismatches(leader);
    for (Node node : leaderSide) {
      String host =
          switch (target) {
            case MEMBER -> leaderSide.getLast().name();
            case SELF -> node.name();
            case OTHER_CLUSTER -> Db.OUTSIDE_HOST;
          };
      redirect(db, cause, node, victim, host);
    }
    boolean noticed = Db.await(NOTICED_WITHIN, () -> mismatches(leader) > before);
    for (Node node : leaderSide) {
      rest.forEach(other -> db.network().cut(node.name(), other.name()));
    }
    Runnable heal =
        () -> {
          if (cause == Cause.DNS) {
            leaderSide.forEach(node -> node.hostNames().resolve(victim.name(), victim.host()));
          }
          db.network().heal();
          stopOtherCluster.run();
        };
    return Injection.of(db.nodes(), CUT, heal)
        .withDetail("victim", victim.name())
        .withDetail(Injection.STRUCK, noticed);
  }

  private static void redirect(Db db, Cause cause, Node from, Node victim, String host) {
    String address = db.network().addressOf(host);
    switch (cause) {
      case DNS -> {
        from.hostNames().resolve(victim.name(), address);
        db.network().reset(from.name(), victim.name(), Node.RAFT_PORT);
      }
      case FORWARD ->
          db.network().divert(from.name(), victim.name(), Node.RAFT_PORT, address, Node.RAFT_PORT);
    }
  }

  /**
   * Starts a cluster of one node that has the victim's name and certificate; returns an action that
   * stops it.
   */
  private static Runnable startNamesake(Db db, Node victim) {
    Path directory = victim.beside("-namesake");
    Process namesake = victim.startNamesake(Db.OUTSIDE_HOST, directory);
    Runnable stop =
        () -> {
          namesake.destroyForcibly().onExit().join();
          Node.remove(directory);
        };
    if (!Db.await(Db.PATIENCE, db.outsideClient()::isReady)) {
      stop.run();
      throw new IllegalStateException("the other cluster did not come up");
    }
    return stop;
  }

  private static double mismatches(Node node) {
    return node.client()
        .get("/metrics")
        .body()
        .asString()
        .lines()
        .filter(line -> line.startsWith(MISMATCHES))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }
}
