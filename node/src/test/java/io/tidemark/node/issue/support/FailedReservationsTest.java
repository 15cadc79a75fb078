package io.tidemark.node.issue.support;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.namespace.Kind;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.Proposal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class FailedReservationsTest {

  private static final int BATCH = FailedReservations.RETRIES_MAX;

  private final TestingNode node = new TestingNode();
  private final List<Integer> attempts = new ArrayList<>();

  @Test
  void reservationsThatKeepFailingTakeTurns() {
    int count = BATCH + BATCH / 2;
    for (int i = 0; i < count; i++) {
      alwaysFailing(i).trigger();
    }
    for (int i = 0; i < 2; i++) {
      node.ticker.advanceMillis(100);
      node.context.failed().retry();
    }
    assertEquals(IntStream.range(0, count + 2 * BATCH).mapToObj(i -> i % count).toList(), attempts);
  }

  @Test
  void aReservationThatHasJustFailedIsKeptForALaterRetry() {
    alwaysFailing(0).trigger();
    node.context.failed().retry();
    assertEquals(List.of(0), attempts);
    node.ticker.advanceMillis(100);
    node.context.failed().retry();
    assertEquals(List.of(0, 0), attempts);
  }

  private Replenishment alwaysFailing(int number) {
    return new Replenishment(
        Kind.SEQUENCE,
        node.context,
        () -> {
          attempts.add(number);
          return CompletableFuture.completedFuture(
              ReservationResult.without(new Proposal.Refused("no leader")));
        });
  }
}
