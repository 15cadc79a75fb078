package io.tidemark.node.random;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Random requests of all kinds together; see {@code docs/internals/random-requests.md}. */
final class RandomRequestsTest {
  private static final int QUICK_SEEDS = 10;
  private static final int FIXED_SEEDS_MIN = 60;

  /** More of the fixed seeds are run only while the coverage is incomplete. */
  private static final int FIXED_SEEDS_MAX = 600;

  /** The only seed to run, or the first one of a timed run. */
  private static final @Nullable Long SEED = Long.getLong("tidemark.test.random.seed");

  private static final @Nullable Long SECONDS = Long.getLong("tidemark.test.random.seconds");

  @TempDir private Path directory;

  /** The first failure of each kind. */
  private final Map<String, AssertionError> failures = new LinkedHashMap<>();

  @Test
  void theFirstSeedsBreakNoGuarantee() throws IOException {
    assumeTrue(SEED == null && SECONDS == null, "other seeds were chosen");
    try (Machine machine = Machine.in(directory)) {
      for (int seed = 1; seed <= QUICK_SEEDS; seed++) {
        run(seed, machine);
      }
      assertNoFailures();
    }
  }

  @Test
  @Tag("slow")
  void noSequenceOfRequestsBreaksAGuarantee() throws IOException {
    try (Machine machine = Machine.in(directory)) {
      if (SECONDS != null) {
        runFor(SECONDS, SEED != null ? SEED : System.currentTimeMillis() * 1_000, machine);
      } else if (SEED != null) {
        run(SEED, machine);
      } else {
        runFixedSeeds(machine);
      }
      assertNoFailures();
    }
  }

  private void assertNoFailures() {
    assertAll(
        failures.values().stream()
            .<Executable>map(failure ->
                () -> {
                  throw failure;
                }));
  }

  private void runFixedSeeds(Machine machine) {
    Coverage coverage = machine.coverage();
    int seed = 0;
    while (seed < FIXED_SEEDS_MIN || (seed < FIXED_SEEDS_MAX && !coverage.isComplete())) {
      run(++seed, machine);
    }
    System.out.printf("MEASURED scripts=%d%n", seed);
    if (failures.isEmpty()) {
      assertEquals(List.of(), coverage.missingCommands(), "add steps to ScriptWriter");
      assertEquals(List.of(), coverage.missingRuleFields(), "add values to RuleSteps");
      assertEquals(List.of(), coverage.missingMilestones(), "make them likelier in ScriptWriter");
    }
  }

  private void runFor(long seconds, long firstSeed, Machine machine) {
    System.out.printf("random requests from seed %d for %d s%n", firstSeed, seconds);
    long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    long seed = firstSeed;
    long steps = 0;
    while (System.nanoTime() - endNanos < 0) {
      steps += run(seed++, machine);
    }
    System.out.printf(
        "MEASURED scripts=%d steps=%d faults=%d%n", seed - firstSeed, steps, failures.size());
  }

  /** Runs the script of a seed, and returns its length. */
  private int run(long seed, Machine machine) {
    Script script = Script.of(seed);
    Failure.of(script, machine)
        .filter(failure -> !failures.containsKey(failure.signature()))
        .ifPresent(failure -> {
          AssertionError error = failure.shrunk(machine).asError();
          failures.put(failure.signature(), error);
          error.printStackTrace(System.out); // A long run shows it at once.
        });
    return script.steps().size();
  }
}
