package io.tidemark.node.service.request;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Limits how many costly requests use the CPU at once, and serves the tenants of the others in
 * rotation. Requests reach it through {@link RunningRequest}. Thread-safe.
 */
public final class Turns {
  /** How long a request may wait for a turn, or for a thread. */
  public static final Duration WAIT_MAX = Duration.ofSeconds(5);

  private final TenantRotation<CountDownLatch> waiting = new TenantRotation<>();
  private final Duration waitMax;
  private int free;

  enum Outcome {
    AT_ONCE,
    AFTER_WAIT,
    REFUSED
  }

  /** Leaves a core to other virtual threads, because they can't preempt a costly request. */
  public Turns() {
    this(Math.max(1, Runtime.getRuntime().availableProcessors() - 1), WAIT_MAX);
  }

  public Turns(int runningMax, Duration waitMax) {
    this.free = runningMax;
    this.waitMax = waitMax;
  }

  /**
   * Waits for a turn, which the caller must {@link #release} unless it is refused.
   *
   * @param resumes whether the request has had a turn before, and so precedes its tenant's others
   */
  Outcome take(Object tenant, boolean resumes) {
    CountDownLatch granted = new CountDownLatch(1);
    synchronized (this) {
      if (free > 0) {
        free--;
        return Outcome.AT_ONCE;
      }
      if (resumes) {
        waiting.addFirst(tenant, granted);
      } else {
        waiting.addLast(tenant, granted);
      }
    }
    try {
      var _ = granted.await(waitMax.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    synchronized (this) {
      return waiting.remove(tenant, granted) ? Outcome.REFUSED : Outcome.AFTER_WAIT;
    }
  }

  synchronized void release() {
    CountDownLatch next = waiting.poll();
    if (next == null) {
      free++;
    } else {
      next.countDown();
    }
  }
}
