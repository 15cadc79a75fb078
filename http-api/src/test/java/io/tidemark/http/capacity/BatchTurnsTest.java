package io.tidemark.http.capacity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.TenantId;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Turns;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

final class BatchTurnsTest {
  private static final int LARGE = BatchTurns.SMALL_COUNT_MAX + 1;

  private final Queue<Runnable> afterSockets = new ArrayDeque<>();
  private final List<String> resumed = new ArrayList<>();
  private long nanos;
  private final BatchTurns turns =
      new BatchTurns(
          new WaitingRequests(new LoadControl(NodeLimits.DEFAULT, System::nanoTime), 8, 0, 0),
          afterSockets::add,
          () -> nanos);

  private void pass(Duration time) {
    nanos += time.toNanos();
  }

  private void overload() {
    assertTrue(turns.mayRun(LARGE));
    pass(BatchTurns.UNQUEUED_MAX);
  }

  /** Queues a batch that takes a whole slice. Its tenant is the first letter of its name. */
  private BatchTurns.Ticket queue(String name) {
    assertFalse(turns.mayRun(LARGE));
    return turns.await(
        new RequestContext(new TenantId("t" + name.charAt(0)), "p", "").caller(),
        inTime -> {
          resumed.add(inTime ? name : name + " late");
          pass(BatchTurns.SLICE);
        });
  }

  private void runUntilIdle() {
    while (!afterSockets.isEmpty()) {
      afterSockets.remove().run();
    }
  }

  @Test
  void batchesRunAtOnceWhileTheLoopKeepsReadingItsSockets() {
    for (int round = 0; round < 3; round++) {
      assertTrue(turns.mayRun(LARGE));
      pass(BatchTurns.UNQUEUED_MAX.minusMillis(1));
      assertTrue(turns.mayRun(LARGE));
      runUntilIdle();
    }
  }

  @Test
  void aSmallRequestNeverWaits() {
    overload();
    queue("a1");
    assertTrue(turns.mayRun(BatchTurns.SMALL_COUNT_MAX));
  }

  @Test
  void tenantsTakeTurnsAndTheSocketsAreReadInBetween() {
    overload();
    List.of("a1", "a2", "a3", "b1").forEach(this::queue);

    afterSockets.remove().run();
    assertEquals(List.of("a1"), resumed);
    queue("c1");
    runUntilIdle();

    assertEquals(List.of("a1", "b1", "a2", "c1", "a3"), resumed);
    assertTrue(turns.mayRun(LARGE));
  }

  @Test
  void anAbandonedBatchIsDroppedAndALateOneIsRefused() {
    overload();
    queue("a1");
    pass(Turns.WAIT_MAX);
    queue("a2").abandon();
    queue("a3");

    runUntilIdle();

    assertEquals(List.of("a1 late", "a3"), resumed);
  }
}
