package io.tidemark.node.issue.sequence;

import static io.tidemark.layout.TimestampLayout.counter;
import static io.tidemark.layout.TimestampLayout.millis;
import static io.tidemark.node.issue.TestingNode.id;
import static io.tidemark.node.issue.TestingNode.ids;
import static io.tidemark.node.issue.TestingNode.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.line.LineCommand.ReserveTimestamps;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.issue.support.IssuingContext;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.log.counter.CounterCall;
import io.tidemark.node.log.counter.CounterReason;
import io.tidemark.node.log.counter.CounterRequest;
import io.tidemark.node.log.counter.CounterResponse;
import io.tidemark.node.log.counter.LeaderCounters;
import io.tidemark.node.log.counter.OrderedCounters;
import io.tidemark.node.random.Records;
import io.tidemark.node.service.request.Problem;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The generator of timestamps on a leader and on a node with a clock of its own. */
final class TimestampsTest {

  private final TestingNode leader = new TestingNode();
  private final TestingNode other = leader.sibling("n2");
  private final NamespaceRecord events = leader.put("events", NamespaceRule.of(Kind.TIMESTAMP));
  private long term = 1;
  private boolean reachable = true;
  private final LeaderCounters counters =
      new LeaderCounters(leader.log.store()::read, () -> term, leader.ticker);
  private final MonotonicGenerator here = generator(leader);
  private final MonotonicGenerator there = generator(other);
  private long last;

  @BeforeEach
  void runForAWhile() {
    counters.reserveWith(leader.proposer);
    for (int i = 0; i < 30; i++) {
      pass(1_000);
      reportClock();
    }
  }

  private MonotonicGenerator generator(TestingNode node) {
    return MonotonicGenerator.ofTimestamps(
        events,
        Records.with(
            IssuingContext.class, node.context, "counters", (OrderedCounters) this::submit));
  }

  private CompletableFuture<CounterResponse> submit(CounterRequest request) {
    CounterCall call = new CounterCall(request);
    counters.serve(reachable ? term : -2, List.of(call));
    return call.response();
  }

  private void pass(long millis) {
    leader.ticker.advanceMillis(millis);
    leader.clock.stepMillis(millis);
    other.clock.stepMillis(millis);
  }

  private void reportClock() {
    leader.outcomeOf(new IncarnationCommand.ReportClock());
    leader.context.periodClock().sample();
    other.context.periodClock().sample();
  }

  /** Checks the order, and returns how far the ID is ahead of the true time. */
  private long lead(MonotonicGenerator generator) {
    long id = Long.parseLong(id(leader.issue(generator, 1)));
    assertTrue(id > last, id + " after " + last);
    last = id;
    return millis(id) - leader.clock.millis();
  }

  private int reservations() {
    return leader.log.submitted(ReserveTimestamps.class).size();
  }

  @Test
  void aLineInUseHasThePresentTimeAndWritesOnceASecond() {
    Set<Long> shards = new HashSet<>();
    for (int i = 0; i < 300; i++) {
      assertEquals(0, lead(i % 2 == 0 ? here : there));
      assertTrue(counter(last) < 1 << 17);
      shards.add(last % 16);
      pass(10);
    }
    assertEquals(3, reservations());
    assertEquals(16, shards.size());
  }

  @Test
  void aBatchIsConsecutiveAndCarriesIntoTheNextMillisecond() {
    for (int i = 0; i < 30; i++) {
      List<String> ids = ids(leader.issue(here, 10_000));
      long first = Long.parseLong(ids.getFirst());
      assertTrue(last == 0 || first == last + 1);
      last = Long.parseLong(ids.getLast());
      assertEquals(9_999, last - first);
    }
    assertEquals(leader.clock.millis() + 1, millis(last));
    assertEquals(1, reservations());
  }

  @Test
  void manyElectionsAddUpToNoMoreThanASecond() {
    for (int i = 0; i < 50; i++) {
      long lead = lead(here);
      assertTrue(lead >= 0 && lead <= 1_000, "lead " + lead);
      leader.log.enterTerm(++term);
      pass(100);
    }
    pass(1_000);
    assertEquals(0, lead(here));
  }

  @Test
  void withoutTheLeadersMemoryTheLogContinuesAboveItsRange() {
    lead(here);
    reachable = false;
    assertEquals(1_000, lead(there));
    assertEquals(last + 1, leader.highWaterMark(events));
    reachable = true;
    assertEquals(1_000, lead(here));
  }

  @Test
  void theValuesOfALostReplyAreSkipped() {
    leader.log.next(FakeLog.Fate.LOSE_REPLY);
    assertEquals(1_000, lead(here));
  }

  @Test
  void aClockThatIsBehindGetsTheMajoritysTime() {
    other.clock.stepMillis(-3_600_000);
    lead(here);
    pass(5_000);
    assertEquals(0, lead(there));
  }

  @Test
  void aClockThatIsFarAheadIsOverruledAndThenUsesTheLeaderAgain() {
    other.clock.stepMillis(3_600_000);
    for (int i = 0; i < 5; i++) {
      assertEquals(0, lead(there));
      pass(500);
      reportClock();
    }
    lead(there);
    int before = reservations();
    assertEquals(0, lead(there));
    assertEquals(before, reservations());
  }

  @Test
  void aClockThatIsSlightlyAheadLeadsTheLineByNoMoreThanThat() {
    other.clock.stepMillis(3_000);
    assertEquals(3_000, lead(there));
    assertEquals(3_000, lead(here));
  }

  @Test
  void afterAPauseOfAllMachinesTheOldRangeIsNotUsed() {
    lead(here);
    leader.clock.stepMillis(600_000);
    assertEquals(0, lead(here));
  }

  @Test
  void aDeletionEndsTheLeadersRange() {
    lead(here);
    leader.outcomeOf(new NamespaceCommand.DeleteNamespace(events.name(), Precondition.none()));
    assertEquals(Problem.Code.NAMESPACE_NOT_FOUND, problem(leader.issue(here, 1)).code());
    assertTrue(here.isStale());
  }

  @Test
  void theLeaderDeclinesATakeOfTheOtherKind() {
    NamespaceRecord orders =
        leader.put("orders", SequenceRule.DEFAULT.withMode(SequenceMode.MONOTONIC));
    var stamped = CounterRequest.Take.ofTimestamps(orders.key(), orders.generation(), 1, 1L << 40);
    var plain =
        new CounterRequest.Take(
            events.key(), PeriodLabel.NONE, events.generation(), TimeWindow.EMPTY, 1, true);

    assertEquals(CounterResponse.declined(CounterReason.RULE_CHANGED), submit(stamped).join());
    assertEquals(CounterResponse.declined(CounterReason.RULE_CHANGED), submit(plain).join());
  }
}
