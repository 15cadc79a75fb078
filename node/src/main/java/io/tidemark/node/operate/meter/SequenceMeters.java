package io.tidemark.node.operate.meter;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.node.issue.IdGenerators;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.namespace.NamespaceService.LineStatus;
import io.tidemark.node.namespace.SequenceForecast;
import java.time.InstantSource;
import java.util.Optional;
import java.util.stream.Stream;

/** The gauges that forecast when the sequences in use on a member are exhausted. */
public final class SequenceMeters {
  /** The most sequences whose remaining capacity one metrics scrape looks up. */
  private static final int SEQUENCES_MAX = 1_000;

  private final IdGenerators opened;
  private final StateReader state;
  private final SequenceForecast outlook;
  private final InstantSource wall;

  public SequenceMeters(
      IdGenerators opened, StateReader state, SequenceForecast outlook, InstantSource wall) {
    this.opened = opened;
    this.state = state;
    this.outlook = outlook;
    this.wall = wall;
  }

  /** Registers the gauges. */
  public void register(MeterRegistry registry) {
    Gauge.builder("tidemark.sequence.left.ratio", () -> leastLeft())
        .description("The smallest share of values left of any sequence that this node issues for")
        .register(registry);
    Gauge.builder("tidemark.sequence.exhaustion.seconds", () -> soonestExhaustionSeconds())
        .description(
            "Time until the first of this node's sequences is exhausted at its recent rate;"
                + " infinite if none is exhausted within its period")
        .register(registry);
  }

  private double leastLeft() {
    return statuses(0).mapToDouble(LineStatus::leftShare).min().orElse(1);
  }

  private double soonestExhaustionSeconds() {
    return statuses(Double.POSITIVE_INFINITY)
        .flatMap(status -> status.exhausted().stream())
        .mapToDouble(end -> Math.max(0, end.toEpochMilli() - wall.millis()) / 1e3)
        .min()
        .orElse(Double.POSITIVE_INFINITY);
  }

  /** Returns the status of a bounded sample of the sequences in use, which may be very many. */
  private Stream<LineStatus> statuses(double measuredBelowShare) {
    return opened.keysInUse().stream()
        .limit(SEQUENCES_MAX)
        .flatMap(key ->
            state.read(view ->
                Optional.ofNullable(view.table(NamespaceRecord.TABLE).get(key))
                    .flatMap(stored -> outlook.listed(view, stored, measuredBelowShare).line())
                    .stream()));
  }
}
