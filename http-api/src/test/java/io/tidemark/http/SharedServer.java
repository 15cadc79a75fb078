package io.tidemark.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;

/**
 * The base of tests that need no server of their own. Micronaut starts once, and each test gets a
 * new node behind it.
 */
@Isolated
abstract class SharedServer {

  static final String GAPLESS = "{\"kind\":\"sequence\",\"mode\":\"gapless\"}";

  static final RunningServer server = start();

  private static RunningServer start() {
    try {
      RunningServer started = new RunningServer();
      // The node that replaces the last test's has a directory to delete, too.
      Runtime.getRuntime().addShutdownHook(new Thread(started.node::close));
      return started;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @AfterEach
  final void replaceNode() {
    server.node.reset();
  }

  /** Returns the body of a response that must be a success. */
  static JsonNode ok(RunningServer.Reply reply) {
    assertEquals(2, reply.status() / 100, reply::body);
    return reply.json();
  }

  static void createNamespace(String name, String rule) throws Exception {
    ok(server.put("/v1/namespaces/" + name, rule));
  }

  /** Returns the first root key, for proof of access to the node's disk. Access stays off. */
  static String createRootKey() throws Exception {
    Path file = Path.of(ok(server.get("/v1/access/proof")).path("file").asString());
    RunningServer.Reply reply =
        server.post(
            "/v1/access/root-key", "{\"proof\":\"%s\"}".formatted(Files.readString(file).strip()));
    assertEquals(201, reply.status(), reply::body);
    return reply.json().path("key").asString();
  }

  /**
   * Allows compensations to call a path of this server that does not exist, and returns its URL.
   */
  static String createDestination(String rootKey) throws Exception {
    String url = "http://127.0.0.1:%d/undo".formatted(server.server.port());
    ok(
        server.put(
            "/v1/destinations/shop", "{\"url\":\"%s\"}".formatted(url), "X-API-Key", rootKey));
    return url;
  }
}
