package io.tidemark.tools.kubernetes;

import io.tidemark.http.json.ApiJson;
import io.tidemark.tools.client.Trust;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The Kubernetes API, as seen by a pod's service account in its own namespace. */
final class ApiServer {
  private static final Path ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
  private static final Duration REQUEST_TIME_MAX = Duration.ofSeconds(15);
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;
  private static final int CONFLICT = 409;

  private final HttpClient http;
  private final URI server;
  private final Path account;
  private final String namespace;

  /** Uses the files {@code token} and {@code namespace} in the directory {@code account}. */
  ApiServer(HttpClient http, URI server, Path account) throws IOException {
    this.http = http;
    this.server = server;
    this.account = account;
    this.namespace = Files.readString(account.resolve("namespace")).strip();
  }

  static ApiServer ofPod(Map<String, String> environment) throws IOException {
    String host = environment.get("KUBERNETES_SERVICE_HOST");
    if (host == null || Files.notExists(ACCOUNT)) {
      throw new IOException(
          "this command needs a pod with a service account; install the Helm chart, which runs it");
    }
    String port = environment.getOrDefault("KUBERNETES_SERVICE_PORT", "443");
    return new ApiServer(
        HttpClient.newBuilder()
            .sslContext(Trust.in(ACCOUNT.resolve("ca.crt")))
            .version(HttpClient.Version.HTTP_1_1)
            .build(),
        URI.create("https://%s:%s".formatted(host.contains(":") ? "[" + host + "]" : host, port)),
        ACCOUNT);
  }

  /** Returns an object of a resource such as {@code secrets}, if it exists. */
  Optional<ObjectNode> get(String resource, String name) throws IOException, InterruptedException {
    HttpResponse<String> response = send("GET", path(resource) + "/" + name, null, NOT_FOUND);
    return response.statusCode() == NOT_FOUND
        ? Optional.empty()
        : Optional.of(ApiJson.MAPPER.readValue(response.body(), ObjectNode.class));
  }

  /** Creates an object. Returns false, and changes nothing, if one of its name exists. */
  boolean create(String resource, JsonNode object) throws IOException, InterruptedException {
    return send("POST", path(resource), object, CONFLICT).statusCode() != CONFLICT;
  }

  /**
   * Replaces an object. Returns false, and changes nothing, if it has changed since it was read.
   */
  boolean replace(String resource, JsonNode object) throws IOException, InterruptedException {
    String name = object.at("/metadata/name").asString();
    return send("PUT", path(resource) + "/" + name, object, CONFLICT).statusCode() != CONFLICT;
  }

  /** Starts to delete an object, if it exists. */
  void delete(String resource, String name) throws IOException, InterruptedException {
    send("DELETE", path(resource) + "/" + name, null, NOT_FOUND);
  }

  private String path(String resource) {
    return resource.equals("nodes")
        ? "/api/v1/nodes"
        : "/api/v1/namespaces/%s/%s".formatted(namespace, resource);
  }

  private HttpResponse<String> send(
      String method, String path, @Nullable JsonNode body, int tolerated)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(server.resolve(path))
            .timeout(REQUEST_TIME_MAX)
            // The kubelet replaces the token before it expires.
            .header("Authorization", "Bearer " + Files.readString(account.resolve("token")).strip())
            .header("Accept", "application/json")
            .header("Content-Type", "application/json")
            .method(
                method,
                body == null
                    ? HttpRequest.BodyPublishers.noBody()
                    : HttpRequest.BodyPublishers.ofString(body.toString()))
            .build();
    HttpResponse<String> response;
    try {
      response = http.send(request, HttpResponse.BodyHandlers.ofString());
    } catch (IOException e) {
      throw new IOException(
          "the Kubernetes API at %s does not respond: %s".formatted(server, e), e);
    }
    if (response.statusCode() / 100 != 2 && response.statusCode() != tolerated) {
      String message =
          "Kubernetes refused %s %s with status %d: %s"
              .formatted(method, path, response.statusCode(), response.body().strip());
      throw new IOException(
          response.statusCode() == FORBIDDEN
              ? message + "; use the chart of this image's version"
              : message);
    }
    return response;
  }
}
