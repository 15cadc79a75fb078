package io.tidemark.core.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.layout.SnowflakeLayout;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;

final class WorkerClassTest {

  @Property
  void aWindowHasExactlyTheTicksThatLieEntirelyInIt(
      @ForAll @IntRange(min = 1, max = 1_000) int unitMillis,
      @ForAll @LongRange(max = 8_000_000_000_000L) long start,
      @ForAll @LongRange(min = 1, max = 600_000) long length) {
    WorkerClass workerClass = new WorkerClass(unitMillis, 10);
    long end = start + length;
    long first = workerClass.firstTickFrom(start);
    long ticksEnd = workerClass.tickAt(end);

    assertTrue(first * unitMillis >= start);
    assertTrue((first - 1) * unitMillis < start);
    assertTrue(ticksEnd * unitMillis <= end);
    assertTrue((ticksEnd + 1) * unitMillis > end);
  }

  @Property
  void ticksMatchThoseOfTheLayoutsCountedFrom1970(
      @ForAll @IntRange(min = 1, max = 1_000) int unitMillis,
      @ForAll @LongRange(max = 1_000_000) long epochTick,
      @ForAll @LongRange(max = 8_000_000_000_000L) long moment) {
    SnowflakeLayout layout = new SnowflakeLayout(epochTick * unitMillis, unitMillis, 41, 10, 12);

    assertEquals(WorkerClass.of(layout).tickAt(moment), layout.epochTick() + layout.tickAt(moment));
  }
}
