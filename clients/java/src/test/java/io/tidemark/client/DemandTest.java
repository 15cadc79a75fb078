package io.tidemark.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The prefetch target follows the rate of consumption. */
final class DemandTest {
  private static final PrefetchSettings SETTINGS = PrefetchSettings.defaults().held(10, 50_000);

  private final Demand demand = new Demand(SETTINGS, 0);
  private long taken;
  private long nanos;

  private int after(long millis, long more) {
    nanos += TimeUnit.MILLISECONDS.toNanos(millis);
    taken += more;
    return demand.held(taken, nanos);
  }

  @Test
  void theTargetRisesImmediatelyAndFallsWhenIdle() {
    assertEquals(SETTINGS.heldMin(), after(1_000, 0));
    int usual = after(1_000, 100);
    assertTrue(usual >= 100, () -> "held " + usual);
    int burst = after(1_000, 2_000);
    assertTrue(burst >= 20 * usual, () -> "held " + burst);

    int before = burst;
    for (int seconds = 0; seconds < 60; seconds += 10) {
      int calm = after(10_000, 1_000);
      assertTrue(calm < before || calm == usual, "held %d after %d".formatted(calm, before));
      before = calm;
    }
    assertEquals(usual, before);
    assertEquals(SETTINGS.heldMin(), after(TimeUnit.DAYS.toMillis(1), 1));
  }

  @Test
  void aCallerThatHadToWaitDoublesTheTargetWithinBounds() {
    demand.ranDry();
    assertEquals(2 * SETTINGS.heldMin(), after(0, 0));
    for (int i = 0; i < 40; i++) {
      demand.ranDry();
    }
    assertEquals(SETTINGS.heldMax(), after(0, 0));
  }
}
