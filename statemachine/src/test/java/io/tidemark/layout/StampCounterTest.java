package io.tidemark.layout;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.property.Inputs;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StampCounterTest {

  /** One call of {@link StampCounter#next}. */
  record Call(long now, long floor, long end, int count, long randomStart) {}

  /** The parts of one stamp. */
  record Stamp(long tick, int counter) {}

  /**
   * A reference model of the counter. It issues one stamp at a time, and keeps tick and count
   * separately.
   */
  static final class Model {
    private final int counterEnd;
    private final long origin;
    private long lastTick = -1;
    private int lastCounter;

    Model(int counterBits, long origin) {
      this.counterEnd = 1 << counterBits;
      this.origin = origin;
    }

    /** The stamps of the block; empty if it does not fit the window. */
    List<Stamp> next(Call call) {
      List<Stamp> block = new ArrayList<>();
      long tick = Math.max(origin, Math.max(call.now, call.floor));
      int counter = Math.floorMod(call.randomStart, counterEnd / 2);
      if (tick <= lastTick) {
        tick = lastTick;
        counter = lastCounter + 1;
      }
      for (int i = 0; i < call.count; i++) {
        if (counter == counterEnd) {
          tick++;
          counter = 0;
        }
        if (tick >= call.end) {
          return List.of();
        }
        block.add(new Stamp(tick, counter));
        counter++;
      }
      lastTick = block.getLast().tick;
      lastCounter = block.getLast().counter;
      return List.copyOf(block);
    }
  }

  /**
   * Generates clocks, floors and window ends that jump in both directions, some to extreme values.
   */
  private static Call call(Inputs any) {
    long end = any.oneIn(21) ? any.of(Long.MIN_VALUE, Long.MAX_VALUE) : any.longIn(0, 120);
    return new Call(tick(any), tick(any), end, any.intIn(1, 40), any.longValue());
  }

  private static long tick(Inputs any) {
    return any.oneIn(21) ? any.of(Long.MIN_VALUE, -1L, Long.MAX_VALUE) : any.longIn(0, 60);
  }

  private static List<Stamp> enumerate(StampCounter counter, long first, int count) {
    List<Stamp> block = new ArrayList<>();
    for (long stamp = first; stamp < first + count; stamp++) {
      block.add(new Stamp(counter.tickOf(stamp), counter.counterOf(stamp)));
    }
    return block;
  }

  @Test
  void everyBlockMatchesTheReferenceModel() {
    forAll(any -> {
      int counterBits = any.intIn(1, 6);
      long origin = any.longIn(0, 30);
      List<Call> calls = any.list(1, 80, () -> call(any));

      StampCounter counter = new StampCounter(counterBits, origin);
      Model model = new Model(counterBits, origin);
      for (Call call : calls) {
        // With an extreme clock value, the counter hits its horizon, which the model doesn't
        // have.
        List<Stamp> expected = call.now == Long.MAX_VALUE ? List.of() : model.next(call);

        long first = counter.next(call.now, call.floor, call.end, call.count, call.randomStart);

        if (expected.isEmpty()) {
          assertEquals(StampCounter.WINDOW_EXHAUSTED, first, call::toString);
        } else {
          assertEquals(expected, enumerate(counter, first, call.count), call::toString);
        }
      }
    });
  }

  @Test
  void noStampIsIssuedTwiceOrOutsideItsWindow() {
    forAll(any -> {
      int counterBits = any.intIn(1, 6);
      long origin = any.longIn(0, 30);
      List<Call> calls = any.list(1, 80, () -> call(any));

      StampCounter counter = new StampCounter(counterBits, origin);
      Set<Stamp> issued = new HashSet<>();
      long last = -1;
      for (Call call : calls) {
        long first = counter.next(call.now, call.floor, call.end, call.count, call.randomStart);
        if (first < 0) {
          continue;
        }
        assertTrue(first > last, call::toString);
        last = first + call.count - 1;
        for (Stamp stamp : enumerate(counter, first, call.count)) {
          assertTrue(issued.add(stamp), call::toString);
          assertTrue(stamp.tick >= Math.max(origin, call.floor), call::toString);
          assertTrue(stamp.tick < call.end, call::toString);
        }
      }
    });
  }

  @Test
  void aNewTickStartsInTheLowerHalfOfTheCounter() {
    forAll(any -> {
      long randomStart = any.longValue();
      StampCounter counter = new StampCounter(IdBits.COUNTER_BITS, 0);

      long first = counter.next(5, 0, 10, 1, randomStart);

      assertEquals(5, counter.tickOf(first));
      assertEquals(randomStart & ((1 << 21) - 1), counter.counterOf(first));
    });
  }

  @Test
  void aSpreadBlockFitsWhereverItWouldFromZero() {
    for (int count = 1; count <= 40; count++) {
      int ticks = Math.ceilDiv(count, 8);
      assertEquals(0, new StampCounter(3, 0).nextSpread(0, 0, ticks, count, 0));
      assertEquals(ticks * 8L - count, new StampCounter(3, 0).nextSpread(0, 0, ticks, count, -1));
    }
  }

  @Test
  void spreadStampsAtTheFullRateIncreaseAndStayWithinATickOfTheClock() {
    StampCounter counter = new StampCounter(3, 0);
    long last = -1;
    for (int i = 0; i < 8_000; i++) {
      long now = i / 8;
      long stamp = counter.nextSpread(now, 0, now + 2, 1, -1);
      assertTrue(stamp > last);
      last = stamp;
    }
  }

  @Test
  void aBatchOfTenThousandSnowflakesSpansThreeTicks() {
    SnowflakeLayout layout = SnowflakeLayout.DEFAULT;
    StampCounter counter = new StampCounter(layout.sequenceBits(), 0);

    long first = counter.next(100, 0, 103, 10_000, 0);

    assertEquals(new Stamp(100, 0), enumerate(counter, first, 1).getFirst());
    assertEquals(new Stamp(100, 4095), enumerate(counter, first + 4_095, 1).getFirst());
    assertEquals(new Stamp(101, 0), enumerate(counter, first + 4_096, 1).getFirst());
    assertEquals(new Stamp(102, 1_807), enumerate(counter, first + 9_999, 1).getFirst());
    // 2,288 stamps are left in tick 102, and no tick after it.
    assertEquals(StampCounter.WINDOW_EXHAUSTED, counter.next(100, 0, 103, 2_289, 0));
    assertEquals(first + 10_000, counter.next(100, 0, 103, 2_288, 0));
    assertEquals(StampCounter.WINDOW_EXHAUSTED, counter.next(100, 0, 103, 1, 0));
    assertEquals(
        new Stamp(103, 0), enumerate(counter, counter.next(100, 0, 104, 1, 0), 1).getFirst());
  }

  @Test
  void stampsContinueInLogicalTimeWhenTheClockStepsBackAnHour() {
    StampCounter counter = new StampCounter(IdBits.COUNTER_BITS, 0);
    long before = counter.next(10_000_000, 0, 20_000_000, 1, 7);

    long after = counter.next(10_000_000 - 3_600_000, 0, 20_000_000, 1, 9);

    assertEquals(before + 1, after);
    assertEquals(10_000_000, counter.tickOf(after));
  }

  @Test
  void theCounterEndsAtItsHorizonInsteadOfWrapping() {
    long origin = 1_764_000_000_000L;
    StampCounter counter = new StampCounter(IdBits.COUNTER_BITS, origin);
    long horizon = origin + (1L << 41) - 1;
    assertEquals(StampCounter.WINDOW_EXHAUSTED, counter.next(horizon, 0, Long.MAX_VALUE, 1, 0));
    long left = 1L << 22;

    long first = counter.next(horizon - 1, 0, Long.MAX_VALUE, (int) left - 1, 0);

    assertEquals(horizon - 1, counter.tickOf(first));
    assertEquals(
        StampCounter.WINDOW_EXHAUSTED, counter.next(0, 0, Long.MAX_VALUE, Integer.MAX_VALUE, 0));
    assertEquals(first + left - 1, counter.next(horizon - 1, 0, Long.MAX_VALUE, 1, 0));
    assertEquals(StampCounter.WINDOW_EXHAUSTED, counter.next(0, 0, Long.MAX_VALUE, 1, 0));
  }

  @Test
  void aPoisonedCounterNeverIssuesAgain() {
    StampCounter counter = new StampCounter(12, 0);
    assertEquals(0, counter.next(0, 0, 10, 3, 0));

    assertEquals(2, counter.poison());
    assertEquals(StampCounter.POISONED, counter.poison());

    assertEquals(StampCounter.POISONED, counter.next(5, 0, 10, 1, 0));
    assertEquals(StampCounter.POISONED, counter.next(50, 40, 100, 1, 0));
    assertEquals(StampCounter.POISONED, counter.next(50, 40, 10, 1, 0));
  }

  @Test
  void poisoningAnUnusedCounterReportsThatNothingWasIssued() {
    assertTrue(new StampCounter(12, 0).poison() < 0);
  }

  @Test
  void argumentsOutOfBoundsAreRefused() {
    StampCounter counter = new StampCounter(12, 0);

    assertThrows(IllegalArgumentException.class, () -> counter.next(0, 0, 10, 0, 0));
    assertThrows(IllegalArgumentException.class, () -> counter.next(0, 0, 10, -1, 0));
    assertThrows(IllegalArgumentException.class, () -> new StampCounter(0, 0));
    assertThrows(
        IllegalArgumentException.class,
        () -> new StampCounter(StampCounter.COUNTER_BITS_MAX + 1, 0));
    assertThrows(IllegalArgumentException.class, () -> new StampCounter(12, -1));
    assertThrows(IllegalArgumentException.class, () -> new StampCounter(12, 1L << 48));
  }
}
