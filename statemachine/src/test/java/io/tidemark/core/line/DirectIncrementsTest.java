package io.tidemark.core.line;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.line.LineCommand.Route;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.RequestHash;
import io.tidemark.period.Reset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class DirectIncrementsTest extends CounterScenario {

  private static final long NONCE = -7;

  private long rangeRows() {
    return cluster.store.read(view -> view.table(RangeRecord.TABLE).rows());
  }

  @Test
  void incrementsAreConsecutiveAndTheLineKeepsTheLast() {
    assertEquals(range(1, 2), reserve(1, Route.DIRECT));
    assertEquals(range(2, 5), rangeOf(n2.propose(NONCE, increment(3, Route.DIRECT))));
    assertEquals(
        new LastRange(2, 5, n2.incarnation(), cluster.nowMillis(), 0, NONCE), line().lastRange());
    assertEquals(0, rangeRows());
  }

  @Test
  void aRetryInALaterTermGetsTheSameValuesAndChangesNothing() {
    n1.propose(NONCE, increment(2, Route.DIRECT));
    cluster.elect();
    Map<String, String> before = cluster.dump();
    assertEquals(range(1, 3), rangeOf(n1.propose(NONCE, increment(2, Route.DIRECT))));
    assertEquals(before, cluster.dump());
  }

  @Test
  void aRetryAfterAnotherIncrementGetsNewValues() {
    n1.propose(NONCE, increment(1, Route.DIRECT));
    n2.propose(increment(1, Route.DIRECT));
    assertEquals(range(3, 4), rangeOf(n1.propose(NONCE, increment(1, Route.DIRECT))));
  }

  @Test
  void anotherProcessOrCountOrRouteIsNoRetry() {
    n1.propose(NONCE, increment(1, Route.DIRECT));
    assertEquals(range(2, 3), rangeOf(n2.propose(NONCE, increment(1, Route.DIRECT))));
    assertEquals(range(3, 5), rangeOf(n2.propose(NONCE, increment(2, Route.DIRECT))));
    assertEquals(range(5, 6), rangeOf(n2.propose(NONCE, increment(1, Route.DIRECT))));
    assertEquals(range(6, 7), rangeOf(n2.propose(NONCE, increment(1, Route.ANY))));
    assertEquals(range(7, 8), rangeOf(n2.propose(NONCE, increment(1, Route.DIRECT))));
  }

  @Test
  void aCommandWithoutANonceIsNoRetry() {
    n1.propose(0, increment(1, Route.DIRECT));
    assertEquals(range(2, 3), rangeOf(n1.propose(0, increment(1, Route.DIRECT))));
  }

  @Test
  void eachPeriodHasItsOwnLastRangeAndLeader() {
    NamespaceRecord daily =
        n1.put(
            "daily", COUNTER.withTemplate("{date:yyyyMMdd}-{seq:4}", Reset.DAILY, "Europe/Berlin"));
    n1.propose(onDay(daily, 0, 9, Route.LEADER));
    refused(RejectionReason.HELD_BY_LEADER, onDay(daily, 0, 1, Route.DIRECT));
    cluster.passMillis(DailyOrders.DAY);
    assertEquals(range(1, 2), rangeOf(n1.propose(NONCE, onDay(daily, 1, 1, Route.DIRECT))));
    cluster.passMillis(DailyOrders.DAY);
    assertEquals(range(1, 2), rangeOf(n1.propose(NONCE, onDay(daily, 2, 1, Route.DIRECT))));
    assertEquals(range(2, 3), rangeOf(n1.propose(onDay(daily, 2, 1, Route.DIRECT))));
    refused(RejectionReason.CLOCK_OUT_OF_BOUNDS, onDay(daily, 1, 1, Route.DIRECT));
  }

  private static Command onDay(NamespaceRecord daily, int day, long count, Route route) {
    PeriodLabel label = new PeriodLabel(DailyOrders.day(day));
    return new LineCommand.ReserveRange(
        daily.name(), daily.generation(), label, count, count, DailyOrders.berlin(day), route);
  }

  @Test
  void theLeadersRangeRefusesIncrementsOnlyInItsTerm() {
    reserve(100, Route.LEADER);
    refused(RejectionReason.HELD_BY_LEADER, increment(1, Route.DIRECT));
    cluster.elect();
    assertEquals(range(101, 102), reserve(1, Route.DIRECT));
  }

  @Test
  void anyOtherMoveOfTheMarkEndsTheLeadersRange() {
    RequestHash hash = RequestHash.of(List.of("key"));
    for (Command move :
        List.of(
            increment(1, Route.ANY),
            new IdempotentCommand.BindRef("order", increment(1, Route.ANY)),
            new IdempotentCommand.Execute(hash, hash, increment(1, Route.ANY)),
            TestCommands.raiseHighWaterMark(visits.name(), PeriodLabel.NONE, 1_000))) {
      long end = reserve(100, Route.LEADER).end();
      n2.propose(move);
      long mark = line().highWaterMark();
      assertTrue(mark > end, move::toString);
      assertEquals(range(mark, mark + 1), reserve(1, Route.DIRECT));
    }
  }

  @Test
  void aReplayedRefLeavesTheLeadersRange() {
    Command bind = new IdempotentCommand.BindRef("order", increment(1, Route.ANY));
    n1.granted(IdempotentOutcome.RefBound.class, bind);
    reserve(100, Route.LEADER);
    n1.granted(IdempotentOutcome.RefBound.class, bind);
    refused(RejectionReason.HELD_BY_LEADER, increment(1, Route.DIRECT));
  }

  @ParameterizedTest
  @EnumSource(names = {"DIRECT", "LEADER"})
  void aRequestWithARefOrAKeyHasNoRoute(Route route) {
    RequestHash hash = RequestHash.of(List.of("key"));
    refused(
        RejectionReason.BAD_COMMAND, new IdempotentCommand.BindRef("order", increment(1, route)));
    refused(
        RejectionReason.BAD_COMMAND,
        new IdempotentCommand.Execute(hash, hash, increment(1, route)));
  }

  @ParameterizedTest
  @EnumSource(names = {"DIRECT", "LEADER"})
  void aRouteNeedsItsLevel(Route route) {
    cluster.changeFeatureLevel(FeatureLevel.DIRECT_INCREMENTS - 1);
    refused(RejectionReason.UNKNOWN_FEATURE, increment(1, route));
    refused(
        RejectionReason.UNKNOWN_FEATURE,
        new IdempotentCommand.BindRef("order", increment(1, route)));
  }

  @ParameterizedTest
  @EnumSource
  void theFirstReservationAfterAnUpgradeDeletesTheRangeRows(Route route) {
    cluster.changeFeatureLevel(FeatureLevel.SAMPLED_LINES - 1);
    reserve(5, Route.ANY);
    reserve(5, Route.ANY);
    assertEquals(2, rangeRows());
    upgradeAndReserve(route);
  }

  @ParameterizedTest
  @EnumSource
  void theLevelBeforeKeepsOneRangeRowAndNoNewField(Route route) {
    cluster.changeFeatureLevel(FeatureLevel.DIRECT_INCREMENTS - 1);
    reserve(5, Route.ANY);
    reserve(5, Route.ANY);
    assertEquals(1, rangeRows());
    assertEquals(LastRange.NONE, line().lastRange());
    assertEquals(PendingSummary.NONE, line().summary());
    upgradeAndReserve(route);
  }

  private void upgradeAndReserve(Route route) {
    cluster.changeFeatureLevel(FeatureLevel.DIRECT_INCREMENTS);
    assertEquals(range(11, 12), reserve(1, route));
    assertEquals(0, rangeRows());
    assertEquals(0, line().rangesKept());
    assertEquals(12, line().lastRange().end());
  }
}
