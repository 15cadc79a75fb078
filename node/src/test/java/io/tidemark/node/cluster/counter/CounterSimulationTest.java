package io.tidemark.node.cluster.counter;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.namespace.Kind;
import io.tidemark.node.cluster.counter.CounterHistory.Path;
import io.tidemark.node.cluster.counter.CounterSimulation.Mutant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CounterSimulationTest {

  private static final int SEEDS = Integer.getInteger("simulation.seeds", 70);

  @Test
  void valuesAreUniqueAndOrderedDespiteDeposedLeaders() {
    Map<Path, Integer> successes = new EnumMap<>(Path.class);
    for (int seed = 0; seed < SEEDS; seed++) {
      assertDoesNotThrow(
              new CounterSimulation(seed, Mutant.NONE, Kind.SEQUENCE)::run, "seed " + seed)
          .forEach((path, count) -> successes.merge(path, count, Integer::sum));
    }
    assertTrue(successes.get(Path.TAKE) > 100 * SEEDS, successes::toString);
    for (Path path : Path.values()) {
      assertTrue(successes.getOrDefault(path, 0) > SEEDS / 4, () -> path + " in " + successes);
    }
  }

  @Test
  void timestampsAreUniqueOrderedAndNearTheirClocksDespiteDeposedLeaders() {
    Map<Path, Integer> successes = new EnumMap<>(Path.class);
    for (int seed = 0; seed < SEEDS / 2; seed++) {
      assertDoesNotThrow(
              new CounterSimulation(seed, Mutant.NONE, Kind.TIMESTAMP)::run, "seed " + seed)
          .forEach((path, count) -> successes.merge(path, count, Integer::sum));
    }
    for (Path path :
        List.of(Path.TAKE, Path.FORCED_INCREMENT, Path.READ_OF_THE_MARK, Path.READ_AT_THE_LEADER)) {
      assertTrue(successes.getOrDefault(path, 0) > SEEDS, () -> path + " in " + successes);
    }
  }

  @ParameterizedTest
  @EnumSource(names = "NONE|STAMP_.*", mode = EnumSource.Mode.MATCH_NONE)
  void aBrokenRuleIsCaught(Mutant mutant) {
    assertCaught(mutant, Kind.SEQUENCE);
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "STAMP_.*",
        "NO_CONFIRMATION",
        "RANGE_USED_AFTER_ITS_MARK_MOVED",
        "READ_IGNORES_THE_RANGE"
      },
      mode = EnumSource.Mode.MATCH_ANY)
  void aBrokenRuleOfTimestampsIsCaught(Mutant mutant) {
    assertCaught(mutant, Kind.TIMESTAMP);
  }

  private static void assertCaught(Mutant mutant, Kind kind) {
    AssertionError caught =
        assertThrows(
            AssertionError.class,
            () -> {
              for (int seed = 0; seed < 1_000; seed++) {
                new CounterSimulation(seed, mutant, kind).run();
              }
            });
    assertTrue(caught.getMessage().contains(mutant.violation), caught.getMessage());
  }
}
