package io.tidemark.node.cluster.read;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.ReplicatedLog.ReadPoint;
import io.tidemark.node.log.TestingTicker;
import io.tidemark.node.log.counter.CounterRequest;
import io.tidemark.node.log.counter.OrderedCounters;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

class RoundsTest {

  private final TestingTicker ticker = new TestingTicker();
  private final List<CompletableFuture<ReadPoint>> rounds = new CopyOnWriteArrayList<>();
  private final LongFunction<CompletableFuture<ReadPoint>> points =
      Rounds.ofReads(this::start, 1, ticker);
  private final List<Integer> sizes = new ArrayList<>();
  private final OrderedCounters counters =
      Rounds.ofCounters(
          group -> {
            sizes.add(group.size());
            return start();
          },
          ticker);

  @Test
  void aCallNeverJoinsARoundThatBeganBeforeIt() {
    CompletableFuture<ReadPoint> first = points.apply(5_000);
    CompletableFuture<ReadPoint> second = points.apply(5_000);
    CompletableFuture<ReadPoint> third = points.apply(5_000);
    assertEquals(1, rounds.size());

    rounds.get(0).complete(at(10));
    assertEquals(at(10), first.join());
    assertFalse(second.isDone());

    assertEquals(2, rounds.size());
    rounds.get(1).complete(at(20));
    assertEquals(at(20), second.join());
    assertEquals(at(20), third.join());
    assertEquals(2, rounds.size());
  }

  @Test
  void aCallAfterAllRoundsEndedBeginsAnother() {
    var _ = points.apply(5_000);
    rounds.get(0).complete(at(10));
    CompletableFuture<ReadPoint> later = points.apply(5_000);
    assertEquals(2, rounds.size());
    rounds.get(1).complete(at(11));
    assertEquals(at(11), later.join());
  }

  @Test
  void aCallThatTimesOutLeavesTheRoundToTheOthers() {
    CompletableFuture<ReadPoint> patient = points.apply(60_000);
    CompletableFuture<ReadPoint> impatient = points.apply(1);
    assertInstanceOf(ReadPoint.Unreachable.class, impatient.join());
    rounds.get(0).complete(at(10));
    assertEquals(at(10), patient.join());
  }

  @Test
  void slowRoundsOverlapUpToALimitAndServeOnlyTheirOwnCalls() {
    var overlapping = Rounds.ofReads(this::start, 2, ticker);
    CompletableFuture<ReadPoint> first = overlapping.apply(60_000);
    ticker.advanceMillis(10);
    CompletableFuture<ReadPoint> second = overlapping.apply(60_000);
    assertEquals(2, rounds.size());

    ticker.advanceMillis(10);
    CompletableFuture<ReadPoint> third = overlapping.apply(60_000);
    assertEquals(2, rounds.size());
    rounds.get(1).complete(at(20));
    assertEquals(at(20), second.join());
    await().until(() -> rounds.size() == 3);
    rounds.get(0).complete(at(10));
    assertEquals(at(10), first.join());
    assertFalse(third.isDone());
  }

  @Test
  void aLoneReadDoesNotWaitForARoundThatHangs() {
    var overlapping = Rounds.ofReads(this::start, 2, System::nanoTime);
    var _ = overlapping.apply(60_000);
    CompletableFuture<ReadPoint> second = overlapping.apply(60_000);
    await().until(() -> rounds.size() == 2);
    rounds.get(1).complete(at(20));
    assertEquals(at(20), second.join());
  }

  @Test
  void aThousandCountersShareTheRoundAfterTheOneThatBeganBeforeThem() {
    submit(1);
    submit(1_000);
    assertEquals(List.of(1), sizes);
    rounds.getFirst().complete(null);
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
    rounds.getFirst().completeExceptionally(new IllegalStateException());
    assertEquals(Rounds.CALLS_MAX, sizes.getLast());
  }

  private void submit(int count) {
    for (int i = 0; i < count; i++) {
      counters.submit(new CounterRequest.Read(TestingNode.key("c" + i), PeriodLabel.NONE));
    }
  }

  private CompletableFuture<ReadPoint> start() {
    CompletableFuture<ReadPoint> round = new CompletableFuture<>();
    rounds.add(round);
    return round;
  }

  private static ReadPoint at(long index) {
    return new ReadPoint.Reached(new LogPosition(1, index));
  }
}
