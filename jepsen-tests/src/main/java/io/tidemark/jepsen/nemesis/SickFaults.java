package io.tidemark.jepsen.nemesis;

import io.tidemark.jepsen.checker.Bounded;
import io.tidemark.jepsen.checker.Sickness;
import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.nemesis.Fault.Injection;
import io.tidemark.jepsen.nemesis.Fault.Need;
import io.tidemark.jepsen.os.DiskStalls;
import io.tidemark.jepsen.os.DiskStalls.Call;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import tools.jackson.databind.JsonNode;

/**
 * Faults that leave a node half working: a slow or hung disk, a lossy link, or overload. Their
 * details state what {@link Sickness} requires.
 */
final class SickFaults {
  static final Duration LASTS = Duration.ofSeconds(25);

  /** The finding takes 15 s, and the first write that hangs may not be a snapshot's. */
  private static final Duration BEYOND_SNAPSHOT_WAIT = Duration.ofSeconds(40);

  /** Longer than a node issues IDs from memory without progress. */
  private static final Duration BEYOND_HOLD = Duration.ofSeconds(90);

  /** Longer than any leader waits before its first hand-over to the preferred zone. */
  private static final Duration BEYOND_ZONE_WAIT = Duration.ofMinutes(11);

  /** Lets the monitor see a transfer of leadership before the fault begins. */
  private static final Duration SETTLE = Duration.ofSeconds(5);

  private static final Duration UNTIL_STRUCK = Duration.ofSeconds(30);
  private static final Duration SLOW = Duration.ofMillis(800);

  /** Applying one entry can take many reads, so {@link #SLOW} would amount to a hang. */
  private static final Duration SLOW_WITH_READS = Duration.ofMillis(50);

  private static final int LOSS_PERCENT = 30;

  /** More than the 4,096 entries that the log's write queue holds. */
  private static final int FLOOD_ENTRIES = 5_000;

  private static final int FLOOD_CLIENTS_PER_NODE = 4;
  private static final int OVERLOAD_CLIENTS_PER_NODE = 128;
  private static final Duration FLOOD_PAUSE = Duration.ofSeconds(1);
  private static final Duration FLOOD_MAX = Duration.ofMinutes(3);

  private static final String EVERYTHING = "?(/*)";

  /** Without the vote: a node that can't store it accepts no entries, so its queue stays empty. */
  private static final String LOG = "/raft/*/log_*";

  private static final String SNAPSHOTS = "/replica/@(snapshots|checkpoints|incoming|outgoing)*";
  private static final String HISTORY = "/replica/live/*history*";

  private static final Target FSYNC = new Target("fsync", EVERYTHING, Set.of(Call.FSYNC));
  private static final Target LOG_FSYNC = new Target("log-fsync", LOG, Set.of(Call.FSYNC));
  private static final List<Target> TARGETS =
      List.of(
          FSYNC,
          LOG_FSYNC,
          new Target("log-write", LOG, Set.of(Call.WRITE)),
          new Target("snapshot-write", SNAPSHOTS, Set.of(Call.WRITE, Call.FSYNC)),
          new Target("history-write", HISTORY, Set.of(Call.WRITE, Call.FSYNC)),
          new Target("read", EVERYTHING, Set.of(Call.READ)),
          new Target("disk", EVERYTHING, Set.of(Call.values())));

  /** The calls to delay, and a pattern for their files within the data directory. */
  private record Target(String name, String paths, Set<Call> calls) {

    boolean delaysAppends() {
      return (paths.equals(LOG) || paths.equals(EVERYTHING)) && !calls.equals(Set.of(Call.READ));
    }

    /** A snapshot also flushes the history. */
    boolean delaysOnlySnapshots() {
      return paths.equals(SNAPSHOTS) || paths.equals(HISTORY);
    }
  }

  private enum Role {
    LEADER,
    FOLLOWER,
    ALL,
    /** The leader, which is the only voter in the preferred zone. */
    PREFERRED;

    List<Node> choose(Db db, SplittableRandom random) {
      return switch (this) {
        case LEADER -> List.of(Victims.leader(db, random));
        case FOLLOWER -> List.of(Victims.follower(db, random));
        case ALL -> db.nodes();
        case PREFERRED -> {
          NetworkFaults.makeLeader(db, db.nodes().getFirst());
          Db.pause(SETTLE);
          yield List.of(db.nodes().getFirst());
        }
      };
    }
  }

  private record Stall(Target target, Duration delay, Role role) {

    static Stall hang(Target target, Role role) {
      return new Stall(target, DiskStalls.HANG, role);
    }

    static Stall slow(Target target, Role role) {
      return new Stall(target, target.calls().contains(Call.READ) ? SLOW_WITH_READS : SLOW, role);
    }

    boolean hangs() {
      return delay.equals(DiskStalls.HANG);
    }

    /** Excludes a stall of all nodes, because they begin their snapshots at different times. */
    boolean hangsOneSnapshot() {
      return hangs() && target.paths().equals(SNAPSHOTS) && role != Role.ALL;
    }

    String name() {
      return String.join(
          "-", hangs() ? "hang" : "slow", target.name(), role.name().toLowerCase(Locale.ROOT));
    }

    Fault lasting(String suffix, Duration lasts) {
      return new Fault(
          name() + suffix,
          role == Role.PREFERRED ? Need.SICK_IN_ZONE : Need.SICK,
          (db, random) -> inject(role.choose(db, random), lasts, Injection::nothing));
    }

    Fault withFullQueue() {
      return new Fault(
          name() + "-full-queue",
          Need.SICK_WITH_LONG_LOG,
          (db, random) -> {
            List<Node> victims = role.choose(db, random);
            return inject(
                victims,
                Duration.ZERO,
                () -> {
                  flood(db.others(victims.getFirst()));
                  Db.pause(LASTS);
                });
          });
    }

    Injection inject(List<Node> victims, Duration lasts, Runnable beforeHealing) {
      for (Node node : victims) {
        node.stalls().delay(target.calls(), filesOf(node, target.paths()), delay);
      }
      boolean struck =
          Db.await(
              UNTIL_STRUCK, () -> victims.stream().anyMatch(node -> node.stalls().hasStruck()));
      Runnable heal =
          () -> {
            try {
              beforeHealing.run();
            } finally {
              victims.forEach(node -> node.stalls().heal());
            }
          };
      boolean leads = role == Role.LEADER || role == Role.PREFERRED;
      boolean hungLog = target.delaysAppends() && hangs();
      boolean slowLeader = target.delaysAppends() && delay.equals(SLOW) && leads;
      return Injection.of(victims, struck ? lasts : Duration.ZERO, heal)
          .withDetail(Injection.STRUCK, struck)
          // Only the log stalls on all nodes at the same moment.
          .withDetail(
              Sickness.LEADER_STAYS,
              role == Role.FOLLOWER || (role == Role.ALL && target.delaysAppends()))
          .withDetail(
              Sickness.NAMED, (hungLog && role != Role.ALL) || slowLeader || hangsOneSnapshot())
          .withDetail(Sickness.CHECK, hangsOneSnapshot() ? "progress" : "")
          .withDetail(Sickness.SPEEDS_UP, slowLeader)
          .withDetail(Bounded.STALLS_SNAPSHOT, target.delaysOnlySnapshots());
    }
  }

  private SickFaults() {}

  static List<Fault> all() {
    List<Fault> faults = new ArrayList<>();
    for (Target target : TARGETS) {
      for (Role role : List.of(Role.LEADER, Role.FOLLOWER, Role.ALL)) {
        Stall hang = Stall.hang(target, role);
        faults.add(hang.lasting("", hang.hangsOneSnapshot() ? BEYOND_SNAPSHOT_WAIT : LASTS));
        faults.add(Stall.slow(target, role).lasting("", LASTS));
      }
    }
    for (Role role : List.of(Role.LEADER, Role.FOLLOWER)) {
      faults.add(Stall.hang(FSYNC, role).lasting("-90s", BEYOND_HOLD));
      faults.add(Stall.hang(LOG_FSYNC, role).withFullQueue());
    }
    for (Stall stall :
        List.of(Stall.hang(FSYNC, Role.PREFERRED), Stall.slow(FSYNC, Role.PREFERRED))) {
      faults.add(stall.lasting("-90s", BEYOND_HOLD));
      faults.add(stall.lasting("-11m", BEYOND_ZONE_WAIT));
    }
    faults.add(new Fault("packet-loss-leader", Need.SICK, SickFaults::losePackets));
    faults.add(new Fault("overload", Need.SICK, (db, _) -> overload(db.serving())));
    return faults;
  }

  /** Returns the pattern for all of a node's files. */
  static String filesOf(Node node) {
    return filesOf(node, EVERYTHING);
  }

  private static String filesOf(Node node, String paths) {
    return "*/%s/%s%s".formatted(node.name(), node.dataDir().getFileName(), paths);
  }

  private static Injection losePackets(Db db, SplittableRandom random) {
    Node leader = Victims.leader(db, random);
    db.network().lose(leader.name(), LOSS_PERCENT);
    return Injection.of(leader, LASTS, db.network()::heal)
        .withDetail(Sickness.LEADER_STAYS, false)
        .withDetail(Sickness.NAMED, true);
  }

  private static Injection overload(List<Node> nodes) {
    return Injection.of(nodes, LASTS, startClients(nodes, OVERLOAD_CLIENTS_PER_NODE)::close);
  }

  /** Starts clients that send requests which need a quorum, until the result is closed. */
  private static ExecutorService startClients(List<Node> nodes, int perNode) {
    String request = "{\"namespace\":\"%s\"}".formatted(Node.PROBE);
    ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
    for (int i = 0; i < perNode * nodes.size(); i++) {
      Node node = nodes.get(i % nodes.size());
      clients.execute(() -> {
        while (!clients.isShutdown()) {
          if (!node.client().post("/generate", request).isOk()) {
            Db.pause(FLOOD_PAUSE);
          }
        }
      });
    }
    return clients;
  }

  /** Commits {@link #FLOOD_ENTRIES} entries through these nodes. */
  private static void flood(List<Node> healthy) {
    Node observer = healthy.getFirst();
    long goal = commitIndex(observer) + FLOOD_ENTRIES;
    try (var _ = startClients(healthy, FLOOD_CLIENTS_PER_NODE)) {
      long deadline = System.nanoTime() + FLOOD_MAX.toNanos();
      while (commitIndex(observer) < goal) {
        if (System.nanoTime() > deadline) {
          throw new IllegalStateException("the healthy nodes did not commit entry " + goal);
        }
        Db.pause(FLOOD_PAUSE);
      }
    }
  }

  private static long commitIndex(Node node) {
    return node
        .client()
        .get("/v1/cluster?consistency=local")
        .body()
        .findValues("commit_index")
        .stream()
        .mapToLong(JsonNode::asLong)
        .max()
        .orElseThrow(() -> new IllegalStateException(node + " reports no commit index"));
  }
}
