package io.tidemark.replica.ratis;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class WakeupTest {
  @Test
  void signalsBeforeTheWaitAreCoalescedIntoOne() throws InterruptedException {
    Wakeup wakeup = new Wakeup();

    wakeup.signal();
    wakeup.signal();

    assertTrue(wakeup.await(0));
    assertFalse(wakeup.await(0));
  }
}
