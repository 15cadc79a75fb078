package io.tidemark.node.issue.support;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.log.TestingTicker;
import org.junit.jupiter.api.Test;

final class ConfirmationTest {

  @Test
  void theEndIsAnnouncedWhileATenthRemains() {
    TestingTicker ticker = new TestingTicker();
    Confirmation confirmation = new Confirmation(_ -> null, ticker, 60_000);
    assertNull(confirmation.await(0));
    ticker.advanceMillis(53_999);
    assertFalse(confirmation.endsSoon(ticker.nanos()));
    ticker.advanceMillis(1);
    assertTrue(confirmation.endsSoon(ticker.nanos()));
    assertTrue(confirmation.isLive(ticker.nanos()));
  }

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
