package io.tidemark.node.service.request;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.tidemark.clock.Ticker;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeLimits;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Admits the work of a node's clients, whichever port it came by. Thread-safe.
 *
 * <ol>
 *   <li>A request that waits needs a place in a {@link Pool}, within its tenant's {@linkplain
 *       Shares share}.
 *   <li>Bulk work also needs a {@linkplain Turns turn}. A request about one item never does.
 *   <li>{@link Pool#refuse} counts and logs every request that gets neither.
 * </ol>
 */
public final class LoadControl {
  /** The response to work that comes too late for this process. */
  public static final Problem STOPPING =
      Problem.unavailable(Problem.Code.DRAINING, "this node is stopping");

  /** How long an uploaded file may wait and run. A connection may be idle for longer. */
  public static final Duration UPLOAD_MAX = Duration.ofSeconds(100);

  private static final Logger LOG = LoggerFactory.getLogger(LoadControl.class);

  private final Ticker ticker;
  private final OverloadLog overloadLog;
  private final Turns turns = new Turns();
  private final Pool ids;
  private final JobThread scans =
      new JobThread("tidemark-scan", new Pool("scan", new Shares(12, 5)), Turns.WAIT_MAX);
  private final JobThread uploads =
      new JobThread("tidemark-upload", new Pool("upload", new Shares(3, 2)), UPLOAD_MAX);

  /** The place of one waiting request. */
  public interface Place {
    /** Frees the place. Call it once. */
    void release();
  }

  /** The places for one kind of wait. */
  public final class Pool {
    private final String kind;
    private final Shares shares;
    private final LongAdder refusals = new LongAdder();

    private Pool(String kind, Shares shares) {
      this.kind = kind;
      this.shares = shares;
    }

    /** Returns how many requests are waiting. */
    public int waiting() {
      return shares.used();
    }

    /** See {@link Shares#spare}. */
    public int spare() {
      return shares.spare();
    }

    /** Waits until no request is waiting, and returns false on timeout. */
    public boolean awaitEmpty(long millis) throws InterruptedException {
      return shares.awaitUnused(millis);
    }

    /** Returns a place, or null if the holder's share is used up. */
    public @Nullable Place tryEnter(Object holder) {
      return shares.tryAcquire(holder, 1) ? () -> shares.release(holder, 1) : null;
    }

    /** Returns the response to a request that got no place. */
    public Problem full() {
      return Problem.unavailable(
          Problem.Code.OVERLOADED,
          "this caller or its tenant has used up its share of the %d such requests that may be waiting on this node, or of the memory for them; retry later, with fewer at once"
              .formatted(shares.capacity()));
    }

    /** Counts and logs a request that the node is too busy to serve, and returns the response. */
    public Problem refuse(Caller caller, Problem why) {
      refusals.increment();
      overloadLog.shed(caller, why);
      return why;
    }

    /** Starts the deadline of a request that waits here. */
    public RunningRequest begin(Caller caller, Requester requester) {
      return new RunningRequest(requester, turns, ticker, why -> refuse(caller, why));
    }

    /** Registers the metrics. */
    public void bindTo(MeterRegistry registry, String protocol) {
      Tags tags = Tags.of("protocol", protocol, "kind", kind);
      Gauge.builder("tidemark.client.waiting.requests", shares::used)
          .description("Requests that are waiting")
          .tags(tags)
          .register(registry);
      Gauge.builder("tidemark.client.waiting.requests.max", shares::capacity)
          .description("The limit of waiting requests")
          .tags(tags)
          .register(registry);
      FunctionCounter.builder("tidemark.client.refusals", refusals, LongAdder::sum)
          .description("Requests that were refused because too many were waiting")
          .tags(tags)
          .register(registry);
    }
  }

  public LoadControl(NodeLimits limits, Ticker ticker) {
    this.ticker = ticker;
    this.overloadLog = new OverloadLog(ticker, LOG::warn);
    this.ids = new Pool("ids", new Shares(limits.getInt(Limit.WAITERS_MAX)));
  }

  /** Creates a pool, such as for the threads of one port. */
  public Pool pool(String kind, int capacity) {
    return new Pool(kind, new Shares(capacity));
  }

  /** Returns the pool of the requests for IDs that can't be served from memory. */
  public Pool ids() {
    return ids;
  }

  /** Returns the thread for long reads. */
  public JobThread scans() {
    return scans;
  }

  /** Returns the thread for uploaded files, which would hold up the scans for too long. */
  public JobThread uploads() {
    return uploads;
  }

  /** Returns the turns on the CPU. */
  public Turns turns() {
    return turns;
  }

  /** Returns the clock that measures waits. */
  public Ticker ticker() {
    return ticker;
  }

  /** Registers the metrics of the pools that belong to no port. */
  public void bindTo(MeterRegistry registry) {
    ids.bindTo(registry, "all");
    scans.pool().bindTo(registry, "all");
    uploads.pool().bindTo(registry, "all");
  }
}
