package io.tidemark.node.config;

import io.tidemark.core.window.WindowCommand;
import java.util.Locale;
import java.util.function.ToLongFunction;

/**
 * The name, default and allowed range of each component of {@link NodeLimits}, in the same order.
 * The unit is in the name; a limit without a unit is a count.
 */
public enum Limit {
  REQUEST_MILLIS_MAX(2_000, 10, 600_000),
  CHANGE_MILLIS_MAX(7_000, 10, 600_000),
  LEADERLESS_MILLIS_MAX(2_000, 100, 600_000),
  HOLD_MILLIS_MAX(60_000, 1_000, 86_400_000),
  DEMAND_MILLIS(10_000, 100, 600_000),
  WINDOW_AHEAD_MILLIS(20_000, 1_000, WindowCommand.WINDOW_AHEAD_MILLIS_MAX - 1),
  CLOCK_REPORT_MILLIS(15_000, 100, 30_000),
  PROPOSAL_MILLIS_MAX(1_500, 10, 600_000),
  ENTRY_COMMANDS_MAX(1_000, 1, 10_000),
  ENTRIES_IN_FLIGHT_MAX(4, 1, 64),
  QUEUED_COMMANDS_MAX(100_000, 1, 10_000_000),
  WAITERS_MAX(20_000, 1, 1_000_000),
  ELECTION_MILLIS_MIN(600, 100, 60_000),
  ELECTION_MILLIS_MAX(1_200, 100, 60_000),
  SNAPSHOT_ENTRIES(2_000, 100, 100_000_000),
  SNAPSHOT_BYTES(32 << 20, 1 << 20, 1L << 40),
  LOG_KEPT_ENTRIES(20_000, 0, 100_000_000),
  LOG_SEGMENT_BYTES(16 << 20, 1 << 14, 1 << 26),
  DRAIN_MILLIS_MAX(9_000, 100, 600_000),
  DISK_RESERVE_BYTES(-1, -1, 1L << 50);

  private final long defaultValue;
  private final long min;
  private final long max;

  Limit(long defaultValue, long min, long max) {
    this.defaultValue = defaultValue;
    this.min = min;
    this.max = max;
  }

  /** Returns the name of the setting: {@code request_millis_max}. */
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the smallest allowed value. */
  public long min() {
    return min;
  }

  /** Returns the largest allowed value. */
  public long max() {
    return max;
  }

  /** Parses a value, or throws an {@link IllegalArgumentException} that names the range. */
  long parse(String text) {
    try {
      long value = Long.parseLong(text.replace("_", ""));
      if (value >= min && value <= max) {
        return value;
      }
    } catch (NumberFormatException e) {
      // Reported below, together with the allowed range.
    }
    String example =
        ValueSuggestions.number(this, text).map("; for example %d"::formatted).orElse("");
    throw new IllegalArgumentException(
        "'%s' is not a whole number within %d..%d; the default is %d%s"
            .formatted(text, min, max, defaultValue, example));
  }

  /** Returns this limit's value in the given limits. */
  public long of(NodeLimits limits) {
    return switch (this) {
      case REQUEST_MILLIS_MAX -> limits.requestMillisMax();
      case CHANGE_MILLIS_MAX -> limits.changeMillisMax();
      case LEADERLESS_MILLIS_MAX -> limits.leaderlessMillisMax();
      case HOLD_MILLIS_MAX -> limits.holdMillisMax();
      case DEMAND_MILLIS -> limits.demandMillis();
      case WINDOW_AHEAD_MILLIS -> limits.windowAheadMillis();
      case CLOCK_REPORT_MILLIS -> limits.clockReportMillis();
      case PROPOSAL_MILLIS_MAX -> limits.proposalMillisMax();
      case ENTRY_COMMANDS_MAX -> limits.entryCommandsMax();
      case ENTRIES_IN_FLIGHT_MAX -> limits.entriesInFlightMax();
      case QUEUED_COMMANDS_MAX -> limits.queuedCommandsMax();
      case WAITERS_MAX -> limits.waitersMax();
      case ELECTION_MILLIS_MIN -> limits.electionMillisMin();
      case ELECTION_MILLIS_MAX -> limits.electionMillisMax();
      case SNAPSHOT_ENTRIES -> limits.snapshotEntries();
      case SNAPSHOT_BYTES -> limits.snapshotBytes();
      case LOG_KEPT_ENTRIES -> limits.logKeptEntries();
      case LOG_SEGMENT_BYTES -> limits.logSegmentBytes();
      case DRAIN_MILLIS_MAX -> limits.drainMillisMax();
      case DISK_RESERVE_BYTES -> limits.diskReserveBytes();
    };
  }

  public long defaultValue() {
    return defaultValue;
  }

  /** Creates limits from a function, which must return a value within each limit's bounds. */
  static NodeLimits limits(ToLongFunction<Limit> choice) {
    return new NodeLimits(
        choice.applyAsLong(REQUEST_MILLIS_MAX),
        choice.applyAsLong(CHANGE_MILLIS_MAX),
        choice.applyAsLong(LEADERLESS_MILLIS_MAX),
        choice.applyAsLong(HOLD_MILLIS_MAX),
        choice.applyAsLong(DEMAND_MILLIS),
        choice.applyAsLong(WINDOW_AHEAD_MILLIS),
        choice.applyAsLong(CLOCK_REPORT_MILLIS),
        choice.applyAsLong(PROPOSAL_MILLIS_MAX),
        Math.toIntExact(choice.applyAsLong(ENTRY_COMMANDS_MAX)),
        Math.toIntExact(choice.applyAsLong(ENTRIES_IN_FLIGHT_MAX)),
        Math.toIntExact(choice.applyAsLong(QUEUED_COMMANDS_MAX)),
        Math.toIntExact(choice.applyAsLong(WAITERS_MAX)),
        choice.applyAsLong(ELECTION_MILLIS_MIN),
        choice.applyAsLong(ELECTION_MILLIS_MAX),
        choice.applyAsLong(SNAPSHOT_ENTRIES),
        choice.applyAsLong(SNAPSHOT_BYTES),
        choice.applyAsLong(LOG_KEPT_ENTRIES),
        Math.toIntExact(choice.applyAsLong(LOG_SEGMENT_BYTES)),
        choice.applyAsLong(DRAIN_MILLIS_MAX),
        choice.applyAsLong(DISK_RESERVE_BYTES));
  }
}
