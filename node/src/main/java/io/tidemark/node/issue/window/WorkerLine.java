package io.tidemark.node.issue.window;

import io.tidemark.core.namespace.Kind;
import io.tidemark.core.value.WorkerRange;
import io.tidemark.core.window.WindowCommand;
import io.tidemark.core.window.WindowOutcome;
import io.tidemark.core.window.WindowOwner;
import io.tidemark.core.window.WorkerClass;
import io.tidemark.core.window.WorkerKey;
import io.tidemark.layout.SnowflakeLayout;
import io.tidemark.layout.StampCounter;
import io.tidemark.node.issue.support.IssuingContext;
import io.tidemark.node.issue.support.ReservationResult;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.service.request.RequestContext;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * This process's snowflake worker number for one worker class and range. It is claimed on first use
 * or by {@link #warmUp}, and expires when it is not used.
 *
 * <ol>
 *   <li>There is one counter per sequence width, independent of the worker number. It serves all
 *       layouts of that width, which share their ticks and differ only in the epoch. A (tick,
 *       sequence) pair therefore never repeats within the line, in any namespace. Other lines of
 *       the process never hold the same number for the same time.
 *   <li>A counter never delays a number that is claimed later. A number is lost only after
 *       replicated time has passed the end of its window, and so all of its stamps. The next
 *       number's window starts after that.
 * </ol>
 */
public final class WorkerLine extends WindowLine {

  private final WorkerClass workerClass;
  private final @Nullable WorkerRange workers;
  private final Object lock = new Object();
  private volatile StampCounter @Nullable [] counters; // Indexed by sequence width.
  private volatile @Nullable WorkerKey worker;
  private boolean released;
  private long claimNonce;
  private long grantedEndMillis; // Accessed by one reservation at a time.

  /** Creates the line for a range of a worker class; null is the whole class. */
  public WorkerLine(
      IssuingContext context, WorkerClass workerClass, @Nullable WorkerRange workers) {
    super(Kind.SNOWFLAKE, context);
    this.workers = workers;
    this.workerClass = workerClass;
  }

  /**
   * A block of stamps, or a marker that the layout is exhausted.
   *
   * @param worker the worker number of the stamps
   * @param first the first stamp of the counter; negative if the layout is exhausted
   */
  record Block(int worker, long first, StampCounter counter) {

    boolean isEnd() {
      return first < 0;
    }

    /** Returns the tick of a stamp, counted from the layout's epoch. */
    long tickOf(long stamp, SnowflakeLayout layout) {
      return counter.tickOf(stamp) - layout.epochTick();
    }
  }

  /** Claims a number before the first request. Never blocks. */
  public void warmUp() {
    replenishment().trigger();
  }

  /** Takes a block of stamps for a layout of the class; null if that is not possible now. */
  @Nullable Block take(SnowflakeLayout layout, int count) {
    long nowNanos = context().ticker().nanos();
    long nowMillis = clockMillis(nowNanos);
    WindowHolding held = held(nowMillis, nowNanos);
    StampCounter[] all = counters;
    if (held == null || all == null) {
      return null;
    }
    StampCounter counter = all[layout.sequenceBits()];
    long windowEnd = workerClass.tickAt(held.window().endMillis());
    long layoutEnd = layout.epochTick() + layout.tickEnd();
    // Applications shard by the low bits, which would be 0 in the first ID of every tick.
    boolean endsInSequence = layout.order() == SnowflakeLayout.FieldOrder.TIME_WORKER_SEQUENCE;
    long first =
        counter.nextSpread(
            workerClass.tickAt(nowMillis),
            Math.max(workerClass.firstTickFrom(held.window().startMillis()), layout.epochTick()),
            Math.min(windowEnd, layoutEnd),
            count,
            endsInSequence ? context().quick().next() : 0);
    if (first >= 0) {
      return new Block(held.worker(), first, counter);
    }
    if (first == StampCounter.WINDOW_EXHAUSTED && windowEnd >= layoutEnd) {
      return new Block(held.worker(), first, counter);
    }
    usedUp(held);
    return null;
  }

  /** Stops stamping permanently and releases the worker number, on a best-effort basis. */
  @Override
  public void drop() {
    synchronized (lock) {
      if (released) {
        return;
      }
      released = true;
      super.drop();
      WorkerKey owned = worker;
      if (owned != null) {
        var _ =
            context()
                .proposer()
                .propose(
                    new WindowCommand.ReleaseWorker(owned, poisonedEndMillis(), workers),
                    RequestContext.ofNode());
      }
    }
  }

  /** Poisons all counters, and returns the end of the last tick that any of them issued. */
  private long poisonedEndMillis() {
    StampCounter[] all = counters;
    long endTick = 0;
    for (int bits = 1; all != null && bits < all.length; bits++) {
      long last = all[bits].poison();
      endTick = last < 0 ? endTick : Math.max(endTick, all[bits].tickOf(last) + 1);
    }
    return endTick * workerClass.timeUnitMillis();
  }

  @Override
  CompletableFuture<ReservationResult> next() {
    WorkerKey owned = worker;
    if (owned != null) {
      return extend(new WindowOwner.Worker(owned), owned.number(), grantedEndMillis);
    }
    long expiryNanos = context().expiryNanos();
    long endMillis = wantedEndMillis();
    if (claimNonce == 0) {
      claimNonce = context().proposer().nextNonce();
    }
    return context()
        .proposer()
        .propose(
            new WindowCommand.ClaimWorker(workerClass, endMillis, workers),
            claimNonce,
            RequestContext.ofNode())
        .thenApply(proposal -> claimed(proposal, endMillis, expiryNanos));
  }

  /** Handles the result of a claim. If the response was lost, the retry uses the same nonce. */
  private ReservationResult claimed(Proposal proposal, long endMillis, long expiryNanos) {
    if (proposal instanceof Proposal.Decided(_, _, long replicatedMillis)) {
      context().periodClock().observe(replicatedMillis);
      claimNonce = 0;
    }
    if (proposal instanceof Proposal.Decided(_, WindowOutcome.WorkerClaimed claim, _)) {
      synchronized (lock) {
        worker = claim.worker();
        if (counters == null && !released) {
          counters = countersFrom(workerClass.firstTickFrom(claim.window().startMillis()));
        }
      }
      publish(claim.worker().number(), claim.window(), expiryNanos);
      return new ReservationResult.Held();
    }
    return withoutWindow(proposal, endMillis);
  }

  /**
   * Creates counters that start at the first window, because a wide counter leaves few bits for
   * ticks.
   */
  private static StampCounter[] countersFrom(long originTick) {
    StampCounter[] all = new StampCounter[SnowflakeLayout.SEQUENCE_BITS_MAX + 1];
    for (int bits = 1; bits < all.length; bits++) {
      all[bits] = new StampCounter(bits, originTick);
    }
    all[0] = all[1]; // No layout has a zero-width sequence.
    return all;
  }

  /** Claims a new number, because another process claimed this one after its window ended. */
  @Override
  CompletableFuture<ReservationResult> lost(String detail) {
    worker = null;
    return next();
  }

  @Override
  @Nullable WorkerRange workers() {
    return workers;
  }

  @Override
  void ended(long endMillis) {
    grantedEndMillis = endMillis;
  }
}
