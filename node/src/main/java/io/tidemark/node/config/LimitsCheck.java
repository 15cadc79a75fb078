package io.tidemark.node.config;

import io.tidemark.core.window.WindowCommand;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Parses the limit settings, and validates their bounds and mutual constraints. */
final class LimitsCheck {

  private static final long WINDOW_AND_REPORT_MILLIS_MAX =
      WindowCommand.WINDOW_AHEAD_MILLIS_MAX - 5_000;

  private final GivenSettings given;

  LimitsCheck(GivenSettings given) {
    this.given = given;
  }

  /** Returns the limits, or null if any is malformed or out of bounds. */
  @Nullable NodeLimits limits() {
    Map<Limit, Long> values = new EnumMap<>(Limit.class);
    for (Limit limit : Limit.values()) {
      Long value = given.parse(Settings.of(limit));
      if (value != null) {
        values.put(limit, value);
      }
    }
    requireOrder(values, Limit.ELECTION_MILLIS_MIN, Limit.ELECTION_MILLIS_MAX);
    requireWindowsInTime(values);
    return values.size() < Limit.values().length ? null : new NodeLimits(values);
  }

  private void requireOrder(Map<Limit, Long> values, Limit small, Limit large) {
    Long smallValue = values.get(small);
    Long largeValue = values.get(large);
    if (smallValue == null || largeValue == null) {
      return;
    }
    if (smallValue >= largeValue) {
      given.error(
          Settings.of(small),
          "%d must be below %s, which is %d (from %s); lower the one or raise the other"
              .formatted(
                  smallValue, Settings.of(large), largeValue, given.origin(Settings.of(large))));
    }
  }

  /**
   * Windows are granted by replicated time, which may lag by a report interval, plus the report's
   * latency, plus clock skew.
   */
  private void requireWindowsInTime(Map<Limit, Long> values) {
    Long ahead = values.get(Limit.WINDOW_AHEAD_MILLIS);
    Long report = values.get(Limit.CLOCK_REPORT_MILLIS);
    if (ahead != null && report != null && ahead + report > WINDOW_AND_REPORT_MILLIS_MAX) {
      given.error(
          Settings.of(Limit.WINDOW_AHEAD_MILLIS),
          "%d and %s, which is %d (from %s), are together more than %d; lower one of them"
              .formatted(
                  ahead,
                  Settings.of(Limit.CLOCK_REPORT_MILLIS),
                  report,
                  given.origin(Settings.of(Limit.CLOCK_REPORT_MILLIS)),
                  WINDOW_AND_REPORT_MILLIS_MAX));
    }
  }
}
