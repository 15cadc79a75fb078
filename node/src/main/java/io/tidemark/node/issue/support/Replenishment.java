package io.tidemark.node.issue.support;

import io.tidemark.core.fault.Fault;
import io.tidemark.core.namespace.Kind;
import io.tidemark.node.service.request.BargingLock;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Refills one holding, and makes requests wait while it is empty.
 *
 * <ol>
 *   <li>At most one reservation is in flight. If the holding ran low meanwhile, the need for
 *       another is checked when it returns.
 *   <li>A reservation that failed in transit is retried after {@link #RETRY_NANOS} at the earliest.
 *       One that the state machine rejected fails all waiting requests, and all that arrive within
 *       {@link #REFUSED_NANOS}.
 *   <li>A reservation that failed in transit is retried once a leader is known, even without a
 *       request.
 *   <li>No request waits beyond its deadline, or after the leader has been unknown for a while.
 * </ol>
 */
public final class Replenishment {

  /** The backoff after a failed reservation. */
  private static final long RETRY_NANOS = 20_000_000;

  /** How long a rejection by the state machine is cached. */
  private static final long REFUSED_NANOS = 200_000_000;

  /** The longest that a waiting request sleeps before it checks for a leader again. */
  private static final long SLEEP_NANOS_MAX = 100_000_000;

  private final Kind kind;
  private final IssuingContext context;
  private final Supplier<@Nullable CompletableFuture<ReservationResult>> reservation;
  private final Runnable afterwards;
  private final ReentrantLock lock = new BargingLock();
  private final Condition returned;
  private volatile boolean inFlight;
  private volatile boolean recheck;
  private volatile boolean ended;
  private volatile long notBeforeNanos;
  private @Nullable Problem refusal;
  private @Nullable Problem failure;

  /**
   * Creates the replenishment of a holding.
   *
   * @param reservation starts a reservation, which publishes what was granted before its future
   *     completes; returns null if enough is held
   */
  public Replenishment(
      Kind kind,
      IssuingContext context,
      Supplier<@Nullable CompletableFuture<ReservationResult>> reservation) {
    this(kind, context, reservation, () -> {});
  }

  /**
   * Creates the replenishment of a holding that also has asynchronous waiters.
   *
   * @param afterwards checks on those waiters. It runs after a reservation has returned and the
   *     next one, if any, has started, and when there will be no further reservation
   */
  public Replenishment(
      Kind kind,
      IssuingContext context,
      Supplier<@Nullable CompletableFuture<ReservationResult>> reservation,
      Runnable afterwards) {
    this.kind = kind;
    this.context = context;
    this.reservation = reservation;
    this.afterwards = afterwards;
    this.returned = context.ticker().newCondition(lock);
    this.notBeforeNanos = context.ticker().nanos();
  }

  /**
   * Starts a reservation unless one is in flight or has just failed. Doesn't wait for the result.
   */
  public void trigger() {
    long begun = context.ticker().nanos();
    if (recheckIfInFlight() || begun - notBeforeNanos < 0) {
      return; // Checked without the lock, because every request gets here while the holding is low.
    }
    lock.lock();
    try {
      if (recheckIfInFlight() || begun - notBeforeNanos < 0) {
        return;
      }
      recheck = false;
      inFlight = true;
    } finally {
      lock.unlock();
    }
    CompletableFuture<ReservationResult> reserved;
    try {
      reserved = reservation.get();
    } catch (RuntimeException e) {
      inFlight = false; // Otherwise nothing would ever be reserved again.
      throw e;
    }
    if (reserved == null) {
      conclude(null, begun);
      return;
    }
    var _ =
        reserved.whenComplete((supply, thrown) -> {
          if (thrown != null) {
            context
                .faults()
                .halt(new Fault(Fault.Cause.UNEXPECTED, "a reservation failed", thrown));
          } else {
            conclude(supply, begun);
          }
        });
  }

  /**
   * Returns whether a reservation is in flight. If so, the need for another is checked when it
   * returns.
   */
  public boolean recheckIfInFlight() {
    if (inFlight && !recheck) {
      recheck = true;
    }
    return inFlight; // Read after the write above, or the returning reservation could miss the
    // flag.
  }

  /** Returns whether a reservation is in flight, without side effects. */
  public boolean isInFlight() {
    return inFlight;
  }

  /** Returns whether {@link #trigger} would start a reservation, or one is in flight. */
  boolean mayTrigger() {
    return inFlight || context.ticker().nanos() - notBeforeNanos >= 0;
  }

  /** Cancels retries and wakes all waiting requests, because the holding was dropped. */
  public void end() {
    ended = true;
    context.failed().remove(this);
    lock.lock();
    try {
      returned.signalAll();
    } finally {
      lock.unlock();
    }
    afterwards.run();
  }

  /**
   * Repeats the attempt until it has a result, waiting for reservations in between.
   *
   * @param attempt returns null while not enough is held
   * @param isBuffered whether the request would normally be served from memory
   */
  public <T> Result<T> await(
      Supplier<@Nullable Result<T>> attempt, BooleanSupplier isBuffered, long deadlineNanos) {
    long begun = context.ticker().nanos();
    boolean waited = false;
    boolean missed = false;
    while (true) {
      Result<T> result = attempt.get();
      if (result != null) {
        if (waited) {
          context.metrics().waited(kind, context.ticker().nanos() - begun);
        }
        if (missed && !(result instanceof Result.Failure<T>)) {
          context.metrics().missedBuffer(kind);
        }
        return result;
      }
      Problem problem = reasonToGiveUp(deadlineNanos);
      if (problem != null) {
        return Result.failure(problem);
      }
      if (!waited) {
        missed = isBuffered.getAsBoolean();
      }
      trigger();
      pause(deadlineNanos);
      waited = true;
    }
  }

  /** Records the result of a reservation; null means that none was needed. */
  private void conclude(@Nullable ReservationResult supply, long begun) {
    long now = context.ticker().nanos();
    if (supply != null) {
      context.metrics().replenished(kind, now - begun, supply instanceof ReservationResult.Held);
    }
    lock.lock();
    try {
      inFlight = false;
      switch (supply) {
        case null -> {}
        case ReservationResult.Held _ -> {
          failure = null;
          refusal = null;
          notBeforeNanos = now;
        }
        case ReservationResult.Failed(Problem problem) -> {
          failure = problem;
          refusal = null;
          notBeforeNanos = now + RETRY_NANOS;
          scheduleRetry();
        }
        case ReservationResult.Denied(Problem problem) -> {
          if (problem.code() == Problem.Code.CLOCK_OUT_OF_BOUNDS) {
            context.metrics().clockRefused(kind);
          }
          refusal = problem;
          notBeforeNanos = now + REFUSED_NANOS;
        }
      }
      returned.signalAll();
    } finally {
      lock.unlock();
    }
    try {
      if (supply instanceof ReservationResult.Held && recheck) {
        trigger();
      }
    } finally {
      afterwards.run();
    }
  }

  private void scheduleRetry() {
    if (!ended) {
      context.failed().add(this);
    }
    if (ended) {
      context.failed().remove(this); // Dropped meanwhile.
    }
  }

  private @Nullable Problem reasonToGiveUp(long deadlineNanos) {
    lock.lock();
    try {
      boolean cached = context.ticker().nanos() - notBeforeNanos < 0;
      if (refusal != null && cached) {
        return refusal;
      }
      return context.leaderTracker().isLost() || deadlineNanos - context.ticker().nanos() <= 0
          ? ReservationResult.gaveUp(context, failure)
          : null;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Sleeps until the reservation returns or the backoff ends. The sleep is short, because the
   * leader may be lost meanwhile.
   */
  @SuppressWarnings("WaitNotInLoop") // The caller loops, and checks more than this condition.
  private void pause(long deadlineNanos) {
    lock.lock();
    try {
      long now = context.ticker().nanos();
      long sleep = inFlight ? SLEEP_NANOS_MAX : Math.min(SLEEP_NANOS_MAX, notBeforeNanos - now);
      if (sleep > 0) {
        returned.await(Math.clamp(deadlineNanos - now, 0, sleep), TimeUnit.NANOSECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for a reservation", e);
    } finally {
      lock.unlock();
    }
  }
}
