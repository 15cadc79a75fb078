package io.tidemark.node.service.request;

import io.tidemark.node.service.request.LoadControl.Place;
import io.tidemark.node.service.request.LoadControl.Pool;
import io.tidemark.node.service.request.Turns.Turn;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs long jobs one at a time on a platform thread, with the tenants in rotation. Virtual threads
 * aren't preempted, so such jobs would occupy the carriers that issuing needs. A job that has begun
 * runs to its end, so it must limit its own work. Thread-safe.
 */
public final class JobThread implements AutoCloseable {
  private static final int PER_PRINCIPAL_MAX = 3;

  /** Longer than the requests ahead of the node's own job can take. */
  private static final Duration OWN_WAIT_MAX = Duration.ofMinutes(1);

  private final Pool pool;
  private final Shares principals = new Shares(Integer.MAX_VALUE, PER_PRINCIPAL_MAX);
  private final Turns turns;
  private final ExecutorService thread;

  /** Creates a thread whose running job and waiting jobs each need a place in the pool. */
  JobThread(String name, Pool pool, Duration waitMax) {
    this.pool = pool;
    this.turns = new Turns(1, waitMax);
    this.thread =
        Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name(name).factory());
  }

  Pool pool() {
    return pool;
  }

  /** See {@link Pool#refuse}. */
  public Problem refuse(Caller caller, Problem why) {
    return pool.refuse(caller, why);
  }

  /** Runs a request's job and returns its result, unless the job gets no place or no turn. */
  public <T> T run(RequestContext context, Supplier<T> job) {
    Place place = enter(context.caller());
    try {
      return runEntered(context, job);
    } finally {
      place.release();
    }
  }

  /** Takes a place for a job that is not ready yet, or refuses the request. */
  public Place enter(Caller caller) {
    if (principals.tryAcquire(caller.principal(), 1)) {
      Place place = pool.tryEnter(caller.tenant());
      if (place != null) {
        return () -> {
          place.release();
          principals.release(caller.principal(), 1);
        };
      }
      principals.release(caller.principal(), 1);
    }
    throw new ProblemException(pool.refuse(caller, pool.full()));
  }

  /** Like {@link #run}, for a request that has {@linkplain #enter entered}. */
  public <T> T runEntered(RequestContext context, Supplier<T> job) {
    RunningRequest request = context.running();
    Supplier<T> ifWanted =
        () -> {
          request.requireClient();
          return job.get();
        };
    return request.waitFor(
        () -> runIn(turns.take(context.tenant(), false), context.caller(), ifWanted));
  }

  /** Runs a job of the node's own, which needs no place. */
  public <T> T runOwn(Supplier<T> job) {
    return runIn(turns.take(this, false, OWN_WAIT_MAX), RequestContext.ofNode().caller(), job);
  }

  private <T> T runIn(@Nullable Turn turn, Caller caller, Supplier<T> job) {
    if (turn == null) {
      throw new ProblemException(
          Thread.currentThread().isInterrupted()
              ? LoadControl.STOPPING
              : pool.refuse(caller, RunningRequest.LATE));
    }
    try {
      // Not interruptible: only the job knows whether it has written anything.
      return CompletableFuture.supplyAsync(job, thread).join();
    } catch (RejectedExecutionException e) {
      throw new ProblemException(LoadControl.STOPPING);
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    } finally {
      turn.release();
    }
  }

  /** Returns whether the node is stopping. A job that takes several steps must then end. */
  public boolean isClosed() {
    return thread.isShutdown();
  }

  /** Refuses the jobs that haven't begun. */
  @Override
  public void close() {
    thread.shutdown();
  }

  /** Waits, for a bounded time, for the job that was running at {@link #close}. */
  public void awaitIdle() throws InterruptedException {
    var _ = thread.awaitTermination(Turns.WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS);
  }
}
