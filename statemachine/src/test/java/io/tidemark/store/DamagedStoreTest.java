package io.tidemark.store;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.store.DamageTrials.Kind;
import io.tidemark.store.DamageTrials.Result;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever a page holds, every read is right, or it fails, or the process crashes. */
final class DamagedStoreTest {

  /** The exit code of a process that SIGABRT has ended, as the JVM does after any crash. */
  private static final int ABORTED = 128 + 6;

  @TempDir private Path directory = Path.of("");

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSampleOfDamageGivesNoWrongRead(boolean encrypted) throws Exception {
    run(Kind.OUTDATED_PAGES, encrypted, 59);
    run(Kind.FLIPPED_BITS, encrypted, 307);
  }

  @Tag("release")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noOutdatedPageGivesAWrongRead(boolean encrypted) throws Exception {
    run(Kind.OUTDATED_PAGES, encrypted, 1);
  }

  @Tag("release")
  @Tag("flipped-bits")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noFlippedBitOfThePageStructureGivesAWrongRead(boolean encrypted) throws Exception {
    run(Kind.FLIPPED_BITS, encrypted, 1);
  }

  private void run(Kind kind, boolean encrypted, int step) throws Exception {
    Map<Result, Integer> results = new EnumMap<>(Result.class);
    for (int trial = 0, trials = 1; trial < trials; ) {
      List<String> lines = runUntilCrash(List.of(directory, kind, encrypted, trial, step));
      trials = Integer.parseInt(lines.getFirst());
      for (String line : lines.subList(1, lines.size())) {
        assertNotEquals(Result.WRONG, Result.valueOf(line), "trial " + trial + " of " + kind);
        results.merge(Result.valueOf(line), 1, Integer::sum);
        trial += step;
      }
    }
    System.out.printf("%s, %s: %s%n", kind, encrypted ? "encrypted" : "plain", results);
    assertTrue(results.containsKey(Result.DETECTED), "no damage had an effect");
  }

  private List<String> runUntilCrash(List<Object> arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(flag -> flag.startsWith("--"))
        .forEach(command::add);
    command.addAll(
        List.of(
            "-Xmx48m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:+SuppressFatalErrorMessage",
            "-XX:-StackTraceInThrowable",
            "-Djava.io.tmpdir=" + directory,
            "-cp",
            System.getProperty("java.class.path"),
            DamageTrials.class.getName()));
    arguments.forEach(argument -> command.add(argument.toString()));
    Path out = directory.resolve("out");
    Path errors = directory.resolve("errors");
    Process trials =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectOutput(out.toFile())
            .redirectError(errors.toFile())
            .start();
    try {
      assertTrue(trials.waitFor(10, TimeUnit.MINUTES), "a trial hangs");
    } finally {
      trials.destroyForcibly();
    }
    List<String> lines = new ArrayList<>(Files.readAllLines(out));
    if (trials.exitValue() != 0) {
      assertTrue(
          trials.exitValue() >= ABORTED && !lines.isEmpty(),
          "%s printed %s, and failed: %s".formatted(arguments, lines, Files.readString(errors)));
      lines.add(Result.CRASHED.name());
    }
    return lines;
  }
}
