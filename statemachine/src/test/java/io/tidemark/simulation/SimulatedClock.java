package io.tidemark.simulation;

/**
 * A machine's clocks. Wall time jumps, drifts and steps back. Monotonic time stops while the
 * machine sleeps. Boot time includes the sleep.
 */
final class SimulatedClock {

  private final Scheduler scheduler;
  private long offsetMillis;
  private long driftPartsPerMillion;
  private long driftSinceMillis;
  private long sleptMillis;
  private long steppedMillis;

  SimulatedClock(Scheduler scheduler) {
    this.scheduler = scheduler;
    this.driftSinceMillis = scheduler.nowMillis();
  }

  long wallMillis() {
    return scheduler.nowMillis() + steppedMillis + offsetMillis + driftedMillis();
  }

  long monotonicMillis() {
    return scheduler.nowMillis() - sleptMillis;
  }

  long bootMillis() {
    return scheduler.nowMillis();
  }

  void jump(long millis) {
    offsetMillis += millis;
  }

  /** The time source steps ahead, so synchronisation does not undo this. */
  void step(long millis) {
    steppedMillis += millis;
  }

  void drift(long partsPerMillion) {
    offsetMillis += driftedMillis();
    driftSinceMillis = scheduler.nowMillis();
    driftPartsPerMillion = partsPerMillion;
  }

  void slept(long millis) {
    sleptMillis += millis;
  }

  /** Restores time synchronisation. */
  void synchronise() {
    drift(0);
    offsetMillis = 0;
  }

  private long driftedMillis() {
    return (scheduler.nowMillis() - driftSinceMillis) * driftPartsPerMillion / 1_000_000;
  }
}
