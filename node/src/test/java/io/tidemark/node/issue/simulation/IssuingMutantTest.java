package io.tidemark.node.issue.simulation;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.function.BiPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the simulation itself: it must detect each {@link Mutant} of the current sources. */
final class IssuingMutantTest {

  private static final int SEEDS_MAX = 200;

  @ParameterizedTest
  @EnumSource
  void aMutantMatchesTheCurrentSource(Mutant mutant) {
    assertDoesNotThrow(mutant.edit::apply);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("release")
  void aMutantBreaksItsInvariant(Mutant mutant, @TempDir Path directory) throws Exception {
    BiPredicate<Long, String> breaks = mutant.edit.load(Breaks.class, directory);
    assertTrue(
        LongStream.range(0, SEEDS_MAX).anyMatch(seed -> breaks.test(seed, mutant.breaks.name())),
        mutant + " does not break " + mutant.breaks);
  }

  /** Returns whether a seed breaks the invariant of a name. */
  public static final class Breaks implements BiPredicate<Long, String> {
    @Override
    public boolean test(Long seed, String invariant) {
      return IssuingSimulation.run(seed, false)
          .violations
          .containsKey(Invariant.valueOf(invariant));
    }
  }
}
