package io.tidemark.node.config;

import io.tidemark.core.window.WindowCommand;
import java.util.Locale;

/**
 * A timeout or size limit of a node, with its default and allowed range. The unit is in the name; a
 * limit without a unit is a count.
 */
public enum Limit {
  /** How long a request for IDs may wait for a reservation, and a read for quorum confirmation. */
  REQUEST_MILLIS_MAX(2_000, 10, 600_000),
  /** How long a namespace change may wait for its outcome. */
  CHANGE_MILLIS_MAX(7_000, 10, 600_000),
  /** How long the node may know no leader before requests that need one fail immediately. */
  LEADERLESS_MILLIS_MAX(2_000, 100, 600_000),
  /**
   * How long a node may use its cached rules and a time window, measured from the start of its last
   * successful contact with a majority.
   */
  HOLD_MILLIS_MAX(60_000, 1_000, 86_400_000),
  /** How much demand a holding covers, so that a leader failover stalls no client. */
  DEMAND_MILLIS(10_000, 100, 3_600_000),
  /** How far ahead of the clock a time window is requested; below {@code 60_000}. */
  WINDOW_AHEAD_MILLIS(20_000, 1_000, WindowCommand.WINDOW_AHEAD_MILLIS_MAX - 1),
  /**
   * How often an idle node reports its clock; its sum with {@link #WINDOW_AHEAD_MILLIS} is at most
   * {@code 55_000}.
   */
  CLOCK_REPORT_MILLIS(15_000, 100, 30_000),
  /**
   * How long a proposal may take before its outcome is considered unknown. While the log commits
   * slowly, a member's timeout grows up to {@link #CHANGE_MILLIS_MAX}.
   */
  PROPOSAL_MILLIS_MAX(1_500, 10, 600_000),
  /** How many commands go into one log entry. */
  ENTRY_COMMANDS_MAX(1_000, 1, 10_000),
  /** How many entries may be in flight at once. */
  ENTRIES_IN_FLIGHT_MAX(16, 1, 64),
  /** How many commands may wait for an entry. */
  QUEUED_COMMANDS_MAX(100_000, 1, 10_000_000),
  /** How many requests may wait on the node at once. */
  WAITERS_MAX(20_000, 1, 1_000_000),
  /** The shortest election timeout. */
  ELECTION_MILLIS_MIN(600, 100, 60_000),
  /** The longest election timeout. */
  ELECTION_MILLIS_MAX(1_200, 100, 60_000),
  /** The number of log entries that triggers a snapshot. */
  SNAPSHOT_ENTRIES(2_000, 100, 100_000_000),
  /** The number of log bytes that triggers a snapshot. */
  SNAPSHOT_BYTES(32 << 20, 1 << 20, 1L << 40),
  /** The most log entries that are retained before a snapshot. */
  LOG_KEPT_ENTRIES(20_000, 0, 100_000_000),
  /** The size of a log segment, the unit in which the log is purged. */
  LOG_SEGMENT_BYTES(16 << 20, 1 << 14, 1 << 26),
  /** How long a graceful shutdown may take. */
  DRAIN_MILLIS_MAX(9_000, 100, 600_000),
  /** The free disk space below which history stops growing; -1 for automatic. */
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

  public long defaultValue() {
    return defaultValue;
  }
}
