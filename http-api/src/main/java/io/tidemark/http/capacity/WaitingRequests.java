package io.tidemark.http.capacity;

import io.micrometer.core.instrument.MeterRegistry;
import io.netty.util.concurrent.EventExecutor;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.LoadControl.Place;
import io.tidemark.node.service.request.LoadControl.Pool;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Requester;
import io.tidemark.node.service.request.RunningRequest;
import io.tidemark.node.service.request.Shares;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One port's access to the node's {@link LoadControl}: a pool for each kind of wait, and a virtual
 * thread for each request that blocks. Thread-safe.
 */
public final class WaitingRequests {
  private static final int FORWARDED_MAX = 2_048;
  private static final int RESERVE_MAX = 64;

  /** The limit of threads allows for a body of this size. */
  private static final int SMALL_BODY_BYTES_MAX = 4 << 10;

  /** What a request waits for. */
  public enum Kind {
    /** The node's own work, on a thread. */
    BLOCKING,
    /** A lease or an event, for as long as the client has chosen. */
    LONG_POLL,
    /** A voter's response to an issuer. */
    FORWARDED,
    /** Memory for a large response, or its turn on the event loop. */
    BATCH,
    /** Anything, if it is an operator's request that found no other place. */
    RESERVE
  }

  /**
   * A request's claim to a place.
   *
   * @param operates whether it monitors or operates the cluster, or manages keys
   * @param bodyBytes the size of the body that it keeps in memory
   */
  public record Claim(Caller caller, Kind kind, boolean operates, int bodyBytes) {
    /** Creates the claim of a request whose body is already accounted for. */
    public Claim(Caller caller, Kind kind, boolean operates) {
      this(caller, kind, operates, 0);
    }

    /** Returns this claim for a request that keeps a body. */
    public Claim withBody(int bytes) {
      return new Claim(caller, kind, operates, bytes);
    }

    /** Returns the claim of an ordinary request to a thread. */
    public static Claim blocking(Caller caller) {
      return new Claim(caller, Kind.BLOCKING, false);
    }
  }

  private final Map<Kind, Pool> pools = new EnumMap<>(Kind.class);
  private final Shares bodyBytes;
  private final Map<EventExecutor, BatchTurns> batchTurns = new ConcurrentHashMap<>();
  private final ExecutorService virtualThreads =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("http-", 0).factory());
  private final LoadControl load;

  /** Creates an instance with the given {@link ClientLimits}. */
  public WaitingRequests(LoadControl load, int blockingMax, int longPollsMax, int bodyBytesMax) {
    this.load = load;
    bodyBytes = new Shares(bodyBytesMax);
    for (Kind kind : Kind.values()) {
      int capacity =
          switch (kind) {
            case BLOCKING, BATCH -> blockingMax;
            case LONG_POLL -> longPollsMax;
            case FORWARDED -> FORWARDED_MAX;
            case RESERVE -> RESERVE_MAX;
          };
      pools.put(kind, load.pool(kind.name().toLowerCase(Locale.ROOT), capacity));
    }
  }

  /** Returns a place, or null if the request must be refused. */
  public @Nullable Place tryEnter(Claim claim) {
    return claim.bodyBytes() <= SMALL_BODY_BYTES_MAX
        ? tryEnterPool(claim)
        : tryEnter(claim, bodyBytes);
  }

  /** Like {@link #tryEnter(Claim)}, but charges a body of any size to the given budget. */
  public @Nullable Place tryEnter(Claim claim, Shares budget) {
    int bytes = claim.bodyBytes();
    Holder holder = Holder.of(claim.caller());
    if (!budget.tryAcquire(holder, bytes)) {
      refuse(claim.caller(), claim.kind(), RunningRequest.LATE);
      return null;
    }
    Place place = tryEnterPool(claim);
    if (place == null) {
      budget.release(holder, bytes);
      return null;
    }
    return () -> {
      place.release();
      budget.release(holder, bytes);
    };
  }

  private @Nullable Place tryEnterPool(Claim claim) {
    Place place = pool(claim.kind()).tryEnter(Holder.of(claim.caller()));
    if (place == null && claim.operates()) {
      // By principal, so that a faulty script can't keep its own key from being revoked.
      place = pool(Kind.RESERVE).tryEnter(claim.caller().principal());
    }
    if (place == null) {
      refuse(claim.caller(), claim.operates() ? Kind.RESERVE : claim.kind(), RunningRequest.LATE);
    }
    return place;
  }

  /** See {@link Pool#spare}. */
  public int sparePlaces(Kind kind) {
    return pool(kind).spare();
  }

  /** Returns the turns of the large batches on an event loop. */
  public BatchTurns batchTurns(EventExecutor loop) {
    // Unlike other tasks, one that is scheduled can't run ahead of the sockets indefinitely.
    Executor afterSockets =
        task -> {
          var _ = loop.schedule(task, 0, TimeUnit.NANOSECONDS);
        };
    return batchTurns.computeIfAbsent(loop, _ -> new BatchTurns(this, afterSockets, load.ticker()));
  }

  /** See {@link Pool#refuse}. */
  public Problem refuse(Caller caller, Kind kind, Problem why) {
    return pool(kind).refuse(caller, why);
  }

  /** Starts a request's deadline. */
  public RunningRequest begin(Claim claim, Requester requester) {
    return pool(claim.kind()).begin(claim.caller(), requester);
  }

  /** Runs a task that doesn't look at its request's deadline or client. */
  public <T> CompletionStage<T> run(
      Claim claim, Requester requester, Supplier<T> task, Function<Problem, T> refused) {
    return run(claim, begin(claim, requester), task, refused);
  }

  /**
   * Runs a task on a virtual thread.
   *
   * @param refused produces the result instead if there is no place, the request is dropped at its
   *     start, or the node is stopping
   * @return a stage that completes after the task's place is released
   */
  public <T> CompletionStage<T> run(
      Claim claim, RunningRequest request, Supplier<T> task, Function<Problem, T> refused) {
    Place place = tryEnter(claim);
    if (place == null) {
      return CompletableFuture.completedFuture(refused.apply(pool(claim.kind()).full()));
    }
    Supplier<T> unlessDropped =
        () -> {
          Problem dropped = request.refusalAtStart();
          return dropped == null ? task.get() : refused.apply(dropped);
        };
    try {
      return CompletableFuture.supplyAsync(unlessDropped, virtualThreads)
          .whenComplete((_, _) -> place.release());
    } catch (RejectedExecutionException e) {
      place.release();
      return CompletableFuture.completedFuture(refused.apply(LoadControl.STOPPING));
    }
  }

  /** Interrupts the running tasks and rejects new ones. */
  public void interrupt() {
    virtualThreads.shutdownNow();
  }

  /** Registers the metrics of the given kinds. */
  public void bindTo(MeterRegistry registry, String protocol, Kind... kinds) {
    for (Kind kind : kinds) {
      pool(kind).bindTo(registry, protocol);
    }
  }

  private Pool pool(Kind kind) {
    return Objects.requireNonNull(pools.get(kind));
  }
}
