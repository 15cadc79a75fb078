package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.Grants;
import io.tidemark.core.event.EventCommand;
import io.tidemark.core.event.PersonRecord;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.RunningServer.Reply;
import io.tidemark.node.InMemoryNode;
import io.tidemark.node.cluster.peer.FakePeers;
import io.tidemark.node.cluster.peer.LeadershipTransfer;
import io.tidemark.node.config.MasterKeyConfig;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The tenant, the principal and the ID of a request reach the services and the logs. */
final class RequestContextTest extends SharedServer {

  private static final TenantId ACME = new TenantId("acme");
  private static final String PRINCIPAL = "key:" + NamedKeys.key("root").id();

  /** Unique, because the log of recent requests outlives a test. */
  private final String requestId = UUID.randomUUID().toString();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      nullValues = "-",
      value = {
        "PUT    | /v1/namespaces/orders              | {}",
        "PATCH  | /v1/namespaces/a                   | {\"description\":\"d\"}",
        "POST   | /v1/namespaces/a/raise             | {\"to\":7}",
        "POST   | /v1/namespaces/a/continue          | {\"after\":\"7\"}",
        "POST   | /v1/namespaces/a/resume            | {}",
        "POST   | /v1/cluster/resume                 | {\"pattern\":\"*/*\"}",
        "DELETE | /v1/namespaces/a                   | -",
        "POST   | /v1/namespaces/a/undelete          | -",
        "POST   | /v1/namespaces/a/refs/a/cancel     | {}",
        "DELETE | /v1/namespaces/a/refs/a            | -",
        "POST   | /v1/namespaces/a/documents/import  |"
            + " {\"documents\":[{\"id\":\"5\",\"ref\":\"b\"}]}",
        "POST   | /v1/namespaces/a/documents/cancel  | {\"id\":\"1\"}",
        "PUT    | /v1/leases/a                       | {\"holder\":\"h\"}",
        "DELETE | /v1/leases/a?token=1               | -",
        "PUT    | /v1/worker-pools/a/leases/h        | {}",
        "PUT    | /v1/transactions/t3                | {\"reserve\":[{\"namespace\":\"a\"}]}",
        "POST   | /v1/transactions                   | {\"reserve\":[{\"namespace\":\"a\"}]}",
        "POST   | /v1/transactions/t1/commit         | {}",
        "POST   | /v1/transactions/t1/void           | {}",
        "POST   | /v1/transactions/t2/cancel         | {}",
        "POST   | /v1/transactions/t1/compensations  | {\"url\":\"$URL\"}",
        "PUT    | /v1/destinations/shop              | {\"url\":\"$URL\"}",
        "POST   | /v1/destinations/shop/rotate       | {}",
        "DELETE | /v1/destinations/shop              | -",
        "PATCH  | /v1/cluster/limits                 | {}",
        "PATCH  | /v1/cluster/time                   | {\"step_limit\":\"1d\"}",
        "POST   | /v1/cluster/time/accept            | {\"time\":\"2027-01-01T00:00:00Z\"}",
        "POST   | /v1/cluster/commit                 | {}",
      })
  void everyChangeCarriesTheContext(String method, String path, @Nullable String body)
      throws Exception {
    createNamespace("a", GAPLESS);
    ok(server.post("/generate?namespace=a&ref=a", ""));
    ok(server.put("/v1/transactions/t1", "{}"));
    ok(server.put("/v1/transactions/t2", "{}"));
    ok(server.post("/v1/transactions/t2/commit", ""));
    enforceAccess();
    String url = createDestination("root");
    change(method, path, Objects.requireNonNullElse(body, "").replace("$URL", url));
  }

  @Test
  void seedingAndDeletingSeriesCarryTheContext() throws Exception {
    createNamespace("a", "{\"kind\":\"sequence\",\"series_counter\":\"unprinted\"}");
    enforceAccess();
    change("POST", "/v1/namespaces/a/series/seed", "{\"series\":[{\"name\":\"s\",\"last\":7}]}");
    change("POST", "/v1/namespaces/a/series/delete", "{\"series\":[\"s\"]}");
    change("DELETE", "/v1/namespaces/a/series/s", "");
  }

  @Test
  void anUploadAndAnExplanationCarryTheContext() throws Exception {
    createNamespace("a", GAPLESS);
    enforceAccess();
    change("POST", "/v1/namespaces/a/documents/import-file", "id,ref\n3,c");
    change("POST", "/v1/namespaces/a/gaps/explain", "{\"first\":\"2\",\"reason\":\"deleted\"}");
  }

  @Test
  void finishingAnUpgradeRaisesTheLevelOnBehalfOfTheCaller() throws Exception {
    int previous = FeatureLevel.LATEST - 1;
    server.node.reset(new InMemoryNode(previous, MasterKeyConfig.NONE));
    enforceAccess();
    assertEquals(
        previous + " " + FeatureLevel.LATEST,
        RegisterServer.fields(
            change("POST", "/v1/cluster/upgrade/finish", ""), "previous_level feature_level"));
    assertEquals(
        """
        {"feature_level":%1$d,"target_level":%1$d,"rollback_possible":false,"obstacles":[],\
        "members":[]}\
        """
            .formatted(FeatureLevel.LATEST),
        send("GET", "/v1/cluster/upgrade", "").body());
  }

  @Test
  void encryptionIsEnabledAndRotatedOnBehalfOfTheCaller(@TempDir Path directory) throws Exception {
    Path keys = Files.writeString(directory.resolve("keys"), "ab".repeat(32));
    server.node.reset(new InMemoryNode(FeatureLevel.LATEST, new MasterKeyConfig(keys, null)));
    enforceAccess();
    JsonNode enabled = change("POST", "/v1/cluster/encryption/enable", "");
    assertTrue(enabled.path("enabled").asBoolean());
    JsonNode rotated =
        change(
            "POST",
            "/v1/cluster/encryption/rotate",
            "{\"key\":\"data\",\"replaces\":%s}".formatted(enabled.path("data_key_id")));
    assertEquals(enabled.required("master_key_id"), rotated.path("master_key_id"));
    assertNotEquals(enabled.path("data_key_id"), rotated.path("data_key_id"));
  }

  @Test
  void theArchiveIsChangedOnBehalfOfTheCaller() throws Exception {

    enforceAccess();
    change("POST", "/v1/cluster/archive/enable", "");
    change("POST", "/v1/cluster/archive/mode", "{\"mode\":\"sync\"}");
    change("POST", "/v1/cluster/archive/disable", "");
  }

  @Test
  void aPersonIsResolvedAndThenErasedOnBehalfOfTheCaller() throws Exception {
    String ann = "token:corp:ann";
    server
        .node
        .real()
        .commit(new RequestContext(TenantId.DEFAULT, ann, "r-1"), new EventCommand.RecordBackup());
    String path =
        "/v1/events/persons/"
            + server.node.member().read(view -> PersonRecord.nameOf(view.cluster(), ann));
    enforceAccess();
    assertEquals(ann, ok(send("GET", path, "")).path("principal").asString());
    change("DELETE", path, "");
    assertProblem(send("GET", path, ""), 404, "person_not_found");
  }

  @Test
  void aBackupIsRecordedOnBehalfOfTheCaller() throws Exception {
    enforceAccess();
    LargeBackup backup = new LargeBackup();
    server.node.member().backups = _ -> backup;
    URI uri = URI.create("http://127.0.0.1:%d/v1/cluster/snapshot".formatted(server.server.port()));
    server
        .client
        .send(HttpRequest.newBuilder(uri).headers(headers()).build(), BodyHandlers.ofInputStream())
        .body()
        .close();
    Awaitility.await().until(() -> backup.closes.get() == 1);
    assertContextOfChangesAfter(0);
  }

  /** These propose no command, so only the request log says who asked, whatever the outcome. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          POST   | members             | {"name":"n4","raft_address":"h:1"} | 200
          POST   | members/n2/promote  | {}                                 | 200
          POST   | members/n2/replace  | {"by":"n4"}                        | 200
          DELETE | members/n2          | ''                                 | 200
          POST   | members/n9/drain    | {}                                 | 404
          POST   | members/n9/undrain  | {}                                 | 404
          POST   | members/n9/snapshot | {}                                 | 404
          POST   | transfer-leader     | {}                                 | 200
          GET    | encryption          | ''                                 | 200
          GET    | upgrade             | ''                                 | 200
          """)
  void anOperationIsLoggedWithItsRequestIdAndPrincipal(
      String method, String operation, String body, int status) throws Exception {
    enforceAccess();
    server.node.member().peers.handover = new LeadershipTransfer.Done(FakePeers.N2);
    String path = "/v1/cluster/" + operation;
    assertEquals(status, send(method, path, body).status());
    JsonNode logged = ok(server.get("/logs?request_id=" + requestId, "X-API-Key", "root"));
    assertEquals(path, logged.path("path").asString());
    assertEquals(PRINCIPAL, logged.path("principal").asString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET  | namespaces             | ''                         | /namespaces/0/name           | a
          GET  | namespaces/a           | ''                         | /mode                        | gapless
          GET  | namespaces/a/counter   | ''                         | /tenant                      | acme
          GET  | namespaces/b/counter/deleted | ''                   | /start                       | 7
          GET  | namespaces/a/counter/home | ''                      | /vacant                      | false
          GET  | namespaces/a/hold      | ''                         | /held                        | false
          POST | namespaces/a/preview   | ''                         | /examples/0                  | 2
          GET  | namespaces/a/gaps      | ''                         | /issued                      | 1
          GET  | namespaces/a/documents | ''                         | /documents/0/ref             | r
          GET  | leases/a               | ''                         | /holder                      | h
          GET  | events?object=a&limit=1 | ''                       | /tenant                      | acme
          GET  | transactions           | ''                         | /transactions/0/id           | t1
          GET  | transactions/t1        | ''                         | /state                       | open
          GET  | compensations          | ''                         | /compensations/0/transaction | t1
          GET  | compensations/$ID      | ''                         | /transaction                 | t1
          GET  | destinations           | ''                         | /destinations/0/name         | acme
          GET  | ids/1?namespace=a      | ''                         | /value                       | 1
          POST | ids/decode             | {"id":"1","namespace":"a"} | /value                       | 1
          GET  | search?q=r             | ''                         | /matches/0/namespace         | a
          """)
  void everyReadIsMadeInTheRequestsTenant(
      String method, String path, String body, String field, String expected) throws Exception {
    enforceAccess();
    server.node.keys.create("acme", ACME, Grants.NONE);
    String call = "{\"url\":\"%s\"}".formatted(createDestination("root"));
    inAcme("PUT", "destinations/acme", call);
    inAcme("PUT", "namespaces/a", GAPLESS);
    inAcme("PUT", "namespaces/b", "{\"kind\":\"sequence\",\"start\":7}");
    inAcme("DELETE", "namespaces/b", "");
    inAcme("POST", "generate?namespace=a&ref=r", "");
    inAcme("PUT", "leases/a", "{\"holder\":\"h\"}");
    inAcme("PUT", "transactions/t1", "{}");
    String id = inAcme("POST", "transactions/t1/compensations", call).path("id").asString();

    JsonNode read = inAcme(method, path.replace("$ID", id), body);

    assertEquals(expected, read.at(field).asString(), read::toString);
  }

  @Test
  void aNodeThatIsNotReadyIsNotCalled() throws Exception {
    server.node.problem = Problem.unavailable(Problem.Code.NOT_READY, "it is registering");
    for (String path : List.of("/v1/namespaces", "/v1/ids/17", "/v1/cluster/snapshot")) {
      assertProblem(server.get(path), 503, "not_ready");
    }
    assertProblem(server.post("/v1/cluster/commit", ""), 503, "not_ready");
    assertTrue(server.node.changes().isEmpty());
  }

  @Test
  void generateCarriesTheRequestIdOnlyIfItHasToWait() throws Exception {
    server.post("/generate", "", "X-Request-Id", "r-1");
    server.node.waiting = () -> {};
    server.post("/generate", "", "X-Request-Id", "r-2");
    assertEquals(
        List.of("", "r-2"),
        server.node.issued.stream().map(request -> request.context().requestId()).toList());
  }

  private static void enforceAccess() {
    server.node.keys.create("root", TenantId.DEFAULT, Grants.ROOT);
  }

  private String[] headers() {
    return new String[] {"X-API-Key", "root", "X-Request-Id", requestId};
  }

  private Reply send(String method, String path, String body) throws Exception {
    return server.send(method, path, BodyPublishers.ofString(body), headers());
  }

  private JsonNode inAcme(String method, String path, String body) throws Exception {
    return ok(send(method, "/v1/" + path + (path.contains("?") ? "&" : "?") + "tenant=acme", body));
  }

  /** Sends a request that must succeed, and whose commands must carry its context. */
  private JsonNode change(String method, String path, String body) throws Exception {
    int before = server.node.changes().size();
    JsonNode response = ok(send(method, path, body));
    assertContextOfChangesAfter(before);
    return response;
  }

  private void assertContextOfChangesAfter(int skipped) {
    assertEquals(
        List.of(new RequestContext(TenantId.DEFAULT, PRINCIPAL, requestId)),
        server.node.changes().stream()
            .skip(skipped)
            .map(change ->
                new RequestContext(change.tenant(), change.principal(), change.requestId()))
            .distinct()
            .toList());
  }
}
