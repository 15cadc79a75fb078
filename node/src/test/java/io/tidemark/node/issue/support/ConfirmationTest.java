package io.tidemark.node.issue.support;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.log.TestingTicker;
import org.junit.jupiter.api.Test;

final class ConfirmationTest {

  @Test
  void byDefaultEvenASlowRenewalEndsWhile45SecondsRemain() {
    TestingTicker ticker = new TestingTicker();
    long holdMillis = NodeLimits.DEFAULT.get(Limit.HOLD_MILLIS_MAX);
    Confirmation confirmation = new Confirmation(_ -> null, ticker, holdMillis);
    assertNull(confirmation.await(0));

    ticker.advanceMillis(holdMillis - 45_000 - NodeLimits.DEFAULT.get(Limit.REQUEST_MILLIS_MAX));
    confirmation.keep(0);

    await().until(() -> confirmation.remainingSeconds() >= holdMillis / 1e3);
  }
}
