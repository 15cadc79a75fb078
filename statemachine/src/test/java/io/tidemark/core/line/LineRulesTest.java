package io.tidemark.core.line;

import static io.tidemark.core.TestCluster.assertRejected;
import static io.tidemark.core.TestProcess.reserveCommand;
import static io.tidemark.core.namespace.SequenceRule.RANGE_SIZE_MAX;
import static io.tidemark.core.namespace.SequenceRule.STEP_MAX;
import static io.tidemark.core.namespace.SequenceRule.VALUE_MAX;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCluster;
import io.tidemark.core.TestCommands;
import io.tidemark.core.TestProcess;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.command.Reply;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

final class LineRulesTest {

  private final TestCluster cluster = TestCluster.withTime();
  private final TestProcess n1 = cluster.start("n1");
  private final TestProcess n2 = cluster.start("n2");
  private final NamespaceRecord orders = n1.put("orders", SequenceRule.DEFAULT);
  private final LineKey line = new LineKey(TenantId.DEFAULT, orders.number(), PeriodLabel.NONE);

  @Nested
  final class Reserving {

    @Test
    void rangesAreConsecutiveAcrossNodes() {
      assertEquals(new IdRange(1, 11, 1), n1.reserve(orders, 10));
      assertEquals(new IdRange(11, 16, 1), n2.reserve(orders, 5));
      assertEquals(new IdRange(16, 17, 1), n1.reserve(orders, 1));
      assertEquals(new LineRecord(17, 16, 3, 0, IncarnationNumber.NONE, TimeWindow.EMPTY), line());
    }

    @Test
    void aRetriedReservationReservesANewRange() {
      Command again = reserveCommand(orders, 1, 10);
      assertInstanceOf(LineOutcome.RangeReserved.class, n1.propose(5, again));
      Outcome second = n1.propose(5, again);
      assertEquals(
          new IdRange(11, 21, 1),
          assertInstanceOf(LineOutcome.RangeReserved.class, second).range());
    }

    @Test
    void twoReservationsOfOneEntryDoNotOverlap() {
      List<Reply> replies =
          cluster.apply(
              List.of(
                  n1.envelope(1, reserveCommand(orders, 1, 10)),
                  n2.envelope(1, reserveCommand(orders, 1, 10))));
      assertEquals(new IdRange(1, 11, 1), rangeOf(replies.get(0)));
      assertEquals(new IdRange(11, 21, 1), rangeOf(replies.get(1)));
    }

    @Test
    void theRangeIsStoredWithItsHolder() {
      n2.reserve(orders, 10);
      assertEquals(
          Optional.of(new RangeRecord(11, n2.incarnation(), cluster.nowMillis(), RangeRecord.OPEN)),
          cluster.find(view -> view.table(RangeRecord.TABLE).get(new RangeKey(line, 1))));
    }

    @Test
    void valuesAreAStepApart() {
      NamespaceRecord odd = n1.put("odd", rule(7, 2, VALUE_MAX));
      assertEquals(new IdRange(7, 13, 2), n1.reserve(odd, 3));
      assertEquals(new IdRange(13, 15, 2), n1.reserve(odd, 1));
    }

    @Test
    void onlyTheLatestRangesOfALineStayOnRecord() {
      for (int i = 0; i < RangeHistory.RANGES_KEPT_MAX + 3; i++) {
        n1.reserve(orders, 1);
      }
      assertEquals(RangeHistory.RANGES_KEPT_MAX, line().rangesKept());
      assertEquals(
          Optional.empty(),
          cluster.find(view -> view.table(RangeRecord.TABLE).get(new RangeKey(line, 3))));
      assertTrue(
          cluster
              .find(view -> view.table(RangeRecord.TABLE).get(new RangeKey(line, 4)))
              .isPresent());
    }

    @Test
    void aMonotonicLineShrinksToItsNewestRangeOnceTheLevelAllowsIt() {
      cluster.changeFeatureLevel(FeatureLevel.SAMPLED_LINES - 1);
      long before = cluster.cluster().rows();
      NamespaceRecord counter =
          n1.put("counter", SequenceRule.DEFAULT.withMode(SequenceMode.MONOTONIC));
      for (int i = 0; i < 20; i++) {
        n1.reserve(counter, 1);
      }
      assertEquals(before + 22, cluster.cluster().rows());

      cluster.changeFeatureLevel(FeatureLevel.SAMPLED_LINES);
      for (int value = 21; value < 25; value++) {
        assertEquals(new IdRange(value, value + 1, 1), n2.reserve(counter, 1));
        assertEquals(before + 3, cluster.cluster().rows());
      }
      RangeKey newest =
          new RangeKey(new LineKey(TenantId.DEFAULT, counter.number(), PeriodLabel.NONE), 24);
      assertTrue(cluster.find(view -> view.table(RangeRecord.TABLE).get(newest)).isPresent());
    }

    @Test
    void atTheLimitOfRowsACounterThatExistsCanStartButNoNewOne() {
      cluster.changeFeatureLevel(FeatureLevel.SAMPLED_LINES);
      SequenceRule monotonic = SequenceRule.DEFAULT.withMode(SequenceMode.MONOTONIC);
      NamespaceRecord seeded = n1.put("seeded", monotonic.withStart(7));
      for (int i = 0; cluster.cluster().rows() < 39; i++) {
        n1.put("other" + i, monotonic);
      }
      cluster.fillUpButForOneRow();
      n1.put("last", monotonic);

      cluster.assertRejectedWithoutTrace(
          RejectionReason.STATE_FULL,
          () ->
              n1.propose(
                  new NamespaceCommand.PutNamespace(
                      new NamespaceName("new"),
                      NamespaceRule.of(monotonic),
                      Precondition.none(),
                      false,
                      false)));
      assertEquals(new IdRange(7, 8, 1), n1.reserve(seeded, 1));
      assertEquals(new IdRange(8, 9, 1), n1.reserve(seeded, 1));
    }

    @Test
    void anUnknownNamespaceIsRefused() {
      Command unknown =
          TestCommands.reserveRange(new NamespaceName("nobody"), 1, PeriodLabel.NONE, 1, 1);
      refused(RejectionReason.NAMESPACE_NOT_FOUND, unknown);
    }

    @Test
    void theNamespaceOfAnotherTenantIsUnknown() {
      TenantId acme = new TenantId("acme");
      cluster.store.writeOnly(tables ->
          tables
              .table(TenantRecord.TABLE)
              .put(acme, new TenantRecord(acme, TenantLimits.NONE, 0, 0, 0, 0)));
      Envelope foreign =
          new Envelope(
              n1.node(),
              n1.incarnation(),
              cluster.nowMillis(),
              1,
              acme,
              "",
              "",
              1,
              reserveCommand(orders, 1, 1));
      assertRejected(RejectionReason.NAMESPACE_NOT_FOUND, cluster.apply(foreign).outcome());
    }

    @Test
    void aDeletedNamespaceIsUnknown() {
      n1.propose(new NamespaceCommand.DeleteNamespace(orders.name(), Precondition.none()));
      refused(RejectionReason.NAMESPACE_NOT_FOUND, reserveCommand(orders, 1, 1));
    }

    @Test
    void anOutdatedRuleIsRefusedEvenIfItPrintsTheSameIds() {
      n2.put(
          "orders", SequenceRule.plain(SequenceMode.RANGE, 1, 1, VALUE_MAX, new RangeSize(1, 10)));
      refused(RejectionReason.STALE_GENERATION, reserveCommand(orders, 1, 1));
    }

    @Test
    void aNamespaceWithoutALineIsRefused() {
      refused(
          RejectionReason.WRONG_KIND,
          TestCommands.reserveRange(NamespaceName.DEFAULT, 1, PeriodLabel.NONE, 1, 1));
    }

    @Test
    void countsOutOfBoundsAreRefused() {
      refused(RejectionReason.BAD_COMMAND, reserveCommand(orders, 0, 1));
      refused(RejectionReason.BAD_COMMAND, reserveCommand(orders, -1, 1));
      refused(RejectionReason.BAD_COMMAND, reserveCommand(orders, 2, 1));
      refused(RejectionReason.BAD_COMMAND, reserveCommand(orders, 1, RANGE_SIZE_MAX + 1));
      refused(RejectionReason.BAD_COMMAND, reserveCommand(orders, 1, Long.MAX_VALUE));
      refused(RejectionReason.BAD_COMMAND, reserveCommand(orders, Long.MIN_VALUE, Long.MIN_VALUE));
    }

    @Test
    void aPeriodIsRefusedForASequenceWithoutReset() {
      refused(
          RejectionReason.BAD_COMMAND,
          TestCommands.reserveRange(orders.name(), 1, new PeriodLabel("2026"), 1, 1));
    }
  }

  @Nested
  final class AtTheEnd {

    @Test
    void theLastRangeIsTruncatedToTheRemainingValues() {
      NamespaceRecord few = n1.put("few", rule(1, 1, 10));
      assertEquals(new IdRange(1, 9, 1), n1.reserve(few, 8));
      assertEquals(new IdRange(9, 11, 1), n1.reserve(few, 8));
      refused(RejectionReason.SEQUENCE_EXHAUSTED, reserveCommand(few, 1, 8));
    }

    @Test
    void nothingIsReservedIfFewerThanTheMinimumCountRemain() {
      NamespaceRecord few = n1.put("few", rule(1, 1, 10));
      refused(RejectionReason.SEQUENCE_EXHAUSTED, reserveCommand(few, 11, 20));
      assertEquals(10, n1.reserve(few, 20).count());
    }

    @Test
    void aStepNeverJumpsOverTheMaximum() {
      NamespaceRecord tens = n1.put("tens", rule(5, 10, 24));
      assertEquals(new IdRange(5, 25, 10), n1.reserve(tens, 100));
      refused(RejectionReason.SEQUENCE_EXHAUSTED, reserveCommand(tens, 1, 1));
    }

    @Test
    void aLineCanStartAndEndAtTheLargestValue() {
      NamespaceRecord one = n1.put("one", rule(VALUE_MAX, STEP_MAX, VALUE_MAX));
      assertEquals(new IdRange(VALUE_MAX, Long.MAX_VALUE, STEP_MAX), n1.reserve(one, 9));
      refused(RejectionReason.SEQUENCE_EXHAUSTED, reserveCommand(one, 1, 1));
    }

    @Test
    void theLargestStepsDoNotOverflow() {
      NamespaceRecord wide = n1.put("wide", rule(0, STEP_MAX, VALUE_MAX));
      n1.propose(
          TestCommands.raiseHighWaterMark(
              wide.name(), PeriodLabel.NONE, VALUE_MAX - RANGE_SIZE_MAX * STEP_MAX));
      IdRange last = n1.reserve(wide, RANGE_SIZE_MAX);
      assertEquals(RANGE_SIZE_MAX, last.count());
      assertTrue(last.end() > last.first(), last.toString());
      assertTrue(last.valueAt(last.count() - 1) <= VALUE_MAX, last.toString());
    }

    @Test
    void aHigherMaximumLetsTheLineContinue() {
      NamespaceRecord few = n1.put("few", rule(1, 1, 3));
      n1.reserve(few, 3);
      NamespaceRecord more = n1.put("few", rule(1, 1, 5));
      assertEquals(new IdRange(4, 6, 1), n1.reserve(more, 9));
    }

    @Test
    void aMaximumBelowTheMarkExhaustsTheLine() {
      NamespaceRecord few = n1.put("few", rule(1, 1, 9));
      n1.reserve(few, 8);
      NamespaceRecord fewer = n1.put("few", rule(1, 1, 4));
      refused(RejectionReason.SEQUENCE_EXHAUSTED, reserveCommand(fewer, 1, 1));
    }
  }

  @Nested
  final class Sealing {

    @Test
    void aSealRecordsWhereTheHolderStopped() {
      n1.reserve(orders, 10);
      n1.granted(LineOutcome.RangeSealed.class, seal(1, 4));
      assertEquals(4, sealedEnd(1));
    }

    @Test
    void theUnusedRestOfASealedRangeIsNeverReservedAgain() {
      n1.reserve(orders, 10);
      n1.propose(seal(1, 1));
      assertEquals(new IdRange(11, 12, 1), n1.reserve(orders, 1));
    }

    @Test
    void sealingIsIdempotent() {
      n1.reserve(orders, 10);
      n1.propose(5, seal(1, 4));
      assertInstanceOf(LineOutcome.RangeSealed.class, n1.propose(5, seal(1, 4)));
      assertEquals(4, sealedEnd(1));
    }

    @Test
    void aRangeOfAnotherHolderIsRefused() {
      n1.reserve(orders, 10);
      assertRejected(RejectionReason.NOT_OWNER, n2.propose(seal(1, 4)));
      assertEquals(RangeRecord.OPEN, sealedEnd(1));
    }

    @Test
    void aRangeThatIsNotOnRecordIsRefused() {
      n1.reserve(orders, 10);
      refused(RejectionReason.NOT_OWNER, seal(2, 4));
    }

    @Test
    void anEndOutsideTheRangeIsRefused() {
      n1.reserve(orders, 10);
      refused(RejectionReason.BAD_COMMAND, seal(1, 0));
      refused(RejectionReason.BAD_COMMAND, seal(1, 12));
      n1.granted(LineOutcome.RangeSealed.class, seal(1, 11));
    }

    @Test
    void valuesThatCannotFormAKeyAreRefused() {
      refused(RejectionReason.BAD_COMMAND, seal(-1, 4));
      refused(RejectionReason.BAD_COMMAND, new LineCommand.SealRange(0, PeriodLabel.NONE, 1, 1));
      refused(RejectionReason.BAD_COMMAND, new LineCommand.SealRange(-7, PeriodLabel.NONE, 1, 1));
    }

    private LineCommand.SealRange seal(long first, long usedEnd) {
      return new LineCommand.SealRange(orders.number(), PeriodLabel.NONE, first, usedEnd);
    }

    private long sealedEnd(long first) {
      return cluster
          .find(view -> view.table(RangeRecord.TABLE).get(new RangeKey(line, first)))
          .orElseThrow()
          .sealedEnd();
    }
  }

  @Nested
  final class Raising {

    @Test
    void theLineContinuesAtTheRaisedMark() {
      n1.reserve(orders, 10);
      assertEquals(new LineOutcome.HighWaterMarkRaised(11, 500), n1.propose(raise(orders, 500)));
      assertEquals(new IdRange(500, 501, 1), n1.reserve(orders, 1));
      assertEquals(11, line().reservedTotal());
    }

    @Test
    void aLineCanBeRaisedBeforeItsFirstValue() {
      assertEquals(new LineOutcome.HighWaterMarkRaised(1, 500), n1.propose(raise(orders, 500)));
      assertEquals(new IdRange(500, 501, 1), n1.reserve(orders, 1));
    }

    @Test
    void aMarkBetweenTwoValuesIsRoundedUp() {
      NamespaceRecord tens = n1.put("tens", rule(5, 10, VALUE_MAX));
      assertEquals(new LineOutcome.HighWaterMarkRaised(5, 25), n1.propose(raise(tens, 16)));
      assertEquals(new IdRange(25, 35, 10), n1.reserve(tens, 1));
    }

    @Test
    void aRaiseMustIncreaseTheMark() {
      n1.propose(raise(orders, 500));
      refused(RejectionReason.MARK_NOT_RAISED, raise(orders, 500));
      refused(RejectionReason.MARK_NOT_RAISED, raise(orders, 499));
      refused(RejectionReason.MARK_NOT_RAISED, raise(orders, 0));
    }

    @Test
    void aMarkOutsideTheLineIsRefused() {
      NamespaceRecord few = n1.put("few", rule(1, 1, 10));
      refused(RejectionReason.RULE_INVALID, raise(few, 11));
      refused(RejectionReason.RULE_INVALID, raise(few, -1));
      refused(RejectionReason.RULE_INVALID, raise(orders, Long.MAX_VALUE));
      refused(RejectionReason.RULE_INVALID, raise(orders, Long.MIN_VALUE));
      refused(
          RejectionReason.RULE_INVALID,
          TestCommands.raiseHighWaterMark(orders.name(), new PeriodLabel("2026"), 5));
    }

    @Test
    void theLargestMarkExhaustsTheLineWithoutOverflow() {
      NamespaceRecord wide = n1.put("wide", rule(1, STEP_MAX, VALUE_MAX));
      Outcome raised = n1.propose(raise(wide, VALUE_MAX));
      long to = assertInstanceOf(LineOutcome.HighWaterMarkRaised.class, raised).to();
      assertTrue(to >= VALUE_MAX && (to - 1) % STEP_MAX == 0, "raised to " + to);
      refused(RejectionReason.SEQUENCE_EXHAUSTED, reserveCommand(wide, 1, 1));
    }

    @Test
    void aRaiseCanBeRetriedAfterALostReply() {
      assertEquals(new LineOutcome.HighWaterMarkRaised(1, 500), n1.propose(7, raise(orders, 500)));
      Outcome again = n1.propose(7, raise(orders, 500));
      assertEquals(500, assertInstanceOf(LineOutcome.HighWaterMarkRaised.class, again).to());
    }

    @Test
    void theSameNonceOfAnotherProcessIsAnotherRaise() {
      n1.propose(7, raise(orders, 500));
      assertEquals(
          new LineOutcome.HighWaterMarkRaised(500, 900), n2.propose(7, raise(orders, 900)));
    }

    @Test
    void unknownNamespacesAndOtherKindsAreRefused() {
      refused(
          RejectionReason.NAMESPACE_NOT_FOUND,
          TestCommands.raiseHighWaterMark(new NamespaceName("nobody"), PeriodLabel.NONE, 5));
      refused(
          RejectionReason.WRONG_KIND,
          TestCommands.raiseHighWaterMark(NamespaceName.DEFAULT, PeriodLabel.NONE, 5));
    }

    private LineCommand.RaiseHighWaterMark raise(NamespaceRecord namespace, long to) {
      return TestCommands.raiseHighWaterMark(namespace.name(), PeriodLabel.NONE, to);
    }
  }

  private LineRecord line() {
    return cluster.find(view -> view.table(LineRecord.TABLE).get(line)).orElseThrow();
  }

  private void refused(RejectionReason reason, Command command) {
    cluster.assertRejectedWithoutTrace(reason, () -> n1.propose(command));
  }

  private static IdRange rangeOf(Reply reply) {
    return assertInstanceOf(LineOutcome.RangeReserved.class, reply.outcome()).range();
  }

  private static SequenceRule rule(long start, long step, long max) {
    return SequenceRule.plain(SequenceMode.RANGE, start, step, max, new RangeSize(1, 1_000));
  }
}
