package io.tidemark.node.cluster.member;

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
  private final PendingSubmissions responses = new PendingSubmissions(ticker);
  private final CompletableFuture<Submission> coming = new CompletableFuture<>();
  private final CompletableFuture<Submission> outstanding = responses.track(N1, coming, 1_000);

  @Test
  void aSubmissionWaitsWhileItsLeaderIsReachableOrNotYetReplaced() {
    responses.poll(N1);
    responses.poll(null);
    responses.poll(null);
    responses.poll(N1);
    assertFalse(outstanding.isDone());
    coming.complete(new Submission.Refused("later"));
    assertEquals(new Submission.Refused("later"), outstanding.join());
  }

  @Test
  void theOutcomeIsUnknownOnceTheLeaderIsReplaced() {
    responses.poll(N2);
    assertFalse(outstanding.isDone(), "its response may still be in flight");
    responses.poll(N2);
    assertInstanceOf(Submission.Unknown.class, outstanding.join());
    coming.complete(new Submission.Refused("too late"));
    assertInstanceOf(Submission.Unknown.class, outstanding.join());
  }

  @Test
  void theOutcomeIsUnknownAfterATimeoutEvenIfTheLeaderIsReachable() {
    ticker.advanceMillis(999);
    responses.poll(N1);
    assertFalse(outstanding.isDone());
    ticker.advanceMillis(1);
    responses.poll(null);
    assertInstanceOf(Submission.Unknown.class, outstanding.join());
  }

  @Test
  void callbacksDoNotBlockTheMonitoringThread() {
    CountDownLatch submitted = new CountDownLatch(1);
    CompletableFuture<Void> next =
        outstanding.thenAccept(submission -> {
          try {
            submitted.await();
          } catch (InterruptedException e) {
            throw new IllegalStateException(e);
          }
        });
    ticker.advanceMillis(1_000);
    responses.poll(N1);
    assertFalse(next.isDone());
    submitted.countDown();
    next.join();
  }

  @Test
  void pendingOutcomesBecomeUnknownOnceMonitoringStops() {
    responses.abandonAll();
    assertInstanceOf(Submission.Unknown.class, outstanding.join());
  }
}
