package io.tidemark.client;

import io.tidemark.benchmarks.MemorySegments;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import me.ahoo.cosid.segment.SegmentChainId;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures the cost of taking a prefetched ID from the Java client, compared with an in-process
 * library.
 */
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
@State(Scope.Benchmark)
public class PrefetchingBenchmark {

  private static final long WAIT_MILLIS_MAX = 10_000;

  /** A constant, because formatting new strings would cost more than the code under test. */
  private static final String[] RESPONSE =
      IntStream.range(1_000_000, 1_010_000).mapToObj(Integer::toString).toArray(String[]::new);

  private final PrefetchedIds ids =
      PrefetchedIds.start(
          "orders",
          PrefetchSettings.defaults(),
          PrefetchingBenchmark::respond,
          WAIT_MILLIS_MAX,
          Transport.http(Credentials.NONE, null));
  private final SegmentChainId chain = new SegmentChainId(new MemorySegments());

  /** Responds like a node, but immediately, since a real node could not sustain this rate. */
  private static CompletableFuture<List<String>> respond(int count) {
    return CompletableFuture.completedFuture(Arrays.asList(Arrays.copyOf(RESPONSE, count)));
  }

  @TearDown
  public void close() {
    ids.close();
  }

  /** Takes a prefetched ID, which is a string. */
  @Benchmark
  public String prefetchedTidemarkText() {
    return ids.next();
  }

  /** A number of CosId's segment chain, as text. */
  @Benchmark
  public String sequenceCosIdText() {
    return Long.toString(chain.generate());
  }
}
