package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.compensation.Compensation;
import io.tidemark.http.RunningServer.Reply;
import io.tidemark.node.service.Compensations.Phase;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CompensationsTest {

  private static final String ONE = "/v1/compensations/" + FakeCompensations.ID;

  @AutoClose private final RunningServer server;

  CompensationsTest() throws IOException {
    this.server = new RunningServer();
  }

  @Test
  void compensationsAreGivenAtOpeningAndAddedLater() throws Exception {
    server.put(
        "/v1/transactions/t1",
        "{\"reserve\":[{\"namespace\":\"invoices\"}],\"compensations\":["
            + "{\"url\":\"https://a.example/x\",\"body\":{\"sum\": 1.50, \"to\":[null, true]}},"
            + "{\"url\":\"https://a.example/y\",\"body\":\"as it is\"},"
            + "{\"url\":\"https://a.example/z\"}]}");
    assertEquals(
        List.of(
            new Compensation("https://a.example/x", "{\"sum\":1.50,\"to\":[null,true]}"),
            new Compensation("https://a.example/y", "as it is"),
            new Compensation("https://a.example/z", "{}")),
        Objects.requireNonNull(server.node.transactions.opening).compensations());
    Reply added =
        server.post(
            "/v1/transactions/t1/compensations", "{\"url\":\"https://a.example/last?off=5%25\"}");
    assertEquals(201, added.status());
    assertEquals("registered", added.json().path("state").asText());
  }

  @Test
  void deadCompensationsAreListedRetriedAndDismissed() throws Exception {
    Reply dead = server.get("/v1/compensations?state=dead");
    assertEquals(Phase.DEAD, server.node.compensations.listed);
    assertEquals("dead", dead.json().path("compensations").path(0).path("state").asText());
    assertEquals(FakeCompensations.ID, dead.json().path("next_page_token").asText());
    assertEquals("pending", server.post(ONE + "/retry", "").json().path("state").asText());
    Reply dismissed = server.post(ONE + "/dismiss", "{\"reason\":\"by hand\"}");
    assertEquals("dismissed", dismissed.json().path("state").asText());
    assertEquals("by hand", dismissed.json().path("reason").asText());
    assertProblem(server.get("/v1/compensations?state=lost"), 422, "request_invalid");
  }

  @Test
  void aDestinationSecretIsReturnedOnlyWhenItChanges() throws Exception {
    Reply put = server.put("/v1/destinations/shop", "{\"url\":\"https://shop.example/undo\"}");
    assertEquals(201, put.status());
    assertTrue(put.json().path("secret").asText().startsWith("whsec_"));
    assertTrue(server.get("/v1/destinations").body().indexOf("whsec_") < 0);
    assertTrue(server.node.compensations.given.isEmpty());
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
        path.contains("destinations") ? server.put(path, body) : server.post(path, body);
    assertProblem(refused, 422, "request_invalid");
    assertEquals(field, refused.json().path("errors").path(0).path("field").asText());
  }
}
