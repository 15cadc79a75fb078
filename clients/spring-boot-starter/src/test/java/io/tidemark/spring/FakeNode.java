package io.tidemark.spring;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Issues numbers starting at {@link #FIRST}. */
final class FakeNode implements AutoCloseable {
  static final long FIRST = 5_001;

  private static final Pattern COUNT = Pattern.compile("\"count\":(\\d+)");

  private final AtomicLong next = new AtomicLong(FIRST);
  private final HttpServer server;

  FakeNode(HttpServer server) throws IOException {
    this.server = server;
    server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/v1/generate",
        exchange -> {
          try (exchange) {
            Matcher count =
                COUNT.matcher(
                    new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            int ids = count.find() ? Integer.parseInt(count.group(1)) : 1;
            long first = next.getAndAdd(ids);
            byte[] response =
                LongStream.range(first, first + ids)
                    .mapToObj("\"%d\""::formatted)
                    .collect(Collectors.joining(",", "{\"ids\":[", "]}"))
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, response.length);
            exchange.getResponseBody().write(response);
          }
        });
    server.start();
  }

  String url() {
    return "%s://127.0.0.1:%d"
        .formatted(server instanceof HttpsServer ? "https" : "http", server.getAddress().getPort());
  }

  boolean hasIssued(long id) {
    return id >= FIRST && id < next.get();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
