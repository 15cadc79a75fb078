package io.tidemark.core.line;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCluster;
import io.tidemark.core.TestCommands;
import io.tidemark.core.TestProcess;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.line.LineCommand.Route;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.PeriodLabel;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A counter's summary is partly kept in its line, which must not show in its events. */
final class CounterSummariesTest {

  private static final int STEPS = 400;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void theEventsAreThoseOfTheLevelBefore(long seed) {
    List<String> expected = summaries(seed, STEPS);
    assertTrue(expected.size() > 30, expected::toString);
    assertEquals(expected, summaries(seed, 0));
    assertEquals(expected, summaries(seed, STEPS / 2));
  }

  /** Returns the events of random traffic over some minutes. */
  private static List<String> summaries(long seed, int upgradeStep) {
    Random random = new Random(seed);
    TestCluster cluster = TestCluster.withTime();
    TestProcess n1 = cluster.start("n1");
    TestProcess n2 = cluster.start("n2");
    cluster.changeFeatureLevel(FeatureLevel.DIRECT_INCREMENTS - 1);
    List<NamespaceRecord> counters =
        IntStream.range(0, 6).mapToObj(i -> n1.put("c" + i, CounterScenario.COUNTER)).toList();
    long clockMillis = cluster.nowMillis();
    for (int step = 0; step < STEPS; step++) {
      if (step == upgradeStep) {
        cluster.changeFeatureLevel(FeatureLevel.DIRECT_INCREMENTS);
      }
      // No clock report emits the summaries, so some wait until their line is used again.
      clockMillis += random.nextInt(4_000);
      NamespaceRecord counter = counters.get(random.nextInt(counters.size()));
      Route route = step < upgradeStep ? Route.ANY : Route.DIRECT;
      (step % 2 == 0 ? n1 : n2)
          .proposeAt(
              clockMillis,
              switch (random.nextInt(10)) {
                case 0 ->
                    new IdempotentCommand.BindRef(
                        "ref-" + step, TestProcess.reserveCommand(counter, 1, 1));
                case 1 -> TestCommands.raiseHighWaterMark(counter.name(), PeriodLabel.NONE, step);
                default ->
                    TestCommands.increment(
                        counter.name(), counter.generation(), 1 + random.nextInt(3), route);
              });
    }
    cluster.passMillis(clockMillis - cluster.nowMillis() + 60_000);
    return CounterScenario.events(cluster, "ids.reserved");
  }
}
