package io.tidemark.http.capacity;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.netty.util.concurrent.EventExecutor;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RunningRequest;
import io.tidemark.node.service.request.Shares;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the requests that wait on one port. Each kind of wait has its own capacity, which the
 * tenants share. Thread-safe.
 */
public final class WaitingRequests {
  private static final Logger LOG = LoggerFactory.getLogger(WaitingRequests.class);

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

  /** The place of one waiting request. */
  public interface Place {
    /** Frees the place. Call it once. */
    void release();
  }

  private record Pool(Shares shares, LongAdder refusals) {
    @Nullable Place tryEnter(Object holder) {
      return shares.tryAcquire(holder, 1) ? () -> shares.release(holder, 1) : null;
    }
  }

  private final Map<Kind, Pool> pools = new EnumMap<>(Kind.class);
  private final Shares bodyBytes;
  private final Map<EventExecutor, BatchTurns> batchTurns = new ConcurrentHashMap<>();
  private final LongSupplier nanos;
  private final OverloadLog overloadLog;

  /** Creates an instance for requests that keep no large bodies. */
  public WaitingRequests(int blockingMax, int longPollsMax) {
    this(blockingMax, longPollsMax, 0);
  }

  /** Creates an instance with the given {@link ClientLimits}. */
  public WaitingRequests(int blockingMax, int longPollsMax, int bodyBytesMax) {
    this(blockingMax, longPollsMax, bodyBytesMax, System::nanoTime);
  }

  /** Creates an instance that measures waits with the given monotonic clock. */
  public WaitingRequests(int blockingMax, int longPollsMax, int bodyBytesMax, LongSupplier nanos) {
    this.nanos = nanos;
    overloadLog = new OverloadLog(nanos, LOG::warn);
    bodyBytes = new Shares(bodyBytesMax);
    for (Kind kind : Kind.values()) {
      int capacity =
          switch (kind) {
            case BLOCKING, BATCH -> blockingMax;
            case LONG_POLL -> longPollsMax;
            case FORWARDED -> FORWARDED_MAX;
            case RESERVE -> RESERVE_MAX;
          };
      pools.put(kind, new Pool(new Shares(capacity), new LongAdder()));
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
      shed(claim.caller(), claim.kind(), RunningRequest.LATE);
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
      shed(claim.caller(), claim.operates() ? Kind.RESERVE : claim.kind(), RunningRequest.LATE);
    }
    return place;
  }

  /** Returns the turns of the large batches on an event loop. */
  public BatchTurns batchTurns(EventExecutor loop) {
    // Unlike other tasks, one that is scheduled can't run ahead of the sockets indefinitely.
    Executor afterSockets =
        task -> {
          var _ = loop.schedule(task, 0, TimeUnit.NANOSECONDS);
        };
    return batchTurns.computeIfAbsent(loop, _ -> new BatchTurns(this, afterSockets, nanos));
  }

  /** Counts and logs a request that the node was too busy to serve. */
  public Problem shed(Caller caller, Kind kind, Problem why) {
    countRefusal(kind);
    overloadLog.shed(caller, why);
    return why;
  }

  /** Counts a request that was refused by another limit on this kind of wait. */
  public void countRefusal(Kind kind) {
    pool(kind).refusals().increment();
  }

  /** Returns the response to a request that got no place. */
  public Problem refusal(Kind kind) {
    return Problem.unavailable(
        Problem.Code.OVERLOADED,
        "this tenant has used up its share of the %d requests that may be waiting on this node, or of the memory for their bodies; retry later, with fewer at once"
            .formatted(pool(kind).shares().capacity()));
  }

  /** Registers the metrics of the given kinds. */
  public void bindTo(MeterRegistry registry, String protocol, Kind... kinds) {
    for (Kind kind : kinds) {
      Pool pool = pool(kind);
      Tags tags = Tags.of("protocol", protocol, "kind", kind.name().toLowerCase(Locale.ROOT));
      Gauge.builder("tidemark.client.waiting.requests", pool.shares()::used)
          .description("Requests that are waiting")
          .tags(tags)
          .register(registry);
      Gauge.builder("tidemark.client.waiting.requests.max", pool.shares()::capacity)
          .description("The limit of waiting requests")
          .tags(tags)
          .register(registry);
      FunctionCounter.builder("tidemark.client.refusals", pool.refusals(), LongAdder::sum)
          .description("Requests that were refused because too many were waiting")
          .tags(tags)
          .register(registry);
    }
  }

  private Pool pool(Kind kind) {
    return Objects.requireNonNull(pools.get(kind));
  }
}
