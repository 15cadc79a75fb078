package io.tidemark.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates many clusters with faults. None may violate an {@link Invariant}. */
@Tag("slow")
class SimulationTest {

  private static final String SEED = "simulation.seed";
  private static final int SEEDS_DEFAULT = 2_000;

  /** A batch of at least this many runs must cover every event. */
  private static final int SEEDS_FOR_COVERAGE_MIN = 1_000;

  /** A rare event can be absent by chance, so this many further seeds may be run to meet it. */
  private static final int EXTRA_SEEDS_MAX = 8_000;

  private static final int EXTRA_BATCH_SEEDS = 250;

  private static final int FAILURES_SHOWN_MAX = 5;

  @Test
  @DisabledIfSystemProperty(named = SEED, matches = ".+")
  void noSeedOfAFreshBatchBreaksAnInvariant() {
    int seeds = Integer.getInteger("simulation.seeds", SEEDS_DEFAULT);
    long first = Long.getLong("simulation.base", new SecureRandom().nextLong(1L << 48));
    Coverage coverage = runBatch(first, seeds);
    if (seeds >= SEEDS_FOR_COVERAGE_MIN) {
      for (int extra = 0;
          extra < EXTRA_SEEDS_MAX && !coverage.missing().isEmpty();
          extra += EXTRA_BATCH_SEEDS) {
        coverage.add(runBatch(first + seeds + extra, EXTRA_BATCH_SEEDS));
      }
      assertEquals(
          new TreeSet<>(),
          coverage.missing(),
          () -> "events that never happened; the coverage was:" + coverage);
    }
  }

  private static Coverage runBatch(long first, int seeds) {
    System.out.printf("simulation: %d seeds from %d on%n", seeds, first);
    List<Run> runs =
        LongStream.range(first, first + seeds)
            .parallel()
            .mapToObj(seed -> Run.of(seed, Mutant.NONE))
            .toList();
    List<String> failures =
        runs.stream().flatMap(run -> run.failure().stream()).limit(FAILURES_SHOWN_MAX).toList();
    assertTrue(failures.isEmpty(), () -> String.join(System.lineSeparator(), failures));
    Coverage coverage = new Coverage();
    runs.forEach(run -> coverage.add(run.coverage()));
    return coverage;
  }

  @Test
  @EnabledIfSystemProperty(named = SEED, matches = ".+")
  void theGivenSeedBreaksNoInvariant() {
    boolean traced = Boolean.getBoolean("simulation.trace");
    Mutant mutant = Mutant.valueOf(System.getProperty("simulation.mutant", Mutant.NONE.name()));
    Simulation.run(Long.getLong(SEED, 0), mutant, traced ? System.out : null);
  }

  /**
   * Regression seeds. They cover releases and extensions that arrived after a later claim, raises
   * that were mistaken for a retry of another node's raise, a line whose first range made the state
   * nearly full, an import that took a lost mark for a line that had not begun, and an entry in
   * which time took two steps.
   */
  @ParameterizedTest
  @ValueSource(
      longs = {
        23,
        88,
        118,
        399,
        484,
        37_113_722_711_116L,
        37_113_722_712_041L,
        51_964_672_344_278L,
        181_612_236_301_456L,
        197_336_029_561_879L
      })
  void regressionSeedsBreakNoInvariant(long seed) {
    Run.of(seed, Mutant.NONE).failure().ifPresent(failure -> fail(failure));
  }

  @Test
  void theSameSeedProducesTheSameRun() {
    String firstTrace = trace(42);
    assertTrue(firstTrace.lines().count() > 100, firstTrace);
    assertEquals(firstTrace, trace(42));
  }

  private static String trace(long seed) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (PrintStream out = new PrintStream(bytes, false, StandardCharsets.UTF_8)) {
      Simulation.run(seed, Mutant.NONE, out);
    }
    return bytes.toString(StandardCharsets.UTF_8);
  }
}
