package io.tidemark.node.recovery.archive;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.node.recovery.archive.ArchiveSimulation.Happening;
import io.tidemark.node.recovery.archive.ArchiveSimulation.Mutant;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
final class ArchiveSimulationTest {
  private static final int SEEDS_DEFAULT = 8;

  /** Coverage and mutants use the seeds from 0 on, so that they can't fail by chance. */
  private static final int FIXED_SEEDS_MAX = 50;

  private final Path directory;

  ArchiveSimulationTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @Test
  void noFreshSeedBreaksAnInvariant() {
    long first = Long.getLong("simulation.base", new SplittableRandom().nextLong(1L << 62));
    int seeds = Integer.getInteger("simulation.seeds", SEEDS_DEFAULT);
    LongStream.range(first, first + seeds)
        .forEach(seed ->
            assertDoesNotThrow(
                () -> run(seed, Mutant.NONE),
                "replay it with -Dsimulation.seeds=1 -Dsimulation.base=" + seed));
  }

  @Test
  void theSeedsExerciseEveryHappening() throws IOException {
    Set<Happening> missing = EnumSet.allOf(Happening.class);
    for (int seed = 0; seed < FIXED_SEEDS_MAX && !missing.isEmpty(); seed++) {
      run(seed, Mutant.NONE).forEach(missing::remove);
    }
    assertEquals(Set.of(), missing);
  }

  @Test
  void theSameSeedProducesTheSameRun() throws IOException {
    assertEquals(run(1, Mutant.NONE), run(1, Mutant.NONE));
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void aMutantRepeatsANumber(Mutant mutant) {
    assertTrue(LongStream.range(0, FIXED_SEEDS_MAX).anyMatch(seed -> repeatsANumber(seed, mutant)));
  }

  private boolean repeatsANumber(long seed, Mutant mutant) {
    try {
      run(seed, mutant);
      return false;
    } catch (AssertionError e) {
      return String.valueOf(e.getMessage()).startsWith(ArchiveSimulation.ONE_TO_ONE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<Happening> run(long seed, Mutant mutant) throws IOException {
    new ArchiveSimulation(seed, mutant, Files.createTempDirectory(directory, null)).runRollbacks();
    return new ArchiveSimulation(seed, mutant, Files.createTempDirectory(directory, null)).run();
  }
}
