package io.tidemark.tools.ship;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;

/** Serves the shipper's metrics and liveness. It never waits for the cluster or the target. */
final class MetricsServer implements AutoCloseable {

  private final HttpServer server;

  MetricsServer(InetSocketAddress address, ShippingProgress progress) throws IOException {
    server = HttpServer.create(address, 0);
    server.createContext("/metrics", exchange -> respond(exchange, true, progress.metrics()));
    server.createContext(
        "/health/liveness",
        exchange -> {
          boolean live = !progress.isHung();
          respond(exchange, live, live ? "live\n" : "hung\n");
        });
    server.setExecutor(Thread::startVirtualThread); // A stalled client must not block the probe.
    server.start();
  }

  int port() {
    return server.getAddress().getPort();
  }

  private static void respond(HttpExchange exchange, boolean ok, String text) throws IOException {
    try (exchange) {
      byte[] body = text.getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
      exchange.sendResponseHeaders(
          ok ? HttpURLConnection.HTTP_OK : HttpURLConnection.HTTP_UNAVAILABLE, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
