package io.tidemark.node.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.command.Entry;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.value.LogPosition;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.service.request.RequestContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class AdaptiveTimeoutLogTest {

  private static final long TIMEOUT_MILLIS = 1_500;
  private static final Entry ENTRY =
      new TestingNode()
          .proposer.entryOf(new IncarnationCommand.ReportClock(), RequestContext.ofNode());
  private static final Submission COMMITTED =
      new Submission.Committed(new LogPosition(1, 1), List.of());
  private static final Submission UNKNOWN = new Submission.Unknown("no reply");

  private record Sent(long millis, long timeoutMillis, CompletableFuture<Submission> result) {}

  private final Deque<Sent> uncommitted = new ArrayDeque<>();
  private long millis;
  private long appliedIndex;
  private int replies;

  private final LogWriter plain =
      (_, timeoutMillis) -> {
        uncommitted.add(new Sent(millis, timeoutMillis, new CompletableFuture<>()));
        return uncommitted.getLast().result();
      };
  private final LogWriter adaptive =
      new AdaptiveTimeoutLog(
          plain, () -> appliedIndex, NodeLimits.DEFAULT, () -> millis * 1_000_000);

  @Test
  void withAFixedTimeoutTheRetriesKeepASlowLogFromReplying() {
    assertEquals(0, repliesInTheSecondMinute(plain));
    assertTrue(uncommitted.size() > 300, () -> "backlog " + uncommitted.size());
  }

  @Test
  void aSlowLogRepliesToEveryEntryThatItCommits() {
    assertEquals(300, repliesInTheSecondMinute(adaptive));
    assertEquals(12, uncommitted.size());
  }

  @Test
  void theTimeoutDoublesUpToThatOfAChangeWhileOtherEntriesAreApplied() {
    assertEquals(3_000, timeoutAfter(UNKNOWN, 1_500, 1));
    assertEquals(6_000, timeoutAfter(UNKNOWN, 3_000, 1));
    assertEquals(7_000, timeoutAfter(UNKNOWN, 6_000, 1));
  }

  @Test
  void theFirstEntryThatReachesALeaderGetsTheLongestTimeout() {
    assertEquals(7_000, timeoutAfter(new Submission.Refused("no leader is known"), 0, 0));
    assertEquals(TIMEOUT_MILLIS, timeoutAfter(COMMITTED, 5, 1));
  }

  @Test
  void theTimeoutFollowsTheDurationOfCommits() {
    assertEquals(2_400, timeoutAfter(COMMITTED, 1_200, 1));
    assertEquals(TIMEOUT_MILLIS, timeoutAfter(COMMITTED, 5, 1));
  }

  @Test
  void aStalledLogIsRetriedAfterTheUsualTimeout() {
    assertEquals(3_000, timeoutAfter(UNKNOWN, 1_500, 1));
    assertEquals(TIMEOUT_MILLIS, timeoutAfter(UNKNOWN, 3_000, 0));
    assertEquals(TIMEOUT_MILLIS, timeoutAfter(UNKNOWN, 1_500, 0));
  }

  @Test
  void refusalsAndWaitsForTheArchiveLeaveTheTimeoutAsItIs() {
    Submission outage = new Submission.Unknown(ArchiveOutage.detail("the store is down"));

    assertEquals(TIMEOUT_MILLIS, timeoutAfter(COMMITTED, 5, 1));
    assertEquals(TIMEOUT_MILLIS, timeoutAfter(outage, 1_300, 1));
    assertEquals(3_000, timeoutAfter(UNKNOWN, 1_500, 1));
    assertEquals(3_000, timeoutAfter(outage, 2_800, 1));
    assertEquals(3_000, timeoutAfter(new Submission.Refused("no leader is known"), 0, 0));
  }

  @Test
  void aConfiguredTimeoutAboveThatOfAChangeIsKept() {
    var _ = adaptive.submit(ENTRY, 20_000);

    assertEquals(20_000, uncommitted.remove().timeoutMillis());
  }

  /** Ends one entry, and returns the timeout of the next. */
  private long timeoutAfter(Submission outcome, long tookMillis, int applied) {
    CompletableFuture<Submission> result = adaptive.submit(ENTRY, TIMEOUT_MILLIS);
    millis += tookMillis;
    appliedIndex += applied;
    uncommitted.remove().result().complete(outcome);
    assertEquals(outcome, result.join());

    var _ = adaptive.submit(ENTRY, TIMEOUT_MILLIS);
    return uncommitted.remove().timeoutMillis();
  }

  /**
   * Twelve callers share a log that commits five entries a second, so each waits at least 2.4 s.
   */
  private int repliesInTheSecondMinute(LogWriter log) {
    for (int caller = 0; caller < 12; caller++) {
      submitForever(log);
    }
    runAMinute();
    replies = 0;
    runAMinute();
    return replies;
  }

  private void submitForever(LogWriter log) {
    var _ =
        log.submit(ENTRY, TIMEOUT_MILLIS)
            .thenAccept(submission -> {
              replies += submission.equals(COMMITTED) ? 1 : 0;
              submitForever(log);
            });
  }

  /** An entry that has timed out stays in the log, and still takes its turn. */
  private void runAMinute() {
    for (int commit = 0; commit < 300; commit++) {
      millis += 200;
      for (Sent sent : List.copyOf(uncommitted)) {
        if (millis - sent.millis() >= sent.timeoutMillis()) {
          sent.result().complete(UNKNOWN);
        }
      }
      appliedIndex++;
      uncommitted.remove().result().complete(COMMITTED);
    }
  }
}
