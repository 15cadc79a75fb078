package io.tidemark.node.cluster.leadership;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Shows that each rule is needed, and that the simulation notices if it is missing. */
final class LeadershipMutantTest {

  @ParameterizedTest
  @EnumSource
  void aMutantMatchesTheCurrentSource(Mutant mutant) {
    assertDoesNotThrow(mutant.edit::apply);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("release")
  void aMutantFailsItsScenario(Mutant mutant, @TempDir Path directory) throws Exception {
    Predicate<String> fails = mutant.edit.load(Fails.class, directory);
    assertTrue(fails.test(mutant.caughtBy.name()), mutant + " passes " + mutant.caughtBy);
  }

  @ParameterizedTest
  @CsvSource({
    "GRAVER_DEFECT_ALLOWED, DRAINED_SOLE_WRITER_LEADS, leadership does not settle",
    "HUNG_LOG_IGNORED, HUNG_LOG_LEAVES, clients are not served",
    // The majority works, but is not sound.
    "HUNG_READS_NEED_A_BETTER_MAJORITY, HUNG_READS_LEAVE_TO_THE_ONLY_FOLLOWER, clients are not"
        + " served",
    "SLOWNESS_IGNORED, SLOW_LOG_LEAVES, n2 would be a better leader",
    "ARCHIVE_PROBED_ONLY_ONCE, END_OF_AN_OUTAGE_MOVES_NOTHING, a shared condition has moved"
        + " leadership"
  })
  @Tag("release")
  void eachInvariantCatchesAMutant(
      Mutant mutant, Scenario scenario, String violation, @TempDir Path directory)
      throws Exception {
    Function<String, String> mutated = mutant.edit.load(Violation.class, directory);

    assertEquals("", new Violation().apply(scenario.name()));
    assertEquals(violation, mutated.apply(scenario.name()));
  }

  /** Returns the first invariant that the scenario of a name violates, or an empty string. */
  public static final class Violation implements Function<String, String> {
    @Override
    public String apply(String scenario) {
      return Scenario.valueOf(scenario).situations.stream()
          .flatMap(situation -> Invariants.violation(situation).stream())
          .map(description -> description.substring(0, description.indexOf(':')))
          .findFirst()
          .orElse("");
    }
  }

  /** Returns whether the scenario of a name has another outcome than it should. */
  public static final class Fails implements Predicate<String> {
    @Override
    public boolean test(String scenario) {
      return Scenario.valueOf(scenario).violation().isPresent();
    }
  }
}
