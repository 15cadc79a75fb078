package io.tidemark.node.cluster.counter;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.TestingTicker;
import io.tidemark.node.log.counter.CounterRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CounterRoundsTest {

  private final TestingTicker ticker = new TestingTicker();
  private final List<Integer> sizes = new ArrayList<>();
  private final List<CompletableFuture<Void>> running = new ArrayList<>();
  private final CounterRounds rounds =
      new CounterRounds(
          group -> {
            sizes.add(group.size());
            running.add(new CompletableFuture<>());
            return running.getLast();
          },
          ticker);

  @Test
  void aThousandCountersShareTheRoundAfterTheOneThatBeganBeforeThem() {
    submit(1);
    submit(1_000);
    assertEquals(List.of(1), sizes);
    running.getFirst().complete(null);
    assertEquals(List.of(1, 1_000), sizes);
  }

  @Test
  void aLimitedNumberOfSlowRoundsOverlap() {
    for (int i = 0; i < 100; i++) {
      submit(1);
      ticker.advanceMillis(10);
    }
    assertEquals(32, sizes.size());
    submit(2_000);
    running.getFirst().completeExceptionally(new IllegalStateException());
    assertEquals(CounterRounds.CALLS_MAX, sizes.getLast());
  }

  private void submit(int counters) {
    for (int i = 0; i < counters; i++) {
      rounds.submit(new CounterRequest.Read(TestingNode.key("c" + i), PeriodLabel.NONE));
    }
  }
}
