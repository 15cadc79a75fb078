package io.tidemark.core.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCluster;
import io.tidemark.core.TestCommands;
import io.tidemark.core.TestProcess;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.value.WorkerRange;
import io.tidemark.core.window.WindowOutcome.WorkerClaimed;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class WorkerRangesTest {

  private static final WorkerRange ONE = new WorkerRange(5, 5);
  private static final WorkerRange TWO = new WorkerRange(5, 6);

  private final TestCluster cluster = TestCluster.withTime();
  private final TestProcess n1 = cluster.start("n1");
  private final TestProcess n2 = cluster.start("n2");

  private Command claim(WorkerRange range) {
    return new WindowCommand.ClaimWorker(WorkerClass.DEFAULT, cluster.nowMillis() + 10_000, range);
  }

  private static void assertRefused(RejectionReason reason, Outcome outcome) {
    assertEquals(reason, assertInstanceOf(Outcome.Rejected.class, outcome).reason());
  }

  @Test
  void aNumberPassesBetweenRangesOfOneProcessOnlyAfterItsWindow() {
    WorkerClaimed first = n1.granted(WorkerClaimed.class, claim(TWO));
    assertEquals(first, n1.granted(WorkerClaimed.class, claim(TWO)));
    assertEquals(6, n2.granted(WorkerClaimed.class, claim(TWO)).worker().number());
    assertRefused(RejectionReason.NO_WORKER_FREE, n1.propose(claim(ONE)));
    cluster.passMillis(12_000);
    WorkerClaimed second = n1.granted(WorkerClaimed.class, claim(ONE));
    assertEquals(first.worker(), second.worker());
    assertTrue(second.window().startMillis() >= first.window().endMillis());

    WindowOwner owner = new WindowOwner.Worker(first.worker());
    long end = second.window().endMillis();
    assertRefused(
        RejectionReason.NOT_OWNER,
        n1.propose(new WindowCommand.ExtendWindow(owner, end, end + 1, TWO)));
    assertRefused(
        RejectionReason.NOT_OWNER,
        n1.propose(new WindowCommand.ReleaseWorker(first.worker(), 0, TWO)));
    n1.granted(
        WindowOutcome.WindowExtended.class,
        new WindowCommand.ExtendWindow(owner, end, end + 1, ONE));
    n1.granted(
        WindowOutcome.WorkerReleased.class,
        new WindowCommand.ReleaseWorker(first.worker(), end, ONE));
  }

  @Test
  void manyRangesCannotOccupyAClass() {
    for (int i = 0; i < WindowRules.RANGES_HELD_MAX; i++) {
      n1.granted(WorkerClaimed.class, claim(new WorkerRange(i, 1_023)));
    }
    assertRefused(RejectionReason.NO_WORKER_FREE, n1.propose(claim(new WorkerRange(100, 200))));
    n1.granted(
        WorkerClaimed.class,
        TestCommands.claimWorker(WorkerClass.DEFAULT, cluster.nowMillis() + 10_000));
    assertRefused(RejectionReason.BAD_COMMAND, n2.propose(claim(new WorkerRange(0, 1_024))));
  }

  @Test
  void anyTextIsEitherRefusedOrARangeThatPrintsItself() {
    assertEquals(Optional.of(TWO), WorkerRange.parse("5-6"));
    assertEquals(Optional.of(ONE), WorkerRange.parse("5"));
    assertEquals(Optional.empty(), WorkerRange.parse("6-5"));
    Random random = new Random(1);
    for (int i = 0; i < 5_000; i++) {
      StringBuilder text = new StringBuilder();
      random.ints(random.nextInt(22), 0, 8).forEach(at -> text.append("01999-- ".charAt(at)));
      WorkerRange.parse(text.toString())
          .ifPresent(
              range -> assertEquals(Optional.of(range), WorkerRange.parse(range.toString())));
    }
  }
}
