package io.tidemark.jepsen.run;

import io.tidemark.jepsen.os.ProcessGroup;
import io.tidemark.jepsen.os.Shell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.DoubleSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs parts of the release suite in a checkout, and keeps the latest result of each. */
final class ReleaseSuite {
  static final String RESULTS = "jepsen-tests/release-results.tsv";

  private static final String HEADER = "part\tresult\tcommit\tseconds\tseed\tfigures";
  private static final String ALL_BUT_RESULTS = ":!" + RESULTS;
  private static final String ALL_BUT_MARKDOWN = ":!*.md";
  private static final Duration PART_MAX = Duration.ofHours(3);
  private static final Pattern SEED = Pattern.compile("(?i)seed(?:s from)?[ =](-?\\d+)");
  private static final Pattern FIGURES = Pattern.compile("MEASURED (.*)");
  private static final Pattern FIGURE = Pattern.compile("[\\w.-]+=[\\w.-]+");
  private static final int FIGURES_MAX = 60;

  /** What {@code docker/test} prints when it exits with 0 without having tested anything. */
  private static final String SKIPPED = "is SKIPPED, nothing of it was tested";

  /** In the order in which parts run, so that one which keeps failing delays no other. */
  enum State {
    PENDING,
    /** Passed at a commit whose files differ from the current one's, apart from Markdown. */
    OLDER,
    FAILED,
    PASSED;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final Path root;
  private final DoubleSupplier slowdown;

  /**
   * Creates the suite of a checkout.
   *
   * @param slowdown measures how many times slower than the reference the machine is
   */
  ReleaseSuite(Path root, DoubleSupplier slowdown) {
    this.root = root;
    this.slowdown = slowdown;
  }

  /** Returns the parts that have yet to pass, and those that are named exactly. */
  List<ReleasePart> due(List<ReleasePart> parts, List<String> names, boolean repeatOlder)
      throws IOException {
    Map<String, State> states = new TreeMap<>();
    List<ReleasePart> due = new ArrayList<>();
    for (ReleasePart part : parts) {
      State state = state(part);
      states.put(part.name(), state);
      boolean done = state == State.PASSED || (state == State.OLDER && !repeatOlder);
      if (!done || names.contains(part.name())) {
        due.add(part);
      }
    }
    due.sort(Comparator.comparing(part -> states.getOrDefault(part.name(), State.PENDING)));
    return due;
  }

  State state(ReleasePart part) throws IOException {
    ReleaseResult result = results().get(part.name());
    if (result == null) {
      return State.PENDING;
    }
    if (!result.passed()) {
      return State.FAILED;
    }
    return isCurrent(result.commit()) ? State.PASSED : State.OLDER;
  }

  void list(List<ReleasePart> parts) throws IOException {
    Map<String, ReleaseResult> results = results();
    Map<String, Integer> counts = new TreeMap<>();
    long seconds = 0;
    long scaledSeconds = 0;
    for (ReleasePart part : parts) {
      String state = state(part).word();
      counts.merge(state, 1, Integer::sum);
      ReleaseResult result = results.get(part.name());
      seconds += result == null ? 0 : result.seconds();
      scaledSeconds += result == null ? 0 : result.scaledSeconds();
      String details =
          result == null ? "" : "%s %5d s".formatted(result.commit(), result.seconds());
      System.out.printf("%-8s%-20s%s%n", state, details, part.name());
    }
    System.out.println(
        counts.entrySet().stream()
            .map(count -> count.getValue() + " " + count.getKey())
            .collect(Collectors.joining(", ")));
    System.out.printf(
        "The recorded runs took %d minutes, or %d when divided by the machine's slowdown.%n",
        Math.ceilDiv(seconds, 60), Math.ceilDiv(scaledSeconds, 60));
  }

  /** Describes what depends on the machine. That is no part, because no commit can change it. */
  String machineReport() {
    return Shell.tryRun(List.of(root.resolve("packaging/check-machine").toString())).output();
  }

  /**
   * Runs a part, and returns whether it was recorded as passed. Records a result only if the
   * checkout matched one commit both before and afterwards.
   *
   * @param log a new file in the folder of all runs
   */
  boolean run(ReleasePart part, long seed, Path log) throws IOException, InterruptedException {
    String commit = git("rev-parse", "--short=10", "HEAD").output();
    boolean clean = changes().isEmpty();
    Path store = Files.createDirectories(log.resolveSibling(""));
    System.out.printf("%s: running, see %s%n", part.name(), log);
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-euo", "pipefail", "-c", part.script())
            .directory(root.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    // With CI, tests fail instead of skipping if a program is missing.
    builder
        .environment()
        .putAll(Map.of("CI", "true", "STORE", store.toString(), "SEED", Long.toString(seed)));
    builder.environment().put("STRICT_TIMES", "true");
    double slowdownBefore = slowdown.getAsDouble();
    long begun = System.nanoTime();
    boolean succeeded = ProcessGroup.run(builder, PART_MAX);
    String output = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
    ReleaseResult result =
        new ReleaseResult(
            part.name(),
            succeeded && !output.contains(SKIPPED),
            commit,
            Duration.ofNanos(System.nanoTime() - begun).toSeconds(),
            part.script().contains("$SEED")
                ? Long.toString(seed)
                : SEED.matcher(output)
                    .results()
                    .map(match -> match.group(1))
                    .findFirst()
                    .orElse("-"),
            figures((slowdownBefore + slowdown.getAsDouble()) / 2, output));
    System.out.println(result.line());
    if (clean && changes().isEmpty() && isCurrent(commit)) {
      write(result);
      return result.passed();
    }
    System.out.printf(
        "%s: NOT RECORDED, because the checkout differs from %s%n", part.name(), commit);
    return false;
  }

  private static String figures(double slowdown, String output) {
    Stream<String> printed =
        FIGURES
            .matcher(output)
            .results()
            .flatMap(line -> FIGURE.matcher(line.group(1)).results())
            .map(figure -> figure.group())
            .limit(FIGURES_MAX);
    return Stream.concat(Stream.of(ReleaseResult.slowdownFigure(slowdown)), printed)
        .collect(Collectors.joining(" "));
  }

  /** Returns the uncommitted changes apart from the results, or Git's error. */
  String changes() {
    return git("status", "--porcelain", "--untracked-files=all", "--", ALL_BUT_RESULTS).output();
  }

  private boolean isCurrent(String commit) {
    return git("diff", "--quiet", commit, "HEAD", "--", ALL_BUT_RESULTS, ALL_BUT_MARKDOWN)
            .exitCode()
        == 0;
  }

  private Shell.Result git(String... arguments) {
    return Shell.tryRun(
        Stream.concat(Stream.of("git", "-C", root.toString()), Stream.of(arguments)).toList());
  }

  /** Returns the latest result of each part, by its name. */
  Map<String, ReleaseResult> results() throws IOException {
    Map<String, ReleaseResult> results = new TreeMap<>();
    if (Files.exists(root.resolve(RESULTS))) {
      Files.readAllLines(root.resolve(RESULTS)).stream()
          .filter(line -> !line.equals(HEADER) && !line.isBlank())
          .map(ReleaseResult::parse)
          .forEach(result -> results.put(result.part(), result));
    }
    return results;
  }

  private void write(ReleaseResult result) throws IOException {
    Map<String, ReleaseResult> results = results();
    results.put(result.part(), result);
    Path next = Files.createDirectories(root.resolve("target")).resolve(result.part() + ".tsv");
    Files.write(
        next,
        Stream.concat(Stream.of(HEADER), results.values().stream().map(ReleaseResult::line))
            .toList());
    Files.move(next, root.resolve(RESULTS), StandardCopyOption.ATOMIC_MOVE);
  }
}
