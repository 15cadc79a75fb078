package io.tidemark.jepsen.run;

import static io.tidemark.jepsen.run.ReleaseRequirement.atMost;

import io.tidemark.jepsen.nemesis.Fault;
import io.tidemark.jepsen.nemesis.Faults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The release runs with half working nodes, and those in which no leader may count as sick. */
final class SickRuns {
  private static final String CHECKER = "sickness";
  private static final int WITHOUT_REFS_MILLIS_MAX = 5_000;
  private static final int SICK_NETWORK_MILLIS_MAX = 15_000;
  private static final int SLOW_MILLIS_MAX = 15_000;

  /** A leader whose log works gives way only after it has applied nothing for about 5 s. */
  private static final int STUCK_APPLYING_MILLIS_MAX = 5_000 + WITHOUT_REFS_MILLIS_MAX;

  private static final String KERNEL_FAULTS =
      "(lose-large-packets|close-port|freeze)-(leader|follower)";

  private static final String ABANDONED_REQUESTS = "abandoned-(lists|batches)";

  private SickRuns() {}

  /** No run has two slow leaders, because a node hands over only once in five minutes. */
  static List<ReleaseRun> all() {
    List<ReleaseRun> runs = new ArrayList<>();
    for (String target :
        List.of(
            "fsync", "log-fsync", "log-write", "snapshot-write", "history-write", "read", "disk")) {
      runs.add(of(target, "(hang|slow)-%s-(leader|follower|all)".formatted(target)));
    }
    // These two repeat the leaders' faults on few clusters, for the minimum. The network's come
    // last, because a node that gave way for its network is no successor for ten minutes.
    runs.add(of("leader-log", "((hang|slow)-fsync|lose-large-packets|close-port)-leader"));
    runs.add(of("leader-reads", "((hang|slow)-read|packet-loss)-leader"));
    runs.add(of("90s", ".*-(leader|follower)-90s"));
    runs.add(of("full-queue", ".*-full-queue"));
    runs.add(of("zone", ".*-preferred-90s"));
    runs.add(of("link", "packet-loss-leader"));
    runs.add(of("kernel", KERNEL_FAULTS));
    runs.add(of("kernel", KERNEL_FAULTS).withoutTls());
    // The full workload on more than three nodes would saturate two cores.
    runs.add(of("kernel-five", KERNEL_FAULTS).of("refs", 5, 0, 1));
    runs.add(of("kernel-issuer", KERNEL_FAULTS).of("refs", 3, 1, 1));
    runs.add(of("late-voter", "late-voter").of("refs", 3, 0, 1));
    runs.add(of("sole-writer", "drained-sole-writer").of("receipts", 3, 0, 1));
    runs.add(of("abandoned", ABANDONED_REQUESTS).of("refs", 3, 0, 1));
    runs.add(steady("load", "refs", "overload", "slow-link-leader", "slow-link-follower"));
    runs.add(
        steady(
            "archive",
            "receipts",
            "store-down-async",
            "store-silent-async",
            "store-down-sync",
            "store-silent-sync"));
    ReleaseRun rotation = steady("rotation", "refs", "overload").withCalm(Duration.ofMinutes(1));
    runs.add(rotation.encrypted(rotation.name(), Encryption.FOUNDED, 2));
    return runs;
  }

  /** A run that must keep its first leader. */
  private static ReleaseRun steady(String name, String workload, String... faults) {
    return ReleaseRun.usual(
            "sick-steady-" + name, faults.length, List.of(faults), atMost(CHECKER, "new_terms", 0))
        .of(workload, 3, 0, 2);
  }

  private static ReleaseRun of(String name, String faultPattern) {
    List<String> faults =
        Faults.all().stream()
            .filter(fault -> fault.need().sickens())
            .map(Fault::name)
            .filter(fault -> fault.matches(faultPattern))
            .toList();
    ReleaseRequirement[] demands =
        faults.stream()
            .flatMap(fault -> demands(fault).stream())
            .toArray(ReleaseRequirement[]::new);
    return ReleaseRun.usual("sick-" + name, faults.size(), faults, demands)
        .withCalm(ReleaseRun.DEMAND_KNOWN);
  }

  private static List<ReleaseRequirement> demands(String fault) {
    List<ReleaseRequirement> demands = new ArrayList<>();
    demands.add(atMost(CHECKER, "elections." + fault, 1));
    if (fault.matches("(hang|slow)-.*") && !fault.endsWith("-all")) {
      boolean logWorks =
          fault.matches(".*-(snapshot-write|history-write|read)-leader|slow-disk-leader");
      demands.add(
          atMost(
              CHECKER,
              "without_refs_ms." + fault,
              logWorks ? STUCK_APPLYING_MILLIS_MAX : WITHOUT_REFS_MILLIS_MAX));
    }
    if (fault.matches(KERNEL_FAULTS)) {
      int millis = fault.startsWith("freeze") ? WITHOUT_REFS_MILLIS_MAX : SICK_NETWORK_MILLIS_MAX;
      demands.add(atMost(CHECKER, "without_refs_ms." + fault, millis));
    }
    if (fault.matches(ABANDONED_REQUESTS)) {
      demands.add(atMost(CHECKER, "without_refs_ms." + fault, WITHOUT_REFS_MILLIS_MAX));
    }
    if (fault.matches("slow-(fsync|log-.*)-(leader|preferred.*)")) {
      demands.add(atMost(CHECKER, "slow_ms." + fault, SLOW_MILLIS_MAX));
    }
    return demands;
  }
}
