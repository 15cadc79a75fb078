package io.tidemark.node.issue.window;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.core.value.WorkerRange;
import io.tidemark.core.window.WindowCommand;
import io.tidemark.core.window.WindowOutcome;
import io.tidemark.core.window.WindowOwner;
import io.tidemark.node.config.Limit;
import io.tidemark.node.issue.support.IssuingContext;
import io.tidemark.node.issue.support.Replenishment;
import io.tidemark.node.issue.support.ReservationResult;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A time line that this process stamps on: its own, or that of a snowflake worker number. It holds
 * one window while the line is in use.
 *
 * <ol>
 *   <li>A window is published only after its commit was reported.
 *   <li>An extension whose response was lost is retried with the same nonce and end until its
 *       outcome is known, so that it can't lose the compare-and-set to itself. A rejection because
 *       the requested time has passed is final, because replicated time never goes back. A
 *       rejection because it is too far ahead is not: an earlier copy that is applied later may
 *       still be granted. Neither is one during a hold of replicated time.
 *   <li>Losing the compare-and-set to another process halts the node, because it means that a clone
 *       of this process is running.
 *   <li>While it is in doubt whether the wall clock is ahead or replicated time is old, nothing is
 *       stamped. The line requests extensions until their replies settle it.
 * </ol>
 */
public abstract class WindowLine {

  private static final long NANOS_PER_MILLI = 1_000_000;

  /** A shorter extension is not worth a proposal. */
  private static final long EXTENSION_MILLIS_MIN = 20;

  /**
   * Leaves room for minimum extensions, which renew a holding while replicated time stands still.
   */
  private static final long CATCH_UP_AHEAD_MILLIS_MAX =
      WindowCommand.WINDOW_AHEAD_MILLIS_MAX - 5_000;

  /**
   * An extension that ends further ahead came from a clock that has been corrected, and is given
   * up. No copy is in transit for that long. If one were granted anyway, the node would halt.
   */
  private static final long UNDECIDED_AHEAD_MILLIS_MAX = 2 * 3_600_000;

  private final IssuingContext context;
  private final Replenishment replenishment;
  private final long holdNanos;
  private final long aheadMillis;
  private volatile @Nullable WindowHolding holding;
  private volatile @Nullable WindowHolding usedUp;
  private volatile @Nullable WindowHolding abandoned;
  private volatile boolean dropped;
  private volatile boolean used;
  private boolean kept; // Only keepReady accesses this field and the next.
  private long keptUntilNanos;
  private @Nullable Extension undecided;

  WindowLine(Kind kind, IssuingContext context) {
    this.context = context;
    this.replenishment = new Replenishment(kind, context, this::reserve);
    this.aheadMillis = context.limits().get(Limit.WINDOW_AHEAD_MILLIS);
    this.holdNanos = context.limits().get(Limit.HOLD_MILLIS_MAX) * NANOS_PER_MILLI;
  }

  /** An extension that was proposed and whose outcome is not known yet. */
  private record Extension(long nonce, WindowOwner owner, long expectedEnd, long newEnd) {}

  final IssuingContext context() {
    return context;
  }

  final Replenishment replenishment() {
    return replenishment;
  }

  /** Returns the time to stamp, which doesn't follow a wall clock that is far ahead. */
  final long clockMillis(long nowNanos) {
    return context.periodClock().stampMillis(nowNanos);
  }

  private long clockMillis() {
    return clockMillis(context.ticker().nanos());
  }

  final boolean isClockInDoubt() {
    return context.periodClock().isInDoubt(clockMillis());
  }

  /** Returns the window to stamp in, or null. Requests the next window ahead of time. */
  final @Nullable WindowHolding held(long nowMillis, long nowNanos) {
    WindowHolding held = lastGranted(nowMillis, nowNanos);
    return held == null || held.isExpired(nowNanos) ? null : held;
  }

  /** Like {@link #held}, but also returns a window whose holding has expired. */
  final @Nullable WindowHolding lastGranted(long nowMillis, long nowNanos) {
    if (!used) {
      used = true; // Written once per call of keepReady, not per request.
    }
    WindowHolding held = context.periodClock().isInDoubt(nowMillis) ? null : holding;
    if (held == null || isLow(held, nowMillis, nowNanos)) {
      replenishment.trigger();
    }
    return held;
  }

  /** Returns the time that has elapsed since a window was requested. */
  final long ageMillis(WindowHolding held, long nowNanos) {
    return (nowNanos - held.expiryNanos() + holdNanos) / NANOS_PER_MILLI;
  }

  /**
   * Renews a recently used window ahead of time, so that the next request finds one even if the
   * leader is lost first. Call it periodically, from one thread at a time. Never blocks.
   */
  public final void keepReady() {
    long nowNanos = context.ticker().nanos();
    if (used) {
      used = false;
      kept = true;
      keptUntilNanos = nowNanos + holdNanos;
    } else if (kept && nowNanos - keptUntilNanos >= 0) {
      kept = false;
    }
    WindowHolding held = holding;
    if (kept && held != null && isLow(held, clockMillis(nowNanos), nowNanos)) {
      replenishment.trigger();
    }
  }

  /** Records that stamping has reached the end of a window, and requests the next one. */
  final void usedUp(WindowHolding window) {
    usedUp = window;
    replenishment.trigger();
  }

  /** Returns whether a window is held that ends after the present. */
  final boolean isLive() {
    WindowHolding held = holding;
    return held != null
        && !held.isExpired(context.ticker().nanos())
        && held.window().endMillis() > clockMillis();
  }

  /** Returns how much of the window lies ahead of the clock. */
  final long aheadMillis() {
    WindowHolding held = holding;
    return held == null ? 0 : Math.max(0, held.window().endMillis() - clockMillis());
  }

  /** Gives up the rest of the window. The next one starts at its end, or later. */
  public final void abandon() {
    WindowHolding held = holding;
    if (held != null) {
      abandoned = held;
      holding = null;
    }
  }

  /** Takes back the window that was abandoned, unless a later one has been granted. */
  final void reclaim() {
    if (abandoned != null && !dropped) {
      holding = abandoned;
    }
  }

  /** Called when the cluster refuses a window because a majority's clocks have jumped. */
  void timeHeld() {}

  /** Drops the window permanently; a reservation that returns later has no effect. */
  void drop() {
    dropped = true;
    holding = null;
    replenishment.end();
  }

  /** Reserves the next window, if it is needed; called for one reservation at a time. */
  @SuppressWarnings("ReferenceEquality") // Compares identity on purpose.
  private @Nullable CompletableFuture<ReservationResult> reserve() {
    if (dropped) {
      return CompletableFuture.completedFuture(
          new ReservationResult.Denied(
              Problem.unavailable(Problem.Code.DRAINING, "the node has stopped issuing")));
    }
    WindowHolding held = holding;
    boolean enough =
        held != null && held != usedUp && !isLow(held, clockMillis(), context.ticker().nanos());
    return enough && !isClockInDoubt() ? null : next();
  }

  /** Returns the range of worker numbers that this line is restricted to, or null. */
  @Nullable WorkerRange workers() {
    return null;
  }

  /** Extends the current owner's window, or claims a new owner. */
  abstract CompletableFuture<ReservationResult> next();

  /** Returns the end to request: a fixed lead over the later of the clock and replicated time. */
  final long wantedEndMillis() {
    return latestMillis() + aheadMillis;
  }

  private long latestMillis() {
    return Math.max(clockMillis(), replicatedMillis());
  }

  /** A follower that lags learns a later time from replies than from its state. */
  private long replicatedMillis() {
    return Math.max(context.applied().replicatedMillis(), context.periodClock().sampledMillis());
  }

  /**
   * Returns how far a used-up window may grow, whatever the wanted end. After a clock that was
   * ahead is corrected, the wanted end lies before the window's. The window then grows at half the
   * speed of real time, so that issuing continues and the clock still catches up.
   */
  private long catchUpEndMillis(WindowHolding held) {
    long ageMillis = ageMillis(held, context.ticker().nanos());
    return Math.min(
        held.window().endMillis() + ageMillis / 2, latestMillis() + CATCH_UP_AHEAD_MILLIS_MAX);
  }

  /** Extends the window of an owner from the end that this process knows. */
  @SuppressWarnings("ReferenceEquality") // Compares identity on purpose.
  final CompletableFuture<ReservationResult> extend(
      WindowOwner owner, int worker, long knownEndMillis) {
    Extension repeated = undecided;
    if (repeated != null && repeated.owner().equals(owner)) {
      return propose(repeated, worker, true);
    }
    long end = wantedEndMillis();
    WindowHolding held = holding;
    if (held != null && held == usedUp) {
      end = Math.max(end, catchUpEndMillis(held));
    }
    if (held == null || endsSoon(held, context.ticker().nanos()) || isClockInDoubt()) {
      // While replicated time stands still, renew the holding with the minimum extension.
      end = Math.max(end, knownEndMillis + EXTENSION_MILLIS_MIN);
    }
    if (end - knownEndMillis < EXTENSION_MILLIS_MIN) {
      return CompletableFuture.completedFuture(tooFast());
    }
    Extension first = new Extension(context.proposer().nextNonce(), owner, knownEndMillis, end);
    undecided = first;
    return propose(first, worker, false);
  }

  private CompletableFuture<ReservationResult> propose(
      Extension extension, int worker, boolean repeated) {
    long expiryNanos = context.expiryNanos();
    boolean inDoubt = isClockInDoubt();
    Command command =
        new WindowCommand.ExtendWindow(
            extension.owner(), extension.expectedEnd(), extension.newEnd(), workers());
    return context
        .proposer()
        .propose(command, extension.nonce(), RequestContext.ofNode())
        .thenCompose(proposal ->
            proposal instanceof Proposal.Decided reply
                ? decided(reply, worker, extension, repeated, inDoubt, expiryNanos)
                : CompletableFuture.completedFuture(ReservationResult.without(proposal)));
  }

  private boolean isLow(WindowHolding held, long nowMillis, long nowNanos) {
    long left = held.window().endMillis() - Math.max(nowMillis, held.window().startMillis());
    return left <= aheadMillis / 2 || endsSoon(held, nowNanos);
  }

  private boolean endsSoon(WindowHolding held, long nowNanos) {
    return held.isExpired(nowNanos + holdNanos / 4);
  }

  private static ReservationResult clockInDoubt() {
    return new ReservationResult.Failed(
        Problem.unavailable(
            Problem.Code.CLOCK_OUT_OF_BOUNDS,
            "this node's clock is ahead of replicated time, and it is waiting for the voters'"
                + " clocks; retry the request"));
  }

  private static ReservationResult tooFast() {
    return new ReservationResult.Failed(
        Problem.unavailable(
            Problem.Code.RANGE_EXHAUSTED,
            "IDs of this kind are requested faster than one node can timestamp them; use another"
                + " node too"));
  }

  private CompletableFuture<ReservationResult> decided(
      Proposal.Decided proposal,
      int worker,
      Extension extension,
      boolean repeated,
      boolean inDoubt,
      long expiryNanos) {
    context.periodClock().observe(proposal.replicatedTimeMillis());
    if (ReservationResult.isRefusedFor(RejectionReason.TIME_HELD, proposal)) {
      context.periodClock().timeHeld();
      timeHeld();
    }
    Outcome outcome = proposal.outcome();
    if (repeated && staysUndecided(extension, outcome)) {
      return CompletableFuture.completedFuture(ReservationResult.without(proposal));
    }
    undecided = null;
    if (outcome instanceof WindowOutcome.WindowExtended(TimeWindow window)) {
      if (inDoubt) {
        context.periodClock().grantedInDoubt();
      }
      publish(worker, window, expiryNanos);
      return CompletableFuture.completedFuture(
          isClockInDoubt() ? clockInDoubt() : new ReservationResult.Held());
    }
    CompletableFuture<ReservationResult> refused =
        CompletableFuture.completedFuture(withoutWindow(proposal, extension.newEnd()));
    if (!(outcome instanceof Outcome.Rejected(var reason, String detail, _))) {
      return refused;
    }
    return switch (reason) {
      case WINDOW_CONFLICT -> {
        context.faults().halt(new Fault(Fault.Cause.SUPERSEDED, detail, null));
        yield refused;
      }
      case NOT_OWNER -> {
        holding = null;
        CompletableFuture<ReservationResult> other = lost(detail);
        yield other == null ? refused : other;
      }
      // The time of the old request has passed; a fresh request may be granted.
      case CLOCK_OUT_OF_BOUNDS -> repeated ? next() : refused;
      default -> refused;
    };
  }

  /**
   * Converts a proposal that was granted no window. If replicated time had overtaken it, as after a
   * step of all clocks, waiting requests ask again instead of failing.
   */
  final ReservationResult withoutWindow(Proposal proposal, long endMillis) {
    if (ReservationResult.isRefusedFor(RejectionReason.CLOCK_OUT_OF_BOUNDS, proposal)) {
      long startMillisMax = context.periodClock().sampledMillis() + TimeWindow.UNIT_MILLIS_MAX;
      if (endMillis < startMillisMax && wantedEndMillis() - endMillis >= aheadMillis / 2) {
        return new ReservationResult.Held();
      }
    }
    return ReservationResult.without(proposal);
  }

  /**
   * Returns whether another copy of a rejected extension may have been granted, or may still be.
   */
  private boolean staysUndecided(Extension extension, Outcome outcome) {
    if (!(outcome instanceof Outcome.Rejected(var reason, String _, _))) {
      return false;
    }
    return reason == RejectionReason.TIME_HELD
        || (reason == RejectionReason.CLOCK_OUT_OF_BOUNDS
            && extension.newEnd() > replicatedMillis()
            && extension.newEnd() < latestMillis() + UNDECIDED_AHEAD_MILLIS_MAX);
  }

  /** Handles the loss of the owner by reserving another one; returns null if that is impossible. */
  abstract @Nullable CompletableFuture<ReservationResult> lost(String detail);

  /** Makes a committed window usable, merging it with an adjacent window of the same owner. */
  final void publish(int worker, TimeWindow window, long expiryNanos) {
    abandoned = null;
    WindowHolding before = holding;
    boolean adjoins =
        before != null
            && before.worker() == worker
            && before.window().endMillis() == window.startMillis();
    TimeWindow usable = window;
    if (before != null && adjoins) {
      usable = new TimeWindow(before.window().startMillis(), window.endMillis());
    }
    holding = new WindowHolding(worker, usable, expiryNanos);
    if (dropped) {
      holding = null;
    }
    ended(window.endMillis());
  }

  /** Records the end of the owner's granted window. */
  abstract void ended(long endMillis);
}
