package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Clients that increment thousands of Redis keys, and retry on the next node as the Redis guide
 * allows. Every number must be new, and larger than all that its key had returned before.
 */
final class ManyCounters implements AutoCloseable {

  private static final int KEYS = 2_000;
  private static final int LOAD_BATCH = 10;
  private static final int SWEEP_BATCH = 50;
  private static final Duration LOAD_PAUSE = Duration.ofMillis(250);
  private static final Duration RETRY_PAUSE = Duration.ofMillis(200);

  private final List<Integer> ports;
  private final String apiKey;
  private final IdSet numbers = new IdSet();
  private final AtomicLongArray largest = new AtomicLongArray(KEYS);
  private final AtomicInteger servedToLoad = new AtomicInteger();
  private final List<CompletableFuture<Void>> clients = new ArrayList<>();
  private volatile boolean stopping;

  /** Creates the keys, and starts a client for each of the nodes' Redis ports. */
  ManyCounters(List<Integer> ports, String apiKey) {
    this.ports = List.copyOf(ports);
    this.apiKey = apiKey;
    incrementAll(0);
    Executor threads = Thread.ofVirtual().name("counters")::start;
    for (int i = 0; i < ports.size(); i++) {
      int node = i;
      clients.add(CompletableFuture.runAsync(() -> run(node), threads));
    }
  }

  /** Increments every key, beside the load, and prefers the node with this index. */
  void incrementAll(int node) {
    for (int first = 0; first < KEYS; first += SWEEP_BATCH) {
      increment(node, first, SWEEP_BATCH);
    }
  }

  private void run(int node) {
    for (int first = node * KEYS / ports.size(); !stopping; first = (first + LOAD_BATCH) % KEYS) {
      increment(node, first, LOAD_BATCH);
      servedToLoad.addAndGet(LOAD_BATCH);
      LockSupport.parkNanos(LOAD_PAUSE.toNanos());
    }
  }

  private void increment(int node, int first, int count) {
    List<Integer> keys = IntStream.range(first, first + count).mapToObj(i -> i % KEYS).toList();
    AtomicInteger next = new AtomicInteger(node);
    Awaitility.await("numbers for the keys from " + first)
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .pollDelay(Duration.ZERO)
        .pollInterval(RETRY_PAUSE)
        .atMost(RealCluster.PATIENCE)
        .ignoreExceptionsMatching(ManyCounters::isRetryable)
        .until(() -> {
          send(ports.get(next.getAndIncrement() % ports.size()), keys);
          return true;
        });
  }

  /** Checks every number of the pipeline, even if other keys were refused. */
  private void send(int port, List<Integer> keys) {
    long[] before = keys.stream().mapToLong(largest::get).toArray();
    try (Jedis redis = new Jedis("127.0.0.1", port, Connection.READ_MILLIS_MAX)) {
      redis.auth(apiKey);
      Pipeline pipeline = redis.pipelined();
      List<Response<Long>> responses =
          keys.stream().map(key -> pipeline.incr("many:" + key)).toList();
      pipeline.sync();
      List<JedisException> refusals = new ArrayList<>();
      for (int i = 0; i < keys.size(); i++) {
        try {
          check(keys.get(i), responses.get(i).get(), before[i]);
        } catch (JedisException e) {
          if (!isRetryable(e)) {
            throw e;
          }
          refusals.add(e);
        }
      }
      if (!refusals.isEmpty()) {
        throw refusals.getFirst();
      }
    }
  }

  private void check(int key, long number, long before) {
    assertTrue(numbers.add(key, number), () -> "key %d returned %d twice".formatted(key, number));
    assertTrue(number > before, () -> "key %d returned %d after %d".formatted(key, number, before));
    largest.accumulateAndGet(key, number, Math::max);
  }

  private static boolean isRetryable(Throwable error) {
    return error instanceof JedisConnectionException
        || (error instanceof JedisException
            && String.valueOf(error.getMessage()).matches("(?s)(TRYAGAIN|LOADING)\\b.*"));
  }

  /** Returns how many increments the clients have completed. */
  int served() {
    return servedToLoad.get();
  }

  /** Stops the clients, and throws if one of them has failed. */
  @Override
  public void close() {
    stopping = true;
    CompletableFuture.allOf(clients.toArray(CompletableFuture<?>[]::new)).join();
  }
}
