package io.tidemark.jepsen.workload;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.tidemark.jepsen.db.Db;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Services that took part in orders and receive compensation calls. Some are slow, reject a few
 * calls, or disconnect after compensating. They run on the clients' host, which nodes can reach.
 */
final class Participants {
  private static final JsonMapper JSON = new JsonMapper();
  private static final Duration SLOW = Duration.ofSeconds(1);

  /** No response. */
  private static final int NONE = 0;

  private final HttpServer server;
  private final Map<String, Integer> calls = new HashMap<>();
  private final List<JsonNode> handled = new ArrayList<>();

  private Participants(HttpServer server) {
    this.server = server;
  }

  /** Starts the server, which runs until this JVM exits. */
  static Participants begin() {
    try {
      Participants participants =
          new Participants(HttpServer.create(new InetSocketAddress(0), NONE));
      participants.server.createContext("/undo", participants::respond);
      participants.server.setExecutor(
          Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("participant").factory()));
      participants.server.start();
      return participants;
    } catch (IOException e) {
      throw new UncheckedIOException("no participant can listen", e);
    }
  }

  int port() {
    return server.getAddress().getPort();
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readAllBytes();
      String key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
      int status = decide(body, key);
      if (Math.floorMod(key.hashCode(), 17) == 0) {
        Db.pause(SLOW);
      }
      if (status != NONE) {
        exchange.getResponseHeaders().add("Location", "/elsewhere");
        exchange.sendResponseHeaders(status, -1);
      }
    }
  }

  /** Records the decision before responding, so that the recorded order matches the cluster's. */
  private synchronized int decide(byte[] body, String key) throws IOException {
    int call = calls.merge(key, 1, Integer::sum);
    int failures = Math.floorMod(key.hashCode(), 4);
    int status = call > failures ? 200 : List.of(500, 302, NONE).get(call % 3);
    ObjectNode undone = parse(body);
    // A participant that disconnects has still compensated the step.
    handled.add(undone.put("done", status == 200 || status == NONE).put("status", status));
    return status;
  }

  private static ObjectNode parse(byte[] body) throws IOException {
    JsonNode read = JSON.readTree(body);
    if (read instanceof ObjectNode parsed) {
      return parsed;
    }
    throw new IOException("not what was registered: " + read);
  }

  /** Returns the calls handled since the last invocation, in response order. */
  synchronized List<JsonNode> takeResponses() {
    List<JsonNode> taken = List.copyOf(handled);
    handled.clear();
    return taken;
  }
}
