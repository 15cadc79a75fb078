package io.tidemark.tools.kubernetes;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.tidemark.http.json.ApiJson;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** An API server on loopback that stores objects and checks tokens and resource versions. */
final class FakeApiServer implements AutoCloseable {
  static final String TOKEN = "first";
  private static final String NAMESPACE = "/api/v1/namespaces/ids/";

  final Map<String, ObjectNode> objects = new ConcurrentHashMap<>();
  private final HttpServer server;
  private final HttpClient http = HttpClient.newHttpClient();
  private final Path account;
  private int version;
  private int writesUntilFailure = -1;
  private boolean failureIsApplied;

  /** Paths that the account may neither read nor change. */
  FakeApiServer(Path account) throws IOException {
    this.account = account;
    Files.writeString(account.resolve("namespace"), "ids");
    Files.writeString(account.resolve("token"), TOKEN);
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext("/", this::handle);
    server.start();
  }

  Release release() throws IOException {
    return new Release(
        new ApiServer(
            http, URI.create("http://127.0.0.1:" + server.getAddress().getPort()), account),
        "tm");
  }

  /** Stores an object under a path such as {@code secrets/NAME}. */
  synchronized ObjectNode put(String path, ObjectNode object) {
    String next = String.valueOf(++version);
    ObjectNode metadata = object.withObjectProperty("metadata").put("resourceVersion", next);
    metadata.putIfAbsent("uid", metadata.stringNode(next));
    objects.put(path, object);
    return object;
  }

  /**
   * Lets some writes pass, and responds to the next with 500.
   *
   * @param writes how many pass
   * @param applied whether the failed write takes effect, as if only its response were lost
   */
  synchronized void failAfter(int writes, boolean applied) {
    writesUntilFailure = writes;
    failureIsApplied = applied;
  }

  private synchronized void handle(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath().replace(NAMESPACE, "").replace("/api/v1/", "");
    boolean known =
        ("Bearer " + TOKEN).equals(exchange.getRequestHeaders().getFirst("Authorization"));
    boolean fails = !exchange.getRequestMethod().equals("GET") && writesUntilFailure-- == 0;
    int status = known ? 403 : 401;
    if (known && (!fails || failureIsApplied)) {
      status =
          apply(
              exchange.getRequestMethod(),
              path,
              ApiJson.MAPPER.readTree(exchange.getRequestBody()));
    }
    if (fails) {
      status = 500;
    }
    byte[] body =
        (status == 200 ? String.valueOf(objects.get(path)) : "{}").getBytes(StandardCharsets.UTF_8);
    // On a reused connection, Nagle's algorithm would delay each body by 40 ms.
    exchange.getResponseHeaders().set("Connection", "close");
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  private int apply(String method, String path, JsonNode body) {
    String target =
        method.equals("POST") ? path + "/" + body.at("/metadata/name").asString() : path;
    ObjectNode old = objects.get(target);
    if (method.equals("POST")) {
      if (old != null) {
        return 409;
      }
      put(target, (ObjectNode) body);
      return 201;
    }
    if (old == null) {
      return 404;
    }
    if (method.equals("PUT")) {
      if (!old.at("/metadata/resourceVersion").equals(body.at("/metadata/resourceVersion"))) {
        return 409;
      }
      put(target, (ObjectNode) body);
    } else if (method.equals("DELETE")) {
      objects.remove(target);
    }
    return 200;
  }

  @Override
  public void close() {
    server.stop(0);
    http.shutdownNow();
  }
}
