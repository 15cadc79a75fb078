package io.tidemark.node.issue.simulation;

import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.log.TestingClock;
import io.tidemark.simulation.Chance;
import io.tidemark.simulation.Scheduler;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The time, the randomness and the findings of one run. */
final class World {

  /** Short enough for confirmations to expire many times in a run. */
  static final long HOLD_MILLIS = 4_000;

  static final long CLOCK_REPORT_MILLIS = 2_000;

  /** An hour ends in the middle of every run. */
  static final long HOUR_END_MILLIS = TestingClock.START_MILLIS;

  private static final long START_MILLIS = HOUR_END_MILLIS - 30_000;

  final Scheduler scheduler = new Scheduler(START_MILLIS);
  final Chance chance;
  final NodeLimits limits;
  final Set<Happening> happenings = EnumSet.noneOf(Happening.class);

  /** The first violation of each invariant. A run continues, so that one can't hide another. */
  final Map<Invariant, String> violations = new EnumMap<>(Invariant.class);

  /** Every entry, response and fault; empty unless the run is traced. */
  final List<String> trace = new ArrayList<>();

  private final boolean traced;

  World(long seed, boolean traced) {
    this.chance = new Chance(seed);
    this.traced = traced;
    this.limits =
        new NodeLimits(
            Map.of(
                Limit.HOLD_MILLIS_MAX,
                HOLD_MILLIS,
                Limit.CLOCK_REPORT_MILLIS,
                CLOCK_REPORT_MILLIS,
                Limit.DEMAND_MILLIS,
                chance.oneOf(List.of(200L, 2_000L, 10_000L)),
                Limit.ENTRIES_IN_FLIGHT_MAX,
                chance.oneOf(List.of(1L, 2L, 16L))));
  }

  long nowMillis() {
    return scheduler.nowMillis();
  }

  void happened(Happening happening, Object subject) {
    happenings.add(happening);
    trace(subject, happening);
  }

  void violated(Invariant invariant, String detail) {
    violations.putIfAbsent(invariant, "at %d ms: %s".formatted(nowMillis() - START_MILLIS, detail));
    trace(invariant, detail);
  }

  void threw(Throwable thrown) {
    StringWriter stack = new StringWriter();
    thrown.printStackTrace(new PrintWriter(stack));
    violated(Invariant.NO_FAULT, stack.toString());
  }

  void trace(Object subject, Object event) {
    if (traced) {
      trace.add((nowMillis() - START_MILLIS) + " " + subject + ": " + event);
    }
  }
}
