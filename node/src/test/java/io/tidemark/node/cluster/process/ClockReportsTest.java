package io.tidemark.node.cluster.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.Precondition;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.log.BatchTimer;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.log.FakeLog.Fate;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.RecordedFaults;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.log.TestingTicker;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.support.schedule.TestingScheduler;
import java.util.EnumSet;
import org.junit.jupiter.api.Test;

final class ClockReportsTest {

  private static final NodeLimits LIMITS = NodeLimits.DEFAULT;
  private static final long SOON_MILLIS = 1_100;

  private final FakeLog log = new FakeLog(new TestingTicker(), "n1");
  private final TestingClock clock = new TestingClock();
  private final TestingScheduler scheduler = new TestingScheduler();
  private final Proposer proposer =
      new Proposer(
          log,
          new NodeName("n1"),
          clock,
          new TestingTicker(),
          LIMITS,
          new RecordedFaults(),
          1,
          BatchTimer.IMMEDIATE);
  private final ClockReports reports = new ClockReports(proposer, clock, LIMITS);

  @Test
  void anIdleNodeReportsItsClockAtTheConfiguredInterval() {
    reporting();
    passToAFullInterval();
    int before = reports();
    for (int interval = 1; interval <= 4; interval++) {
      pass(SOON_MILLIS);
      assertEquals(before + interval, reports(), "not soon after the start of the interval");
      assertTrue(clock.millis() - proposer.lastDecidedMillis() <= SOON_MILLIS);
      pass(LIMITS.get(Limit.CLOCK_REPORT_MILLIS) - SOON_MILLIS);
    }
    assertEquals(before + 4, reports());
  }

  @Test
  void aLostReportIsRetried() {
    reporting();
    passToAFullInterval();
    int before = reports();
    log.next(Fate.REFUSE, Fate.LOSE_ENTRY);
    pass(5_000);
    assertEquals(before + 3, reports());
  }

  @Test
  void aNodeThatIsAlreadyProposingSendsNoReports() {
    reporting();
    pass(1_000);
    int before = reports();
    for (int i = 0; i < 2 * LIMITS.get(Limit.CLOCK_REPORT_MILLIS) / 50; i++) {
      pass(50);
      var _ =
          proposer.propose(
              new NamespaceCommand.DeleteNamespace(new NamespaceName("none"), Precondition.none()),
              RequestContext.ofNode());
    }
    assertEquals(before, reports());
  }

  @Test
  void aClockThatWasSteppedBackIsReportedSoon() {
    reporting();
    passToAFullInterval();
    pass(5_000);
    int before = reports();
    clock.stepMillis(-10_000);
    pass(SOON_MILLIS);
    assertEquals(before + 1, reports());
    clock.stepMillis(-3_600_000);
    pass(SOON_MILLIS);
    assertEquals(before + 2, reports());
  }

  @Test
  void aRefusalDueToStaleTimeTriggersAtMostOneReportASecond() {
    reporting();
    passToAFullInterval();
    pass(3_000);
    int before = reports();
    for (int i = 0; i < 20; i++) {
      reports.refused(RejectionReason.CLOCK_OUT_OF_BOUNDS);
      pass(100);
    }
    assertEquals(before + 2, reports());
    pass(5_000);
    assertEquals(before + 3, reports(), "exactly one more report was triggered");
  }

  @Test
  void aLostReportThatARefusalTriggeredIsRetried() {
    reporting();
    passToAFullInterval();
    pass(3_000);
    int before = reports();
    log.next(Fate.REFUSE, Fate.LOSE_ENTRY);
    reports.refused(RejectionReason.NO_WORKER_FREE);
    pass(5_000);
    assertEquals(before + 3, reports());
  }

  @Test
  void otherRefusalsTriggerNoReport() {
    reporting();
    passToAFullInterval();
    pass(3_000);
    int before = reports();
    for (RejectionReason reason :
        EnumSet.complementOf(
            EnumSet.of(
                RejectionReason.CLOCK_OUT_OF_BOUNDS,
                RejectionReason.TIME_HELD,
                RejectionReason.NO_WORKER_FREE,
                RejectionReason.RULE_INVALID,
                RejectionReason.LEASE_HELD))) {
      reports.refused(reason);
    }
    pass(5_000);
    assertEquals(before, reports());
  }

  private void reporting() {
    new Registration(
            proposer,
            scheduler,
            "process-a",
            new ClusterSecret("ab".repeat(32)),
            LevelAnnouncement.LATEST)
        .start()
        .join();
    reports.start(scheduler);
  }

  private int reports() {
    return log.submitted(IncarnationCommand.ReportClock.class).size();
  }

  /** Advances the scheduler and the clock in steps. */
  private void pass(long millis) {
    for (long passed = 0; passed < millis; passed += 50) {
      clock.stepMillis(50);
      scheduler.passMillis(50);
    }
  }

  /** Advances the clock to the next multiple of the report interval. */
  private void passToAFullInterval() {
    long interval = LIMITS.get(Limit.CLOCK_REPORT_MILLIS);
    pass(interval - clock.millis() % interval);
  }
}
