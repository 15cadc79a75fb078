package io.tidemark.core.line;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.line.LineOutcome.RangeReserved;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.period.Period;
import io.tidemark.period.Reset;
import io.tidemark.period.YearStart;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeriodRulesTest extends DailyOrders {

  @Test
  void valuesRestartInEveryPeriod() {
    assertEquals(new IdRange(1, 11, 1), reserved(0, 10).range());
    assertEquals(new IdRange(11, 16, 1), reserved(0, 5).range());
    passUntil(berlin(1).startMillis());
    RangeReserved next = reserved(1, 10);
    assertEquals(new IdRange(1, 11, 1), next.range());
    assertEquals(day(1), next.label().value());
    assertEquals(berlin(1), next.period());
  }

  @Test
  void aLineOpensAMinuteEarlyAndClosesWithItsPeriod() {
    passUntil(berlin(1).startMillis() - 60_001);
    refused(RejectionReason.CLOCK_OUT_OF_BOUNDS, reserve(day(1), berlin(1), 1));
    cluster.passMillis(1);
    assertEquals(1, reserved(1, 1).range().first());
    passUntil(berlin(0).endMillis() - 1);
    assertEquals(1, reserved(0, 1).range().first());
    cluster.passMillis(1);
    refused(RejectionReason.CLOCK_OUT_OF_BOUNDS, reserve(day(0), berlin(0), 1));
  }

  @Test
  void aMonotonicLineOpensWhenItsPeriodBeginsAndNotBefore() {
    SequenceRule rule =
        SequenceRule.DEFAULT
            .withMode(SequenceMode.MONOTONIC)
            .withTemplate("{date:yyyyMMdd}-{seq}", Reset.DAILY, "Europe/Berlin");
    NamespaceName name = new NamespaceName("rising");
    n1.granted(
        NamespaceOutcome.NamespacePut.class,
        TestCommands.putNamespace(name, NamespaceRule.of(rule), Precondition.none()));
    LineCommand.ReserveRange next =
        TestCommands.reserveRange(name, 1, new PeriodLabel(day(1)), 1, 1, berlin(1));
    passUntil(berlin(1).startMillis() - 1);
    refused(RejectionReason.CLOCK_OUT_OF_BOUNDS, next);
    cluster.passMillis(1);
    assertEquals(1, n1.granted(RangeReserved.class, next).range().first());
  }

  @Test
  void aClosedLineNeverOpensAgainWhateverEndAProposerClaims() {
    reserved(0, 10);
    passUntil(berlin(1).startMillis());
    TimeWindow stretched =
        new TimeWindow(berlin(0).startMillis(), berlin(0).endMillis() + 6 * HOUR);
    refused(RejectionReason.CLOCK_OUT_OF_BOUNDS, reserve(day(0), stretched, 1));
  }

  @Test
  void theStoredPeriodOverridesTheProposersTimeZoneData() {
    reserved(0, 10);
    TimeWindow otherTables = new TimeWindow(berlin(0).startMillis() + HOUR, berlin(0).endMillis());
    RangeReserved granted = n1.granted(RangeReserved.class, reserve(day(0), otherTables, 1));
    assertEquals(berlin(0), granted.period());
    assertEquals(11, granted.range().first());
  }

  @Test
  void aLabelThatFitsNoZoneOrNoResetIsRefused() {
    refused(RejectionReason.BAD_COMMAND, reserve(day(0), TimeWindow.EMPTY, 1));
    refused(RejectionReason.BAD_COMMAND, reserve(day(0), berlin(2), 1));
    refused(RejectionReason.BAD_COMMAND, reserve("2027-01", berlin(0), 1));
    refused(RejectionReason.BAD_COMMAND, reserve("", TimeWindow.EMPTY, 1));
    refused(RejectionReason.BAD_COMMAND, reserve("2027-02-29", berlin(0), 1));
    TimeWindow tooLong = new TimeWindow(berlin(0).startMillis(), berlin(0).startMillis() + 3 * DAY);
    refused(RejectionReason.BAD_COMMAND, reserve(day(0), tooLong, 1));
  }

  @Test
  void theRepeatedHourAtTheEndOfDstHasOneLabelAndOneLine() {
    NamespaceRecord hourly =
        n1.put(
            "hourly",
            SequenceRule.DEFAULT.withTemplate(
                "{date:yyyyMMddHH}-{seq}", Reset.HOURLY, "Europe/Berlin"));
    // Summer time ends on 2027-10-31 at 01:00Z: 02:00 local comes at 00:00Z and again at 01:00Z.
    long begin = LocalDate.of(2027, 10, 31).toEpochDay() * DAY;
    TimeWindow twoHours = new TimeWindow(begin, begin + 2 * HOUR);
    LineCommand.ReserveRange command =
        TestCommands.reserveRange(
            hourly.name(), 1, new PeriodLabel("2027-10-31T02"), 1, 5, twoHours);
    passUntil(begin + HOUR / 2);
    assertEquals(1, n1.granted(RangeReserved.class, command).range().first());
    cluster.passMillis(HOUR);
    assertEquals(6, n1.granted(RangeReserved.class, command).range().first());
  }

  @Test
  void theTemplateWidthLimitsTheValuesOfAPeriod() {
    LineCommand.ReserveRange all = reserve(day(0), berlin(0), 50_000);
    assertEquals(9_999, n1.granted(RangeReserved.class, all).range().count());
    refused(RejectionReason.SEQUENCE_EXHAUSTED, reserve(day(0), berlin(0), 1));
    passUntil(berlin(1).startMillis());
    assertEquals(1, reserved(1, 1).range().first());
  }

  @Test
  void closedPeriodsAreCompactedToTheirMarkAFewRangesAtATime() {
    for (int i = 0; i < 40; i++) {
      reserved(0, 1);
    }
    passUntil(berlin(0).endMillis() - 1);
    reserved(1, 1);
    assertEquals(41, ranges());
    cluster.passMillis(1);
    reserved(1, 1);
    assertEquals(42 - PeriodRules.SHRUNK_RANGES_MAX, ranges());
    reserved(1, 1);
    reserved(1, 1);
    assertEquals(4, ranges());
    LineRecord closed = line(0);
    assertEquals(41, closed.highWaterMark());
    assertEquals(0, closed.rangesKept());
    refused(RejectionReason.CLOCK_OUT_OF_BOUNDS, reserve(day(0), berlin(0), 1));
  }

  @Test
  void rangesOfAnotherNamespaceAreLeftAlone() {
    NamespaceRecord plain = n1.put("plain", SequenceRule.DEFAULT);
    n1.reserve(plain, 5);
    reserved(0, 1);
    passUntil(berlin(1).startMillis());
    reserved(1, 1);
    assertEquals(2, ranges());
  }

  @Test
  void aFullStateOpensNoFurtherLine() {
    reserved(0, 1);
    passUntil(berlin(1).startMillis());
    cluster.fillUp();
    refused(RejectionReason.STATE_FULL, reserve(day(1), berlin(1), 1));
  }

  @Test
  void aFullStateEvictsALongClosedPeriodToOpenANewOne() {
    reserved(0, 10);
    passUntil(berlin(1).startMillis());
    reserved(1, 10);
    passUntil(berlin(0).endMillis() + NamespaceRules.DELETABLE_AFTER_MILLIS - 1);
    cluster.fillUp();
    long rows = cluster.cluster().rows();
    refused(RejectionReason.STATE_FULL, reserve(day(2), berlin(2), 1));
    cluster.passMillis(1);
    assertEquals(new IdRange(1, 11, 1), reserved(2, 10).range());
    assertTrue(
        cluster.find(view -> view.table(LineRecord.TABLE).get(keyOf(0))).isEmpty(), "deleted");
    assertTrue(
        cluster.find(view -> view.table(LineRecord.TABLE).get(keyOf(1))).isPresent(), "too recent");
    assertTrue(cluster.cluster().rows() <= rows, "the row count does not grow");
  }

  @Test
  void aDeletedPeriodNeverReopensWhateverEndIsProposed() {
    reserved(0, 10);
    passUntil(berlin(0).endMillis() + NamespaceRules.DELETABLE_AFTER_MILLIS);
    cluster.fillUp();
    int after = (int) ((cluster.nowMillis() - berlin(0).startMillis()) / DAY);
    reserved(after, 1);
    assertTrue(
        cluster.find(view -> view.table(LineRecord.TABLE).get(keyOf(0))).isEmpty(), "deleted");
    long latestEnd = TODAY.plusDays(1).toEpochDay() * DAY + Period.OFFSET_MILLIS_MAX;
    TimeWindow latest = new TimeWindow(latestEnd - DAY, latestEnd);
    refused(RejectionReason.CLOCK_OUT_OF_BOUNDS, reserve(day(0), latest, 1));
  }

  @Test
  void aFiscalQuarterAcceptsReservationsUntilItEnds() {
    SequenceRule rule =
        SequenceRule.DEFAULT
            .withTemplate("{date:FF-ff'Q'Q}-{seq}", Reset.QUARTERLY, "Asia/Kolkata")
            .withYearStart(new YearStart(4, 1));
    NamespaceRecord invoices = n1.put("invoices", rule);
    long begin = LocalDate.of(2027, 1, 1).toEpochDay() * DAY - 5 * HOUR - HOUR / 2;
    long end = LocalDate.of(2027, 4, 1).toEpochDay() * DAY - 5 * HOUR - HOUR / 2;
    LineCommand.ReserveRange command =
        TestCommands.reserveRange(
            invoices.name(), 1, new PeriodLabel("2026-27-Q4"), 1, 5, new TimeWindow(begin, end));
    assertEquals(1, n1.granted(RangeReserved.class, command).range().first());
    passUntil(end - 1);
    assertEquals(6, n1.granted(RangeReserved.class, command).range().first());
    cluster.passMillis(1);
    refused(RejectionReason.CLOCK_OUT_OF_BOUNDS, command);
    refused(
        RejectionReason.BAD_COMMAND,
        TestCommands.reserveRange(
            invoices.name(), 1, new PeriodLabel("2027-Q2"), 1, 5, new TimeWindow(end, end + DAY)));
  }

  @Test
  void aYearOutsideTheTwoDigitRangeIsRefused() {
    NamespaceRecord yearly =
        n1.put("yearly", SequenceRule.DEFAULT.withTemplate("{date:yy}-{seq}", Reset.YEARLY, "UTC"));
    long begin = LocalDate.of(2100, 1, 1).toEpochDay() * DAY;
    TimeWindow year = new TimeWindow(begin, begin + 365 * DAY);
    passUntil(begin);
    refused(
        RejectionReason.SEQUENCE_EXHAUSTED,
        TestCommands.reserveRange(yearly.name(), 1, new PeriodLabel("2100"), 1, 5, year));
  }

  @Nested
  class Raising {

    private LineCommand.RaiseHighWaterMark raise(String label, TimeWindow period, long to) {
      return new LineCommand.RaiseHighWaterMark(orders.name(), new PeriodLabel(label), to, period);
    }

    @Test
    void raisesTheMarkOfOnePeriod() {
      n1.granted(LineOutcome.HighWaterMarkRaised.class, raise(day(0), berlin(0), 500));
      assertEquals(500, reserved(0, 1).range().first());
      passUntil(berlin(1).startMillis());
      assertEquals(1, reserved(1, 1).range().first());
    }

    @Test
    void needsAnOpenPeriodAndAValueThatCanBePrinted() {
      refused(RejectionReason.RULE_INVALID, raise("", TimeWindow.EMPTY, 5));
      refused(RejectionReason.RULE_INVALID, raise(day(1), berlin(1), 5));
      refused(RejectionReason.RULE_INVALID, raise(day(0), berlin(0), 10_000));
    }
  }

  @Nested
  class Rules {

    @Test
    void settingsThatAffectThePrintedIdAreImmutable() {
      reserved(0, 1);
      for (SequenceRule changed :
          List.of(
              SequenceRule.DEFAULT.withTemplate(
                  "{date:yyyyddMM}-{seq:4}", Reset.DAILY, "Europe/Berlin"),
              SequenceRule.DEFAULT.withTemplate(
                  "{date:yyyyMMdd}-{seq:4}", Reset.DAILY, "Europe/Paris"),
              SequenceRule.DEFAULT.withTemplate(
                  "{date:yyyyMMdd}-{seq:4}", Reset.HOURLY, "Europe/Berlin"),
              SequenceRule.DEFAULT
                  .withTemplate("{date:yyyyMMdd}-{seq:4}", Reset.DAILY, "Europe/Berlin")
                  .withYearStart(new YearStart(4, 1)))) {
        Outcome outcome =
            n1.propose(
                TestCommands.putNamespace(
                    orders.name(), NamespaceRule.of(changed), Precondition.none()));
        assertTrue(outcome instanceof Outcome.Rejected, outcome::toString);
      }
    }

    @Test
    void aClusterOfAnOlderLevelRefusesRulesThatItsMembersDoNotKnow() {
      cluster.changeFeatureLevel(1);
      refused(
          RejectionReason.UNKNOWN_FEATURE,
          TestCommands.putNamespace(
              new NamespaceName("new"),
              NamespaceRule.of(SequenceRule.DEFAULT.withTemplate("{seq:8}", Reset.NONE, "UTC")),
              Precondition.none()));
      refused(RejectionReason.UNKNOWN_FEATURE, reserve(day(0), berlin(0), 1));
      n1.put("plain", SequenceRule.DEFAULT);
    }

    @ParameterizedTest
    @CsvSource({
      "{date:yyyy'Q'Q}-{seq}, QUARTERLY, 01-01, 4",
      "{date:FFFF}-{seq}, YEARLY, 04-01, 4",
      "{date:yyyyMM}-{seq}, MONTHLY, 04-01, 4",
      "{date:yy}-{seq}, YEARLY, 01-01, 4",
      "{date:ffff}-{seq}, YEARLY, 01-01, 4",
      "RF{check:rf}{seq}, NONE, 01-01, 4",
      "{seq:12}{check:gs1}, NONE, 01-01, 4",
      "{date:yyyy'Q'Q-MM}-{seq}, MONTHLY, 01-01, 2",
      "{seq}{check:mod97}, NONE, 01-01, 2",
      "{seq}{seq}, NONE, 01-01, 2"
    })
    void aRuleNeedsTheLowestFeatureLevelThatSupportsAllItsSettings(
        String template, Reset reset, String yearStarts, int level) {
      SequenceRule rule =
          SequenceRule.DEFAULT
              .withTemplate(template, reset, "UTC")
              .withYearStart(YearStart.parse(yearStarts).orElseThrow());
      assertEquals(level, NamespaceRule.of(rule).featureLevel());
      cluster.changeFeatureLevel(3);
      boolean valid = rule.faults().isEmpty();
      Command put =
          TestCommands.putNamespace(
              new NamespaceName("new"), NamespaceRule.of(rule), Precondition.none());
      if (level > 3 || !valid) {
        refused(valid ? RejectionReason.UNKNOWN_FEATURE : RejectionReason.RULE_INVALID, put);
      } else {
        n1.granted(NamespaceOutcome.NamespacePut.class, put);
      }
    }

    @ParameterizedTest
    @CsvSource({"{date:YYYYww}-{seq}, WEEKLY", "{seq}, NONE"})
    void aYearStartIsRefusedIfTheResetPeriodsDoNotFitIntoYears(String template, Reset reset) {
      SequenceRule rule =
          SequenceRule.DEFAULT
              .withTemplate(template, reset, "UTC")
              .withYearStart(new YearStart(4, 1));
      assertEquals(List.of("year_starts"), rule.faults().stream().map(FieldFault::field).toList());
    }
  }

  private LineRecord line(int after) {
    LineKey key = new LineKey(TenantId.DEFAULT, orders.number(), new PeriodLabel(day(after)));
    return cluster.find(view -> view.table(LineRecord.TABLE).get(key)).orElseThrow();
  }

  private int ranges() {
    AtomicInteger count = new AtomicInteger();
    LineKey first = new LineKey(new TenantId("0"), 1, PeriodLabel.NONE);
    cluster.find(view -> {
      view.table(RangeRecord.TABLE)
          .scan(new RangeKey(first, 0), (key, range) -> count.incrementAndGet() > 0);
      return null;
    });
    return count.get();
  }
}
