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

final class LeaderAnswersTest {

  private static final NodeName N1 = new NodeName("n1");
  private static final NodeName N2 = new NodeName("n2");

  private final TestingTicker ticker = new TestingTicker();
  private final LeaderAnswers answers = new LeaderAnswers(ticker);
  private final CompletableFuture<Submission> coming = new CompletableFuture<>();
  private final CompletableFuture<Submission> owed = answers.of(N1, coming, 1_000);

  @Test
  void aLeaderThatIsInSightOrNotReplacedIsWaitedFor() {
    answers.look(N1);
    answers.look(null);
    answers.look(null);
    answers.look(N1);
    assertFalse(owed.isDone());
    coming.complete(new Submission.Refused("later"));
    assertEquals(new Submission.Refused("later"), owed.join());
  }

  @Test
  void whatAReplacedLeaderMadeOfAnEntryIsUnknown() {
    answers.look(N2);
    assertFalse(owed.isDone(), "its answer may be on its way");
    answers.look(N2);
    assertInstanceOf(Submission.Unknown.class, owed.join());
    coming.complete(new Submission.Refused("too late"));
    assertInstanceOf(Submission.Unknown.class, owed.join());
  }

  @Test
  void whatTakesTooLongIsUnknownThoughItsLeaderIsInSight() {
    ticker.advanceMillis(999);
    answers.look(N1);
    assertFalse(owed.isDone());
    ticker.advanceMillis(1);
    answers.look(null);
    assertInstanceOf(Submission.Unknown.class, owed.join());
  }

  @Test
  void whatHangsOnAnAnswerDoesNotHoldUpTheThreadThatLooks() {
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
    answers.look(N1);
    assertFalse(next.isDone());
    submitted.countDown();
    next.join();
  }

  @Test
  void onceNobodyLooksAnyMoreWhatIsOwedIsUnknown() {
    answers.end();
    assertInstanceOf(Submission.Unknown.class, owed.join());
  }
}
