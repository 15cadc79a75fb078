package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.http.RunningServer.Reply;
import io.tidemark.http.json.ApiJson;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

final class CompensationsTest extends SharedServer {

  private String root;
  private String url;

  @BeforeEach
  void allowDestination() throws Exception {
    root = createRootKey();
    url = createDestination(root);
  }

  @Test
  void compensationsAreGivenAtOpeningAndAddedLater() throws Exception {
    createNamespace("invoices", GAPLESS);
    server.put(
        "/v1/transactions/t1",
        "{\"reserve\":[{\"namespace\":\"invoices\"}],\"compensations\":["
            + "{\"url\":\""
            + url
            + "/x\",\"body\":{\"sum\": 1.50, \"to\":[null, true]}},"
            + "{\"url\":\""
            + url
            + "/y\",\"body\":\"as it is\"},"
            + "{\"url\":\""
            + url
            + "/z\"}]}");
    assertEquals(
        List.of(
            new Compensation(url + "/x", "{\"sum\":1.50,\"to\":[null,true]}"),
            new Compensation(url + "/y", "as it is"),
            new Compensation(url + "/z", "{}")),
        server
            .node
            .member()
            .log
            .submitted(TransactionCommand.Reserve.class)
            .getLast()
            .compensations());
    Reply added =
        server.post("/v1/transactions/t1/compensations", "{\"url\":\"" + url + "/last?off=5%25\"}");
    assertEquals(201, added.status());
    assertEquals("registered", added.json().path("state").asString());
  }

  @Test
  void deadCompensationsAreListedRetriedAndDismissed() throws Exception {
    for (String id : List.of("t1", "t2")) {
      ok(
          server.put(
              "/v1/transactions/" + id, "{\"compensations\":[{\"url\":\"%s\"}]}".formatted(url)));
      ok(server.post("/v1/transactions/" + id + "/void", ""));
    }
    String list = "/v1/compensations?state=dead";
    Awaitility.await()
        .atMost(Duration.ofSeconds(15))
        .pollInterval(Duration.ofMillis(5))
        .until(() -> {
          server.node.real().advance(Duration.ofHours(2));
          return ok(server.get(list)).path("compensations").size() == 2;
        });
    JsonNode first = ok(server.get(list + "&limit=1"));
    JsonNode second =
        ok(server.get(list + "&page_token=" + first.path("next_page_token").asString()));
    assertEquals("dead", first.at("/compensations/0/state").asString());
    assertEquals(
        "pending",
        server
            .post(pathOfFirst(first) + "/retry", "", "X-Request-Id", "r-1")
            .json()
            .path("state")
            .asString());
    Reply dismissed =
        server.post(
            pathOfFirst(second) + "/dismiss", "{\"reason\":\"by hand\"}", "X-Request-Id", "r-2");
    assertEquals("dismissed", dismissed.json().path("state").asString());
    assertEquals("by hand", dismissed.json().path("reason").asString());
    assertFalse(dismissed.json().has("warnings"));
    String late = server.post(pathOfFirst(second) + "/dismiss", "{\"reason\":\"late\"}").body();
    assertTrue(late.contains("'by hand'; your reason was not recorded"), late);
    assertTrue(
        server.node.changes().stream()
            .map(Envelope::requestId)
            .toList()
            .containsAll(List.of("r-1", "r-2")));
    assertProblem(server.get("/v1/compensations?state=lost"), 422, "request_invalid");
  }

  @Test
  void aCompensationIsFailingFromItsThirdFailureUntilItEnds() throws Exception {
    String list = "/v1/compensations?failing=true";
    ok(server.put("/v1/transactions/t1", "{\"compensations\":[{\"url\":\"%s\"}]}".formatted(url)));
    ok(server.post("/v1/transactions/t1/void", ""));
    assertEquals(0, ok(server.get(list)).path("compensations").size());

    JsonNode page =
        Awaitility.await()
            .atMost(Duration.ofSeconds(15))
            .until(
                () -> {
                  server.node.real().advance(Duration.ofSeconds(10));
                  return ok(server.get(list));
                },
                each -> !each.path("compensations").isEmpty());

    assertEquals("pending", page.at("/compensations/0/state").asString());
    assertTrue(page.at("/compensations/0/attempts").asInt() >= 3, page::toString);
    Awaitility.await()
        .until(() -> server.post(pathOfFirst(page) + "/dismiss", "{}").status() == 200);
    assertEquals(0, ok(server.get(list)).path("compensations").size());
  }

  @Test
  void theEventsOfAnOrderIncludeItsCompensations() throws Exception {
    for (String id : List.of("t1", "t2")) {
      ok(
          server.put(
              "/v1/transactions/" + id,
              "{\"ref\":\"order-%s\",\"compensations\":[{\"url\":\"%s\"}]}".formatted(id, url)));
      ok(server.post("/v1/transactions/" + id + "/void", ""));
      ok(
          server.post(
              pathOfFirst(ok(server.get("/v1/compensations?transaction=" + id))) + "/dismiss",
              "{}"));
    }

    for (String order : List.of("t1", "order-t1")) {
      assertEquals(
          List.of("transaction.opened", "transaction.voided", "compensation.dismissed"),
          server
              .get("/v1/events?object=" + order)
              .body()
              .lines()
              .map(line -> ApiJson.MAPPER.readTree(line).path("action").asString())
              .toList());
    }
  }

  @Test
  void aDestinationSecretIsReturnedOnlyWhenItChanges() throws Exception {

    Reply put =
        server.put(
            "/v1/destinations/other", "{\"url\":\"%s-other\"}".formatted(url), "X-API-Key", root);
    assertEquals(201, put.status());
    assertTrue(put.json().path("secret").asString().startsWith("whsec_"));
    assertTrue(server.get("/v1/destinations", "X-API-Key", root).body().indexOf("whsec_") < 0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "/v1/transactions/t1/compensations | {}                                       | url",
        "/v1/transactions/t1/compensations | {\"url\":\"https://a.example/../b\"}     | url",
        "/v1/transactions/t1/compensations | {\"url\":\"https://a.example/%252e%252E/b\"} | url",
        "/v1/destinations/shop             | {\"url\":\"https://a.example/%252e\"}    | url",
        "/v1/destinations/shop             | {\"url\":\"https://a.example/?b=1\"}     | url",
        "/v1/destinations/shop | {\"url\":\"https://a.example\",\"secret\":\"whsec_x\"} | secret",
      })
  void anInvalidFieldIsNamed(String path, String body, String field) throws Exception {
    Reply refused =
        path.contains("destinations")
            ? server.put(path, body, "X-API-Key", root)
            : server.post(path, body);
    assertProblem(refused, 422, "request_invalid");
    assertEquals(field, refused.json().path("errors").path(0).path("field").asString());
  }

  private static String pathOfFirst(JsonNode page) {
    return "/v1/compensations/" + page.at("/compensations/0/id").asString();
  }
}
