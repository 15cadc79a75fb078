package io.tidemark.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an {@link IdBuffer} filled, fetching several blocks concurrently if necessary, and queues
 * callers while it is empty. Refills are triggered by consumption, so an idle application causes no
 * requests.
 */
final class IdPrefetcher {
  /** Larger blocks would take longer to arrive. */
  private static final int BLOCK_MAX = 2_000;

  private static final int FETCHES_MAX = 4;
  private static final long PAUSE_MILLIS = 200;
  private static final int WAITING_MAX = 100_000;

  /** The problem codes after which a smaller request may succeed. */
  private static final Set<String> FEWER_LEFT = Set.of("sequence_exhausted", "limit_reached");

  /** Fetches IDs from a node. */
  interface Source {
    CompletableFuture<List<String>> fetch(int count);
  }

  private final String namespace;
  private final PrefetchSettings settings;
  private final Source source;
  private final long waitMillisMax;
  private final Transport transport;
  private final Clocks clocks;
  private final IdBuffer stock;

  private final Queue<CompletableFuture<String>> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicInteger waitingCount = new AtomicInteger();

  // Guarded by this.
  private final Demand demand;
  private @Nullable QuietPeriod quiet;
  private int fetches;
  private long inFlight;
  private long dryAt = -1;
  private long spoiledBefore;
  private boolean pausing;
  private boolean closed;

  private volatile @Nullable TidemarkException lastProblem;

  IdPrefetcher(
      String namespace,
      PrefetchSettings settings,
      Source source,
      long waitMillisMax,
      Transport transport,
      Clocks clocks) {
    this.namespace = namespace;
    this.settings = settings;
    this.source = source;
    this.waitMillisMax = waitMillisMax;
    this.transport = transport;
    this.clocks = clocks;
    this.demand = new Demand(settings, clocks.now().nanos());
    this.stock =
        new IdBuffer(
            clocks,
            Burst.withTimeout(),
            settings.ageMillisMax(),
            () -> transport.executor().execute(this::refill));
  }

  IdBuffer stock() {
    return stock;
  }

  /** Queues a caller that found the buffer empty, and returns a future of its ID. */
  CompletableFuture<String> next() {
    CompletableFuture<String> waiter = new CompletableFuture<>();
    if (waitingCount.incrementAndGet() > WAITING_MAX) {
      waitingCount.decrementAndGet();
      return CompletableFuture.failedFuture(
          TidemarkException.unavailable(
              "too_many_waiting",
              "%d calls wait for IDs of %s already".formatted(WAITING_MAX, namespace)));
    }
    CompletableFuture<String> result =
        waiter
            .orTimeout(waitMillisMax, TimeUnit.MILLISECONDS)
            .whenComplete((id, failure) -> waitingCount.decrementAndGet())
            .handleAsync(this::resultOrThrow, transport.executor());
    waiting.add(waiter);
    serve(); // IDs may have arrived in the meantime.
    if (!waiter.isDone()) {
      refill();
    }
    return result;
  }

  private String resultOrThrow(@Nullable String id, @Nullable Throwable failure) {
    if (id != null) {
      return id;
    }
    TidemarkException problem = TidemarkException.in(failure);
    if (problem != null) {
      throw problem;
    }
    TidemarkException last = lastProblem;
    String late = "no ID of %s came within %d ms".formatted(namespace, waitMillisMax);
    throw last != null
        ? last.explained(late + ": " + last.detail())
        : TidemarkException.unavailable(TidemarkException.NO_ANSWER, late);
  }

  /**
   * Hands buffered IDs to waiting callers, in arrival order. Without the lock, a refill could see
   * an ID as taken and its caller as still waiting, and fetch one too many. The callers' callbacks
   * run on the executor.
   */
  private synchronized void serve() {
    while (!waiting.isEmpty()) {
      String id = stock.take();
      if (id == null) {
        return;
      }
      // Skip callers that timed out. If none is left, the ID is burned.
      CompletableFuture<String> waiter = waiting.poll();
      while (waiter != null && !waiter.complete(id)) {
        waiter = waiting.poll();
      }
    }
  }

  /** Fetches enough IDs to reach the target size. */
  void refill() {
    List<Integer> blocks;
    synchronized (this) {
      blocks = closed || pausing ? List.of() : missing();
    }
    blocks.forEach(this::fetch);
    if (isClosed()) {
      failWaiters(TidemarkException.refused(TidemarkException.CLOSED, "the client was closed"));
    }
  }

  private synchronized boolean isClosed() {
    return closed;
  }

  private List<Integer> missing() {
    List<Integer> blocks = new ArrayList<>();
    int waiters = waitingCount.get();
    long spoiled = stock.expiredCount();
    if (waiters > 0 && stock.appendedCount() != dryAt) {
      // Running out because IDs expired does not indicate higher demand.
      if (dryAt >= 0 && spoiled == spoiledBefore) {
        demand.ranDry();
      }
      dryAt = stock.appendedCount();
    }
    spoiledBefore = spoiled;
    int held = target(stock.consumedCount() - spoiled);
    long left = stock.appendedCount() + inFlight - stock.consumedCount() - waiters;
    long missing = left <= held / 2 ? held - left : 0;
    while (missing > 0 && fetches < FETCHES_MAX) {
      int block = (int) Math.min(missing, BLOCK_MAX);
      blocks.add(block);
      missing -= block;
      inFlight += block;
      fetches++;
    }
    if (missing <= 0) {
      stock.refillAt(stock.appendedCount() + inFlight - held / 2);
    } // Otherwise this runs again when the next block arrives.
    return blocks;
  }

  /** Returns how many IDs to hold besides those that callers wait for. */
  private int target(long taken) {
    Clocks.Moment now = clocks.now();
    if (stock.pollExpiredMostlyUnused()) {
      quiet = new QuietPeriod(settings.ageMillisMax(), taken, now);
    }
    if (quiet != null) {
      if (!quiet.isOver(taken, now)) {
        return settings.quietHeld();
      }
      quiet = null;
      demand.reset(taken, now.nanos());
    }
    return demand.held(taken, now.nanos());
  }

  private void fetch(int count) {
    Clocks.Moment requestedAt = clocks.now();
    var _ =
        // A source that throws must release its place among the fetches too.
        CompletableFuture.completedFuture(count)
            .thenCompose(source::fetch)
            .handle((ids, failure) -> {
              if (ids != null) {
                add(count, ids, requestedAt);
              } else {
                fail(count, failure);
              }
              return count;
            });
  }

  private void add(int count, List<String> ids, Clocks.Moment requestedAt) {
    synchronized (this) {
      fetches--;
      inFlight -= count;
      if (!closed) {
        stock.append(ids, requestedAt);
      }
      if (quiet != null) {
        quiet.fetched(clocks.now().nanosSince(requestedAt));
      }
    }
    lastProblem = null;
    serve();
    refill();
  }

  private void fail(int count, @Nullable Throwable failure) {
    TidemarkException problem = TidemarkException.in(failure);
    if (count > 1 && problem != null && FEWER_LEFT.contains(problem.code())) {
      synchronized (this) {
        inFlight -= count - count / 2;
      }
      fetch(count / 2);
      return;
    }
    synchronized (this) {
      fetches--;
      inFlight -= count;
      pausing = true;
    }
    if (problem != null) {
      if (problem.isPermanent() && lastProblem == null && waiting.isEmpty()) {
        // Shows a wrong namespace at startup, before any caller needs an ID.
        System.getLogger(IdPrefetcher.class.getPackageName())
            .log(
                System.Logger.Level.WARNING,
                "can't prefetch IDs of " + namespace + ": " + explained(problem).detail());
      }
      lastProblem = problem;
      if (problem.isPermanent()) {
        failWaiters(explained(problem));
      }
    }
    waiting.removeIf(CompletableFuture::isDone);
    transport.later(PAUSE_MILLIS, this::resume);
  }

  /** Resumes after a failure: immediately if callers are waiting, otherwise at the next take. */
  private void resume() {
    synchronized (this) {
      pausing = false;
      stock.refillAt(stock.consumedCount());
    }
    if (waitingCount.get() > 0) {
      refill();
    }
  }

  private TidemarkException explained(TidemarkException problem) {
    return problem.code().equals("idempotency_key_required")
        ? problem.explained(
            ("%s is gapless, so its numbers can't be fetched before there is a document for them:"
                    + " request each by its ref, or in a transaction")
                .formatted(namespace))
        : problem;
  }

  private void failWaiters(TidemarkException problem) {
    CompletableFuture<String> waiter = waiting.poll();
    while (waiter != null) {
      waiter.completeExceptionally(problem);
      waiter = waiting.poll();
    }
  }

  void close() {
    synchronized (this) {
      closed = true;
    }
    stock.clear();
    refill();
  }
}
