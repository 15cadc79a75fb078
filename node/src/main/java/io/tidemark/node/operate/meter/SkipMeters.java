package io.tidemark.node.operate.meter;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.tidemark.core.value.SkipCause;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * Counts skipped values. Each is counted by one node, so the nodes' counts add up. Thread-safe.
 *
 * <p>A process that stops may never be scraped again. So what it drops while it doesn't serve is
 * withheld, and counted once it or its successor serves.
 */
public final class SkipMeters {

  private final Map<SkipCause, Counter> counters = new EnumMap<>(SkipCause.class);
  private boolean paused;
  private long withheld;

  SkipMeters(MeterRegistry registry) {
    for (SkipCause cause : SkipCause.values()) {
      counters.put(
          cause,
          Counter.builder("tidemark.skipped.values")
              .description(
                  "Sequence values that are never issued; an upper bound for crash, failover and"
                      + " lost_response")
              .tag("cause", cause.name().toLowerCase(Locale.ROOT))
              .register(registry));
    }
  }

  public synchronized void add(SkipCause cause, long values) {
    if (paused && cause == SkipCause.DROPPED) {
      withheld += values;
    } else {
      Objects.requireNonNull(counters.get(cause)).increment((double) values);
    }
  }

  /** Withholds dropped values from now on. */
  public synchronized void pause() {
    paused = true;
  }

  /** Counts the withheld values. */
  public synchronized void resume() {
    paused = false;
    add(SkipCause.STOP, withheld);
    withheld = 0;
  }

  public synchronized long withheld() {
    return withheld;
  }
}
