package io.tidemark.integration;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Quiet and busy clients of every kind and mode, over HTTP and Redis. Each sends its requests to
 * the nodes in turn, and tries the next one after a failure.
 */
final class OrdinaryLoad implements AutoCloseable {

  private static final Duration STEADY = Duration.ofMillis(150);
  private static final Duration BUSY = Duration.ofMillis(5);
  private static final int QUIET_SEQUENCES = 30;
  private static final String MONOTONIC = "{\"kind\":\"sequence\",\"mode\":\"monotonic\"%s}";

  @FunctionalInterface
  private interface Request {
    /** Throws unless the node serves it. */
    void send(int node, long number) throws IOException;
  }

  private final RealCluster cluster;
  private final int firstRedisPort;
  private final List<Thread> clients = new ArrayList<>();
  private final Set<String> failures = ConcurrentHashMap.newKeySet();
  private final AtomicLong served = new AtomicLong();
  private volatile boolean stopping;

  OrdinaryLoad(RealCluster cluster, int firstRedisPort) {
    this.cluster = cluster;
    this.firstRedisPort = firstRedisPort;
    putNamespaces();
    for (IdKind kind : IdKind.values()) {
      http(STEADY, _ -> kind.one());
    }
    http(BUSY, _ -> IdKind.SEQUENCE.many(20));
    http(STEADY, _ -> IdKind.UUID7.many(100));
    for (int i = 0; i < 2; i++) {
      http(BUSY, _ -> in("busy", ""));
    }
    http(STEADY, n -> in("quiet-" + n / 3 % QUIET_SEQUENCES, ""));
    http(STEADY, _ -> in("tickets", ""));
    http(STEADY, _ -> in("stamps", ""));
    http(STEADY, n -> in("invoices", ",\"ref\":\"order-%d\"".formatted(n)));
    http(STEADY, n -> in("it-typeid", ",\"ref\":\"user-%d\"".formatted(n)));
    http(STEADY, n -> in("shops", ",\"series\":\"s%d\"".formatted(n % 5)));
    http(STEADY, n -> in("inboxes", ",\"series\":[\"u%d\",\"all\"]".formatted(n % 100)));
    start(
        STEADY,
        (node, n) -> generate(node, Map.of("Idempotency-Key", "key-" + n), IdKind.SEQUENCE.one()));
    start(STEADY, (node, _) -> redis(node, client -> client.incr("visits")));
    start(STEADY, (node, n) -> redis(node, client -> client.incr("page:" + n % 50)));
    start(STEADY, (node, n) -> redis(node, client -> client.hincrBy("inboxes", "u" + n % 100, 1)));
  }

  private void putNamespaces() {
    cluster.putNamespaces();
    for (int i = 0; i < QUIET_SEQUENCES; i++) {
      cluster.put("quiet-" + i, "{\"kind\":\"sequence\"}");
    }
    cluster.put("busy", MONOTONIC.formatted(""));
    cluster.put(
        "tickets",
        "{\"kind\":\"sequence\",\"reset\":\"daily\",\"template\":\"{date:yyyyMMdd}-{seq}\"}");
    cluster.put("stamps", "{\"kind\":\"timestamp\"}");
    cluster.put("invoices", "{\"kind\":\"sequence\",\"mode\":\"gapless\"}");
    cluster.put("shops", MONOTONIC.formatted(",\"template\":\"{series}-{seq}\""));
    cluster.put("inboxes", MONOTONIC.formatted(",\"series_counter\":\"unprinted\""));
  }

  private static String in(String namespace, String moreFields) {
    return "{\"namespace\":\"%s\"%s}".formatted(namespace, moreFields);
  }

  private void http(Duration pause, LongFunction<String> body) {
    start(pause, (node, number) -> generate(node, Map.of(), body.apply(number)));
  }

  private void generate(int node, Map<String, String> headers, String body) throws IOException {
    Answer answer = cluster.node(node).tryCall("POST", "/generate", headers, body);
    if (!answer.ok()) {
      throw new IOException(body + ": " + answer.code());
    }
  }

  private void redis(int node, Consumer<Jedis> command) throws IOException {
    try (Jedis client = new Jedis("127.0.0.1", firstRedisPort + node)) {
      command.accept(client);
    } catch (JedisException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private void start(Duration pause, Request request) {
    clients.add(
        Thread.ofVirtual()
            .start(() -> {
              for (long number = 0; !stopping; number++) {
                send(request, number);
                LockSupport.parkNanos(pause.toNanos());
              }
            }));
  }

  private void send(Request request, long number) {
    int nodes = cluster.nodes().size();
    List<String> reasons = new ArrayList<>();
    for (int i = 0; i < nodes; i++) {
      try {
        request.send((int) ((number + i) % nodes), number);
        served.incrementAndGet();
        return;
      } catch (IOException e) {
        reasons.add(e.getMessage());
      }
    }
    failures.add(reasons.toString());
  }

  long served() {
    return served.get();
  }

  /** Describes the requests that no node served. */
  Set<String> failures() {
    return Set.copyOf(failures);
  }

  @Override
  public void close() {
    stopping = true;
    for (Thread client : clients) {
      try {
        client.join();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
