package io.tidemark.core.window;

import io.tidemark.core.value.TimeWindow;
import io.tidemark.layout.SnowflakeLayout;
import java.util.Comparator;

/**
 * The class that a snowflake worker number belongs to. Numbers are shared by every layout with this
 * time unit and this number of worker bits, and never belong to a namespace.
 *
 * @param timeUnitMillis 1 to 1,000
 * @param workerBits 1 to {@value SnowflakeLayout#WORKER_BITS_MAX}
 */
public record WorkerClass(int timeUnitMillis, int workerBits) implements Comparable<WorkerClass> {

  /** The class of the default layout: milliseconds, 10 bits. */
  public static final WorkerClass DEFAULT = new WorkerClass(1, 10);

  /** Returns the class of a layout's worker numbers. */
  public static WorkerClass of(SnowflakeLayout layout) {
    return new WorkerClass(layout.timeUnitMillis(), layout.workerBits());
  }

  private static final Comparator<WorkerClass> ORDER =
      Comparator.comparingInt(WorkerClass::timeUnitMillis)
          .thenComparingInt(WorkerClass::workerBits);

  public WorkerClass {
    if (timeUnitMillis < 1 || timeUnitMillis > TimeWindow.UNIT_MILLIS_MAX) {
      throw new IllegalArgumentException(
          "time unit of %d ms is not within 1..1000".formatted(timeUnitMillis));
    }
    if (workerBits < 1 || workerBits > SnowflakeLayout.WORKER_BITS_MAX) {
      throw new IllegalArgumentException(
          "%d worker bits are not within 1..%d"
              .formatted(workerBits, SnowflakeLayout.WORKER_BITS_MAX));
    }
  }

  /** Returns how many numbers the class has. */
  public int size() {
    return 1 << workerBits;
  }

  /** Returns the tick since 1970 that contains this time. */
  public long tickAt(long unixMillis) {
    return Math.floorDiv(unixMillis, timeUnitMillis);
  }

  /**
   * Returns the first tick since 1970 that starts at or after this time. The ticks entirely within
   * a window {@code [start, end)} are {@code [firstTickFrom(start), tickAt(end))}: a tick that two
   * windows share belongs to neither.
   */
  public long firstTickFrom(long unixMillis) {
    return Math.ceilDiv(unixMillis, timeUnitMillis);
  }

  @Override
  public int compareTo(WorkerClass other) {
    return ORDER.compare(this, other);
  }
}
