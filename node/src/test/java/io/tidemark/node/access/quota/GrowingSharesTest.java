package io.tidemark.node.access.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class GrowingSharesTest {
  private long day = 1;
  private final GrowingShares shares =
      new GrowingShares((_, wanted) -> new DailyQuota.Share(day, wanted));

  private long take(long min, long wanted) {
    return shares.take(min, wanted).count();
  }

  @Test
  void aShareIsATenthOfWhatWasTakenButCoversTheRequest() {
    assertEquals(100, take(1, 1_000_000));
    assertEquals(9_900, take(9_900, 1_000_000));
    assertEquals(1_000, take(1, 1_000_000));
    assertEquals(5, take(1, 5));
  }

  @Test
  void theCountStartsAgainEachDay() {
    take(10_000, 10_000);
    day++;
    take(1, 1);

    assertEquals(100, take(1, 1_000_000));
  }
}
