package io.tidemark.jepsen.run;

import io.tidemark.jepsen.checker.Verdict;
import io.tidemark.jepsen.report.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code release}: the long runs and their requirements. */
@Command(
    name = "release",
    mixinStandardHelpOptions = true,
    description = {
      "Run the release tests. They take hours and need an otherwise idle machine.",
      "Prints a table in Markdown after each run, and keeps it in the folder of all runs.",
      "Exit code 0: all requirements are met and all runs are valid; 1: otherwise."
    },
    footer = {
      "",
      "Examples:",
      "  tidemark-jepsen release",
      "  tidemark-jepsen release leader-kill all-kill",
      "  tidemark-jepsen release mix --minutes 2"
    })
public final class ReleaseCommand implements Callable<Integer> {
  @Parameters(
      arity = "0..*",
      paramLabel = "NAME",
      description =
          "leader-kill, follower-kill, all-kill, isolation, revoked-keys, stuck-connections,"
              + " pause-70s, clocks, corruption, disk-full, power-cut, copies, ring, members,"
              + " misrouted, misrouted-no-tls, backups, lost-disks, snapshots, checkpoints,"
              + " history, survivor, holds, encryption, encrypted-restores, mix, mix-no-tls,"
              + " mix-encrypted, issuers, issuer-changes (default: all).")
  private List<String> names = List.of();

  @Option(
      names = "--faults-max",
      paramLabel = "N",
      description =
          "For trial runs: end each run after this many faults. Requirements still apply.")
  private @Nullable Integer faultsMax;

  @Option(
      names = "--minutes",
      paramLabel = "N",
      description = "For trial runs: end each run after this time. Requirements still apply.")
  private @Nullable Integer minutes;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Seed printed by an earlier run, to repeat its random choices.")
  private @Nullable Long seed;

  @Mixin private Distribution distribution = new Distribution();
  @Mixin private Store store = new Store();

  @Override
  public Integer call() throws IOException {
    List<ReleaseRun> chosen =
        ReleaseRun.all().stream()
            .filter(run -> names.isEmpty() || names.contains(run.name()))
            .toList();
    if (chosen.isEmpty() || (!names.isEmpty() && chosen.size() < names.size())) {
      System.err.println(
          "there are "
              + String.join(", ", ReleaseRun.all().stream().map(ReleaseRun::name).toList()));
      return 2;
    }
    List<String> missing = distribution.missing();
    if (!missing.isEmpty()) {
      missing.forEach(what -> System.err.println("missing: " + what));
      return 2;
    }
    ReleaseTable table = new ReleaseTable();
    Path file = store.newRun("release.md");
    boolean passed = true;
    for (ReleaseRun run : chosen) {
      passed &= isPassed(run, table);
      Files.writeString(file, table.markdown());
      System.out.println(table.markdown());
    }
    System.out.println(file);
    return passed ? 0 : 1;
  }

  private boolean isPassed(ReleaseRun run, ReleaseTable table) throws IOException {
    long chosenSeed = seed == null ? System.nanoTime() : seed;
    Path directory = store.newRun(ReleaseRun.FOLDER + run.name());
    System.out.printf("%s, seed %d, in %s%n", run.name(), chosenSeed, directory);
    TestPlan plan =
        new TestPlan(
            run.workload(),
            TestCommand.faults(
                run.faults(), run.workload(), run.nodes(), run.issuers(), run.encryption()),
            !run.faults().equals(List.of("mix")),
            faultsMax == null ? run.faultsMax() : faultsMax,
            run.calm(),
            Duration.ofMinutes(minutes == null ? run.minutesMax() : minutes),
            run.nodes(),
            run.issuers(),
            run.peerTls(),
            run.encryption(),
            run.clients(),
            run.rate(),
            chosenSeed,
            distribution.directory(),
            null);
    List<Verdict> verdicts = TestRun.run(plan, directory);
    Report.write(store.directory(), directory);
    table.add(run, chosenSeed, verdicts);
    return verdicts.stream().allMatch(Verdict::isValid) && run.isMet(verdicts);
  }
}
