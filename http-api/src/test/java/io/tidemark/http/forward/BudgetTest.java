package io.tidemark.http.forward;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class BudgetTest {
  @Test
  void oneHolderLeavesRoomForOthers() {
    Budget budget = new Budget(4, 3);
    assertTrue(budget.tryAcquire("a", 3));
    assertFalse(budget.tryAcquire("a", 1));
    assertTrue(budget.tryAcquire("b", 1));
    assertFalse(budget.tryAcquire("c", 1));
    budget.release("a", 3);
    assertTrue(budget.tryAcquire("a", 3));
  }
}
