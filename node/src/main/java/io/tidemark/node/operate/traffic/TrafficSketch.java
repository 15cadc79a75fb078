package io.tidemark.node.operate.traffic;

import io.tidemark.clock.Ticker;
import io.tidemark.node.cluster.peer.RecentTraffic;
import io.tidemark.node.cluster.peer.RecentTraffic.Share;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Estimates a node's requests of the last minute, by namespace and by principal. Thread-safe.
 *
 * <ol>
 *   <li>Up to {@link #SAMPLES_MAX} requests between two ticks, it counts every one. Beyond that it
 *       takes a random sample of about that size, and weights it accordingly.
 *   <li>A request outside the sample allocates nothing, and writes no shared memory.
 *   <li>The minute consists of slices, and the oldest is dropped as a whole.
 * </ol>
 */
public final class TrafficSketch {
  /** How often {@link #tick} must be called. */
  public static final long TICK_MILLIS = 1_000;

  static final int SAMPLES_MAX = 512;

  private static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final long SLICE_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final int PERIOD_MAX = 1 << 24;

  /** Batches are sampled up to this many times as often, or rare ones would distort the IDs. */
  private static final int BATCH_BOOST_MAX = 32;

  private final Ticker ticker;
  private final ArrayDeque<Slice> past = new ArrayDeque<>();
  private final Object currentLock = new Object();
  private Slice current;
  private int samples;

  /** One in this many single requests is counted. A power of two. */
  private volatile int period = 1;

  private volatile RecentTraffic recent = new RecentTraffic(List.of(), List.of());

  private record Slice(long startNanos, HeavyHitters namespaces, HeavyHitters principals) {
    Slice(long startNanos) {
      this(startNanos, new HeavyHitters(), new HeavyHitters());
    }
  }

  public TrafficSketch(Ticker ticker) {
    this.ticker = ticker;
    this.current = new Slice(ticker.nanos());
  }

  /** Returns how many requests one for this many IDs stands for, or 0 if it isn't counted. */
  int sample(int count) {
    int boost = Integer.highestOneBit(Math.min(count, BATCH_BOOST_MAX));
    int weight = Math.max(1, period >> Integer.numberOfTrailingZeros(boost));
    return (ThreadLocalRandom.current().nextInt() & (weight - 1)) == 0 ? weight : 0;
  }

  /** Counts a sample, which is named after its namespace. */
  void add(Share sample, String principal) {
    synchronized (currentLock) {
      current.namespaces().add(sample);
      current.principals().add(sample.named(principal));
      if (++samples >= SAMPLES_MAX) {
        samples = SAMPLES_MAX / 2;
        period = Math.min(period * 2, PERIOD_MAX);
      }
    }
  }

  /** Renews the {@linkplain #recent result}, and samples more densely if the load has fallen. */
  public synchronized void tick() {
    long now = ticker.nanos();
    List<Share> namespaces;
    List<Share> principals;
    synchronized (currentLock) {
      for (int expected = Math.max(samples, 1); expected < SAMPLES_MAX / 4; expected *= 2) {
        period = Math.max(1, period / 2);
      }
      period = samples == 0 ? 1 : period;
      samples = 0;
      if (now - current.startNanos() >= SLICE_NANOS) {
        past.add(current);
        current = new Slice(now);
      }
      namespaces = current.namespaces().shares().toList();
      principals = current.principals().shares().toList();
    }
    past.removeIf(slice -> now - slice.startNanos() > WINDOW_NANOS);
    recent =
        new RecentTraffic(
            busiest(namespaces, Slice::namespaces), busiest(principals, Slice::principals));
  }

  private List<Share> busiest(List<Share> latest, Function<Slice, HeavyHitters> list) {
    return RecentTraffic.busiest(
        Stream.concat(latest.stream(), past.stream().map(list).flatMap(HeavyHitters::shares)),
        RecentTraffic.SHARES_MAX);
  }

  /** Returns the result of the latest tick. */
  public RecentTraffic recent() {
    return recent;
  }
}
