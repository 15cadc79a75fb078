package io.tidemark.node.namespace.mark;

import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.node.cluster.peer.FakePeers;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.counter.CounterReason;
import io.tidemark.node.log.counter.CounterRequest;
import io.tidemark.node.log.counter.CounterResponse;
import io.tidemark.node.log.counter.CounterValues;
import io.tidemark.node.log.counter.LeaderCounters;
import io.tidemark.node.log.counter.OrderedCounters;
import io.tidemark.node.log.counter.TestCounters;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Raising and continuing a counter of which the leader holds values, beside members of 1.4.0. */
class ReleasingMoveTest {

  private static final RequestContext ANYONE = RequestContext.ofNode();

  private final TestingNode node = TestingNode.atLevel(FeatureLevel.SERVED_MIN);
  private final LeaderCounters leader =
      new LeaderCounters(node.log.store()::read, () -> 1, node.ticker);
  private final OrderedCounters counters = TestCounters.servedBy(leader);
  private final NamespaceRecord orders =
      node.put("orders", SequenceRule.DEFAULT.withMode(SequenceMode.MONOTONIC));
  private MarkService marks = TestingMarks.of(node, new FakePeers(), counters);
  private long last;
  private long mark;

  @BeforeEach
  void becomeBusy() {
    leader.reserveWith(node.proposer);
    for (int i = 0; i < 30; i++) {
      last = take(1);
    }
    mark = node.highWaterMark(orders);
    assertTrue(mark > last + 10);
  }

  @Test
  void aRaiseIntoTheRangeGoesPastItOnceAndIsReplayed() {
    assertEquals(mark + 1, marks.previewRaise(ANYONE, orders.name(), raise(last + 5)).to());
    assertEquals(last + 1, marks.position(orders).orElseThrow().next());

    assertEquals(mark + 1, marks.raise(ANYONE, orders.name(), raise(last + 5), "key").to());
    assertTrue(marks.raise(ANYONE, orders.name(), raise(last + 5), "key").replayed());
    assertRefused(last + 5);
    assertEquals(mark + 1, take(1));
  }

  @Test
  void aRaiseThatComesTooLateSkipsNothing() {
    assertRefused(last + 1);
    assertEquals(last + 1, take(1));
  }

  @Test
  void aRaiseSucceedsAlthoughRequestsOvertakeItAfterItsRelease() {
    OrderedCounters overtaking =
        request -> counters.submit(request).whenComplete((_, _) -> take(20));
    marks = TestingMarks.of(node, new FakePeers(), overtaking);
    assertEquals(mark + 64, marks.raise(ANYONE, orders.name(), raise(last + 5), "key").to());
  }

  @Test
  void aRaiseGoesPastARangeThatANewLeaderHasReservedMeanwhile() {
    marks = TestingMarks.of(node, new FakePeers(), releasedByAnEarlierLeader());

    assertEquals(mark + 1, marks.raise(ANYONE, orders.name(), raise(last + 5), "key").to());
    assertEquals(mark + 1, take(1));
  }

  @Test
  void continuingAtTheEndOfSuchARangeEndsIt() {
    marks = TestingMarks.of(node, new FakePeers(), releasedByAnEarlierLeader());

    assertEquals(Long.toString(mark + 1), nextIdAfter(mark - 1));
    assertEquals(mark + 1, take(1));
  }

  /** A leader that holds nothing answers up to the first release. */
  private OrderedCounters releasedByAnEarlierLeader() {
    AtomicBoolean released = new AtomicBoolean();
    var nothing =
        CounterResponse.served(
            new CounterValues(new IdRange(1, 1, 1), 0, false), CounterReason.HELD);
    return request ->
        released.getAndSet(released.get() || request instanceof CounterRequest.Release)
            ? counters.submit(request)
            : CompletableFuture.completedFuture(nothing);
  }

  @Test
  void continuingAfterTheLastIdChangesNothingAndAfterALaterOneNamesTheTrueNextId() {
    assertEquals(Long.toString(last + 1), nextIdAfter(last));
    assertEquals(last + 1, take(1));
    assertEquals(Long.toString(mark + 1), nextIdAfter(last + 5));
    assertEquals(mark + 1, take(1));
  }

  @Test
  void aReleasedRangeIsReportedUntilTheMarkMoves() {
    counters.submit(new CounterRequest.Release(orders.key(), PeriodLabel.NONE, mark)).join();
    assertEquals(last + 1, marks.position(orders).orElseThrow().next());

    assertEquals(mark, take(1));
    assertTrue(marks.position(orders).orElseThrow().next() > mark);
  }

  private String nextIdAfter(long id) {
    return marks.continueAfter(ANYONE, orders.name(), Long.toString(id), "").line().nextId();
  }

  private void assertRefused(long to) {
    assertEquals(
        Problem.Code.MARK_NOT_RAISED,
        problemOf(() -> marks.raise(ANYONE, orders.name(), raise(to), null)).code());
  }

  private static MarkService.Raise raise(long to) {
    return new MarkService.Raise(Optional.empty(), "", to, "");
  }

  private long take(long count) {
    var take =
        new CounterRequest.Take(
            orders.key(), PeriodLabel.NONE, orders.generation(), TimeWindow.EMPTY, count, true);
    return counters.submit(take).join().values().orElseThrow().range().first();
  }
}
