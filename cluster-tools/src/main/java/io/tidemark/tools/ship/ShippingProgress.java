package io.tidemark.tools.ship;

import io.tidemark.clock.Ticker;
import java.time.Duration;
import java.util.OptionalLong;

/** The shipper's progress. The shipping thread writes it, and any thread may read it. */
final class ShippingProgress {

  /** Well above the default timeouts of all targets. */
  static final Duration STEP_MAX = Duration.ofMinutes(15);

  private final Ticker ticker;
  private volatile long stepNanos;
  private volatile OptionalLong caughtUpNanos = OptionalLong.empty();
  private volatile OptionalLong lossNanos = OptionalLong.empty();

  ShippingProgress(Ticker ticker) {
    this.ticker = ticker;
    this.stepNanos = ticker.nanos();
  }

  /** Records that an attempt has ended, even in failure: a restart wouldn't cure an outage. */
  void stepped() {
    stepNanos = ticker.nanos();
  }

  /** Records that the target has the newest event. */
  void caughtUp() {
    caughtUpNanos = OptionalLong.of(ticker.nanos());
  }

  /** Records that events expired before they were shipped. */
  void lost() {
    lossNanos = OptionalLong.of(ticker.nanos());
  }

  boolean hasLost() {
    return lossNanos.isPresent();
  }

  boolean isHung() {
    return ticker.nanos() - stepNanos > STEP_MAX.toNanos();
  }

  /** Returns Prometheus' text format. The lag starts infinite, so that restarts can't hide it. */
  String metrics() {
    return """
    # HELP tidemark_ship_lag_seconds Time since the target was last known to have the newest event.
    # TYPE tidemark_ship_lag_seconds gauge
    tidemark_ship_lag_seconds %s
    # HELP tidemark_ship_loss_age_seconds Time since unshipped events were found to have expired.
    # TYPE tidemark_ship_loss_age_seconds gauge
    tidemark_ship_loss_age_seconds %s
    """
        .formatted(secondsSince(caughtUpNanos), secondsSince(lossNanos));
  }

  private String secondsSince(OptionalLong then) {
    return then.isEmpty()
        ? "+Inf"
        : Long.toString(Duration.ofNanos(ticker.nanos() - then.getAsLong()).toSeconds());
  }
}
