package io.tidemark.core;

import static io.tidemark.core.TestCluster.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.window.WindowOutcome.WorkerClaimed;
import io.tidemark.core.window.WindowOutcome.WorkerReleased;
import io.tidemark.core.window.WindowOwner;
import io.tidemark.core.window.WorkerClass;
import org.junit.jupiter.api.Test;

/**
 * Commands that reach the log late or twice, because the proposer timed out or a retry missed the
 * server's retry cache. The simulation found these cases.
 */
class LateCommandTest {

  private final TestCluster cluster = TestCluster.withTime();
  private final TestProcess process = cluster.start("n1");
  private final TestProcess other = cluster.start("n2");

  @Test
  void aDuplicateReleaseDoesNotFreeANumberThatWasClaimedAgain() {
    WorkerClaimed first = process.granted(WorkerClaimed.class, claim());
    long releaseNonce = cluster.nextNonce();
    Command release = TestCommands.releaseWorker(first.worker(), first.window().startMillis() + 1);
    assertInstanceOf(WorkerReleased.class, process.propose(releaseNonce, release));
    cluster.passMillis(5_000);
    WorkerClaimed second = process.granted(WorkerClaimed.class, claim());
    assertEquals(first.worker(), second.worker());

    assertRejected(RejectionReason.WINDOW_CONFLICT, process.propose(releaseNonce, release));

    cluster.passMillis(1_000);
    WorkerClaimed others = other.granted(WorkerClaimed.class, claim());
    assertTrue(
        !others.worker().equals(second.worker())
            || others.window().startMillis() >= second.window().endMillis());
  }

  @Test
  void aReleaseOvertakenByAClaimDoesNotUndoIt() {
    WorkerClaimed first = process.granted(WorkerClaimed.class, claim());
    long releaseNonce = cluster.nextNonce();
    assertEquals(first, process.granted(WorkerClaimed.class, claim()));

    assertRejected(
        RejectionReason.WINDOW_CONFLICT,
        process.propose(
            releaseNonce,
            TestCommands.releaseWorker(first.worker(), first.window().startMillis() + 1)));
  }

  @Test
  void anExtensionOvertakenByAClaimNeitherMovesTheWindowNorValidatesAStaleRelease() {
    WorkerClaimed first = process.granted(WorkerClaimed.class, claim());
    long extendNonce = cluster.nextNonce();
    long releaseNonce = cluster.nextNonce();
    assertEquals(first, process.granted(WorkerClaimed.class, claim()));

    assertRejected(
        RejectionReason.WINDOW_CONFLICT,
        process.propose(
            extendNonce,
            TestCommands.extendWindow(
                new WindowOwner.Worker(first.worker()),
                first.window().endMillis(),
                first.window().endMillis() + 5_000)));
    assertRejected(
        RejectionReason.WINDOW_CONFLICT,
        process.propose(
            releaseNonce,
            TestCommands.releaseWorker(first.worker(), first.window().startMillis() + 1)));
  }

  @Test
  void aDuplicateClaimDoesNotValidateAStaleRelease() {
    long claimNonce = cluster.nextNonce();
    WorkerClaimed first =
        assertInstanceOf(WorkerClaimed.class, process.propose(claimNonce, claim()));
    long releaseNonce = cluster.nextNonce();
    process.granted(WorkerClaimed.class, claim());
    process.propose(claimNonce, claim());

    assertRejected(
        RejectionReason.WINDOW_CONFLICT,
        process.propose(
            releaseNonce,
            TestCommands.releaseWorker(first.worker(), first.window().startMillis() + 1)));
  }

  private Command claim() {
    return TestCommands.claimWorker(WorkerClass.DEFAULT, cluster.nowMillis() + 10_000);
  }
}
