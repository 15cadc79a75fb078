package io.tidemark.node.operate.meter;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.value.SkipCause;
import io.tidemark.node.cluster.peer.TrafficCounts;
import io.tidemark.node.issue.support.IssuingMetrics;
import io.tidemark.node.log.counter.CounterReason;
import io.tidemark.node.service.request.Problem;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** Metrics for issued IDs, reservations and request waits. */
public final class IssuingMeters implements IssuingMetrics {

  /** How often {@link #collect} must be called. */
  public static final long COLLECT_MILLIS = 1_000;

  private final WaitHistogram waits = new WaitHistogram();
  private final SkipMeters skips;
  private final Map<CounterReason, Counter> counterRequests = new EnumMap<>(CounterReason.class);
  private final LongAdder errors = new LongAdder();
  private final FailureStreak failures = new FailureStreak();
  private final Map<Kind, IssuedTally> issued = new EnumMap<>(Kind.class);
  private final Map<Kind, Timer> granted = new EnumMap<>(Kind.class);
  private final Map<Kind, Timer> failed = new EnumMap<>(Kind.class);
  private final Map<Kind, Timer> waited = new EnumMap<>(Kind.class);
  private final Map<Kind, Counter> missed = new EnumMap<>(Kind.class);
  private final Map<Kind, Counter> clockRefused = new EnumMap<>(Kind.class);

  /** Registers the meters. */
  public IssuingMeters(MeterRegistry registry) {
    skips = new SkipMeters(registry);
    for (CounterReason reason : CounterReason.values()) {
      counterRequests.put(
          reason,
          Counter.builder("tidemark.counter.requests")
              .description(
                  "Requests for monotonic numbers and timestamps, from memory or through the log")
              .tag("path", reason == CounterReason.HELD ? "memory" : "log")
              .tag("reason", reason.name().toLowerCase(Locale.ROOT))
              .register(registry));
    }
    for (Kind kind : Kind.values()) {
      String name = kind.name().toLowerCase(Locale.ROOT);
      IssuedTally tally = new IssuedTally();
      issued.put(kind, tally);
      FunctionCounter.builder("tidemark.issued", tally, each -> (double) each.collect().ids())
          .description("IDs handed out")
          .tag("kind", name)
          .register(registry);
      granted.put(kind, refill(registry, name, "granted"));
      failed.put(kind, refill(registry, name, "failed"));
      waited.put(
          kind,
          Timer.builder("tidemark.request.wait")
              .description("Time that requests waited for a reservation, the leader or the log")
              .tag("kind", name)
              .register(registry));
      missed.put(
          kind,
          Counter.builder("tidemark.buffer.misses")
              .description("Requests that waited because the IDs reserved in advance had run out")
              .tag("kind", name)
              .register(registry));
      clockRefused.put(
          kind,
          Counter.builder("tidemark.clock.refusals")
              .description("Ranges and windows refused because of this node's clock")
              .tag("kind", name)
              .register(registry));
    }
  }

  private static Timer refill(MeterRegistry registry, String kind, String outcome) {
    return Timer.builder("tidemark.refill")
        .description(
            "Time from requesting a range, window or worker number until its outcome is known")
        .tag("kind", kind)
        .tag("outcome", outcome)
        .publishPercentiles(0.5, 0.99)
        .register(registry);
  }

  @Override
  public void issued(Kind kind, int count) {
    of(issued, kind).add(count);
  }

  @Override
  public void replenished(Kind kind, long nanos, boolean committed) {
    of(committed ? granted : failed, kind).record(nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public void counterServed(CounterReason reason, int requests) {
    Objects.requireNonNull(counterRequests.get(reason)).increment(requests);
  }

  @Override
  public void skipped(SkipCause cause, long values) {
    skips.add(cause, values);
  }

  public SkipMeters skips() {
    return skips;
  }

  @Override
  public void missedBuffer(Kind kind) {
    of(missed, kind).increment();
  }

  @Override
  public void clockRefused(Kind kind) {
    of(clockRefused, kind).increment();
  }

  @Override
  public void waited(Kind kind, long nanos) {
    of(waited, kind).record(nanos, TimeUnit.NANOSECONDS);
    waits.add(nanos);
  }

  @Override
  public void committed(Kind kind, long nanos, boolean replayed) {
    of(waited, kind).record(nanos, TimeUnit.NANOSECONDS);
    if (!replayed) {
      waits.add(nanos);
    }
  }

  /** Records a request that failed for a reason on the server. */
  void error(Problem.Code code) {
    errors.increment();
    // With 507, a sequence or a limit is exhausted, which has findings of its own.
    if (code.status() != 507) {
      failures.failed(code);
    }
  }

  /** Keeps the counts of IDs from overflowing, and measures how long failures last. */
  public void collect() {
    issued.values().forEach(IssuedTally::collect);
    failures.tick();
  }

  /** Returns the counts of all kinds together. */
  public TrafficCounts traffic(long clockMillis) {
    List<IssuedTally.Totals> totals = issued.values().stream().map(IssuedTally::collect).toList();
    long requests = totals.stream().mapToLong(IssuedTally.Totals::requests).sum();
    return new TrafficCounts(
        clockMillis,
        totals.stream().mapToLong(IssuedTally.Totals::ids).sum(),
        requests,
        errors.sum(),
        waits.buckets(requests),
        failures.current());
  }

  private static <M> M of(Map<Kind, M> meters, Kind kind) {
    M meter = meters.get(kind);
    if (meter == null) {
      throw new IllegalStateException("no meter for " + kind);
    }
    return meter;
  }
}
