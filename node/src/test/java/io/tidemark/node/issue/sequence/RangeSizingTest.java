package io.tidemark.node.issue.sequence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.namespace.SequenceRule;
import org.junit.jupiter.api.Test;

final class RangeSizingTest {
  private static final SequenceRule RULE = SequenceRule.DEFAULT.bounded();

  private final RangeSizing sizing = new RangeSizing(RULE, new Demand(0, 10_000));

  private long wanted(long missing, long fewestMissing, long left) {
    return sizing.wanted(new AwaitedValues.Balance(missing, fewestMissing, 0), left, 0);
  }

  @Test
  void coversAllWaitingRequests() {
    assertEquals(100, wanted(100, 1, 100));
  }

  @Test
  void coversOneRequestIfNotAllFit() {
    assertEquals(1, wanted(100, 1, 99));
  }

  @Test
  void nothingIsReservedForARequestThatCantBeServed() {
    assertEquals(0, wanted(99, 99, 98));
  }
}
