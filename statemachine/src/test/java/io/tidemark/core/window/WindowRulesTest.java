package io.tidemark.core.window;

import static io.tidemark.core.TestCluster.BEGIN_MILLIS;
import static io.tidemark.core.TestCluster.assertRejected;
import static io.tidemark.core.window.WindowCommand.WINDOW_AHEAD_MILLIS_MAX;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCluster;
import io.tidemark.core.TestCommands;
import io.tidemark.core.TestProcess;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.TimeWindow;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

final class WindowRulesTest {

  private static final long T = BEGIN_MILLIS;
  private static final WorkerClass PAIR = new WorkerClass(10, 1);

  private final TestCluster cluster = TestCluster.withTime();
  private final TestProcess n1 = cluster.start("n1");
  private final TestProcess n2 = cluster.start("n2");
  private final TestProcess n3 = cluster.start("n3");

  @Nested
  final class TimeLines {

    @Test
    void theFirstWindowStartsAtReplicatedTime() {
      assertEquals(new TimeWindow(T, T + 30_000), window(n1, extend(0, T + 30_000)));
    }

    @Test
    void theNextWindowStartsWhereTheLastOneEnded() {
      n1.propose(extend(0, T + 30_000));
      assertEquals(
          new TimeWindow(T + 30_000, T + 50_000), window(n1, extend(T + 30_000, T + 50_000)));
    }

    @Test
    void afterAPauseTheNextWindowStartsAtReplicatedTime() {
      n1.propose(extend(0, T + 30_000));
      cluster.passMillis(45_000);
      assertEquals(
          new TimeWindow(T + 45_000, T + 60_000), window(n1, extend(T + 30_000, T + 60_000)));
    }

    @Test
    void aRetriedExtensionReturnsTheSameWindow() {
      Outcome first = n1.propose(7, extend(0, T + 30_000));
      cluster.passMillis(1_000);
      assertEquals(first, n1.propose(7, extend(0, T + 30_000)));
    }

    @Test
    void aCloneLosesTheWindowToTheProcessThatExtendedIt() {
      n1.propose(7, extend(0, T + 30_000));
      refused(n1, RejectionReason.WINDOW_CONFLICT, extend(0, T + 40_000));
      refused(n1, RejectionReason.WINDOW_CONFLICT, extend(0, T + 30_000));
    }

    @Test
    void theSameNonceWithAnotherEndIsNotARetry() {
      n1.propose(7, extend(0, T + 30_000));
      assertRejected(RejectionReason.WINDOW_CONFLICT, n1.propose(7, extend(0, T + 31_000)));
    }

    @Test
    void aWindowMayRunAheadOfReplicatedTimeUpToTheBound() {
      refused(n1, RejectionReason.CLOCK_OUT_OF_BOUNDS, extend(0, T + WINDOW_AHEAD_MILLIS_MAX + 1));
      assertEquals(
          T + WINDOW_AHEAD_MILLIS_MAX,
          window(n1, extend(0, T + WINDOW_AHEAD_MILLIS_MAX)).endMillis());
    }

    @Test
    void aWindowThatWouldBeEmptyOrInvertedIsRefused() {
      refused(n1, RejectionReason.CLOCK_OUT_OF_BOUNDS, extend(0, T));
      refused(n1, RejectionReason.CLOCK_OUT_OF_BOUNDS, extend(0, T - 1));
      refused(n1, RejectionReason.CLOCK_OUT_OF_BOUNDS, extend(0, 0));
      refused(n1, RejectionReason.CLOCK_OUT_OF_BOUNDS, extend(0, Long.MIN_VALUE));
      refused(n1, RejectionReason.CLOCK_OUT_OF_BOUNDS, extend(0, Long.MAX_VALUE));
      n1.propose(extend(0, T + 30_000));
      refused(n1, RejectionReason.CLOCK_OUT_OF_BOUNDS, extend(T + 30_000, T + 30_000));
    }

    @Test
    void theTimeLineOfAnotherProcessIsRefused() {
      assertRejected(RejectionReason.NOT_OWNER, n2.propose(extend(0, T + 30_000)));
      refused(
          n1,
          RejectionReason.NOT_OWNER,
          TestCommands.extendWindow(
              new WindowOwner.TimeLine(new IncarnationNumber(99)), 0, T + 30_000));
    }

    @Test
    void noWindowIsGrantedBeforeReplicatedTimeIsKnown() {
      TestCluster young = new TestCluster();
      TestProcess process = young.start("n1");
      WindowCommand.ExtendWindow first =
          TestCommands.extendWindow(new WindowOwner.TimeLine(process.incarnation()), 0, T + 30_000);
      assertRejected(RejectionReason.CLOCK_OUT_OF_BOUNDS, process.propose(first));
      assertRejected(
          RejectionReason.CLOCK_OUT_OF_BOUNDS,
          process.propose(TestCommands.claimWorker(PAIR, T + 30_000)));
      young.start("n2");
      assertInstanceOf(WindowOutcome.WindowExtended.class, process.propose(first));
    }

    @Test
    void aSkewedClockIsRejectedWithItsOffset() {
      Outcome outcome = n1.proposeAt(T + 3_600_000, extend(0, T + 3_630_000));
      Outcome.Rejected rejected = assertInstanceOf(Outcome.Rejected.class, outcome);
      assertEquals(RejectionReason.CLOCK_OUT_OF_BOUNDS, rejected.reason());
      assertTrue(
          rejected.detail().contains("its clock says 2027-01-15T09:00:00Z"), rejected.detail());
    }

    private WindowCommand.ExtendWindow extend(long expectedEnd, long newEnd) {
      return TestCommands.extendWindow(
          new WindowOwner.TimeLine(n1.incarnation()), expectedEnd, newEnd);
    }
  }

  @Nested
  final class Workers {

    @Test
    void processesGetDifferentNumbers() {
      assertEquals(new WorkerKey(PAIR, 0), claim(n1, T + 30_000).worker());
      assertEquals(new WorkerKey(PAIR, 1), claim(n2, T + 30_000).worker());
    }

    @Test
    void workerClassesAreNumberedIndependently() {
      claim(n1, T + 30_000);
      WindowOutcome.WorkerClaimed other =
          n1.granted(
              WindowOutcome.WorkerClaimed.class,
              TestCommands.claimWorker(WorkerClass.DEFAULT, T + 30_000));
      assertEquals(new WorkerKey(WorkerClass.DEFAULT, 0), other.worker());
    }

    @Test
    void aRetriedClaimReturnsTheSameNumberAndWindow() {
      WindowOutcome.WorkerClaimed first = claim(n1, T + 30_000);
      cluster.passMillis(5_000);
      assertEquals(first, claim(n1, T + 40_000));
    }

    @Test
    void noNumberIsFreeBeforeItsWindowHasEnded() {
      claim(n1, T + 30_000);
      claim(n2, T + 20_001);
      cluster.passMillis(20_000);
      refused(n3, RejectionReason.NO_WORKER_FREE, TestCommands.claimWorker(PAIR, T + 60_000));
      cluster.passMillis(1);
      WindowOutcome.WorkerClaimed taken = claim(n3, T + 60_000);
      assertEquals(new WorkerKey(PAIR, 1), taken.worker());
    }

    @Test
    void aReassignedNumbersWindowStartsAtTheOldEndRoundedUpToTheCoarsestUnit() {
      claim(n1, T + 30_000);
      claim(n2, T + 20_001);
      cluster.passMillis(20_001);
      assertEquals(new TimeWindow(T + 21_000, T + 60_000), claim(n3, T + 60_000).window());
    }

    @Test
    void aHandOverLaterThanTheOldEndStartsAtReplicatedTimeRoundedUp() {
      claim(n1, T + 30_000);
      claim(n2, T + 20_001);
      cluster.passMillis(25_500);
      assertEquals(new TimeWindow(T + 26_000, T + 60_000), claim(n3, T + 60_000).window());
    }

    @Test
    void aWindowThatTheRoundingWouldEmptyIsRefused() {
      cluster.passMillis(500);
      refused(n1, RejectionReason.CLOCK_OUT_OF_BOUNDS, TestCommands.claimWorker(PAIR, T + 1_000));
      assertEquals(new TimeWindow(T + 1_000, T + 1_001), claim(n1, T + 1_001).window());
    }

    @Test
    void aClaimOutOfBoundsIsRefused() {
      refused(
          n1,
          RejectionReason.CLOCK_OUT_OF_BOUNDS,
          TestCommands.claimWorker(PAIR, T + WINDOW_AHEAD_MILLIS_MAX + 1));
      refused(
          n1, RejectionReason.CLOCK_OUT_OF_BOUNDS, TestCommands.claimWorker(PAIR, Long.MAX_VALUE));
      refused(
          n1, RejectionReason.CLOCK_OUT_OF_BOUNDS, TestCommands.claimWorker(PAIR, Long.MIN_VALUE));
    }

    @Test
    void theHolderExtendsItsWindowWithoutAGap() {
      claim(n1, T + 30_001);
      assertEquals(
          new TimeWindow(T + 30_001, T + 50_000), window(n1, extend(0, T + 30_001, T + 50_000)));
    }

    @Test
    void aRetriedExtensionReturnsTheSameWindow() {
      claim(n1, T + 30_000);
      Outcome first = n1.propose(7, extend(0, T + 30_000, T + 50_000));
      assertEquals(first, n1.propose(7, extend(0, T + 30_000, T + 50_000)));
      assertRejected(
          RejectionReason.WINDOW_CONFLICT, n1.propose(8, extend(0, T + 30_000, T + 50_000)));
    }

    @Test
    void theOldHolderLosesTheNumberPermanently() {
      claim(n1, T + 10_000);
      claim(n2, T + 60_000);
      cluster.passMillis(10_000);
      WindowOutcome.WorkerClaimed taken = claim(n3, T + 60_000);
      assertEquals(new WorkerKey(PAIR, 0), taken.worker());
      refused(n1, RejectionReason.NOT_OWNER, extend(0, T + 10_000, T + 60_000));
      refused(
          n1, RejectionReason.NOT_OWNER, TestCommands.releaseWorker(taken.worker(), T + 10_000));
    }

    @Test
    void aNewProcessOfTheNodeGetsItsOldNumberOnceTheWindowHasEnded() {
      claim(n1, T + 30_000);
      WorkerKey old = claim(n2, T + 10_000).worker();
      TestProcess restarted = cluster.start("n2");
      refused(
          restarted, RejectionReason.NO_WORKER_FREE, TestCommands.claimWorker(PAIR, T + 20_000));
      cluster.passMillis(31_000);
      WindowOutcome.WorkerClaimed again = claim(restarted, T + 60_000);
      assertEquals(old, again.worker());
      assertEquals(T + 31_000, again.window().startMillis());
    }

    @Test
    void windowsOfOneNumberNeverOverlapOverManyHandOvers() {
      long lastEnd = 0;
      for (int i = 0; i < 200; i++) {
        TestProcess process = cluster.start("n" + (1 + i % 3));
        WorkerClass one = new WorkerClass(1_000, 1);
        Outcome outcome =
            process.propose(TestCommands.claimWorker(one, cluster.nowMillis() + 777 + 13L * i));
        if (outcome instanceof WindowOutcome.WorkerClaimed(WorkerKey worker, TimeWindow window)
            && worker.number() == 0) {
          assertTrue(window.startMillis() >= lastEnd, window + " after " + lastEnd);
          assertEquals(0, window.startMillis() % TimeWindow.UNIT_MILLIS_MAX);
          lastEnd = window.endMillis();
        }
        cluster.passMillis(331);
      }
      assertNotEquals(0, lastEnd);
    }
  }

  @Nested
  final class Releases {

    @Test
    void aReleasedNumberIsFreeFromWhereItsHolderStopped() {
      WorkerKey worker = claim(n1, T + 50_000).worker();
      claim(n2, T + 60_000);
      cluster.passMillis(3_000);
      n1.granted(WindowOutcome.WorkerReleased.class, TestCommands.releaseWorker(worker, T + 2_500));
      WindowOutcome.WorkerClaimed taken = claim(n3, T + 60_000);
      assertEquals(worker, taken.worker());
      assertEquals(T + 3_000, taken.window().startMillis());
    }

    @Test
    void aNumberThatWasUsedAheadOfTimeStaysTakenUntilThen() {
      WorkerKey worker = claim(n1, T + 50_000).worker();
      claim(n2, T + 60_000);
      n1.granted(WindowOutcome.WorkerReleased.class, TestCommands.releaseWorker(worker, T + 4_001));
      refused(n3, RejectionReason.NO_WORKER_FREE, TestCommands.claimWorker(PAIR, T + 60_000));
      cluster.passMillis(4_001);
      assertEquals(T + 5_000, claim(n3, T + 60_000).window().startMillis());
    }

    @Test
    void aReleaseNeverEndsBeforeTheLastWindowBegan() {
      WorkerKey worker = claim(n1, T + 10_000).worker();
      n1.propose(extend(0, T + 10_000, T + 20_000));
      n1.granted(WindowOutcome.WorkerReleased.class, TestCommands.releaseWorker(worker, 0));
      WorkerRecord released =
          cluster.find(view -> view.table(WorkerRecord.TABLE).get(worker)).orElseThrow();
      assertEquals(new TimeWindow(T + 10_000, T + 10_000), released.window());
      assertEquals(IncarnationNumber.NONE, released.owner());
    }

    @Test
    void anEndOutsideTheWindowIsRefused() {
      WorkerKey worker = claim(n1, T + 10_000).worker();
      refused(n1, RejectionReason.BAD_COMMAND, TestCommands.releaseWorker(worker, T + 10_001));
      refused(n1, RejectionReason.BAD_COMMAND, TestCommands.releaseWorker(worker, -1));
      n1.granted(
          WindowOutcome.WorkerReleased.class, TestCommands.releaseWorker(worker, T + 10_000));
    }

    @Test
    void anUnclaimedNumberOrThatOfAnotherHolderIsRefused() {
      WorkerKey worker = claim(n1, T + 10_000).worker();
      refused(n2, RejectionReason.NOT_OWNER, TestCommands.releaseWorker(worker, T));
      refused(n1, RejectionReason.NOT_OWNER, TestCommands.releaseWorker(new WorkerKey(PAIR, 1), T));
    }

    @Test
    void afterAReleaseTheOldHolderCanNotExtend() {
      WorkerKey worker = claim(n1, T + 10_000).worker();
      n1.propose(TestCommands.releaseWorker(worker, T));
      refused(n1, RejectionReason.NOT_OWNER, extend(0, T + 10_000, T + 20_000));
      refused(n1, RejectionReason.NOT_OWNER, extend(0, T, T + 20_000));
    }
  }

  private static WindowCommand.ExtendWindow extend(int worker, long expectedEnd, long newEnd) {
    return TestCommands.extendWindow(
        new WindowOwner.Worker(new WorkerKey(PAIR, worker)), expectedEnd, newEnd);
  }

  private static WindowOutcome.WorkerClaimed claim(TestProcess process, long windowEnd) {
    return process.granted(
        WindowOutcome.WorkerClaimed.class, TestCommands.claimWorker(PAIR, windowEnd));
  }

  private static TimeWindow window(TestProcess process, WindowCommand.ExtendWindow command) {
    return process.granted(WindowOutcome.WindowExtended.class, command).window();
  }

  private void refused(TestProcess process, RejectionReason reason, Command command) {
    cluster.assertRejectedWithoutTrace(reason, () -> process.propose(command));
  }
}
