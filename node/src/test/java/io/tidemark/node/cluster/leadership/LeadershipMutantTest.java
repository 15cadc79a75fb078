package io.tidemark.node.cluster.leadership;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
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
  @Tag("slow")
  void aMutantFailsItsScenario(Mutant mutant, @TempDir Path directory) throws Exception {
    Predicate<String> fails = mutant.edit.load(Fails.class, directory);
    assertTrue(fails.test(mutant.caughtBy.name()), mutant + " passes " + mutant.caughtBy);
  }

  /** Returns whether the scenario of a name has another outcome than it should. */
  public static final class Fails implements Predicate<String> {
    @Override
    public boolean test(String scenario) {
      return Scenario.valueOf(scenario).violation().isPresent();
    }
  }
}
