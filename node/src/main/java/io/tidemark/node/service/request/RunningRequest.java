package io.tidemark.node.service.request;

import io.tidemark.node.service.request.Requester.Work;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The request that the current thread serves. Decides when it gets the CPU, and when it is dropped
 * with a {@link ProblemException}. The static methods do nothing on a thread without a request.
 *
 * <ol>
 *   <li>A request is dropped at its start if its client has left, or if it got no thread in time.
 *   <li>A costly request runs only in a {@linkplain Turns turn}, which it gives up while it waits.
 *   <li>A read or a costly request is also dropped after a wait, if its client has left or its next
 *       turn doesn't come in time.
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
          "this node is busy with other lists or large batches; retry, or send fewer at once");

  /** The response that a client which has left never gets. */
  public static final Problem ABANDONED =
      Problem.unavailable(Problem.Code.OVERLOADED, "the client left before the request was served");

  /** A client may send a change and close at once. Only a delayed change counts as abandoned. */
  private static final Duration CHANGE_GRACE = Duration.ofSeconds(1);

  private static final Duration PAUSE = Duration.ofNanos(50_000);

  /** Runs a task after the time for which a waiting batch may keep its turn. */
  private static final Executor AFTER_SHORT_WAIT =
      CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS);

  private static final ScopedValue<RunningRequest> CURRENT = ScopedValue.newInstance();

  /** Why a request that waited for the CPU was dropped. */
  public enum Drop {
    ABANDONED,
    LATE
  }

  private final Requester requester;
  private final Turns turns;
  private final LongSupplier nanos;
  private final Consumer<Drop> onDrop;
  private final long queuedNanos;

  /** Atomic, because a timer may end the turn of a batch. */
  private final AtomicBoolean inTurn = new AtomicBoolean();

  /** Whose turns the request takes; null if it needs none. */
  private @Nullable Object tenant;

  private boolean droppable;

  /**
   * Creates a request that is about to get a thread.
   *
   * @param nanos monotonic clock
   */
  public RunningRequest(
      Requester requester, Turns turns, LongSupplier nanos, Consumer<Drop> onDrop) {
    this.requester = requester;
    this.turns = turns;
    this.nanos = nanos;
    this.onDrop = onDrop;
    this.queuedNanos = nanos.getAsLong();
    this.droppable = requester.work() == Work.READ;
  }

  /**
   * Runs the request on this thread.
   *
   * @param dropped produces the result instead if the request is dropped at its start
   */
  public <T> T run(Supplier<T> task, Function<Problem, T> dropped) {
    if (requester.work() != Work.REST_OF_CHANGE) {
      if (isAbandoned()) {
        return dropped.apply(drop(Drop.ABANDONED));
      }
      if (isOlderThan(Turns.WAIT_MAX)) {
        return dropped.apply(drop(Drop.LATE));
      }
    }
    return bound(task);
  }

  /**
   * Declares the rest of the request costly, and waits for its turn. Call it before any change, and
   * start each change with {@link #beginChange}.
   */
  public static void takeTurns(Object tenant) {
    RunningRequest request = current();
    if (request != null
        && !request.inTurn.get()
        && request.requester.work() != Work.REST_OF_CHANGE) {
      request.tenant = tenant;
      request.droppable = true;
      request.awaitTurn(/* resumes= */ false);
    }
  }

  /**
   * Issues a costly batch in one turn. It keeps the turn during a short wait for a commit, because
   * it can't be dropped afterwards. After a long wait, it finishes without a turn.
   */
  public static <T> Result<T> inTurn(Object tenant, Supplier<Result<T>> batch) {
    try {
      takeTurns(tenant);
    } catch (ProblemException e) {
      return Result.failure(e.problem());
    }
    RunningRequest request = current();
    if (request != null) {
      request.droppable = false;
      request.tenant = null;
      request.leaveTurnIfStalled(Thread.currentThread());
    }
    try {
      return batch.get();
    } finally {
      endTurns();
    }
  }

  /** Declares that the rest of the request is cheap. */
  public static void endTurns() {
    RunningRequest request = current();
    if (request != null) {
      request.tenant = null;
      request.leaveTurn();
    }
  }

  /** Declares that the request may take effect from now on. */
  public static void beginChange() {
    RunningRequest request = current();
    if (request != null) {
      request.droppable = false;
      endTurns();
    }
  }

  /** Runs something that waits, such as for a quorum, and may drop the request afterwards. */
  public static <T> T waitFor(Supplier<T> wait) {
    RunningRequest request = current();
    if (request == null) {
      return wait.get();
    }
    request.leaveTurn();
    T result = wait.get();
    requireClient();
    request.awaitTurn(/* resumes= */ true);
    return result;
  }

  /** Like {@link #waitFor(Supplier)}, for a wait without a result. */
  public static void waitFor(Runnable wait) {
    var _ =
        waitFor(
            () -> {
              wait.run();
              return true;
            });
  }

  /** Returns whether the request's client has left, and the request may end early. */
  public static boolean isUnwanted() {
    RunningRequest request = current();
    return request != null && request.droppable && request.isAbandoned();
  }

  /** Drops the request if it {@link #isUnwanted}. */
  public static void requireClient() {
    if (isUnwanted()) {
      throw new ProblemException(ABANDONED);
    }
  }

  /**
   * Returns a check that drops this request if its client has left, for work that it hands to
   * another thread. That work must not call it once it has begun a change.
   */
  public static Runnable clientCheck() {
    RunningRequest request = current();
    return () -> {
      if (request != null && request.isAbandoned()) {
        throw new ProblemException(request.drop(Drop.ABANDONED));
      }
    };
  }

  /**
   * Returns a step that continues this request on any thread, after its own has ended. Each call
   * queues like a new request, so that long exports can't starve their tenant's lists.
   */
  public static <T, R> Function<T, R> continuing(Function<T, R> step) {
    RunningRequest request = current();
    if (request == null) {
      return step;
    }
    return input ->
        request.bound(
            () -> {
              requireClient();
              request.awaitTurn(/* resumes= */ false);
              return step.apply(input);
            });
  }

  private static @Nullable RunningRequest current() {
    return CURRENT.isBound() ? CURRENT.get() : null;
  }

  private <T> T bound(Supplier<T> task) {
    try {
      return ScopedValue.where(CURRENT, this).call(task::get);
    } finally {
      leaveTurn();
    }
  }

  private void awaitTurn(boolean resumes) {
    if (tenant == null || inTurn.get()) {
      return;
    }
    Turns.Outcome outcome = turns.take(tenant, resumes);
    if (outcome == Turns.Outcome.REFUSED) {
      throw new ProblemException(drop(Drop.LATE));
    }
    inTurn.set(true);
    if (outcome == Turns.Outcome.AFTER_WAIT) {
      if (isAbandoned()) {
        leaveTurn();
        throw new ProblemException(drop(Drop.ABANDONED));
      }
      letOthersRun();
    }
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
    if (inTurn.getAndSet(false)) {
      turns.release();
    }
  }

  /** Keeps an election or a slow archive from holding up the requests that don't need them. */
  private void leaveTurnIfStalled(Thread batch) {
    AFTER_SHORT_WAIT.execute(
        () -> {
          if (batch.getState() != Thread.State.RUNNABLE) {
            leaveTurn();
          } else if (inTurn.get()) {
            leaveTurnIfStalled(batch);
          }
        });
  }

  private boolean isAbandoned() {
    return requester.hasLeft().getAsBoolean()
        && (requester.work() == Work.READ || isOlderThan(CHANGE_GRACE));
  }

  private boolean isOlderThan(Duration age) {
    return nanos.getAsLong() - queuedNanos >= age.toNanos();
  }

  private Problem drop(Drop why) {
    onDrop.accept(why);
    return why == Drop.LATE ? LATE : ABANDONED;
  }
}
