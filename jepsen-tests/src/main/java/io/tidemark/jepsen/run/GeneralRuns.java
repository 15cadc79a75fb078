package io.tidemark.jepsen.run;

import static io.tidemark.jepsen.run.ReleaseRequirement.atLeast;
import static io.tidemark.jepsen.run.ReleaseRequirement.atMost;
import static io.tidemark.jepsen.run.ReleaseRequirement.reported;
import static io.tidemark.jepsen.run.ReleaseRun.CLIENTS;
import static io.tidemark.jepsen.run.ReleaseRun.DEMAND_KNOWN;
import static io.tidemark.jepsen.run.ReleaseRun.NODES;
import static io.tidemark.jepsen.run.ReleaseRun.RATE;
import static io.tidemark.jepsen.run.ReleaseRun.usual;

import io.tidemark.jepsen.nemesis.Fault;
import io.tidemark.jepsen.nemesis.Faults;
import io.tidemark.jepsen.workload.Workloads;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** The release runs other than the {@link SickRuns}. */
final class GeneralRuns {
  private static final int ISSUERS = 2;
  private static final int HITS_EACH = 36;

  /** Out of 100,000 calls or more. */
  private static final int BEYOND_DEMAND_MAX = 20;

  private GeneralRuns() {}

  static List<ReleaseRun> all() {
    return List.of(
        usual(
            "leader-kill",
            50,
            List.of("kill-leader"),
            atMost("availability", "failed", 0),
            atMost("availability", "failed_beyond_demand", BEYOND_DEMAND_MAX),
            reported("availability", "survivors_p99.9_ms"),
            reported("availability", "survivors_max_ms"),
            atMost("recovery", "without_reservation.kill-leader", 0),
            atMost("recovery", "reservation_p50_ms.kill-leader", 2_000),
            atMost("recovery", "reservation_max_ms.kill-leader", 5_000)),
        usual(
            "follower-kill",
            50,
            List.of("kill-follower"),
            atMost("availability", "failed", 0),
            atMost("availability", "failed_beyond_demand", BEYOND_DEMAND_MAX),
            reported("availability", "survivors_p99.9_ms"),
            reported("availability", "survivors_max_ms")),
        usual(
            "all-kill",
            40,
            List.of("restart-all", "kill-all"),
            reported("recovery", "serving_p50_ms.restart-all"),
            reported("recovery", "serving_p50_ms.kill-all"),
            reported("recovery", "serving_max_ms.kill-all"),
            reported("recovery", "slowdown_max.kill-all"),
            atMost("recovery", "late_starts.kill-all", 0)),
        usual(
            "isolation",
            90,
            List.of("isolate-leader", "isolate-leader-inbound", "isolate-leader-outbound"),
            Stream.of("isolate-leader", "isolate-leader-inbound", "isolate-leader-outbound")
                .flatMap(fault ->
                    Stream.of(
                        atMost("recovery", "serving_max_ms." + fault, 5_000),
                        atLeast("recovery", "hurt_answered." + fault, 1),
                        atLeast("recovery", "hurt_refused." + fault, 1)))
                .toArray(ReleaseRequirement[]::new)),
        usual(
                "revoked-keys",
                4,
                List.of("isolate-follower-90s"),
                atLeast("revoked", "tried_after", 1_000),
                atLeast("recovery", "hurt_refused.isolate-follower-90s", 1))
            .of("keys", NODES),
        // Half of these faults hit the node that the one before had killed.
        usual(
                "stuck-connections",
                40,
                List.of("stuck-follower", "stuck-election"),
                atMost("availability", "failed", 0),
                atMost("availability", "failed_beyond_demand", BEYOND_DEMAND_MAX),
                atMost("recovery", "without_reservation.stuck-election", 0),
                atMost("recovery", "reservation_max_ms.stuck-election", 10_000))
            .withCalm(DEMAND_KNOWN),
        usual(
            "pause-70s",
            6,
            List.of("pause-leader-70s", "pause-follower-70s"),
            atMost("recovery", "serving_max_ms.pause-leader-70s", 15_000),
            atMost("recovery", "serving_max_ms.pause-follower-70s", 15_000)),
        usual(
            "clocks",
            24,
            List.of("clock-ahead", "clock-behind", "clock-strobe", "clock-drift"),
            reported("stamps", "compared"),
            reported("stamps", "furthest_ahead_ms")),
        monotonic(),
        timestamps(),
        crashes(),
        corruption(),
        usual(
            "disk-full",
            10,
            List.of("disk-full"),
            atLeast("exits", "exits.disk-full", 10),
            atMost("exits", "slowest_ms.disk-full", 5_000),
            atMost("availability", "failed", 0),
            atMost("availability", "failed_beyond_demand", BEYOND_DEMAND_MAX)),
        exhaustion(),
        usual("power-cut", 20, List.of("power-cut", "power-cut-all")),
        usual("copies", 10, List.of("twin", "clone")),
        usual("older-voters", 4, List.of("older-voter", "older-voter-new-machine"))
            .of("monotonic", NODES),
        usual("ring", 10, List.of("majorities-ring")).of(Workloads.ALL, 5),
        misrouted(),
        misrouted().withoutTls(),
        usual("members", 12, List.of("kill-leader", "kill-follower", "isolate-leader"))
            .of("membership", NODES),
        usual("backups", 12, List.of("kill-leader", "kill-follower", "isolate-leader"))
            .of("backup-restore", NODES),
        usual("lost-disks", 8, List.of("wipe-two", "restore-backup")).of("unique-ids", NODES),
        usual(
            "snapshots",
            20,
            List.of(
                "behind-purged-log",
                "kill-snapshot-take",
                "kill-snapshot-rename",
                "kill-snapshot-install",
                "kill-install-rename")),
        usual(
                "checkpoints",
                24,
                List.of(
                    "kill-checkpoint",
                    "kill-all-after-checkpoint",
                    "kill-transfer",
                    "kill-transfer-leader",
                    "power-cut-install",
                    "kill-migration"))
            .of("documents", NODES),
        history(),
        usual("survivor", 3, List.of("restore-survivor")).of("documents", NODES),
        usual("holds", 2, List.of("restore-held")).of("holds", NODES),
        archive(),
        archive().encrypted("archive-encrypted", Encryption.FOUNDED, 4),
        withIssuers(),
        usual(
                "issuer-changes",
                9,
                List.of("isolate-issuer-90s", "pause-issuer-70s", "gap-issuer"),
                atLeast("revoked", "tried_after", 1_000),
                atLeast("revoked", "tried_after_hold", 100),
                atLeast("revoked", "used_while_holding", 1))
            .of("changes", NODES, ISSUERS, CLIENTS),
        encryptedMidway(),
        usual("restores", 6, List.of("wipe-two", "restore-backup", "restore-survivor"))
            .of("unique-ids", NODES)
            .encrypted("encrypted-restores", Encryption.FOUNDED, 2),
        mix(),
        mix().withoutTls(),
        mix().encrypted("mix-encrypted", Encryption.FOUNDED, 20),
        mix(15, 12, 20, 1_000_000).encrypted("mix-short", Encryption.FOUNDED, 4));
  }

  /** Every fault of the archive, each followed by one that changes its writer. */
  private static ReleaseRun archive() {
    List<String> between = List.of("kill-leader", "isolate-leader", "pause-leader-2s", "kill-all");
    List<String> faults = new ArrayList<>();
    for (Fault fault : Faults.all()) {
      if (fault.need() == Fault.Need.ARCHIVE) {
        Collections.addAll(faults, fault.name(), between.get(faults.size() / 2 % between.size()));
      }
    }
    return usual(
            "archive", faults.size(), faults, atLeast("archive", "requests_in_async_faults", 1_000))
        .of("archive", NODES);
  }

  /** Faults of issuers, and of the voters that they depend on. */
  private static ReleaseRun withIssuers() {
    List<String> faults =
        List.of(
            "kill-issuer",
            "kill-leader",
            "restart-issuer",
            "isolate-leader",
            "pause-issuer-2s",
            "pause-issuer-15s",
            "kill-all",
            "isolate-issuer",
            "issuer-clock-ahead",
            "rolling-restart",
            "issuer-clock-behind",
            "gap-issuer",
            "behind-purged-log");
    return usual("issuers", 4 * faults.size(), faults, atMost("availability", "failed", 0))
        .of(Workloads.ALL, NODES, ISSUERS, CLIENTS);
  }

  /** A voter that lingers after a hand-over shows only in the next failover. */
  private static ReleaseRun exhaustion() {
    List<String> faults =
        List.of("no-threads-hand-over", "kill-leader", "no-threads-failover", "no-direct-memory");
    return usual(
        "exhaustion",
        faults.size(),
        faults,
        atLeast("exits", "exits.no-threads-failover", 1),
        atLeast("exits", "exits.no-direct-memory", 1),
        atMost("recovery", "without_reservation.kill-leader", 0));
  }

  /** A counter takes seconds to become busy, so the periods between faults are long. */
  private static ReleaseRun monotonic() {
    List<String> faults =
        List.of(
            "kill-leader",
            "pause-leader-2s",
            "isolate-leader",
            "clock-ahead",
            "kill-follower",
            "pause-leader-15s",
            "isolate-leader-inbound",
            "clock-behind",
            "kill-all",
            "clock-strobe",
            "isolate-leader-outbound",
            "clock-drift");
    return usual(
            "monotonic",
            2 * faults.size(),
            faults,
            atLeast("monotonic", "compared", 10_000),
            atLeast("monotonic", "raises", 100),
            atLeast("monotonic", "busy_spells", faults.size()))
        // Bursts of 200 requests a second on a node, which stay busy at a latency of 0.2 s.
        .of("monotonic", NODES, 0, 25)
        .withRate(0.4)
        .withCalm(DEMAND_KNOWN);
  }

  /** Faults that allow a lead come last, so that the others are held to two seconds. */
  private static ReleaseRun timestamps() {
    List<String> faults =
        List.of(
            "kill-leader",
            "pause-leader-2s",
            "isolate-leader",
            "clock-behind",
            "pause-leader-15s",
            "isolate-leader-inbound",
            "kill-all",
            "clock-ahead",
            "clock-strobe",
            "clock-drift",
            "restore-backup",
            "wipe-two");
    return usual(
            "timestamp",
            faults.size(),
            faults,
            atLeast("true-time", "compared_with_right_clocks", 10_000),
            reported("true-time", "ahead_with_right_clocks_ms"),
            reported("true-time", "ahead_ms"),
            reported("true-time", "behind_ms"))
        .of("timestamp", NODES);
  }

  /** Power cuts, crashes during a change of members, and each corruption, on one cluster. */
  private static ReleaseRun crashes() {
    List<String> faults = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      Collections.addAll(faults, "power-cut", "power-cut-all");
    }
    Stream.concat(Stream.of("member-add-crash"), corruption().faults().stream().distinct())
        .forEach(fault -> Collections.addAll(faults, fault, fault));
    return usual("crashes", faults.size(), faults).withRate(3);
  }

  private static ReleaseRun misrouted() {
    List<String> faults =
        List.of(
            "dns-to-member",
            "dns-to-self",
            "dns-to-other-cluster",
            "forward-to-member",
            "forward-to-self",
            "forward-to-other-cluster");
    return usual("misrouted", 2 * faults.size(), faults).of(Workloads.ALL, 5);
  }

  /** Demands fewer hits than it has faults, because these two miss while the cluster is clear. */
  private static ReleaseRun encryptedMidway() {
    List<String> faults = List.of("kill-all", "kill-key-change", "power-cut-all", "tamper-log");
    return new ReleaseRun(
            "midway",
            Workloads.ALL,
            NODES,
            0,
            true,
            Encryption.OFF,
            faults,
            8 * faults.size(),
            TestPlan.USUAL_CALM,
            90,
            CLIENTS,
            RATE,
            List.of(
                atLeast("recovery", "faults.kill-key-change", 5),
                atLeast("recovery", "faults.tamper-log", 5)))
        .encrypted("encryption", Encryption.MIDWAY, 4);
  }

  private static ReleaseRun history() {
    List<String> faults = new ArrayList<>();
    for (String change : List.of("flip", "truncate", "delete")) {
      for (String file : List.of("sst", "live-sst", "manifest", "rocksdb-manifest")) {
        faults.add(change + "-" + file);
      }
    }
    return usual("history", 4 * faults.size(), faults).of("documents", NODES);
  }

  private static ReleaseRun corruption() {
    List<String> faults = new ArrayList<>();
    for (String log : List.of("flip-log", "truncate-log", "tear-log")) {
      faults.addAll(
          List.of(
              log,
              "flip-raft-meta",
              "flip-configuration",
              log.replace("log", "snapshot"),
              "flip-identity",
              log.equals("truncate-log") ? "truncate-store" : "flip-store"));
    }
    List<ReleaseRequirement> demands = new ArrayList<>();
    List<String> types =
        List.of("log", "raft-meta", "configuration", "snapshot", "identity", "store");
    for (String type : types) {
      demands.add(atLeast("corruption", "hits." + type, 30));
      demands.add(reported("corruption", "noticed." + type));
    }
    return new ReleaseRun(
        "corruption",
        Workloads.ALL,
        NODES,
        0,
        true,
        Encryption.OFF,
        faults,
        HITS_EACH * types.size(),
        TestPlan.USUAL_CALM,
        120,
        CLIENTS,
        RATE,
        demands);
  }

  private static ReleaseRun mix() {
    return mix(70, 18, 100, 50_000_000);
  }

  private static ReleaseRun mix(int minutes, double rate, int faultsMin, int idsMin) {
    return new ReleaseRun(
        "mix",
        Workloads.ALL,
        NODES,
        0,
        true,
        Encryption.OFF,
        List.of("mix"),
        Integer.MAX_VALUE,
        TestPlan.USUAL_CALM,
        minutes,
        CLIENTS,
        rate,
        List.of(
            atLeast("availability", "faults", faultsMin),
            atLeast("unique", "ids", idsMin),
            reported("availability", "failed"),
            reported("availability", "failed_beyond_demand"),
            reported("availability", "unhurt_p99.9_ms")));
  }
}
