package io.tidemark.core.line;

import io.tidemark.core.TestCluster;
import io.tidemark.core.TestCommands;
import io.tidemark.core.TestProcess;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.line.LineOutcome.RangeReserved;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.period.Reset;
import java.time.LocalDate;

/** Three voters, and a sequence that resets every day in Berlin time. */
abstract class DailyOrders {

  static final long HOUR = 3_600_000;
  static final long DAY = 24 * HOUR;

  /** 2027-01-15T08:00:00Z. */
  static final LocalDate TODAY = LocalDate.of(2027, 1, 15);

  final TestCluster cluster = TestCluster.withTime();
  final TestProcess n1 = cluster.start("n1");
  final NamespaceRecord orders =
      n1.put(
          "orders",
          SequenceRule.DEFAULT.withTemplate(
              "{date:yyyyMMdd}-{seq:4}", Reset.DAILY, "Europe/Berlin"));

  static String day(int after) {
    return Reset.DAILY.periodOf(TODAY.plusDays(after), 0).label();
  }

  /** Returns the day's period in Berlin winter time. */
  static TimeWindow berlin(int after) {
    long begin = TODAY.plusDays(after).toEpochDay() * DAY - HOUR;
    return new TimeWindow(begin, begin + DAY);
  }

  LineCommand.ReserveRange reserve(String label, TimeWindow period, long count) {
    return TestCommands.reserveRange(
        orders.name(), orders.generation(), new PeriodLabel(label), 1, count, period);
  }

  RangeReserved reserved(int after, long count) {
    return n1.granted(RangeReserved.class, reserve(day(after), berlin(after), count));
  }

  void refused(RejectionReason reason, Command command) {
    cluster.assertRejectedWithoutTrace(reason, () -> n1.propose(command));
  }

  void passUntil(long millis) {
    cluster.passMillis(millis - cluster.nowMillis());
  }

  LineKey keyOf(int after) {
    return new LineKey(TenantId.DEFAULT, orders.number(), new PeriodLabel(day(after)));
  }
}
