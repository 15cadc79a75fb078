package io.tidemark.core.window;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.layout.SnowflakeLayout;
import org.junit.jupiter.api.Test;

final class WorkerClassTest {

  @Test
  void aWindowHasExactlyTheTicksThatLieEntirelyInIt() {
    forAll(any -> {
      int unitMillis = any.intIn(1, 1_000);
      long start = any.longIn(0, 8_000_000_000_000L);
      long length = any.longIn(1, 600_000);

      WorkerClass workerClass = new WorkerClass(unitMillis, 10);
      long end = start + length;
      long first = workerClass.firstTickFrom(start);
      long ticksEnd = workerClass.tickAt(end);

      assertTrue(first * unitMillis >= start);
      assertTrue((first - 1) * unitMillis < start);
      assertTrue(ticksEnd * unitMillis <= end);
      assertTrue((ticksEnd + 1) * unitMillis > end);
    });
  }

  @Test
  void ticksMatchThoseOfTheLayoutsCountedFrom1970() {
    forAll(any -> {
      int unitMillis = any.intIn(1, 1_000);
      long epochTick = any.longIn(0, 1_000_000);
      long moment = any.longIn(0, 8_000_000_000_000L);

      SnowflakeLayout layout = new SnowflakeLayout(epochTick * unitMillis, unitMillis, 41, 10, 12);

      assertEquals(
          WorkerClass.of(layout).tickAt(moment), layout.epochTick() + layout.tickAt(moment));
    });
  }
}
