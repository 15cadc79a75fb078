package io.tidemark.integration;

import static io.tidemark.integration.DocumentHistory.ok;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.sun.net.httpserver.HttpServer;
import io.tidemark.access.SecretHash;
import io.tidemark.core.value.Sha256;
import io.tidemark.crypto.MasterKey;
import io.tidemark.snapshot.SnapshotFile;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Writes a distinct marker into every field that takes users' text, and learns the cluster's
 * secrets. In a request, {@code <NAME>} stands for the marker of the field that {@link TextFields}
 * calls so.
 */
final class Markers implements AutoCloseable {
  private static final Pattern PLACEHOLDER = Pattern.compile("<([^>]+)>");
  private static final String INVOICES = "/v1/namespaces/marked";
  private static final String BRANCHES = "/v1/namespaces/branches";
  private static final String REF = INVOICES + "/refs/<GenerateRequest.ref>";

  /** What the log output says about an administrative change and its author. */
  private static final Set<String> LOGGED =
      Set.of(
          "NamespaceRule.template",
          "destinations/{destination}",
          "DestinationRequest.url",
          "token-issuers/{issuer}",
          "TokenIssuerRequest.subjects",
          "subject of a token",
          "header.X-Request-Id");

  /** Names of what even a cluster without encryption doesn't store. */
  private final Set<String> neverStored = new TreeSet<>(Set.of("header.Idempotency-Key"));

  private final ByteSearch everything = new ByteSearch();
  private final ByteSearch secrets = new ByteSearch();
  private final Map<String, String> responses = new HashMap<>();
  private final ECKey signingKey;
  private final HttpServer server;
  private final RealCluster cluster;
  private final RealNode node;

  /** Creates the root key of a running cluster, which its nodes present from now on. */
  Markers(RealCluster cluster) throws IOException, JOSEException {
    this.cluster = cluster;
    node = cluster.node(0);
    String root = cluster.run("access", "report", "-o", "plain").strip();
    cluster.everyone().forEach(each -> each.show(root));
    learnApiKey("root key", root);
    signingKey = new ECKeyGenerator(Curve.P_256).keyID(fill("<PublicKey>")).generate();
    server = serve(new JWKSet(signingKey.toPublicJWK()).toString().getBytes(UTF_8));
  }

  /** Publishes the token issuer's keys, and fails every compensation. */
  private static HttpServer serve(byte[] keys) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            boolean get = exchange.getRequestMethod().equals("GET");
            exchange.sendResponseHeaders(get ? 200 : 500, keys.length);
            exchange.getResponseBody().write(keys);
          }
        });
    server.start();
    return server;
  }

  /** Writes the fields that feature level 5 has. */
  void writeLevel5() throws IOException, JOSEException {
    writeCommonFields(/* withClaims= */ false);
    learnClusterSecret("/v1/cluster/snapshot");
  }

  /** Writes all fields, and fails if the API has a text field that got no marker. */
  void writeAll() throws IOException, JOSEException {
    writeCommonFields(/* withClaims= */ true);
    learnClusterSecret("/v1/cluster/snapshot?plaintext=true");
    writeSeriesAndImports();
    writeUnprintedSeries();
    writeReasons();
    writeKeyUpdate();
    Set<String> forgotten = TextFields.of(ok(node.get("/openapi.json")));
    forgotten.removeAll(everything.names());
    assertEquals(Set.of(), forgotten, "write a marker into these, or exempt them in TextFields");
  }

  private void writeCommonFields(boolean withClaims) throws JOSEException {
    writeDocuments();
    writeTransactions();
    writeLeases();
    writeAccess(withClaims);
  }

  private void writeDocuments() {
    put(
        INVOICES,
        """
        {"kind":"sequence","mode":"gapless","template":"<NamespaceRule.template>-{seq:4}",
         "description":"<NamespaceRule.description>",
         "labels":{"<label name>":"<NamespaceRule.labels>"}}\
        """);
    put("/v1/namespaces/typed", "{\"kind\":\"typeid\",\"prefix\":\"<NamespaceRule.prefix>\"}");
    post("/generate", "{\"namespace\":\"marked\",\"ref\":\"<GenerateRequest.ref>\"}");
    everything.addHash("hash of a ref", fill("<GenerateRequest.ref>"));
    remember(REF);

    String key = fill("<header.Idempotency-Key>");
    ok(node.call("POST", "/generate", Map.of("Idempotency-Key", key), "{}"));
    everything.addHash("hash of an idempotency key", "", "generate", key);
  }

  private void writeTransactions() {
    String destination = "/v1/destinations/<destinations/{destination}>";
    String url = origin() + "/<DestinationRequest.url>";
    String secret = "whsec_" + Base64.getEncoder().encodeToString(Sha256.of("webhook secret"));
    put(destination, "{\"url\":\"%s\",\"secret\":\"%s\"}".formatted(url, secret));
    learnWebhookSecret("DestinationRequest.secret", secret);
    learnWebhookSecret(
        "rotated webhook secret", post(destination + "/rotate", null).path("secret").asString());

    String voided = "/v1/transactions/<transactions/{id}>";
    put(
        voided,
        """
        {"reserve":[{"namespace":"marked","number_at":"reserve"}],"ref":"<TransactionRequest.ref>",
         "compensations":[{"url":"%s/<CompensationRequest.url>",
                           "body":"<CompensationRequest.body>"}]}\
        """
            .formatted(url));
    post(
        voided + "/compensations",
        """
        {"url":"%s/<AddCompensationRequest.url>","body":{"a":"<AddCompensationRequest.body>"}}\
        """
            .formatted(url));
    post(voided + "/void", "{\"reason\":\"<VoidRequest.reason>\"}");

    String request = "{\"reserve\":[{\"namespace\":\"marked\"}],\"ttl\":\"1h\"}";
    String cancelled = "/v1/transactions/<cancelled transaction>";
    put(cancelled, request);
    post(cancelled + "/commit", "{}");
    post(cancelled + "/cancel", "{\"reason\":\"<reason of a cancelled transaction>\"}");
    remember(cancelled);
    put("/v1/transactions/<open transaction>", request);
  }

  private void writeLeases() {
    put("/v1/leases/<leases/{name}>", "{\"holder\":\"<LeaseRequest.holder>\",\"ttl\":\"10m\"}");
    put(
        "/v1/worker-pools/<worker-pools/{name}>/leases/<leases/{holder}>",
        "{\"bits\":10,\"ttl\":\"10m\"}");
  }

  private void writeKeyUpdate() {
    String id = post("/v1/keys", "{\"grants\":[{\"role\":\"reader\"}]}").path("id").asString();
    send("PATCH", "/v1/keys/" + id, "{\"description\":\"<KeyUpdateRequest.description>\"}");
  }

  private void writeAccess(boolean withClaims) throws JOSEException {
    JsonNode key =
        post(
            "/v1/keys",
            """
            {"description":"<KeyRequest.description>",
             "grants":[{"role":"issuer","namespaces":["<Grant.namespaces>*"]}]}\
            """);
    learnApiKey("API key", key.path("key").asString());
    String claim = "\"<name of a claim>\":\"<TokenIssuerRequest.claims>\"";
    put(
        "/v1/token-issuers/<token-issuers/{issuer}>",
        """
        {"issuer":"<TokenIssuerRequest.issuer>","audience":"<TokenIssuerRequest.audience>",
         "algorithms":["ES256"],"subjects":["<TokenIssuerRequest.subjects>*"],
         %s"grants":[{"role":"admin"}],"jwks_uri":"%s/<TokenIssuerRequest.jwks_uri>"}\
        """
            .formatted(withClaims ? "\"claims\":{" + claim + "}," : "", origin()));
    String claims =
        """
        {"iss":"<TokenIssuerRequest.issuer>","aud":"<TokenIssuerRequest.audience>",
         %s"sub":"<TokenIssuerRequest.subjects><subject of a token>","exp":%d}\
        """
            .formatted(
                withClaims ? claim + "," : "", Instant.now().plusSeconds(600).getEpochSecond());
    JWSObject token =
        new JWSObject(
            new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(signingKey.getKeyID()).build(),
            new Payload(fill(claims)));
    token.sign(new ECDSASigner(signingKey));
    Map<String, String> person = RealNode.showing(token.serialize());
    ok(node.call("PUT", "/v1/namespaces/personal", person, "{\"kind\":\"ulid\"}"));
  }

  private void writeReasons() {
    post(REF + "/cancel", "{\"reason\":\"<Reason.reason>\"}");
    remember(REF);
    ok(
        node.call(
            "POST",
            INVOICES + "/raise",
            Map.of("Idempotency-Key", fill("<raise key>")),
            fill("{\"to\":\"100\",\"reason\":\"<RaiseRequest.reason>\"}")));
    neverStored.add("raise key");
  }

  private void writeSeriesAndImports() {
    put(BRANCHES, "{\"kind\":\"sequence\",\"mode\":\"gapless\",\"template\":\"{series}/{seq:4}\"}");
    post(
        "/generate",
        "{\"namespace\":\"branches\",\"ref\":\"a\",\"series\":\"<GenerateRequest.series>\"}");
    everything.addHash("hash of a series", fill("<GenerateRequest.series>"));
    JsonNode typed = post("/generate", "{\"namespace\":\"typed\",\"ref\":\"a\"}");
    everything.addHash("hash of a document's ID", typed.required("id").asString());
    remember(BRANCHES + "/refs/a");
    post(BRANCHES + "/raise", "{\"to\":\"100\",\"series\":\"<RaiseRequest.series>\"}");
    post(
        "/v1/transactions",
        """
        {"reserve":[{"namespace":"branches","series":"<Reservation.series>"}]}\
        """);
    post(
        BRANCHES + "/continue",
        "{\"after\":\"<ContinueRequest.after>/0347\",\"reason\":\"<ContinueRequest.reason>\"}");
    post(
        BRANCHES + "/documents/import",
        """
        {"documents":[
          {"id":"<ImportRow.id>/0001","ref":"<ImportRow.ref>"},
          {"id":"<ImportRow.id>/0002",
           "transaction":"<ImportRow.transaction>"},
          {"id":"<ImportRow.id>/0004","ref":"b","state":"cancelled","reason":"<ImportRow.reason>",
           "corrects":"<ImportRow.corrects>/0001"}]}\
        """);
    post(
        BRANCHES + "/gaps/explain",
        "{\"first\":\"<ImportRow.id>/0003\",\"reason\":\"<ExplainRequest.reason>\"}");
    post(
        BRANCHES + "/documents/cancel",
        "{\"id\":\"<ImportRow.id>/0001\",\"reason\":\"<CancelRequest.reason>\"}");
    remember(BRANCHES + "/refs/<ImportRow.ref>");
    put(
        "/v1/namespaces/restricted",
        """
        {"kind":"sequence","mode":"gapless","template":"{series}/{seq:4}",
         "allowed_series":["<NamespaceRule.allowed_series>"]}\
        """);
  }

  private void writeUnprintedSeries() {
    put("/v1/namespaces/unprinted", "{\"kind\":\"sequence\",\"series_counter\":\"unprinted\"}");
    post(
        "/v1/namespaces/unprinted/series/seed",
        "{\"series\":[{\"name\":\"<SeriesSeed.name>\",\"last\":7}]}");
    everything.addHash("hash of an unprinted series", fill("<SeriesSeed.name>"));
  }

  private void learnClusterSecret(String path) throws IOException {
    Path backup = cluster.directory().resolve("clear.snapshot");
    URI uri = URI.create("http://127.0.0.1:" + node.httpPort() + path);
    URLConnection download = uri.toURL().openConnection();
    RealNode.showing(node.key()).forEach(download::setRequestProperty);
    try (InputStream in = download.getInputStream()) {
      Files.copy(in, backup);
    }
    String hex = Objects.requireNonNull(SnapshotFile.inspect(backup).cluster().secret()).hex();
    List.of(everything, secrets).forEach(search -> search.addHex("cluster secret", hex));
  }

  private void learnWebhookSecret(String name, String secret) {
    String base64 = secret.substring("whsec_".length());
    for (ByteSearch search : List.of(everything, secrets)) {
      search.addText(name, base64);
      search.add(name, Base64.getDecoder().decode(base64));
    }
  }

  private void learnApiKey(String name, String key) {
    String secret = key.split("_", -1)[2];
    List.of(everything, secrets).forEach(search -> search.addText(name, secret));
    neverStored.add(name);
    everything.addHex("hash of the " + name, SecretHash.of(secret).hex());
  }

  void learn(MasterKey key) {
    String name = "master key " + key.id();
    List.of(everything, secrets).forEach(search -> search.addHex(name, key.reveal()));
    neverStored.add(name);
  }

  /** Returns the search for keys and secrets only. */
  ByteSearch secrets() {
    return secrets;
  }

  /** Checks that a node still returns what was written. */
  void verify(RealNode reader) {
    responses.forEach(
        (path, response) -> assertEquals(response, essence(ok(reader.get(path))), path));
  }

  /** Shows that the search works: without encryption, it finds everything that is stored. */
  void assertAllFoundIn(List<RealNode> stopped) throws IOException {
    Set<String> missed = everything.names();
    missed.removeAll(everything.inNodes(stopped).keySet());
    assertEquals(neverStored, missed);
  }

  void assertNoneFoundIn(List<RealNode> stopped) throws IOException {
    Map<String, Set<String>> found = everything.inNodes(stopped);
    for (RealNode each : stopped) {
      String log = each.log().getFileName().toString();
      LOGGED.stream().filter(found::containsKey).forEach(name -> found.get(name).remove(log));
    }
    found.values().removeIf(Set::isEmpty);
    assertEquals(Map.of(), found);
  }

  private void remember(String path) {
    responses.put(fill(path), essence(ok(node.get(fill(path)))));
  }

  /** Leaves out the fields that a later version may add. */
  private static String essence(JsonNode response) {
    return List.of("id", "ids", "ref").stream().map(response::findValues).toList().toString();
  }

  private String origin() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private void put(String path, String body) {
    send("PUT", path, body);
  }

  private JsonNode post(String path, @Nullable String body) {
    return send("POST", path, body);
  }

  private JsonNode send(String method, String path, @Nullable String body) {
    Map<String, String> headers = new HashMap<>(RealNode.showing(node.key()));
    headers.put("X-Request-Id", fill("<header.X-Request-Id>"));
    return ok(node.call(method, fill(path), headers, body == null ? null : fill(body)));
  }

  private String fill(String text) {
    return PLACEHOLDER.matcher(text).replaceAll(match -> marker(match.group(1)));
  }

  /** Returns 16 lower-case letters, which every field accepts and no other marker resembles. */
  private String marker(String field) {
    StringBuilder marker = new StringBuilder();
    byte[] hash = Sha256.of(field);
    for (int i = 0; i < 16; i++) {
      marker.append((char) ('a' + Math.floorMod(hash[i], 26)));
    }
    if (!everything.names().contains(field)) {
      everything.addText(field, marker.toString());
    }
    return marker.toString();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
