package io.tidemark.node.service.request;

import io.tidemark.clock.Ticker;
import io.tidemark.node.service.request.Requester.Work;
import io.tidemark.node.service.request.Turns.Turn;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A request's deadline, its client and its turn on the CPU. It travels in the {@link
 * RequestContext}, and drops the request by throwing a {@link ProblemException}.
 *
 * <ol>
 *   <li>A request is dropped at its start if it got no thread in time.
 *   <li>It is dropped at its start, and after a wait, if its client has left.
 *   <li>Bulk work runs only in a {@linkplain Turns turn}, which it gives up while it waits.
 *   <li>Once a request begins a change, it is never dropped, and needs no turn.
 * </ol>
 *
 * <p>One thread at a time works on a request.
 */
public final class RunningRequest {

  /** The response to a request that was not reached in time. */
  public static final Problem LATE =
      Problem.unavailable(
          Problem.Code.OVERLOADED,
          "this node is busy with other lists, files or large batches; retry, or send fewer at"
              + " once");

  /** The response that a client which has left never gets. */
  public static final Problem ABANDONED =
      Problem.unavailable(Problem.Code.OVERLOADED, "the client left before the request was served");

  /** For work without a client, which is never dropped and takes no turns. */
  static final RunningRequest NONE =
      new RunningRequest(
          new Requester(Work.REST_OF_CHANGE, () -> false),
          new Turns(0, Duration.ZERO),
          () -> 0,
          UnaryOperator.identity());

  /** A client may send a change and close at once. Only a delayed change counts as abandoned. */
  private static final Duration CHANGE_GRACE = Duration.ofSeconds(1);

  private static final Duration PAUSE = Duration.ofNanos(50_000);

  /** Runs a task after the time for which a blocked thread may keep its turn. */
  private static final Executor AFTER_SHORT_WAIT =
      CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS);

  private final Requester requester;
  private final Turns turns;
  private final Ticker ticker;
  private final UnaryOperator<Problem> refusing;
  private final long queuedNanos;
  private boolean changing;

  /** Whose turns the request takes; null while it does no bulk work. */
  private @Nullable Object holder;

  private @Nullable Turn turn;

  /**
   * Creates a request that has just arrived.
   *
   * @param refusing counts a refusal, and returns it
   */
  public RunningRequest(
      Requester requester, Turns turns, Ticker ticker, UnaryOperator<Problem> refusing) {
    this.requester = requester;
    this.turns = turns;
    this.ticker = ticker;
    this.refusing = refusing;
    this.queuedNanos = ticker.nanos();
    this.changing = requester.work() == Work.REST_OF_CHANGE;
  }

  /** Returns why the request is dropped now that it has a thread, or null if it may run. */
  public @Nullable Problem refusalAtStart() {
    if (isUnwanted()) {
      return refusing.apply(ABANDONED);
    }
    return !changing && isOlderThan(Turns.WAIT_MAX) ? refusing.apply(LATE) : null;
  }

  /** Counts a refusal for overload, and returns it. */
  public Problem refuse(Problem why) {
    return refusing.apply(why);
  }

  /** Runs bulk work in a turn of the given tenant or principal, behind its other requests. */
  public <T> T inTurn(Object of, Supplier<T> work) {
    if (changing || holder != null) {
      return work.get();
    }
    holder = of;
    try {
      awaitTurn(/* resumes= */ false);
      return work.get();
    } finally {
      endTurns();
    }
  }

  /** Like {@link #inTurn}, for the path that issues IDs, which returns its problems. */
  public <T> Result<T> issueInTurn(Object of, Supplier<Result<T>> batch) {
    try {
      return inTurn(of, batch);
    } catch (ProblemException e) {
      return Result.failure(e.problem());
    }
  }

  /** Declares that the rest of the request is cheap. */
  public void endTurns() {
    holder = null;
    leaveTurn();
  }

  /** Declares that the request may take effect from now on. */
  public void beginChange() {
    changing = true;
    endTurns();
  }

  /** Runs something that waits, such as for a quorum, and may drop the request afterwards. */
  public <T> T waitFor(Supplier<T> wait) {
    leaveTurn();
    T result = wait.get();
    requireClient();
    awaitTurn(/* resumes= */ true);
    return result;
  }

  /** Returns whether the request's client has left, and the request may end early. */
  public boolean isUnwanted() {
    return !changing
        && requester.hasLeft().getAsBoolean()
        && (requester.work() == Work.READ || isOlderThan(CHANGE_GRACE));
  }

  /** Drops the request if it {@link #isUnwanted}. */
  public void requireClient() {
    if (isUnwanted()) {
      throw new ProblemException(refusing.apply(ABANDONED));
    }
  }

  private void awaitTurn(boolean resumes) {
    if (holder == null) {
      return;
    }
    Turn taken = turns.take(holder, resumes);
    if (taken == null) {
      throw new ProblemException(refusing.apply(LATE));
    }
    turn = taken;
    requireClient();
    if (taken.followsWait()) {
      letOthersRun();
    }
    releaseIfStalled(taken, Thread.currentThread());
  }

  /**
   * A carrier prefers the threads that it has woken itself. If it is the only one, an unbroken
   * series of turns would starve all other requests.
   */
  private static void letOthersRun() {
    try {
      Thread.sleep(PAUSE);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void leaveTurn() {
    if (turn != null) {
      turn.release();
      turn = null;
    }
  }

  /** Keeps an election or a slow archive from holding up the requests that don't need them. */
  private static void releaseIfStalled(Turn taken, Thread thread) {
    AFTER_SHORT_WAIT.execute(() -> {
      if (thread.getState() != Thread.State.RUNNABLE) {
        taken.release();
      } else if (taken.isHeld()) {
        releaseIfStalled(taken, thread);
      }
    });
  }

  private boolean isOlderThan(Duration age) {
    return ticker.nanos() - queuedNanos >= age.toNanos();
  }
}
