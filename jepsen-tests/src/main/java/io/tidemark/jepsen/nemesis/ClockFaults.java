package io.tidemark.jepsen.nemesis;

import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.nemesis.Fault.Injection;
import io.tidemark.jepsen.nemesis.Fault.Need;
import io.tidemark.jepsen.os.FakeClock;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Wall clocks that jump and drift. */
final class ClockFaults {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration LASTS = Duration.ofSeconds(15);

  /**
   * How long a corrected clock can still fail requests. A proposal that was made just before the
   * change is still rejected, and the node repeats that rejection for 200 ms.
   */
  private static final Duration NOTICED = FakeClock.DELAY_MAX.plusSeconds(1);

  private static final int STROBES = 10;
  private static final Duration STROBE = Duration.ofMillis(700);

  /** The seconds that a drifting clock gains per second: a minute over the whole fault. */
  private static final int DRIFT = 4;

  private ClockFaults() {}

  static List<Fault> all() {
    return List.of(
        new Fault(
            "clock-ahead",
            Need.CLOCKS,
            (db, random) -> jump(Victims.any(db.nodes(), random), HOUR)),
        new Fault(
            "clock-behind",
            Need.CLOCKS,
            (db, random) -> jump(Victims.any(db.nodes(), random), HOUR.negated())),
        new Fault("clock-strobe", Need.CLOCKS, ClockFaults::strobe),
        new Fault("clock-drift", Need.CLOCKS, ClockFaults::drift));
  }

  static Injection jump(Node victim, Duration offset) {
    victim.clock().ahead(offset);
    return Injection.of(victim, LASTS, () -> resetClock(victim));
  }

  private static void resetClock(Node victim) {
    victim.clock().ahead(Duration.ZERO);
    Db.pause(NOTICED);
  }

  /** Moves the clock back and forth by up to a minute. */
  private static Injection strobe(Db db, SplittableRandom random) {
    Node victim = Victims.any(db.nodes(), random);
    for (int i = 0; i < STROBES; i++) {
      victim.clock().ahead(Duration.ofMillis(random.nextLong(-60_000, 60_000)));
      Db.pause(STROBE);
    }
    return Injection.of(victim, Duration.ZERO, () -> resetClock(victim));
  }

  /**
   * Moves the clock ahead in small steps, from an offset that nodes trust to one that they correct.
   */
  private static Injection drift(Db db, SplittableRandom random) {
    Node victim = Victims.any(db.nodes(), random);
    long start = System.nanoTime();
    ScheduledExecutorService steps =
        Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());
    var _ =
        steps.scheduleAtFixedRate(
            () -> victim.clock().ahead(Duration.ofNanos(DRIFT * (System.nanoTime() - start))),
            0,
            1,
            TimeUnit.SECONDS);
    return Injection.of(
        victim,
        LASTS,
        () -> {
          steps.close();
          resetClock(victim);
        });
  }
}
