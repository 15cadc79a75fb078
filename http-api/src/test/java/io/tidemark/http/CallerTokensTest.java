package io.tidemark.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.value.NodeName;
import io.tidemark.http.console.ConsoleConfig;
import io.tidemark.http.edge.CorsPolicy;
import io.tidemark.node.Node;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.service.AccessControl;
import io.tidemark.node.service.ServingNode;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code GET /v1/caller} with tokens that a real node verifies. */
@Tag("slow")
@Timeout(120)
final class CallerTokensTest {

  private static final JsonMapper JSON = new JsonMapper();
  private static final Queue<Fault> FAULTS = new ConcurrentLinkedQueue<>();

  @TempDir private static Path directory;
  private static Node node;
  private static HttpServer server;
  private static HttpClient client;
  private static String root;

  @BeforeAll
  @Timeout(120)
  static void start() throws Exception {
    NodeName name = new NodeName("n1");
    HostPort raft;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      raft = new HostPort("127.0.0.1", free.getLocalPort());
    }
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    NodeConfig config =
        new NodeConfig(
            name,
            directory.resolve("n1"),
            new HostPort("127.0.0.1", 1),
            raft,
            new TreeMap<>(Map.of(name, raft)),
            null,
            NodeLimits.DEFAULT);
    node = new Node(config, registry, FAULTS::add, InstantSource.system(), System::nanoTime);
    node.run();
    server =
        HttpServer.start(
            RunningServer.content(node, registry),
            "127.0.0.1",
            0,
            null,
            CorsPolicy.NONE,
            new ConsoleConfig(false));
    client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> node.health().ready());
    if (!(node.serving() instanceof Result.Success<ServingNode>(ServingNode serving))
        || !(serving
                .access()
                .resetRootKey(
                    RequestContext.ofNode(), Files.readString(serving.access().proofFile()).strip())
            instanceof Result.Success<AccessControl.Issued>(var issued))) {
      throw new AssertionError("no root key");
    }
    root = issued.key().reveal();
    call("PUT", "/v1/access", root, "{'mode':'enforce'}");
  }

  @AfterAll
  static void stop() {
    client.close();
    server.stop(RunningServer.DRAIN_MILLIS_MAX);
    node.drain();
    assertEquals(List.of(), List.copyOf(FAULTS));
  }

  private static HttpResponse<String> send(
      String method, String path, String credential, String body) throws Exception {
    return client.send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
            .header("Authorization", "Bearer " + credential)
            .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private static JsonNode call(String method, String path, String credential, String body)
      throws Exception {
    HttpResponse<String> response = send(method, path, credential, body);
    assertEquals(2, response.statusCode() / 100, response.body());
    return JSON.readTree(response.body());
  }

  private static void assertMayIssueOrders(String principal, String token) throws Exception {
    assertEquals(
        """
        {"principal":"%s","tenant":"default","access":"enforce","root":false,\
        "permissions":[{"permission":"issue","namespaces":["orders*"]}]}\
        """
            .formatted(principal),
        call("GET", "/v1/caller", token, "").toString());
  }

  private static void assertInvalid(String token) throws Exception {
    HttpResponse<String> response = send("GET", "/v1/caller", token, "");
    assertEquals(401, response.statusCode(), response.body());
    assertEquals("credentials_invalid", JSON.readTree(response.body()).path("code").asText());
  }

  @Test
  void ourTokenIdentifiesItsKeyUntilThatIsRevoked() throws Exception {
    JsonNode key =
        call("POST", "/v1/keys", root, "{'grants':[{'role':'issuer','namespaces':['orders*']}]}");
    String id = key.required("id").asText();
    String token =
        call("POST", "/v1/tokens", key.required("key").asText(), "{}").required("token").asText();
    assertMayIssueOrders("key:" + id, token);

    call("DELETE", "/v1/keys/" + id, root, "");
    assertInvalid(token);
  }

  @Test
  void anExternalTokenIdentifiesItsSubjectWhileItsIssuerIsTrusted() throws Exception {
    ECKey key = new ECKeyGenerator(Curve.P_256).keyID("k1").generate();
    call(
        "PUT",
        "/v1/token-issuers/corp",
        root,
        """
        {'issuer':'https://id.example.com','audience':'tidemark','algorithms':['ES256'],'subjects':['shop'],
         'grants':[{'role':'issuer','namespaces':['orders*']}],'jwks':%s}
        """
            .formatted(new JWKSet(key.toPublicJWK())));
    SignedJWT token =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("k1").build(),
            new JWTClaimsSet.Builder()
                .issuer("https://id.example.com")
                .audience("tidemark")
                .subject("shop")
                .expirationTime(Date.from(Instant.now().plusSeconds(600)))
                .build());
    token.sign(new ECDSASigner(key));
    assertMayIssueOrders("token:corp:shop", token.serialize());

    call("DELETE", "/v1/token-issuers/corp", root, "");
    assertInvalid(token.serialize());
  }
}
