package io.tidemark.node.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.log.Submission;
import io.tidemark.node.log.TestingTicker;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

final class PendingSubmissionsTest {

  private static final NodeName N1 = new NodeName("n1");
  private static final NodeName N2 = new NodeName("n2");

  private final TestingTicker ticker = new TestingTicker();
  private final PendingSubmissions answers = new PendingSubmissions(ticker);
  private final CompletableFuture<Submission> coming = new CompletableFuture<>();
  private final CompletableFuture<Submission> owed = answers.track(N1, coming, 1_000);

  @Test
  void aSubmissionWaitsWhileItsLeaderIsReachableOrNotYetReplaced() {
    answers.poll(N1);
    answers.poll(null);
    answers.poll(null);
    answers.poll(N1);
    assertFalse(owed.isDone());
    coming.complete(new Submission.Refused("later"));
    assertEquals(new Submission.Refused("later"), owed.join());
  }

  @Test
  void theOutcomeIsUnknownOnceTheLeaderIsReplaced() {
    answers.poll(N2);
    assertFalse(owed.isDone(), "its answer may be on its way");
    answers.poll(N2);
    assertInstanceOf(Submission.Unknown.class, owed.join());
    coming.complete(new Submission.Refused("too late"));
    assertInstanceOf(Submission.Unknown.class, owed.join());
  }

  @Test
  void theOutcomeIsUnknownAfterATimeoutEvenIfTheLeaderIsReachable() {
    ticker.advanceMillis(999);
    answers.poll(N1);
    assertFalse(owed.isDone());
    ticker.advanceMillis(1);
    answers.poll(null);
    assertInstanceOf(Submission.Unknown.class, owed.join());
  }

  @Test
  void callbacksDoNotBlockTheMonitoringThread() {
    CountDownLatch submitted = new CountDownLatch(1);
    CompletableFuture<Void> next =
        owed.thenAccept(
            submission -> {
              try {
                submitted.await();
              } catch (InterruptedException e) {
                throw new IllegalStateException(e);
              }
            });
    ticker.advanceMillis(1_000);
    answers.poll(N1);
    assertFalse(next.isDone());
    submitted.countDown();
    next.join();
  }

  @Test
  void pendingOutcomesBecomeUnknownOnceMonitoringStops() {
    answers.abandonAll();
    assertInstanceOf(Submission.Unknown.class, owed.join());
  }
}
