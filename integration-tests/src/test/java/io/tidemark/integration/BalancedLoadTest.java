package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The clients check the order of a {@code monotonic} sequence across nodes. */
final class BalancedLoadTest {
  private final List<HttpServer> servers = new ArrayList<>();

  @AfterEach
  void stopServers() {
    servers.forEach(server -> server.stop(0));
  }

  @Test
  void nodesThatShareACounterAreInOrder() throws IOException {
    AtomicLong counter = new AtomicLong();
    try (BalancedLoad load =
        new BalancedLoad(List.of(node(counter), node(counter)), IdKind.MONOTONIC)) {
      Awaitility.await().atMost(RealCluster.PATIENCE).until(() -> load.served() >= 100);
      load.stop();

      assertEquals(List.of(), load.wrong());
    }
  }

  @Test
  void aNodeThatIsBehindAnotherIsNoticedAlthoughEachClientsValuesRise() throws IOException {
    List<RealNode> nodes = List.of(node(new AtomicLong()), node(new AtomicLong(1_000_000)));
    try (BalancedLoad load = new BalancedLoad(nodes, IdKind.MONOTONIC)) {
      Awaitility.await().atMost(RealCluster.PATIENCE).until(() -> !load.wrong().isEmpty());

      assertTrue(load.wrong().getFirst().contains(" came after 100"), load.wrong()::toString);
    }
  }

  private RealNode node(AtomicLong counter) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    servers.add(server);
    server.createContext(
        "/generate",
        exchange -> {
          exchange.getRequestBody().readAllBytes();
          String body = "{\"id\":\"%d\"}".formatted(counter.incrementAndGet());
          exchange.sendResponseHeaders(200, body.length());
          exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    server.start();
    return new RealNode("fake", server.getAddress().getPort(), 1, Path.of("target"));
  }
}
