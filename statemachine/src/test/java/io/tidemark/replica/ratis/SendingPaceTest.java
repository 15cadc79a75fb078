package io.tidemark.replica.ratis;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class SendingPaceTest {
  private static final long PAUSE_NANOS_MAX = TimeUnit.HOURS.toNanos(1);

  private final AtomicLong nanos = new AtomicLong(-5);
  private final SendingPace pace = new SendingPace(PAUSE_NANOS_MAX, nanos::get);

  @Test
  void aFollowerInTheQuorumDoesNotWait() {
    pace.updateCommitIndex(7, 7);

    assertEquals(0, pace.pauseNanos(7, 0));
  }

  @Test
  void aFollowerThatRepliedTooLateWaitsForTheRestOfThePause() {
    pace.updateCommitIndex(7, 6);
    pace.updateCommitIndex(7, 7);

    assertEquals(PAUSE_NANOS_MAX - 3, pace.pauseNanos(7, 3));
    assertEquals(0, pace.pauseNanos(7, PAUSE_NANOS_MAX + 1));
  }

  @Test
  void aFollowerThatReplacesAnotherInTheQuorumStopsWaiting() {
    AtomicLong committed = new AtomicLong(7);
    pace.updateCommitIndex(6, 6);
    pace.updateCommitIndex(7, 6);
    FutureTask<Boolean> turn =
        new FutureTask<>(() -> {
          pace.awaitTurn(committed::get, () -> 0);
          return true;
        });
    Thread sender = Thread.ofPlatform().daemon().start(turn);
    await().until(() -> sender.getState() == Thread.State.TIMED_WAITING);

    pace.updateCommitIndex(committed.incrementAndGet(), 8);

    await().until(() -> turn.state() == Future.State.SUCCESS);
  }

  @Test
  void noFollowerWaitsWhileMembersRead() {
    pace.updateCommitIndex(7, 6);

    pace.hurry();
    assertEquals(0, pace.pauseNanos(7, 0));

    nanos.addAndGet(SendingPace.HURRY_NANOS);
    assertEquals(PAUSE_NANOS_MAX, pace.pauseNanos(7, 0));
  }
}
