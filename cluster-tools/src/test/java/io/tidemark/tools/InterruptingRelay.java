package io.tidemark.tools;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiClient;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/** Passes requests on to a node, one at a time, and lets a test interfere with one write. */
final class InterruptingRelay implements AutoCloseable {
  private final HttpServer server;
  private final ApiClient node;
  private final int chosenWrite;
  private final Interference interference;
  private int writes;
  private boolean cut;

  /** What happens at the chosen write. */
  interface Interference {
    /**
     * @param send passes the write on
     * @return whether the relay goes on. If not, it answers neither this write nor a later one
     */
    boolean at(Runnable send);
  }

  /**
   * @param chosenWrite counted from 0
   */
  InterruptingRelay(String endpoint, int chosenWrite, Interference interference)
      throws IOException {
    this.node = new ApiClient(List.of(Endpoint.parse(endpoint)));
    this.chosenWrite = chosenWrite;
    this.interference = interference;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::relay);
    server.start();
  }

  String endpoint() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private void relay(HttpExchange exchange) throws IOException {
    try (exchange) {
      ApiCall call = callOf(exchange);
      if (call.method().equals("PUT") && !call.path().contains("dry_run=true")) {
        cut |= writes++ == chosenWrite && !interference.at(() -> node.call(call));
        if (cut) {
          return;
        }
      }
      var response = (ApiResult.Response) node.call(call);
      byte[] body = response.text().getBytes(UTF_8);
      exchange.getResponseHeaders().add("Connection", "close"); // Spares a delayed acknowledgment.
      exchange.sendResponseHeaders(response.status(), body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private static ApiCall callOf(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().toString();
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    ApiCall call = body.isEmpty() ? ApiCall.get(path) : ApiCall.rawMutation("PUT", path, body);
    for (String name : List.of("Authorization", "If-Match", "If-None-Match")) {
      Optional<String> value = Optional.ofNullable(exchange.getRequestHeaders().getFirst(name));
      call = value.isPresent() ? call.withHeader(name, value.get()) : call;
    }
    return call;
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
