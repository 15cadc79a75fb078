package io.tidemark.node.log.counter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCommands;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineCommand.ReserveRange;
import io.tidemark.core.line.LineOutcome.RangeReserved;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.service.request.RequestContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeaderCountersTest {

  private static final SequenceRule MONOTONIC =
      SequenceRule.DEFAULT.withMode(SequenceMode.MONOTONIC);

  private final TestingNode node = new TestingNode();
  private CounterReason lastReason;
  private long term = 1;
  private boolean busy = true;
  private final LeaderCounters counters =
      new LeaderCounters(node.log.store()::read, () -> term, node.ticker);
  private NamespaceRecord orders = node.put("orders", MONOTONIC);

  @BeforeEach
  void leadForAWhile() {
    counters.reserveWith(node.proposer);
    counters.sweep(term);
    node.ticker.advanceMillis(60_000);
  }

  @Test
  void aQuietCounterReservesExactlyWhatIsAsked() {
    busy = false;
    for (int i = 0; i < 200; i++) {
      assertEquals(new IdRange(1 + 500L * i, 501 + 500L * i, 1), take(500));
      assertEquals(0, ahead());
      node.ticker.advanceMillis(20);
    }
  }

  @Test
  void aBusyCounterGetsAboutASecondOfDemandAndSkipsNothing() {
    for (int i = 0; i < 10_000; i++) {
      assertEquals(1 + 3L * i, take(3).first());
      assertTrue(ahead() <= 3_010);
      node.ticker.advanceMillis(1);
    }
    assertTrue(reservations() < 50, reservations() + " reservations");
  }

  @Test
  void aCounterThatHasCalmedDownUsesUpItsRangeAndThenTakesDirectIncrements() {
    long mark = becomeBusy();
    busy = false;
    assertEquals(RejectionReason.HELD_BY_LEADER, ((Outcome.Rejected) incrementDirectly()).reason());

    take(ahead());
    assertEquals(mark, take(1).first());

    assertEquals(mark + 1, ((RangeReserved) incrementDirectly()).range().first());
  }

  @Test
  void afterAMoveOfTheMarkItReservesAnEighthOfTheTimeSince() {
    request(3_000, 1);
    long ref = reserveThroughTheLog();

    for (int millis = 0; millis < 10_000; millis++) {
      assertEquals(ref + 1 + millis, take(1).first());
      assertTrue(ahead() <= millis / 8 + 1, () -> ahead() + " ahead");
      node.ticker.advanceMillis(1);
    }

    int before = reservations();
    request(5_000, 1);
    assertTrue(reservations() - before <= 6);
  }

  @Test
  void aReservationThatCommitsAfterItsTermServesNothing() {
    node.log.always(FakeLog.Fate.HOLD);
    var taken = submit(taking(1));

    term++;
    node.log.releaseAll();

    assertEquals(Optional.empty(), taken.join());
  }

  @Test
  void aRangeOutlastsAChangeOfTheDescription() {
    long next = becomeBusy() - ahead();
    CounterRequest earlier = taking(1);

    orders = node.put("orders", orders.rule().withDescription("for the shop"));

    assertEquals(next, served(earlier).first());
    assertEquals(next + 1, take(1).first());
  }

  @Test
  void aSkipWithinTheRangeSucceedsOnceAndTheCounterContinuesThere() {
    long next = becomeBusy() - ahead();
    var skip = new CounterRequest.Skip(orders.key(), PeriodLabel.NONE, next + 2);
    var read = new CounterRequest.Read(orders.key(), PeriodLabel.NONE);
    assertFalse(submit(read).join().orElseThrow().mayFollowRaise());

    assertEquals(new IdRange(next, next + 2, 1), served(skip));
    assertEquals(0, served(skip).count());

    assertTrue(submit(read).join().orElseThrow().mayFollowRaise());
    assertEquals(next + 2, take(1).first());
    assertFalse(submit(read).join().orElseThrow().mayFollowRaise());
  }

  @Test
  void aRangeEndsWithItsTerm() {
    long mark = becomeBusy();
    term++;
    assertEquals(mark, take(1).first());
    term--;
    assertEquals(Optional.empty(), submit(taking(1)).join());
    assertEquals(CounterReason.NO_LEADER, lastReason);
  }

  @Test
  void aReadThatOutlastsItsTermIsDeclined() {
    node.log.always(FakeLog.Fate.HOLD);
    var _ = submit(taking(1));
    var read = submit(new CounterRequest.Read(orders.key(), PeriodLabel.NONE));

    term++;
    node.log.releaseAll();

    assertEquals(Optional.empty(), read.join());
  }

  @Test
  void aRangeEndsWithItsRule() {
    long mark = becomeBusy();
    CounterRequest stale = taking(1);
    orders = node.put("orders", rule(1_000_000, 500));
    assertEquals(Optional.empty(), submit(stale).join());
    assertEquals(CounterReason.RULE_CHANGED, lastReason);
    assertEquals(mark, take(1).first());
    assertEquals(CounterReason.REFILL, lastReason);
  }

  @Test
  void itCountsTheValuesThatItDropsButNotThoseOfAnEndedTerm() {
    List<String> skips = new ArrayList<>();
    counters.reportSkipsTo((cause, values) -> skips.add(cause + " " + values));
    becomeBusy();
    take(1);
    assertEquals(CounterReason.HELD, lastReason);
    long held = ahead();

    reserveThroughTheLog();
    request(1_000, 1);
    term++;
    take(1);

    assertEquals(List.of("DROPPED " + held), skips);
  }

  @Test
  void aRangeEndsForGoodWhileItsTenantIsSuspended() {
    TenantRecord acme = new TenantRecord(new TenantId("acme"), TenantLimits.NONE, 0, 0, 0, 0);
    store(acme);
    var put = TestCommands.putNamespace(orders.name(), orders.rule(), Precondition.none());
    var created =
        (Proposal.Decided) node.proposer.propose(put, RequestContext.ofNode(acme.name())).join();
    orders = ((NamespaceOutcome.NamespacePut) created.outcome()).namespace();
    long mark = becomeBusy();

    store(acme.withSuspended(true));
    assertEquals(Optional.empty(), submit(taking(1)).join());

    assertEquals(CounterReason.CLOSED, lastReason);

    store(acme);
    assertEquals(mark, take(1).first());
  }

  @Test
  void itNeverReservesAheadBeyondItsLimits() {
    orders = node.put("orders", rule(20_000, 300));
    for (long value = 1; value <= 20_000; value++) {
      assertEquals(value, take(1).first());
      assertTrue(ahead() < 300);
      assertTrue(ahead() <= Math.max(0, Math.min((20_000 - value) / 16, 19_000 - value)));
    }
    assertEquals(Optional.empty(), submit(taking(1)).join());
  }

  @Test
  void itDeclinesWhatMustGoThroughTheLog() {
    orders = node.put("unbuffered", rule(1_000_000, 1));
    assertEquals(Optional.empty(), submit(taking(1)).join());
    orders = node.put("ranges", SequenceRule.DEFAULT);
    assertEquals(Optional.empty(), submit(taking(1)).join());
    assertEquals(CounterReason.RULE, lastReason);
    assertEquals(0, reservations());
  }

  @Test
  void aReadWaitsForTheReservationInFlightAndOtherCountersDoNot() {
    NamespaceRecord busy = orders;
    becomeBusy();
    orders = node.put("other", MONOTONIC);
    node.log.always(FakeLog.Fate.HOLD);
    var taken = submit(taking(5));
    var read = submit(new CounterRequest.Read(orders.key(), PeriodLabel.NONE));
    assertFalse(read.isDone());
    orders = busy;
    assertTrue(submit(taking(1)).isDone());

    node.log.releaseAll();
    assertEquals(new IdRange(1, 6, 1), taken.join().orElseThrow().range());
    assertEquals(6, read.join().orElseThrow().range().first());
  }

  @Test
  void aLostReplyDeclinesItsRequestsAndBurnsItsValues() {
    node.log.next(FakeLog.Fate.LOSE_REPLY);
    assertEquals(Optional.empty(), submit(taking(5)).join());
    assertEquals(CounterReason.REFILL_FAILED, lastReason);
    assertEquals(6, take(1).first());
  }

  @Test
  void onlyOneReleaseAboveTheNextValueGetsTheRange() {
    long mark = becomeBusy();
    IdRange held = new IdRange(mark - ahead(), mark, 1);
    assertEquals(held, release(held.first()));
    assertEquals(held, release(held.first() + 1));
    assertEquals(new IdRange(mark, mark, 1), release(held.first() + 1));
    assertEquals(mark, take(1).first());
  }

  @Test
  void anIdleCounterKeepsItsValues() {
    long next = becomeBusy() - ahead();
    node.ticker.advanceMillis(86_400_000);
    counters.sweep(term);
    assertEquals(next, take(1).first());
  }

  private static SequenceRule rule(long max, long sizeMax) {
    return SequenceRule.plain(SequenceMode.MONOTONIC, 1, 1, max, new RangeSize(1, sizeMax));
  }

  private void store(TenantRecord tenant) {
    node.log
        .store()
        .writeOnly(tables -> tables.table(TenantRecord.TABLE).put(tenant.name(), tenant));
    node.outcomeOf(new IncarnationCommand.ReportClock());
  }

  /** Returns the mark, which is then several values ahead. */
  private long becomeBusy() {
    for (int i = 0; i < 100 && ahead() < 5; i++) {
      take(1);
    }
    assertTrue(ahead() >= 5);
    return node.highWaterMark(orders);
  }

  private void request(int times, long pauseMillis) {
    for (int i = 0; i < times; i++) {
      take(1);
      node.ticker.advanceMillis(pauseMillis);
    }
  }

  private long reserveThroughTheLog() {
    ReserveRange command =
        TestCommands.reserveRange(
            orders.name(), orders.generation(), PeriodLabel.NONE, 1, 1, TimeWindow.EMPTY);
    return ((RangeReserved) node.outcomeOf(command)).range().first();
  }

  private Outcome incrementDirectly() {
    return node.outcomeOf(
        new ReserveRange(
            orders.name(),
            orders.generation(),
            PeriodLabel.NONE,
            1,
            1,
            TimeWindow.EMPTY,
            LineCommand.Route.DIRECT));
  }

  private int reservations() {
    return node.log.submitted(ReserveRange.class).size();
  }

  private long ahead() {
    return served(new CounterRequest.Read(orders.key(), PeriodLabel.NONE)).count();
  }

  private IdRange release(long limit) {
    return served(new CounterRequest.Release(orders.key(), PeriodLabel.NONE, limit));
  }

  private IdRange take(long count) {
    return served(taking(count));
  }

  private CounterRequest taking(long count) {
    return new CounterRequest.Take(
        orders.key(), PeriodLabel.NONE, orders.generation(), TimeWindow.EMPTY, count, busy);
  }

  private IdRange served(CounterRequest request) {
    return submit(request).join().orElseThrow().range();
  }

  private CompletableFuture<Optional<CounterValues>> submit(CounterRequest request) {
    CounterCall call = new CounterCall(request);
    counters.serve(term, List.of(call));
    return call.response()
        .thenApply(response -> {
          lastReason = response.reason();
          return response.values();
        });
  }
}
