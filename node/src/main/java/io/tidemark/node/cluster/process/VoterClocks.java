package io.tidemark.node.cluster.process;

import io.tidemark.clock.Ticker;
import io.tidemark.core.value.ClockReadings;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.ReceivedClocks;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Provides the other voters' clocks, so that a log entry can carry them. It requests them unless
 * enough have arrived with Raft's messages.
 *
 * <p>A reading is never extrapolated. It is a time that the voter's clock has really reached, so no
 * clock of this node can move replicated time by itself. An idle node reads nothing, and a busy one
 * reads in the background. Thread-safe; never blocks.
 */
public final class VoterClocks {

  /** Older readings are renewed in the background. */
  private static final long RENEW_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** Older readings are renewed before they are used. */
  private static final long STALE_NANOS =
      TimeUnit.MILLISECONDS.toNanos(ReceivedClocks.AGE_MILLIS_MAX);

  /** How long a caller waits for slow voters. */
  private static final long WAIT_MILLIS_MAX = 500;

  private static final long VALID_MILLIS = ClockReadings.TOLERANCE_MILLIS;

  private record Reading(long millis, long requestedNanos) {}

  private final NodeName self;
  private final LongFunction<Map<NodeName, CompletableFuture<Long>>> request;
  private final Supplier<Optional<ReceivedClocks>> received;
  private final InstantSource wall;
  private final Ticker ticker;
  private final Map<NodeName, Reading> latest = new ConcurrentHashMap<>();
  private volatile Set<NodeName> voters = Set.of();
  private long roundNanos;

  /** The last round that callers had to wait for; null before the first. */
  private @Nullable CompletableFuture<Void> awaited;

  /**
   * Creates a reader that has no readings yet.
   *
   * @param request requests the clock of every voter, given a timeout in milliseconds
   * @param received the clocks from Raft's recent messages; empty if they are too few
   */
  public VoterClocks(
      NodeName self,
      LongFunction<Map<NodeName, CompletableFuture<Long>>> request,
      Supplier<Optional<ReceivedClocks>> received,
      InstantSource wall,
      Ticker ticker) {
    this.self = self;
    this.request = request;
    this.received = received;
    this.wall = wall;
    this.ticker = ticker;
  }

  /** Completes once the readings are recent, or the voters have had their time to respond. */
  public CompletableFuture<Void> recent() {
    Optional<ReceivedClocks> enough = received.get();
    if (enough.isPresent()) {
      adopt(enough.get());
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<Void> round;
    CompletableFuture<Void> ready;
    synchronized (this) {
      long now = ticker.nanos();
      if (awaited != null && now - roundNanos < RENEW_NANOS) {
        return awaited;
      }
      round = new CompletableFuture<>();
      ready = begin(round, now);
    }
    read(round);
    return ready;
  }

  /** Like {@link #recent}, but waits for readings that were taken after this call. */
  public CompletableFuture<Void> refresh() {
    CompletableFuture<Void> round = new CompletableFuture<>();
    synchronized (this) {
      var _ = begin(round, ticker.nanos());
    }
    read(round);
    return round;
  }

  /** Records a new round and returns the one to wait for. The caller must hold the lock. */
  private CompletableFuture<Void> begin(CompletableFuture<Void> round, long now) {
    if (awaited == null || now - roundNanos >= STALE_NANOS) {
      awaited = round;
    }
    roundNanos = now;
    return awaited;
  }

  /** Returns the other voters' clock readings from the last second. */
  public Map<NodeName, Long> readings() {
    return readingsSince(ticker.nanos() - TimeUnit.MILLISECONDS.toNanos(VALID_MILLIS));
  }

  /**
   * Returns the time that a majority has reached by the current readings; 0 if there are too few.
   */
  public long majorityMillis() {
    return new ClockReadings(voters, self, wall.millis(), readings()).majorityMillis();
  }

  private Map<NodeName, Long> readingsSince(long sinceNanos) {
    Map<NodeName, Long> readings = new HashMap<>();
    latest.forEach((node, reading) -> {
      if (!node.equals(self) && reading.requestedNanos() - sinceNanos >= 0) {
        readings.put(node, reading.millis());
      }
    });
    return readings;
  }

  /** Completes the round as soon as a majority agrees, so that a dead voter delays nothing. */
  private void read(CompletableFuture<Void> round) {
    var _ = round.completeOnTimeout(null, WAIT_MILLIS_MAX, TimeUnit.MILLISECONDS);
    long requested = ticker.nanos();
    Map<NodeName, CompletableFuture<Long>> responses = request.apply(VALID_MILLIS);
    voters = Set.copyOf(responses.keySet());
    CompletableFuture<?>[] stored =
        responses.entrySet().stream()
            .map(response ->
                response
                    .getValue()
                    .thenAccept(
                        millis -> store(response.getKey(), new Reading(millis, requested), round)))
            .toArray(CompletableFuture[]::new);
    var _ = CompletableFuture.allOf(stored).whenComplete((_, _) -> round.complete(null));
  }

  /** Dates the readings as early as they can be, so that they replace none from a later refresh. */
  private void adopt(ReceivedClocks clocks) {
    long earliest = ticker.nanos() - STALE_NANOS;
    voters = clocks.voters();
    clocks.otherMillis().forEach((node, millis) -> keepNewer(node, new Reading(millis, earliest)));
  }

  private void keepNewer(NodeName node, Reading reading) {
    latest.merge(
        node,
        reading,
        (old, next) -> next.requestedNanos() - old.requestedNanos() < 0 ? old : next);
  }

  private void store(NodeName node, Reading reading, CompletableFuture<Void> round) {
    keepNewer(node, reading);
    ClockReadings read =
        new ClockReadings(voters, self, wall.millis(), readingsSince(reading.requestedNanos()));
    if (read.confirm(read.majorityMillis())) {
      round.complete(null);
    }
  }
}
