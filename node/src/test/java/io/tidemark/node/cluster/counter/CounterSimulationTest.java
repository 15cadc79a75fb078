package io.tidemark.node.cluster.counter;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.node.cluster.counter.CounterSimulation.Mutant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CounterSimulationTest {

  private static final int SEEDS = Integer.getInteger("simulation.seeds", 100);

  @Test
  void valuesAreUniqueAndOrderedDespiteDeposedLeaders() {
    long takes = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      takes += assertDoesNotThrow(new CounterSimulation(seed, Mutant.NONE)::run, "seed " + seed);
    }
    assertTrue(takes > 100L * SEEDS, "only %d requests got values".formatted(takes));
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void aBrokenRuleIsCaught(Mutant mutant) {
    AssertionError caught =
        assertThrows(
            AssertionError.class,
            () -> {
              for (int seed = 0; seed < 1_000; seed++) {
                new CounterSimulation(seed, mutant).run();
              }
            });
    assertTrue(caught.getMessage().contains("was next before"), caught.getMessage());
  }
}
