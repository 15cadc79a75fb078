package io.tidemark.core.line;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.line.LineOutcome.RangeReserved;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.period.Reset;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Periods that are kept open after their end. */
final class LatePeriodTest extends DailyOrders {

  private static final long KEPT_OPEN = 2 * DAY;

  private final SequenceRule rule =
      SequenceRule.DEFAULT.withTemplate("{date:yyyyMMdd}-{seq:4}", Reset.DAILY, "Europe/Berlin");

  private NamespaceRecord putLate(String name, long lateMillis) {
    return n1.put(name, rule.withLate(lateMillis));
  }

  private LineCommand.ReserveRange late(NamespaceRecord namespace, int after) {
    return TestCommands.reserveRange(
        namespace.name(),
        namespace.generation(),
        new PeriodLabel(day(after)),
        1,
        1,
        berlin(after),
        true);
  }

  private long issuedLate(NamespaceRecord namespace, int after) {
    return n1.granted(RangeReserved.class, late(namespace, after)).range().first();
  }

  @Test
  void aPastPeriodAcceptsReservationsWhileTheRuleKeepsItOpen() {
    reserved(0, 10);
    NamespaceRecord open = putLate("orders", KEPT_OPEN);
    passUntil(berlin(0).endMillis());
    assertEquals(11, issuedLate(open, 0));
    passUntil(berlin(0).endMillis() + KEPT_OPEN - 1);
    assertEquals(12, issuedLate(open, 0));
    assertEquals(1, issuedLate(open, 1), "a period without a number so far");
    cluster.passMillis(1);
    refused(RejectionReason.CLOCK_OUT_OF_BOUNDS, late(open, 0));
    assertEquals(2, issuedLate(open, 1));
  }

  @Test
  void aPastPeriodIsUsedOnlyWhenExplicitlyRequested() {
    NamespaceRecord open = putLate("late", KEPT_OPEN);
    passUntil(berlin(0).endMillis());
    refused(
        RejectionReason.CLOCK_OUT_OF_BOUNDS,
        TestCommands.reserveRange(
            open.name(), open.generation(), new PeriodLabel(day(0)), 1, 1, berlin(0)));
  }

  @Test
  void aRuleThatKeepsNoPeriodOpenRejectsLateRequests() {
    reserved(0, 10);
    passUntil(berlin(0).endMillis() - 1);
    assertEquals(11, issuedLate(orders, 0));
    cluster.passMillis(1);
    refused(RejectionReason.CLOCK_OUT_OF_BOUNDS, late(orders, 0));
  }

  @Test
  void theMarkOfAPeriodThatIsKeptOpenCanBeRaised() {
    NamespaceRecord open = putLate("late", KEPT_OPEN);
    passUntil(berlin(0).endMillis());
    n1.granted(
        LineOutcome.HighWaterMarkRaised.class,
        new LineCommand.RaiseHighWaterMark(open.name(), new PeriodLabel(day(0)), 500, berlin(0)));
    assertEquals(500, issuedLate(open, 0));
  }

  @Test
  void aClosedLineResumesAtItsMarkIfTheRuleKeepsItOpenForLonger() {
    reserved(0, 10);
    passUntil(berlin(0).endMillis() + DAY);
    refused(RejectionReason.CLOCK_OUT_OF_BOUNDS, late(orders, 0));
    assertEquals(11, issuedLate(putLate("orders", KEPT_OPEN), 0));
  }

  @Test
  void aDeletedLineIsNeverRestarted() {
    reserved(0, 10);
    passUntil(berlin(0).endMillis() + NamespaceRules.DELETABLE_AFTER_MILLIS);
    cluster.fillUp();
    int today = (int) ((cluster.nowMillis() - berlin(0).startMillis()) / DAY);
    reserved(today, 1);
    assertTrue(
        cluster.find(view -> view.table(LineRecord.TABLE).get(keyOf(0))).isEmpty(), "deleted");
    cluster.makeRoom();
    NamespaceRecord open = putLate("orders", 30 * DAY);
    refused(RejectionReason.CLOCK_OUT_OF_BOUNDS, late(open, 0));
    passUntil(berlin(today).endMillis());
    assertEquals(2, issuedLate(open, today));
    NamespaceRecord longer = putLate("orders", 60 * DAY);
    refused(RejectionReason.CLOCK_OUT_OF_BOUNDS, late(longer, 0));
  }

  @Test
  void aLineIsNotDeletedWhileItIsKeptOpen() {
    NamespaceRecord open = putLate("orders", 5 * DAY);
    assertEquals(1, issuedLate(open, 0));
    passUntil(berlin(0).endMillis() + 5 * DAY - 1);
    cluster.fillUp();
    assertEquals(2, issuedLate(open, 0));
    refused(RejectionReason.STATE_FULL, late(open, 4));
  }

  @Test
  void aNamespaceCreatedTodayCanIssueForYesterday() {
    NamespaceRecord young = putLate("young", 0);
    n1.granted(
        RangeReserved.class,
        TestCommands.reserveRange(young.name(), 1, new PeriodLabel(day(0)), 1, 1, berlin(0)));
    assertEquals(1, issuedLate(putLate("young", 3 * DAY), -1));
  }

  @Test
  void aClusterOfAnOlderLevelKeepsNothingOpen() {
    cluster.changeFeatureLevel(3);
    refused(
        RejectionReason.UNKNOWN_FEATURE,
        TestCommands.putNamespace(
            orders.name(), NamespaceRule.of(rule.withLate(1)), Precondition.none()));
    refused(RejectionReason.UNKNOWN_FEATURE, late(orders, 0));
  }

  @Test
  void onlyAResettingLineCanBeKeptOpenAndOnlyForALimitedTime() {
    assertEquals(List.of("late"), faults(SequenceRule.DEFAULT.withLate(1)));
    assertEquals(List.of("late"), faults(rule.withLate(SequenceRule.LATE_MILLIS_MAX + 1)));
    assertEquals(List.of(), faults(rule.withLate(SequenceRule.LATE_MILLIS_MAX)));
  }

  private static List<String> faults(SequenceRule rule) {
    return rule.faults().stream().map(FieldFault::field).toList();
  }
}
