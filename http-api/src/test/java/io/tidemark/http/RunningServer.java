package io.tidemark.http;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.tidemark.http.capacity.ClientLimits;
import io.tidemark.http.console.ConsoleConfig;
import io.tidemark.http.edge.CorsPolicy;
import io.tidemark.http.edge.TrustedProxies;
import io.tidemark.http.resource.cluster.Release;
import io.tidemark.node.NodeServices;
import io.tidemark.node.support.certificate.TlsFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Locale;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A server on a free local port, backed by an {@link ObservedNode}. */
final class RunningServer implements AutoCloseable {

  static final long DRAIN_MILLIS_MAX = 5_000;
  private static final ClientLimits LIMITS = new ClientLimits(56, 56, 2_000, 128 << 20);

  /** One tenant's share of the limit. */
  static final int WAITING_CALLS_MAX = 50;

  static final int REQUEST_MILLIS_MAX = 20_000;

  private static final JsonMapper JSON = new JsonMapper();

  final ObservedNode node = new ObservedNode();
  final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  final HttpServer server;
  final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  RunningServer() throws IOException {
    this(null);
  }

  RunningServer(@Nullable TlsFiles tls) throws IOException {
    this(tls, CorsPolicy.NONE);
  }

  RunningServer(@Nullable TlsFiles tls, CorsPolicy crossOrigin) throws IOException {
    this(tls, crossOrigin, new ConsoleConfig(true));
  }

  RunningServer(@Nullable TlsFiles tls, CorsPolicy crossOrigin, ConsoleConfig console)
      throws IOException {
    this(tls, crossOrigin, console, LIMITS);
  }

  RunningServer(
      @Nullable TlsFiles tls, CorsPolicy crossOrigin, ConsoleConfig console, ClientLimits limits)
      throws IOException {
    this(tls, crossOrigin, console, limits, TrustedProxies.NONE);
  }

  private RunningServer(
      @Nullable TlsFiles tls,
      CorsPolicy crossOrigin,
      ConsoleConfig console,
      ClientLimits limits,
      TrustedProxies proxies)
      throws IOException {
    try {
      server =
          HttpServer.start(
              content(node, registry, limits, proxies), "127.0.0.1", 0, tls, crossOrigin, console);
    } catch (IOException | RuntimeException e) {
      client.close();
      node.close();
      throw e;
    }
  }

  static RunningServer behind(TrustedProxies proxies) throws IOException {
    return new RunningServer(null, CorsPolicy.NONE, new ConsoleConfig(true), LIMITS, proxies);
  }

  static HttpServer.Dependencies content(NodeServices node, PrometheusMeterRegistry registry) {
    return content(node, registry, LIMITS, TrustedProxies.NONE);
  }

  private static HttpServer.Dependencies content(
      NodeServices node,
      PrometheusMeterRegistry registry,
      ClientLimits limits,
      TrustedProxies proxies) {
    return new HttpServer.Dependencies(
        node,
        registry,
        new Release("1.2.3", "abc1234"),
        new FakeDiagnostics(),
        RandomGenerator.of("L64X128MixRandom"),
        InstantSource.system(),
        System::nanoTime,
        limits,
        proxies);
  }

  @Override
  public void close() {
    client.close();
    server.stop(DRAIN_MILLIS_MAX);
    node.close();
  }

  /** A response. */
  record Reply(HttpResponse<String> response) {

    int status() {
      return response.statusCode();
    }

    String body() {
      return response.body();
    }

    JsonNode json() {
      return JSON.readTree(body());
    }

    String header(String name) {
      return String.join(", ", response.headers().allValues(name));
    }

    String code() {
      return json().path("code").asString();
    }
  }

  Reply get(String path, String... headers) throws Exception {
    return send("GET", path, BodyPublishers.noBody(), headers);
  }

  Reply post(String path, String body, String... headers) throws Exception {
    return sendText("POST", path, body, headers);
  }

  Reply put(String path, String body, String... headers) throws Exception {
    return sendText("PUT", path, body, headers);
  }

  Reply patch(String path, String body, String... headers) throws Exception {
    return sendText("PATCH", path, body, headers);
  }

  Reply delete(String path, String... headers) throws Exception {
    return send("DELETE", path, BodyPublishers.noBody(), headers);
  }

  /**
   * @param headers name, value, name, value, ...
   */
  Reply send(String method, String path, BodyPublisher body, String... headers) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
            .timeout(Duration.ofMillis(REQUEST_MILLIS_MAX))
            .method(method, body);
    if (headers.length > 0) {
      request.headers(headers);
    }
    Reply reply = new Reply(client.send(request.build(), BodyHandlers.ofString()));
    Contract.checkResponse(method, path, reply);
    return reply;
  }

  private Reply sendText(String method, String path, String body, String... headers)
      throws Exception {
    Reply reply = send(method, path, BodyPublishers.ofString(body), headers);
    Contract.checkRequest(method, path, body, reply);
    return reply;
  }

  /** Sends a raw request and reads one response. */
  String raw(String request) throws IOException {
    return exchange(request.getBytes(StandardCharsets.ISO_8859_1), true);
  }

  /** Sends raw bytes and reads until the server closes the connection. */
  String rawUntilClosed(byte[] request) throws IOException {
    return exchange(request, false);
  }

  private String exchange(byte[] request, boolean oneResponse) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
      socket.setSoTimeout(REQUEST_MILLIS_MAX);
      socket.getOutputStream().write(request);
      socket.getOutputStream().flush();
      ByteArrayOutputStream response = new ByteArrayOutputStream();
      byte[] chunk = new byte[8192];
      while (!(oneResponse && isWhole(response.toString(StandardCharsets.UTF_8)))) {
        int length = socket.getInputStream().read(chunk);
        if (length < 0) {
          break;
        }
        response.write(chunk, 0, length);
      }
      return response.toString(StandardCharsets.UTF_8);
    }
  }

  private static boolean isWhole(String response) {
    int end = response.indexOf("\r\n\r\n");
    if (end < 0) {
      return false;
    }
    for (String line : response.substring(0, end).split("\r\n", -1)) {
      if (line.toLowerCase(Locale.ROOT).startsWith("content-length:")) {
        int length = Integer.parseInt(line.substring(line.indexOf(':') + 1).strip());
        return response.substring(end + 4).getBytes(StandardCharsets.UTF_8).length >= length;
      }
    }
    return false;
  }
}
