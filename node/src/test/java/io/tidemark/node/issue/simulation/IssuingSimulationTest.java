package io.tidemark.node.issue.simulation;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class IssuingSimulationTest {

  private static final int FRESH_SEEDS_DEFAULT = 200;

  /** The quick test uses the seeds from 0 on, so that it can't fail by chance. */
  private static final int FIXED_SEEDS = 10;

  @Test
  void theFixedSeedsExerciseEveryHappeningAndBreakNoInvariant() {
    Set<Happening> missing = EnumSet.allOf(Happening.class);
    for (int seed = 0; seed < FIXED_SEEDS; seed++) {
      missing.removeAll(check(seed).happenings);
    }
    assertEquals(Set.of(), missing);
  }

  @Test
  @Tag("slow")
  void noFreshSeedBreaksAnInvariant() {
    long first = Long.getLong("simulation.base", new SplittableRandom().nextLong(1L << 62));
    int seeds = Integer.getInteger("simulation.seeds", FRESH_SEEDS_DEFAULT);
    for (long seed = first; seed < first + seeds; seed++) {
      check(seed);
    }
  }

  @Test
  void theSameSeedProducesTheSameRun() {
    long seed = Long.getLong("simulation.base", new SplittableRandom().nextLong(1L << 62));
    List<String> trace = IssuingSimulation.run(seed, true).trace;
    assertIterableEquals(trace, IssuingSimulation.run(seed, true).trace, replay(seed));
    assertNotEquals(trace, IssuingSimulation.run(seed + 1, true).trace, replay(seed));
  }

  private static World check(long seed) {
    boolean traced = Boolean.getBoolean("simulation.trace");
    World world = assertDoesNotThrow(() -> IssuingSimulation.run(seed, traced), replay(seed));
    world.trace.forEach(System.out::println);
    assertEquals(Map.of(), world.violations, replay(seed));
    return world;
  }

  private static String replay(long seed) {
    return "replay it with -Dsimulation.seeds=1 -Dsimulation.base=" + seed;
  }
}
