package io.tidemark.jepsen.run;

import io.tidemark.jepsen.checker.Verdict;
import io.tidemark.jepsen.nemesis.Fault;
import io.tidemark.jepsen.nemesis.Faults;
import io.tidemark.jepsen.os.Machine;
import io.tidemark.jepsen.os.ThreadLimit;
import io.tidemark.jepsen.report.Report;
import io.tidemark.jepsen.workload.Workloads;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code test}: one workload, some faults. */
@Command(
    name = "test",
    mixinStandardHelpOptions = true,
    description = {
      "Run one workload while injecting faults, and check the history.",
      "Exit code 0: the run is valid; 1: a checker reports invalid or unknown."
    },
    footer = {
      "",
      "Examples:",
      "  tidemark-jepsen test --workload monotonic --faults isolate-leader --time 60",
      "  tidemark-jepsen test --workload all --faults mix --time 3600 --seed 42"
    })
public final class TestCommand implements Callable<Integer> {
  @Option(
      names = "--workload",
      defaultValue = "all",
      paramLabel = "NAME",
      description =
          "unique-ids, monotonic, namespaces, ranges, keys, documents, leases, all (of these),"
              + " refs, timestamp, holds, changes, membership, backup-restore, orders, receipts or"
              + " archive (default: ${DEFAULT-VALUE}).")
  private String workload = "all";

  @Option(
      names = "--faults",
      split = ",",
      defaultValue = "mix",
      paramLabel = "NAME",
      description =
          "Faults to pick from; 'mix' for all that apply, except those of sick nodes and older"
              + " voters; or 'none'.")
  private List<String> faults = List.of();

  @Option(names = "--in-order", description = "Inject the faults in order instead of randomly.")
  private boolean inOrder;

  @Option(
      names = "--faults-min",
      paramLabel = "N",
      description = "Continue until this many faults, even if the time is up.")
  private int faultsMin;

  @Option(
      names = "--faults-max",
      defaultValue = "1000000",
      paramLabel = "N",
      description = "End after this many faults.")
  private int faultsMax;

  @Option(
      names = "--calm",
      defaultValue = "2",
      paramLabel = "SECONDS",
      description =
          "Minimum quiet period before each fault; up to 3 s are added at random"
              + " (default: ${DEFAULT-VALUE}).")
  private long calm;

  @Option(
      names = "--time",
      defaultValue = "60",
      paramLabel = "SECONDS",
      description = "Start no fault after this time (default: ${DEFAULT-VALUE}).")
  private long seconds;

  @Option(
      names = "--nodes",
      defaultValue = "3",
      paramLabel = "N",
      description = "3 or 5 (default: ${DEFAULT-VALUE}).")
  private int nodes;

  @Option(
      names = "--issuers",
      defaultValue = "0",
      paramLabel = "N",
      description =
          "Issuer nodes, which get as many clients as a voter (default: ${DEFAULT-VALUE}).")
  private int issuers;

  @Option(
      names = "--no-peer-tls",
      description = "Let nodes talk to one another in clear text, as they do by default.")
  private boolean noPeerTls;

  @Option(
      names = "--encryption",
      arity = "0..1",
      defaultValue = "off",
      fallbackValue = "founded",
      paramLabel = "WHEN",
      description =
          "Encrypt the cluster, and rotate its keys during the faults: 'founded' (if no value is"
              + " given) from the start, or 'midway' under load.")
  private Encryption encryption = Encryption.OFF;

  @Option(
      names = "--clients",
      defaultValue = "4",
      paramLabel = "N",
      description = "Clients per node (default: ${DEFAULT-VALUE}).")
  private int clients;

  @Option(
      names = "--rate",
      defaultValue = "10",
      paramLabel = "HZ",
      description = "Calls per second of each client (default: ${DEFAULT-VALUE}).")
  private double rate;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Seed printed by an earlier run, to repeat its random choices.")
  private @Nullable Long seed;

  @Mixin private Distribution distribution = new Distribution();
  @Mixin private Store store = new Store();

  @Override
  public Integer call() throws IOException {
    List<String> missing = distribution.missing();
    if (!missing.isEmpty()) {
      missing.forEach(what -> System.err.println("missing: " + what));
      return 2;
    }
    long chosenSeed = seed == null ? System.nanoTime() : seed;
    TestPlan plan =
        new TestPlan(
            workload,
            faults(faults, workload, nodes, issuers, encryption),
            inOrder,
            faultsMin,
            faultsMax,
            Duration.ofSeconds(calm),
            Duration.ofSeconds(seconds),
            nodes,
            issuers,
            !noPeerTls,
            encryption,
            clients,
            rate,
            chosenSeed,
            distribution.directory(),
            null);
    Path directory = store.newRun(workload + "-" + plan.faultsText());
    System.out.printf(
        "%s, %s, seed %d, in %s%n", workload, plan.faultsText(), chosenSeed, directory);
    List<Verdict> verdicts = TestRun.run(plan, directory);
    verdicts.forEach(TestCommand::print);
    Report.write(store.directory(), directory);
    System.out.println(conclusion(verdicts, plan));
    return verdicts.stream().allMatch(Verdict::isValid) ? 0 : 1;
  }

  private static String conclusion(List<Verdict> verdicts, TestPlan plan) {
    if (verdicts.stream().allMatch(Verdict::isValid)) {
      return "Everything looks good!";
    }
    boolean invalid = verdicts.stream().anyMatch(v -> v.validity() == Verdict.Validity.INVALID);
    return "%s To repeat this run:%n  ./tidemark-jepsen test %s"
        .formatted(invalid ? "Analysis invalid!" : "The result is unknown.", plan.options());
  }

  /**
   * Returns the named faults, or all that the workload supports at this cluster size.
   *
   * @throws IllegalArgumentException if there is no such fault, or it would do nothing here
   */
  static List<Fault> faults(
      List<String> names, String workload, int nodes, int issuers, Encryption encryption) {
    // A rotation would lock out the workload's joining node, which has read the former key.
    if (encryption != Encryption.OFF && Workloads.of(workload).spares() > 0) {
      throw new IllegalArgumentException(
          "the workload %s is incompatible with --encryption; use the fault member-add-remove"
              .formatted(workload));
    }
    if (names.equals(List.of("none"))) {
      return List.of();
    }
    if (names.equals(List.of("mix"))) {
      // The faults of sick nodes and rollbacks are so long that they would crowd out the others.
      return Faults.all().stream()
          .filter(fault -> !fault.need().sickens() && fault.need() != Fault.Need.ROLLBACK)
          // A seed must choose the same faults on a machine without cgroup v1.
          .filter(fault -> fault.need() != Fault.Need.EXHAUSTION)
          .filter(fault -> obstacle(fault, workload, nodes, issuers, encryption).isEmpty())
          .toList();
    }
    List<Fault> named = names.stream().map(Faults::of).toList();
    List<Fault.Need> needs = named.stream().map(Fault::need).toList();
    if (needs.contains(Fault.Need.DISKS) && needs.contains(Fault.Need.SICK_ON_VOLUME)) {
      throw new IllegalArgumentException("full and frozen disks need separate runs");
    }
    for (Fault fault : named) {
      obstacle(fault, workload, nodes, issuers, encryption)
          .ifPresent(why -> {
            throw new IllegalArgumentException("%s %s".formatted(fault.name(), why));
          });
    }
    return named;
  }

  /** Returns why a fault cannot be injected or would cause a false verdict, if either is so. */
  private static Optional<String> obstacle(
      Fault fault, String workload, int nodes, int issuers, Encryption encryption) {
    if (fault.need() == Fault.Need.ENCRYPTION && encryption == Encryption.OFF) {
      return Optional.of("requires --encryption");
    }
    if (fault.need() == Fault.Need.NO_ENCRYPTION && encryption != Encryption.OFF) {
      return Optional.of("is incompatible with --encryption");
    }
    if (fault.need().hitsIssuers() && issuers == 0) {
      return Optional.of("requires an issuer: --issuers 1");
    }
    boolean archives = Workloads.of(workload).archives();
    if (fault.need().archives() && !archives) {
      return Optional.of("requires the workload archive or receipts");
    }
    if (fault.need() == Fault.Need.CLOCKS && archives) {
      return Optional.of("would make the object store refuse the node's signatures");
    }
    if ((fault.need().restores() || fault.need().archives()) && issuers > 0) {
      return Optional.of("is incompatible with --issuers");
    }
    if (nodes == 1
        && !fault.need().hitsIssuers()
        && !fault.need().restores()
        && fault.need() != Fault.Need.ENCRYPTION) {
      return Optional.of("requires three nodes: --nodes 3");
    }
    if (fault.need() == Fault.Need.FIVE && nodes < 5) {
      return Optional.of("requires five nodes: --nodes 5");
    }
    if ((fault.need() == Fault.Need.POWER || fault.need().sickens()) && !Machine.hasCompiler()) {
      return Optional.of("requires a C compiler: install gcc and libc6-dev");
    }
    if (fault.need() == Fault.Need.EXHAUSTION && !ThreadLimit.isAvailable()) {
      return Optional.of("requires the pids controller of cgroup v1");
    }
    return Workloads.of(workload).supports(fault.need())
        ? Optional.empty()
        : Optional.of("is incompatible with the workload " + workload);
  }

  private static void print(Verdict verdict) {
    String figures =
        verdict.figures().entrySet().stream()
            .sorted(Map.Entry.comparingByKey())
            .map(e -> e.getKey() + "=" + text(e.getValue()))
            .collect(Collectors.joining(" "));
    System.out.printf(
        "%-8s %-14s %s%n",
        verdict.validity().name().toLowerCase(Locale.ROOT), verdict.checker(), figures);
    verdict.violations().forEach(violation -> System.out.println("           " + violation));
  }

  private static String text(Number figure) {
    return figure instanceof Double
        ? String.format(Locale.ROOT, "%.1f", figure.doubleValue())
        : figure.toString();
  }
}
