package io.tidemark.node.issue.support;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.issue.TestingNode;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class RangePoolTest {

  /** The ranges reported as ended: each one's first value, and its first value not taken. */
  private record Ended(long first, long usedEnd) {}

  private final ConcurrentLinkedQueue<Ended> ended = new ConcurrentLinkedQueue<>();
  private final RangePool pool =
      new RangePool((holding, taken) ->
          ended.add(new Ended(holding.range().first(), holding.range().valueAt(taken))));

  private static RangeHolding holding(long first, long end) {
    return new RangeHolding(new IdRange(first, end, 1), 1, PeriodLabel.NONE);
  }

  private static List<Long> values(@Nullable List<RangePool.Block> blocks) {
    if (blocks == null) {
      throw new AssertionError("nothing was taken");
    }
    List<Long> values = new ArrayList<>();
    for (RangePool.Block block : blocks) {
      for (long i = block.offset(); i < block.offset() + block.count(); i++) {
        values.add(block.range().valueAt(i));
      }
    }
    return values;
  }

  @Test
  void anExhaustedRangeStaysExhausted() {
    RangeHolding holding = holding(0, 3);
    assertEquals(0, holding.take(1));
    assertEquals(-1, holding.take(3));
    assertEquals(1, holding.take(2));
    for (int i = 0; i < 10; i++) {
      assertEquals(-1, holding.take(1));
      assertEquals(-1, holding.take(2));
      assertEquals(0, holding.remaining());
    }
    assertEquals(3, holding.poison());
  }

  @Test
  void aPoisonedRangeNeverYieldsAValue() {
    RangeHolding holding = holding(0, 1_000);
    assertEquals(0, holding.take(1));
    assertEquals(1, holding.poison());
    for (int i = 0; i < 10; i++) {
      assertEquals(-1, holding.take(1));
      assertEquals(-1, holding.take(2));
      assertEquals(0, holding.remaining());
      assertEquals(-1, holding.poison());
    }
  }

  @Test
  void aRequestGetsAllItsValuesInOrderOrNone() {
    forAll(
        500,
        any -> {
          List<Integer> sizes = any.list(0, 20, () -> any.intIn(1, 40));
          List<Integer> counts = any.list(0, 40, () -> any.intIn(1, 60));

          RangePool fresh = new RangePool((holding, taken) -> {});
          long end = 0;
          for (int size : sizes) {
            fresh.add(holding(end, end + size));
            end += size;
          }
          long next = 0;
          for (int count : counts) {
            List<RangePool.Block> blocks = fresh.take(count);
            if (count > end - next) {
              assertNull(blocks);
            } else {
              assertEquals(LongStream.range(next, next + count).boxed().toList(), values(blocks));
              next += count;
            }
          }
        });
  }

  @Test
  void aQueuedRangeIsUsedOnceThePreviousOneIsExhausted() {
    pool.add(holding(0, 10));
    pool.add(holding(10, 20));
    assertEquals(List.of(0L, 1L), values(pool.take(2)));
    assertEquals(18, pool.remaining());
    assertNull(pool.take(19));
    assertEquals(LongStream.range(2, 12).boxed().toList(), values(pool.take(10)));
    pool.drop();
    assertEquals(List.of(new Ended(10, 12)), List.copyOf(ended));
  }

  @Test
  void threadsContendingForOneRangeNeverTakeTheSameValue() {
    pool.add(holding(0, 2_000_000));
    List<CompletableFuture<BitSet>> takers =
        IntStream.range(0, 4)
            .mapToObj(taker ->
                TestingNode.later(() -> {
                  BitSet mine = new BitSet(2_000_000);
                  for (int i = 0; i < 500_000; i++) {
                    mine.set((int) values(pool.take(1)).getFirst().longValue());
                  }
                  return mine;
                }))
            .toList();
    BitSet all = new BitSet(2_000_000);
    for (CompletableFuture<BitSet> taker : takers) {
      BitSet taken = TestingNode.get(taker);
      assertEquals(500_000, taken.cardinality());
      assertFalse(all.intersects(taken), "a value was taken twice");
      all.or(taken);
    }
    assertNull(pool.take(1));
  }

  @Test
  void manyThreadsAndADropLoseNoValueAndTakeNoneTwice() {
    for (int round = 0; round < 200; round++) {
      AtomicLong sealed = new AtomicLong();
      RangePool fresh = new RangePool((holding, taken) -> sealed.addAndGet(holding.size() - taken));
      for (int i = 0; i < 20; i++) {
        fresh.add(holding(i * 50L, i * 50L + 50));
      }
      ConcurrentLinkedQueue<Long> taken = new ConcurrentLinkedQueue<>();
      List<CompletableFuture<Boolean>> takers =
          IntStream.range(0, 4)
              .mapToObj(taker ->
                  TestingNode.later(() -> {
                    for (int i = 0; i < 40; i++) {
                      List<RangePool.Block> blocks = fresh.take(1 + (i + taker) % 13);
                      if (blocks != null) {
                        taken.addAll(values(blocks));
                      }
                    }
                    return true;
                  }))
              .toList();
      fresh.drop();
      takers.forEach(taker -> assertTrue(TestingNode.get(taker)));
      assertNull(fresh.take(1));
      assertEquals(taken.size(), taken.stream().distinct().count());
      assertEquals(1_000, taken.size() + sealed.get());
    }
  }
}
