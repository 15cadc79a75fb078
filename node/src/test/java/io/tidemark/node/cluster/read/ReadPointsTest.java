package io.tidemark.node.cluster.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.tidemark.core.value.LogPosition;
import io.tidemark.node.log.ReplicatedLog.ReadPoint;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReadPointsTest {

  private final List<CompletableFuture<ReadPoint>> rounds = new ArrayList<>();
  private final ReadPoints points =
      new ReadPoints(() -> {
        CompletableFuture<ReadPoint> round = new CompletableFuture<>();
        rounds.add(round);
        return round;
      });

  @Test
  void aCallNeverJoinsARoundThatBeganBeforeIt() {
    CompletableFuture<ReadPoint> first = points.read(5_000);
    CompletableFuture<ReadPoint> second = points.read(5_000);
    CompletableFuture<ReadPoint> third = points.read(5_000);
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
    points.read(5_000);
    rounds.get(0).complete(at(10));
    CompletableFuture<ReadPoint> later = points.read(5_000);
    assertEquals(2, rounds.size());
    rounds.get(1).complete(at(11));
    assertEquals(at(11), later.join());
  }

  @Test
  void aCallThatTimesOutLeavesTheRoundToTheOthers() {
    CompletableFuture<ReadPoint> patient = points.read(60_000);
    CompletableFuture<ReadPoint> impatient = points.read(1);
    assertInstanceOf(ReadPoint.Unreachable.class, impatient.join());
    rounds.get(0).complete(at(10));
    assertEquals(at(10), patient.join());
  }

  @Test
  void slowRoundsOverlapUpToALimitAndServeOnlyTheirOwnCalls() {
    List<Runnable> timers = new ArrayList<>();
    ReadPoints overlapping =
        new ReadPoints(
            () -> {
              rounds.add(new CompletableFuture<>());
              return rounds.getLast();
            },
            2,
            timers::add);
    CompletableFuture<ReadPoint> first = overlapping.read(60_000);
    CompletableFuture<ReadPoint> second = overlapping.read(60_000);
    assertEquals(1, rounds.size());
    timers.get(0).run();
    assertEquals(2, rounds.size());

    CompletableFuture<ReadPoint> third = overlapping.read(60_000);
    timers.get(1).run();
    assertEquals(2, rounds.size());
    rounds.get(1).complete(at(20));
    assertEquals(at(20), second.join());
    assertEquals(3, rounds.size());
    rounds.get(0).complete(at(10));
    assertEquals(at(10), first.join());
    assertFalse(third.isDone());
  }

  private static ReadPoint at(long index) {
    return new ReadPoint.Reached(new LogPosition(1, index));
  }
}
