package io.tidemark.node.service.request;

import io.tidemark.clock.Ticker;
import java.time.Duration;
import java.util.function.Consumer;

/** Warns that a node sheds requests, at most once a minute. Thread-safe. */
final class OverloadLog {
  static final Duration PERIOD = Duration.ofMinutes(1);

  /** A few clients leave at any load. */
  static final int ABANDONED_MIN = 20;

  private final Ticker ticker;
  private final Consumer<String> warn;
  private long periodStartNanos;
  private int abandoned;
  private boolean warned;

  OverloadLog(Ticker ticker, Consumer<String> warn) {
    this.ticker = ticker;
    this.warn = warn;
    this.periodStartNanos = ticker.nanos();
  }

  synchronized void shed(Caller caller, Problem why) {
    long now = ticker.nanos();
    if (now - periodStartNanos >= PERIOD.toNanos()) {
      periodStartNanos = now;
      abandoned = 0;
      warned = false;
    }
    boolean left = why.equals(RunningRequest.ABANDONED);
    if (warned || (left && ++abandoned < ABANDONED_MIN)) {
      return;
    }
    warned = true;
    periodStartNanos = now;
    warn.accept(
        "this node is overloaded, and %s, such as one from %s of tenant %s; tidemark_client_refusals_total counts them. Send fewer lists or large batches at once, and pause between retries"
            .formatted(
                left
                    ? "drops waiting requests whose clients have left"
                    : "refuses requests that it can't serve in time",
                caller.isAnonymous() ? "an anonymous caller" : caller.principal().text(),
                caller.tenant()));
  }
}
