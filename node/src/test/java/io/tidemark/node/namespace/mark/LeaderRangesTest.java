package io.tidemark.node.namespace.mark;

import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.node.cluster.peer.FakePeers;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.counter.CounterReason;
import io.tidemark.node.log.counter.CounterRequest;
import io.tidemark.node.log.counter.CounterResponse;
import io.tidemark.node.log.counter.LeaderCounters;
import io.tidemark.node.log.counter.OrderedCounters;
import io.tidemark.node.log.counter.TestCounters;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Raising and continuing a counter of which the leader holds values. */
class LeaderRangesTest {

  private static final RequestContext ANYONE = RequestContext.ofNode();

  private final TestingNode node = new TestingNode();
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
  void aRaiseIntoTheRangeSkipsExactlyToItsTargetOnceAndIsReplayed() {
    assertEquals(last + 5, marks.previewRaise(ANYONE, orders.name(), raise(last + 5)).to());
    assertEquals(last + 1, marks.position(orders).orElseThrow().next());

    MarkService.Raised raised = marks.raise(ANYONE, orders.name(), raise(last + 5), "key");

    assertEquals(List.of(last + 1, last + 5), List.of(raised.from(), raised.to()));
    assertTrue(marks.raise(ANYONE, orders.name(), raise(last + 5), "key").replayed());
    assertRefused(last + 5);
    assertEquals(last + 5, marks.lastRaise(orders, mark).orElseThrow().end());
    assertEquals(last + 5, take(1));
    assertEquals(mark, node.highWaterMark(orders));
  }

  @Test
  void aRaiseBeyondTheRangeIsOneCommand() {
    marks = TestingMarks.of(node, new FakePeers(), _ -> fail("the leader was asked"));

    marks.raise(ANYONE, orders.name(), raise(mark + 7), null);

    assertEquals(1, node.log.submitted(LineCommand.RaiseHighWaterMark.class).size());
    assertEquals(mark + 7, marks.position(orders).orElseThrow().next());
    assertEquals(mark + 7, take(1));
  }

  @Test
  void aRaiseThatComesTooLateSkipsNothing() {
    assertRefused(last + 1);
    assertEquals(last + 1, take(1));
  }

  @Test
  void aRaiseSucceedsAlthoughRequestsOvertakeItsRecord() {
    OrderedCounters overtaking =
        request -> counters.submit(request).whenComplete((_, _) -> take(20));
    marks = TestingMarks.of(node, new FakePeers(), overtaking);
    assertEquals(last + 5, marks.raise(ANYONE, orders.name(), raise(last + 5), "key").to());
  }

  @Test
  void continuingAtTheEndOfTheRangeEndsIt() {
    assertEquals(Long.toString(mark), nextIdAfter(mark - 1));
    assertEquals(mark, take(1));
  }

  @Test
  void continuingAfterTheLastIdChangesNothingAndAfterALaterOneNamesTheTrueNextId() {
    assertEquals(Long.toString(last + 1), nextIdAfter(last));
    assertEquals(last + 1, take(1));
    assertEquals(Long.toString(last + 6), nextIdAfter(last + 5));
    assertEquals(Long.toString(last + 6), nextIdAfter(last + 5));
    assertEquals(last + 6, take(1));
  }

  @Test
  void resumingAfterAnIdThatTheLeaderWouldStillIssueIsRefused() {
    HoldService holds = TestingMarks.holdsOf(node, counters);
    holds.resume(ANYONE, orders.name(), List.of(Long.toString(last)), false, true);

    List<String> ahead = List.of(Long.toString(last + 1));
    assertEquals(
        Problem.Code.MARK_NOT_RAISED,
        problemOf(() -> holds.resume(ANYONE, orders.name(), ahead, false, false)).code());
  }

  @Test
  void theMarkIsNotTakenForTheNextValueIfTheLeaderIsSilent() {
    OrderedCounters silent =
        _ -> {
          node.ticker.advanceMillis(1_000);
          return CompletableFuture.completedFuture(
              CounterResponse.declined(CounterReason.NO_RESPONSE));
        };
    marks = TestingMarks.of(node, new FakePeers(), silent);
    assertEquals(Problem.Code.NO_QUORUM, problemOf(() -> marks.position(orders)).code());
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
