package io.tidemark.client;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.tidemark.client.FakeCluster.Response;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** An HTTP node that issues its cluster's numbers and fails in a configurable way. */
final class FakeNode implements AutoCloseable {

  /** How a request is handled. It takes effect in every mode except {@link #REFUSES}. */
  enum Behaviour {
    ANSWERS,
    REFUSES,
    /** Closes the connection. */
    HANGS_UP,
    /** Closes the connection in the middle of the response. */
    CUTS_OFF,
    /** Sends half a response, then stalls. */
    STOPS
  }

  private final FakeCluster cluster;
  private final HttpServer server;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<String> keys = new CopyOnWriteArrayList<>();
  private final AtomicInteger calls = new AtomicInteger();
  private volatile Behaviour behaviour = Behaviour.ANSWERS;
  private volatile long retrySeconds = 1;

  FakeNode(FakeCluster cluster) {
    this(cluster, 0);
  }

  FakeNode(FakeCluster cluster, int port) {
    this.cluster = cluster;
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/", this::handle);
    server.setExecutor(threads);
    server.start();
  }

  int port() {
    return server.getAddress().getPort();
  }

  String url() {
    return "http://127.0.0.1:" + port();
  }

  FakeNode behaving(Behaviour does) {
    behaviour = does;
    return this;
  }

  void refuseFor(Duration time) {
    retrySeconds = time.toSeconds();
    behaviour = Behaviour.REFUSES;
  }

  /** The number of requests received, excluding health checks. */
  int calls() {
    return calls.get();
  }

  /** The {@code Idempotency-Key} of each request that had one. */
  List<String> keys() {
    return keys;
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      String key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
      if (!path.startsWith("/health")) {
        calls.incrementAndGet();
      }
      if (key != null) {
        keys.add(key);
      }
      Behaviour now = behaviour;
      Response response =
          now == Behaviour.REFUSES
              ? FakeCluster.problem(503, "draining")
              : cluster.respond(
                  exchange.getRequestMethod(),
                  path,
                  key == null ? "" : key,
                  JsonObject.of((body.isEmpty() ? "{}" : body).getBytes(StandardCharsets.UTF_8))
                      .fields());
      if (now == Behaviour.HANGS_UP) {
        return;
      }
      byte[] bytes = response.body().getBytes(StandardCharsets.UTF_8);
      if (now == Behaviour.REFUSES) {
        exchange.getResponseHeaders().set("Retry-After", Long.toString(retrySeconds));
      }
      exchange.sendResponseHeaders(response.status(), bytes.length);
      boolean whole = now == Behaviour.ANSWERS || now == Behaviour.REFUSES;
      exchange.getResponseBody().write(bytes, 0, whole ? bytes.length : bytes.length / 2);
      exchange.getResponseBody().flush();
      while (behaviour == Behaviour.STOPS) {
        Thread.sleep(10);
      }
    } catch (MalformedResponseException | InterruptedException e) {
      throw new IOException(e);
    }
  }

  /** Simulates a crash: breaks all connections and stops listening. */
  @Override
  public void close() {
    behaviour = Behaviour.HANGS_UP;
    server.stop(0);
    threads.shutdownNow();
  }
}
