package io.tidemark.node.service.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class SharesTest {
  private final Shares shares = new Shares(810);

  private int takeAll(String holder) {
    int taken = 0;
    while (shares.tryAcquire(holder, 1)) {
      taken++;
    }
    return taken;
  }

  @Test
  void eachGreedyHolderLeavesANinthOfWhatItFound() {
    assertEquals(720, takeAll("a"));
    assertEquals(80, takeAll("b"));
    assertFalse(shares.tryAcquire("c", 11));
    assertEquals(9, takeAll("c"));
  }

  @Test
  void whatTheLargestHolderReleasesGoesToTheOthers() {
    takeAll("a");
    takeAll("b");
    shares.release("a", 45);
    assertEquals(0, takeAll("a"));
    assertEquals(40, takeAll("b"));
  }

  @Test
  void aFixedShareLimitsAHolderFurther() {
    Shares small = new Shares(4, 3);
    assertTrue(small.tryAcquire("a", 3));
    assertFalse(small.tryAcquire("a", 1));
    assertFalse(small.tryAcquire("b", 2));
    assertTrue(small.tryAcquire("b", 1));
    small.release("a", 3);
    assertTrue(small.tryAcquire("b", 2));
  }
}
