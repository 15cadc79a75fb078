package io.tidemark.jepsen.os;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import io.tidemark.jepsen.client.NodeClient;
import io.tidemark.jepsen.os.StoreProxy.Failure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class StoreProxyTest {

  private static final String HOST = "127.0.0.1";

  private final List<String> stored = new CopyOnWriteArrayList<>();
  private HttpServer store;
  private StoreProxy proxy;

  @BeforeEach
  void start() throws IOException {
    store = HttpServer.create(new InetSocketAddress(HOST, 0), 0);
    store.createContext(
        "/",
        exchange -> {
          stored.add(new String(exchange.getRequestBody().readAllBytes(), ISO_8859_1));
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    store.start();
    proxy = new StoreProxy(HOST, store.getAddress(), _ -> {});
  }

  @AfterEach
  void stop() {
    proxy.close();
    store.stop(0);
  }

  @Test
  void aPutWhoseResponseIsLostTakesEffect() throws Exception {
    proxy.fail(HOST, Failure.LOST_RESPONSES);
    assertThrows(IOException.class, () -> put("a"));
    assertEquals(200, put("b"));
    assertEquals(List.of("a", "b"), stored);
  }

  @Test
  void aPutThatGetsAConflictHasNoEffect() throws Exception {
    proxy.fail(HOST, Failure.CONFLICTS);
    assertEquals(409, put("a"));
    assertEquals(200, put("b"));
    assertEquals(List.of("b"), stored);
  }

  @Test
  void aFailureAffectsOnlyItsHost() throws Exception {
    proxy.fail("127.0.0.2", Failure.DOWN);
    assertEquals(200, put("a"));
    proxy.fail(HOST, Failure.DOWN);
    assertThrows(IOException.class, () -> put("b"));
    assertEquals(List.of("a"), stored);
    assertEquals(1, proxy.hits());
  }

  private int put(String body) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(proxy.url()))
            .PUT(HttpRequest.BodyPublishers.ofString(body))
            .build();
    try (HttpClient client = NodeClient.connections()) {
      return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }
  }
}
