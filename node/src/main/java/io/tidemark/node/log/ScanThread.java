package io.tidemark.node.log;

import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Runs a node's long, CPU-bound reads one at a time, on a platform thread. Virtual threads aren't
 * preempted, so such reads would occupy the carriers that issuing needs. Thread-safe.
 */
public final class ScanThread implements AutoCloseable {

  /** These three count the running scan and the waiting ones. */
  static final int SCANS_MAX = 12;

  static final int PER_TENANT_MAX = 5;
  static final int PER_PRINCIPAL_MAX = 3;

  private static final Duration WAIT_MAX = Duration.ofSeconds(5);

  /** Longer than the requests ahead of the node's own scan can take. */
  private static final Duration OWN_WAIT_MAX = Duration.ofMinutes(1);

  private static final Problem STOPPING =
      Problem.unavailable(Problem.Code.DRAINING, "this node is stopping");

  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("tidemark-scan").factory());

  /** Its fair queue is the queue of scans, so a request that gives up leaves nothing behind. */
  private final Semaphore turn = new Semaphore(1, true);

  private final List<Caller> admitted = new ArrayList<>();
  private final Duration waitMax;

  public ScanThread() {
    this(WAIT_MAX);
  }

  ScanThread(Duration waitMax) {
    this.waitMax = waitMax;
  }

  /**
   * Runs a request's scan and waits for its result. Fails if too many are waiting, or if the scan
   * can't begin in time. A scan that has begun runs to its end, so it must limit its own work.
   */
  public <T> T run(RequestContext context, Supplier<T> scan) {
    Caller caller = context.caller();
    return context
        .running()
        .waitFor(
            () -> {
              admit(caller);
              try {
                return runInTurn(scan, waitMax, context.running()::requireClient);
              } finally {
                leave(caller);
              }
            });
  }

  /** Like {@link #run}, for the node's own scans, which requests can't crowd out. */
  public <T> T runOwn(Supplier<T> scan) {
    return runInTurn(scan, OWN_WAIT_MAX, () -> {});
  }

  private synchronized void admit(Caller caller) {
    if (count(other -> other.principal().equals(caller.principal())) >= PER_PRINCIPAL_MAX) {
      throw overloaded("this caller already has %d searches".formatted(PER_PRINCIPAL_MAX));
    }
    if (count(other -> other.tenant().equals(caller.tenant())) >= PER_TENANT_MAX) {
      throw overloaded("this tenant already has %d searches".formatted(PER_TENANT_MAX));
    }
    if (admitted.size() >= SCANS_MAX) {
      throw overloaded("there are already %d searches".formatted(SCANS_MAX));
    }
    admitted.add(caller);
  }

  private long count(Predicate<Caller> which) {
    return admitted.stream().filter(which).count();
  }

  private synchronized void leave(Caller caller) {
    admitted.remove(caller);
  }

  private <T> T runInTurn(Supplier<T> scan, Duration wait, Runnable afterWait) {
    try {
      if (!turn.tryAcquire(wait.toMillis(), TimeUnit.MILLISECONDS)) {
        throw overloaded("the search waited %d ms for others".formatted(wait.toMillis()));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ProblemException(STOPPING);
    }
    try {
      afterWait.run();
      return CompletableFuture.supplyAsync(scan, thread).join();
    } catch (RejectedExecutionException e) {
      throw new ProblemException(STOPPING);
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    } finally {
      turn.release();
    }
  }

  private static ProblemException overloaded(String cause) {
    return ProblemException.unavailable(
        Problem.Code.OVERLOADED, cause + " on this node; try again later, or on another node");
  }

  /** Returns whether the node is stopping. A scan that takes several reads must then end. */
  public boolean isClosed() {
    return thread.isShutdown();
  }

  /** Refuses the scans that haven't begun. Closing the store waits for a read in progress. */
  @Override
  public void close() {
    thread.shutdown();
  }

  /** Waits, for a bounded time, for the scan that was running at {@link #close}. */
  public void awaitIdle() throws InterruptedException {
    var _ = thread.awaitTermination(WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS);
  }
}
