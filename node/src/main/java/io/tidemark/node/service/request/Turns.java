package io.tidemark.node.service.request;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Limits how much bulk work runs at once, and serves the tenants that wait in rotation.
 * Thread-safe.
 */
public final class Turns {
  /** How long a request may wait for a turn, or for a thread. */
  public static final Duration WAIT_MAX = Duration.ofSeconds(5);

  /** Leaves a core to other virtual threads, because they can't preempt bulk work. */
  public static final int ON_CPU = Math.max(1, Runtime.getRuntime().availableProcessors() - 1);

  private final TenantRotation<Turn> waiting = new TenantRotation<>();
  private final Duration waitMax;
  private int free;

  /** The right to run. */
  public final class Turn {
    private final CountDownLatch granted = new CountDownLatch(1);
    private volatile boolean released;

    /** Returns whether the holder had to queue. */
    boolean followsWait() {
      return granted.getCount() == 0;
    }

    boolean isHeld() {
      return !released;
    }

    /** Passes the turn on, unless that has happened before. */
    public void release() {
      synchronized (Turns.this) {
        if (!released) {
          released = true;
          Turn next = waiting.poll();
          if (next == null) {
            free++;
          } else {
            next.granted.countDown();
          }
        }
      }
    }
  }

  public Turns() {
    this(ON_CPU, WAIT_MAX);
  }

  public Turns(int runningMax, Duration waitMax) {
    this.free = runningMax;
    this.waitMax = waitMax;
  }

  /**
   * Waits for a turn, and returns null if it doesn't come in time.
   *
   * @param resumes whether the request has had a turn before, and so precedes its tenant's others
   */
  public @Nullable Turn take(Object tenant, boolean resumes) {
    return take(tenant, resumes, waitMax);
  }

  @Nullable Turn take(Object tenant, boolean resumes, Duration wait) {
    Turn turn = new Turn();
    synchronized (this) {
      if (free > 0) {
        free--;
        return turn;
      }
      if (resumes) {
        waiting.addFirst(tenant, turn);
      } else {
        waiting.addLast(tenant, turn);
      }
    }
    try {
      var _ = turn.granted.await(wait.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    synchronized (this) {
      return waiting.remove(tenant, turn) ? null : turn;
    }
  }
}
