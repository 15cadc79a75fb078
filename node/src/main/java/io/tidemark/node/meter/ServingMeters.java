package io.tidemark.node.meter;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.node.issue.Issuers;
import io.tidemark.node.issue.period.PeriodClock;
import io.tidemark.node.issue.support.Confirmation;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.namespace.SequenceForecast;
import io.tidemark.node.service.Namespaces.LineStatus;
import java.time.InstantSource;
import java.util.Optional;
import java.util.stream.Stream;

/** Gauges for what a serving node has reserved, and how long it will last. */
public final class ServingMeters {

  /** The most sequences whose remaining capacity one metrics scrape looks up. */
  private static final int SEQUENCES_MAX = 1_000;

  private final Issuers opened;
  private final PeriodClock periodClock;
  private final StateReader state;
  private final SequenceForecast outlook;
  private final InstantSource wall;

  /**
   * Creates the gauges of a registered process.
   *
   * @param opened the node's issuers
   * @param outlook computes the remaining capacity of a sequence
   */
  public ServingMeters(
      Issuers opened,
      PeriodClock periodClock,
      StateReader state,
      SequenceForecast outlook,
      InstantSource wall) {
    this.opened = opened;
    this.periodClock = periodClock;
    this.state = state;
    this.outlook = outlook;
    this.wall = wall;
  }

  /** Registers the gauges. */
  public void register(
      MeterRegistry registry, IncarnationNumber number, Confirmation confirmation) {
    Gauge.builder("tidemark.confirmed.seconds", confirmation, Confirmation::remainingSeconds)
        .description(
            "Time for which this node may still use its cached rules without reaching a majority")
        .register(registry);
    Gauge.builder("tidemark.buffer.values", opened, Issuers::sequenceValuesHeld)
        .description("Sequence values that this node could issue from memory")
        .register(registry);
    Gauge.builder(
            "tidemark.buffer.window.seconds", opened, o -> o.timeLine().headroomMillis() / 1e3)
        .description("How far the granted time window lies ahead of the clock")
        .register(registry);
    Gauge.builder("tidemark.namespaces.active", opened, Issuers::inUse)
        .description("Namespaces that this node issues for")
        .register(registry);
    Gauge.builder(
            "tidemark.layout.exhaustion.seconds",
            opened,
            o -> (o.endMillis() - wall.millis()) / 1e3)
        .description("Time until the first ID layout in use runs out of timestamps")
        .register(registry);
    Gauge.builder("tidemark.sequence.left.ratio", () -> leastLeft())
        .description("The smallest share of values left of any sequence that this node issues for")
        .register(registry);
    Gauge.builder("tidemark.sequence.exhaustion.seconds", () -> soonestExhaustionSeconds())
        .description(
            "Time until the first of this node's sequences is exhausted at its recent rate;"
                + " infinite if none is exhausted within its period")
        .register(registry);
    Gauge.builder("tidemark.incarnation", number, IncarnationNumber::value)
        .description("Incarnation number of this process")
        .register(registry);
    Gauge.builder("tidemark.clock.offset.seconds", periodClock, this::clockOffsetSeconds)
        .description("This node's clock minus the time that a majority of the clocks has reached")
        .register(registry);
  }

  private double leastLeft() {
    return statuses().mapToDouble(LineStatus::leftShare).min().orElse(1);
  }

  private double soonestExhaustionSeconds() {
    return statuses()
        .flatMap(status -> status.exhausted().stream())
        .mapToDouble(end -> Math.max(0, end.toEpochMilli() - wall.millis()) / 1e3)
        .min()
        .orElse(Double.POSITIVE_INFINITY);
  }

  /** Returns the status of a bounded sample of the sequences in use, which may be very many. */
  private Stream<LineStatus> statuses() {
    return opened.keysInUse().stream()
        .limit(SEQUENCES_MAX)
        .flatMap(
            key ->
                state.read(
                    view ->
                        Optional.ofNullable(view.table(NamespaceRecord.TABLE).get(key))
                            .flatMap(stored -> outlook.listed(view, stored).line())
                            .stream()));
  }

  private double clockOffsetSeconds(PeriodClock clock) {
    long majority = clock.majorityMillis();
    return majority == 0 ? 0 : (wall.millis() - majority) / 1e3;
  }
}
