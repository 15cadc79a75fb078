package io.tidemark.jepsen.run;

import io.tidemark.jepsen.checker.Verdict;
import io.tidemark.jepsen.history.History;
import io.tidemark.jepsen.os.Machine;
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
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code release}: every test that is too long for each build. */
@Command(
    name = "release",
    mixinStandardHelpOptions = true,
    description = {
      "Run the parts of the release suite that have not passed yet. All of them take many hours,"
          + " and need an otherwise idle machine.",
      "Records each result in " + ReleaseSuite.RESULTS + ".",
      "Exit code 0: all chosen parts have passed; 1: otherwise."
    },
    footer = {
      "",
      "Examples:",
      "  tidemark-jepsen release --list",
      "  tidemark-jepsen release --minimum",
      "  tidemark-jepsen release --stop-after 45",
      "  tidemark-jepsen release 'mutant-*' --repeat-older",
      "  tidemark-jepsen release leader-kill all-kill",
      "  tidemark-jepsen release mix --minutes 2"
    })
public final class ReleaseCommand implements Callable<Integer> {
  /** Keeping every history of the suite would take tens of gigabytes. */
  private static final long PASSED_HISTORY_BYTES_MAX = 128L << 20;

  @Parameters(
      arity = "0..*",
      paramLabel = "NAME",
      description =
          "Parts to run even if they have passed, or PREFIX* to choose a group (default: all).")
  private List<String> names = List.of();

  @Option(names = "--list", description = "Show the state of the parts, and run nothing.")
  private boolean list;

  @Option(
      names = "--minimum",
      description =
          "Choose the parts that every release must pass. Implies --repeat-older. Also reports"
              + " whether this machine is fit to build one, which doesn't change the exit code.")
  private boolean minimum;

  @Option(names = "--repeat-older", description = "Also run parts that passed at another commit.")
  private boolean repeatOlder;

  @Option(
      names = "--stop-after",
      paramLabel = "MINUTES",
      description = "Start no part after this time.")
  private long stopAfterMinutes = Long.MAX_VALUE;

  @Option(
      names = "--trial",
      description =
          "Run only fault runs, and record nothing. Implied by --faults-max, --minutes and"
              + " --distribution.")
  private boolean trial;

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

  @Option(
      names = "--rate",
      paramLabel = "N",
      description =
          "Limit the requests per second of each client in the fault runs, for a machine that they"
              + " overload. Recorded with the result.")
  private @Nullable Integer rate;

  @Mixin private Distribution distribution = new Distribution();
  @Mixin private Store store = new Store();
  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException {
    if (rate != null && rate < 1) {
      throw new IllegalArgumentException("--rate must be at least 1");
    }
    boolean otherBuild = spec.commandLine().getParseResult().hasMatchedOption("--distribution");
    boolean isTrial = trial || faultsMax != null || minutes != null || otherBuild;
    if (minimum && (isTrial || !names.isEmpty())) {
      throw new IllegalArgumentException("--minimum takes no names, and can't be a trial run");
    }
    if (!list && isTrial) {
      return runTrial();
    }
    Path root = Path.of(System.getProperty("tidemark.root", "")).toAbsolutePath();
    ReleaseSuite suite = new ReleaseSuite(root, Machine::slowdown);
    List<ReleasePart> parts = choose(ReleasePart.all(root, rate));
    try {
      boolean passed = list || runDue(suite, parts);
      suite.list(parts);
      if (minimum) {
        System.out.printf("%n%s%n", suite.machineReport());
      }
      return passed ? 0 : 1;
    } catch (InterruptedException e) {
      System.err.println("interrupted; the current part is not recorded");
      return 1;
    }
  }

  private List<ReleasePart> choose(List<ReleasePart> all) {
    List<String> patterns = minimum ? ReleasePart.MINIMUM : names;
    for (String name : patterns) {
      if (all.stream().noneMatch(part -> part.matches(name))) {
        throw new IllegalArgumentException("there is no part %s; see --list".formatted(name));
      }
    }
    return all.stream()
        .filter(part -> patterns.isEmpty() || patterns.stream().anyMatch(part::matches))
        .toList();
  }

  private boolean runDue(ReleaseSuite suite, List<ReleasePart> parts)
      throws IOException, InterruptedException {
    long begun = System.nanoTime();
    boolean passed = true;
    for (ReleasePart part : suite.due(parts, names, repeatOlder || minimum)) {
      if (Duration.ofNanos(System.nanoTime() - begun).toMinutes() >= stopAfterMinutes) {
        return false;
      }
      String changes = suite.changes();
      if (!changes.isEmpty()) {
        String message = "no result is recorded until these changes are committed:\n" + changes;
        if (!names.contains(part.name())) {
          throw new IllegalArgumentException(message);
        }
        System.err.println(message);
      }
      passed &= suite.run(part, nextSeed(), store.newRun(part.name() + ".log"));
    }
    return passed;
  }

  private long nextSeed() {
    return seed == null ? System.nanoTime() : seed;
  }

  private int runTrial() throws IOException {
    List<ReleaseRun> chosen =
        ReleaseRun.all().stream()
            .filter(run -> names.isEmpty() || names.contains(run.name()))
            .toList();
    if (chosen.isEmpty() || (!names.isEmpty() && chosen.size() < names.size())) {
      System.err.println(
          "the fault runs are "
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
    long chosenSeed = nextSeed();
    Path directory = store.newRun(ReleaseRun.FOLDER + run.name());
    System.out.printf("%s, seed %d, in %s%n", run.name(), chosenSeed, directory);
    if (rate != null) {
      System.out.println("MEASURED rate=" + rate);
    }
    TestPlan plan =
        new TestPlan(
            run.workload(),
            TestCommand.faults(
                run.faults(), run.workload(), run.nodes(), run.issuers(), run.encryption()),
            !run.faults().equals(List.of("mix")),
            minutes == null ? run.faultsMin() : 0,
            faultsMax == null ? run.faultsMax() : faultsMax,
            run.calm(),
            Duration.ofMinutes(minutes == null ? run.minutesMax() : minutes),
            run.nodes(),
            run.issuers(),
            run.peerTls(),
            run.encryption(),
            run.clients(),
            rate == null ? run.rate() : Math.min(rate, run.rate()),
            chosenSeed,
            distribution.directory(),
            null);
    List<Verdict> verdicts = TestRun.run(plan, directory);
    Report.write(store.directory(), directory);
    table.add(run, chosenSeed, verdicts);
    System.out.println("MEASURED " + ReleaseTable.figures(run, verdicts));
    boolean passed = verdicts.stream().allMatch(Verdict::isValid) && run.isMet(verdicts);
    if (passed && Files.size(directory.resolve(History.JSON_FILE)) > PASSED_HISTORY_BYTES_MAX) {
      Files.delete(directory.resolve(History.JSON_FILE));
      Files.delete(directory.resolve(History.EDN_FILE));
    }
    return passed;
  }
}
