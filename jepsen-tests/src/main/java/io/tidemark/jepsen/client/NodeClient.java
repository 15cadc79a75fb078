package io.tidemark.jepsen.client;

import io.tidemark.jepsen.history.Operation;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * Sends requests to one node and never retries. A failure is definite only if nothing can have been
 * sent or the node reports a rejection. After any other error the outcome is unknown.
 */
public final class NodeClient {
  private static final Duration CONNECT_MAX = Duration.ofSeconds(1);
  private static final Duration CALL_MAX = Duration.ofSeconds(6);
  private static final Duration DOWNLOAD_MAX = Duration.ofSeconds(20);
  private static final JsonMapper JSON = new JsonMapper();

  private final HttpClient http;
  private final ApiKey key;
  private final String base;

  /**
   * Creates a client for the node at an address.
   *
   * @param http shared by all clients of a run
   * @param key the API key to present
   * @param address host and port
   */
  public NodeClient(HttpClient http, ApiKey key, String address) {
    this(http, "http://" + address, key);
  }

  private NodeClient(HttpClient http, String base, ApiKey key) {
    this.http = http;
    this.key = key;
    this.base = base;
  }

  /** Returns a client for the same node with another key. */
  public NodeClient withKey(String other) {
    ApiKey credential = new ApiKey();
    credential.set(other);
    return new NodeClient(http, base, credential);
  }

  /** Creates the HTTP client that a run's clients share. */
  public static HttpClient connections() {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .connectTimeout(CONNECT_MAX)
        .build();
  }

  /** {@code GET}. */
  public CallResult get(String path) {
    return send(request(path, CALL_MAX).GET().build());
  }

  /** Sends a {@code POST} with a JSON body. */
  public CallResult post(String path, String body) {
    return send(request(path, CALL_MAX).POST(HttpRequest.BodyPublishers.ofString(body)).build());
  }

  /** Sends a {@code POST} with an idempotency key. */
  public CallResult postIdempotent(String path, String body, String idempotencyKey) {
    return send(
        request(path, CALL_MAX)
            .header("Idempotency-Key", idempotencyKey)
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build());
  }

  /** {@code DELETE}. */
  public CallResult delete(String path) {
    return send(request(path, CALL_MAX).DELETE().build());
  }

  /**
   * Sends a {@code PUT} with a JSON body.
   *
   * @param ifMatch the generation that must hold; null for any
   */
  public CallResult put(String path, String body, @Nullable Long ifMatch) {
    HttpRequest.Builder request =
        request(path, CALL_MAX).PUT(HttpRequest.BodyPublishers.ofString(body));
    if (ifMatch != null) {
      request.header("If-Match", "\"%d\"".formatted(ifMatch));
    }
    return send(request.build());
  }

  /**
   * Sends a request without a body on a connection of its own, and closes that if no response
   * begins in time. Ignores the outcome.
   */
  public void sendImpatiently(String method, String path, Duration patience) {
    URI node = URI.create(base);
    String credential = key.text().isEmpty() ? "" : "X-API-Key: " + key.text() + "\r\n";
    String head =
        "%s %s HTTP/1.1\r\nHost: %s\r\n%sContent-Length: 0\r\nConnection: close\r\n\r\n"
            .formatted(method, path, node.getAuthority(), credential);
    try (Socket socket = new Socket()) {
      int millis = (int) patience.toMillis();
      socket.connect(new InetSocketAddress(node.getHost(), node.getPort()), millis);
      socket.setSoTimeout(millis);
      socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
      socket.getInputStream().transferTo(OutputStream.nullOutputStream());
    } catch (IOException _) {
      // The caller has given up.
    }
  }

  /** Returns whether the node reports that it is ready. */
  public boolean isReady() {
    return get("/health/readiness").status() == 200;
  }

  /** Saves the body of a {@code GET} to a file. Returns the error if that fails. */
  public Optional<String> download(String path, Path file) {
    try {
      HttpResponse<InputStream> response =
          http.send(
              request(path, DOWNLOAD_MAX).GET().build(), HttpResponse.BodyHandlers.ofInputStream());
      try (InputStream body = response.body()) {
        Files.copy(body, file, StandardCopyOption.REPLACE_EXISTING);
      }
      return response.statusCode() == 200
          ? Optional.empty()
          : Optional.of("%d %s".formatted(response.statusCode(), Files.readString(file)));
    } catch (IOException e) {
      return Optional.of(e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of("interrupted");
    }
  }

  private HttpRequest.Builder request(String path, Duration timeout) {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(base + path)).timeout(timeout);
    return key.text().isEmpty() ? request : request.header("X-API-Key", key.text());
  }

  private CallResult send(HttpRequest request) {
    try {
      HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
      return received(response.statusCode(), json(response.body()));
    } catch (ConnectException | HttpConnectTimeoutException e) {
      return new CallResult(
          Operation.Type.FAIL, 0, MissingNode.getInstance(), "not connected: " + e);
    } catch (IOException e) {
      return new CallResult(Operation.Type.INFO, 0, MissingNode.getInstance(), e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new CallResult(Operation.Type.INFO, 0, MissingNode.getInstance(), "interrupted");
    }
  }

  private static CallResult received(int status, JsonNode body) {
    if (status / 100 == 2) {
      return new CallResult(Operation.Type.OK, status, body, null);
    }
    String error = "%d %s".formatted(status, body.path("code").asString(body.toString()));
    Operation.Type conclusion =
        body.path("outcome").asString().equals("refused")
            ? Operation.Type.FAIL
            : Operation.Type.INFO;
    return new CallResult(conclusion, status, body, error);
  }

  private static JsonNode json(String body) {
    try {
      return body.isBlank() ? MissingNode.getInstance() : JSON.readTree(body);
    } catch (JacksonException e) {
      return JSON.getNodeFactory().stringNode(body);
    }
  }
}
