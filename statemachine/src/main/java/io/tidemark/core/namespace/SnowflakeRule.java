package io.tidemark.core.namespace;

import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.WorkerRange;
import io.tidemark.layout.SnowflakeLayout;
import io.tidemark.layout.SnowflakeLayout.FieldOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The bit layout of a namespace's snowflakes. All fields but {@code workers} are frozen. The
 * constructor does not validate them; see {@link #faults}.
 *
 * @param epochMillis the Unix time of tick 0
 * @param timeUnitMillis the length of a tick
 * @param timeBits the width of the tick
 * @param workerBits the width of the worker number
 * @param sequenceBits the width of the counter within a tick
 * @param order the order of worker number and counter
 * @param workers the worker numbers that the nodes may use; null for all
 */
public record SnowflakeRule(
    long epochMillis,
    int timeUnitMillis,
    int timeBits,
    int workerBits,
    int sequenceBits,
    FieldOrder order,
    @Nullable WorkerRange workers) {

  /** The allowed tick lengths. Each has its own class of worker numbers. */
  public static final Set<Integer> TIME_UNITS_MILLIS = Set.of(1, 10, 1_000);

  /** The minimum number of time bits below feature level 4. */
  private static final int FORMER_TIME_BITS_MIN = 32;

  /** The maximum number of worker bits below {@link FeatureLevel#WIDE_WORKERS}. */
  private static final int FORMER_WORKER_BITS_MAX = 22;

  /** The latest epoch: 2^48 - 1, in the year 10889. */
  public static final long EPOCH_MILLIS_MAX = (1L << 48) - 1;

  /** Returns the rule for a layout. */
  public static SnowflakeRule of(SnowflakeLayout layout) {
    return new SnowflakeRule(
        layout.epochMillis(),
        layout.timeUnitMillis(),
        layout.timeBits(),
        layout.workerBits(),
        layout.sequenceBits(),
        layout.order(),
        null);
  }

  /** Returns a copy with another epoch. */
  public SnowflakeRule since(long otherEpochMillis) {
    return new SnowflakeRule(
        otherEpochMillis, timeUnitMillis, timeBits, workerBits, sequenceBits, order, workers);
  }

  /** Returns a copy with another range of worker numbers. */
  public SnowflakeRule withWorkers(@Nullable WorkerRange range) {
    return new SnowflakeRule(
        epochMillis, timeUnitMillis, timeBits, workerBits, sequenceBits, order, range);
  }

  /**
   * Validates the rule. Returns an empty list if it can be stored.
   *
   * @param bitsMax the maximum width of an ID
   */
  List<FieldFault> faults(int bitsMax) {
    List<FieldFault> faults = new ArrayList<>();
    boolean unitFits = TIME_UNITS_MILLIS.contains(timeUnitMillis);
    if (!unitFits) {
      faults.add(
          new FieldFault(
              "layout.time_unit_millis", "%d is not 1, 10 or 1000".formatted(timeUnitMillis)));
    }
    if (epochMillis < 0 || epochMillis > EPOCH_MILLIS_MAX) {
      faults.add(new FieldFault("layout.epoch", "is not within 1970 and 10889"));
    } else if (unitFits && epochMillis % timeUnitMillis != 0) {
      faults.add(
          new FieldFault(
              "layout.epoch", "is not a multiple of %d ms since 1970".formatted(timeUnitMillis)));
    }
    int before = faults.size();
    checkWithin(
        faults,
        "layout.time_bits",
        timeBits,
        SnowflakeLayout.TIME_BITS_MIN,
        SnowflakeLayout.TIME_BITS_MAX);
    checkWithin(faults, "layout.worker_bits", workerBits, 1, SnowflakeLayout.WORKER_BITS_MAX);
    checkWithin(faults, "layout.sequence_bits", sequenceBits, 1, SnowflakeLayout.SEQUENCE_BITS_MAX);
    int bits = timeBits + workerBits + sequenceBits;
    if (faults.size() == before && bits > bitsMax) {
      faults.add(
          new FieldFault(
              "layout",
              "time_bits %d, worker_bits %d and sequence_bits %d are %d bits together, more than the %d that an ID of this kind has"
                  .formatted(timeBits, workerBits, sequenceBits, bits, bitsMax)));
    }
    if (faults.size() == before && workers != null) {
      workers.fault(workerBits).ifPresent(faults::add);
    }
    return List.copyOf(faults);
  }

  /** Returns the lowest feature level that supports this layout. */
  int featureLevel() {
    if (workerBits > FORMER_WORKER_BITS_MAX) {
      return FeatureLevel.WIDE_WORKERS;
    }
    return WorkerRange.featureLevel(
        workers,
        timeBits < FORMER_TIME_BITS_MIN
            ? NamespaceRule.STATUTORY_LEVEL
            : NamespaceRule.FORMS_LEVEL);
  }

  /**
   * Returns the layout.
   *
   * @throws IllegalArgumentException if the rule is invalid
   */
  public SnowflakeLayout layout() {
    return new SnowflakeLayout(
        epochMillis, timeUnitMillis, timeBits, workerBits, sequenceBits, order);
  }

  private static void checkWithin(
      List<FieldFault> faults, String field, int value, int min, int max) {
    if (value < min || value > max) {
      faults.add(new FieldFault(field, "%d is not within %d..%d".formatted(value, min, max)));
    }
  }
}
