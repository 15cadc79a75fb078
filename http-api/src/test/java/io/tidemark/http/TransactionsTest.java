package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Role;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.RunningServer.Reply;
import io.tidemark.node.service.Gaps.Gap;
import io.tidemark.node.service.Transactions.Item;
import io.tidemark.node.service.Transactions.Name;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TransactionsTest {

  private static final String ONE = "{\"reserve\":[{\"namespace\":\"invoices\"}]}";

  @AutoClose private final RunningServer server;

  TransactionsTest() throws IOException {
    this.server = new RunningServer();
  }

  private Reply put(String id, String body) throws Exception {
    return server.put("/v1/transactions/" + id, body);
  }

  @Test
  void openingIsIdempotentAndCommitReturnsTheNumbers() throws Exception {
    String request =
        "{\"reserve\":[{\"namespace\":\"invoices\"},{\"namespace\":\"parcels\",\"count\":3,"
            + "\"number_at\":\"reserve\"}],\"ttl\":\"2h\",\"ref\":\"order-8812\"}";
    Reply opened = put("t1", request);
    assertEquals(201, opened.status());
    assertEquals("open", opened.json().path("state").asText());
    assertEquals("2026-12-21T10:15:00Z", opened.json().path("expires_at").asText());
    assertEquals("order-8812", opened.json().path("ref").asText());
    assertTrue(opened.json().path("reserved").path(0).path("ids").isNull());
    assertEquals("reserve", opened.json().path("reserved").path(1).path("number_at").asText());
    assertEquals("17", opened.json().path("reserved").path(1).path("ids").path(0).asText());
    assertEquals(Duration.ofHours(2), server.node.transactions.opening.life());

    Reply again = put("t1", request);
    assertEquals(200, again.status());
    assertEquals("true", again.header("Idempotent-Replayed"));

    Reply committed = server.post("/v1/transactions/t1/commit", "");
    assertEquals("committed", committed.json().path("state").asText());
    assertEquals("17", committed.json().path("reserved").path(0).path("ids").path(0).asText());
    assertFalse(server.node.transactions.afterRestore);
    server.post("/v1/transactions/t1/commit", "{\"after_restore\":true}");
    assertTrue(server.node.transactions.afterRestore);
  }

  @Test
  void theAttemptOfAResponseIsPassedOnByCommitVoidAndCompensation() throws Exception {
    String attempt = "\"attempt\":" + put("t1", ONE).json().path("attempt");
    assertEquals("\"attempt\":\"%d\"".formatted(FakeTransactions.ATTEMPT), attempt);
    for (String end : List.of("commit", "void")) {
      assertEquals(200, server.post("/v1/transactions/t1/" + end, "{" + attempt + "}").status());
      assertEquals(FakeTransactions.ATTEMPT, server.node.transactions.attempt);
      server.post("/v1/transactions/t1/" + end, "");
      assertEquals(0, server.node.transactions.attempt);
      for (String bad : List.of("\"\"", "\"x\"", "\"0\"", "true")) {
        assertProblem(
            server.post("/v1/transactions/t1/" + end, "{\"attempt\":" + bad + "}"),
            422,
            "request_invalid");
      }
    }
    server.post(
        "/v1/transactions/t1/compensations", "{\"url\":\"https://a.example/b\"," + attempt + "}");
    assertEquals(FakeTransactions.ATTEMPT, server.node.compensations.attempt);
  }

  @Test
  void anIssuerReadsTheTransactionsThatItMayCommitButCanNotListThem() throws Exception {
    put("t1", ONE);
    for (String namespace : List.of("invoices", "parcels")) {
      Grant grant = new Grant(Role.ISSUER, List.of(new NamePattern(namespace)));
      server.node.admission.make(namespace, TenantId.DEFAULT, new Grants(List.of(grant)));
    }
    assertEquals(200, server.get("/v1/transactions/t1", "X-API-Key", "invoices").status());
    assertProblem(server.get("/v1/transactions/t1", "X-API-Key", "parcels"), 403, "not_allowed");
    assertProblem(server.get("/v1/transactions", "X-API-Key", "invoices"), 403, "not_allowed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{}", "{\"reserve\":[]}"})
  void aTransactionCanReserveNothing(String body) throws Exception {
    Reply opened = server.post("/v1/transactions", body);
    assertEquals(201, opened.status(), opened::toString);
    assertEquals("[]", opened.json().path("reserved").toString());
  }

  @Test
  void anItemPassesOnItsDateAndSeries() throws Exception {
    put("t1", "{\"reserve\":[{\"namespace\":\"a\",\"date\":\"2026-11-30\",\"series\":\"B\"}]}");
    Item item = server.node.transactions.opening.items().getFirst();
    assertEquals("2026-11-30", String.valueOf(item.date()));
    assertEquals("B", item.series());
  }

  @Test
  void theIdempotencyKeyDeterminesTheTransactionId() throws Exception {
    server.post("/v1/transactions", ONE, "Idempotency-Key", "\"k-1\"");
    assertEquals(new Name.ByKey("k-1"), server.node.transactions.opening.name());
    server.post("/v1/transactions", ONE);
    assertEquals(new Name.Generated(), server.node.transactions.opening.name());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{\"reserve\":[{\"namespace\":\"a\",\"date\":\"2026-02-30\"}]}    | reserve[0].date",
        "{\"reserve\":[{\"namespace\":\"a\",\"series\":\"a b\"}]}         | reserve[0].series",
        "{\"reserve\":[{}]}                                              | reserve[0].namespace",
        "{\"reserve\":[{\"namespace\":\"a\",\"count\":0}]}               | reserve[0].count",
        "{\"reserve\":[{\"namespace\":\"a\",\"number_at\":\"once\"}]}    | reserve[0].number_at",
        "{\"reserve\":[{\"namespace\":\"a\"}],\"ttl\":\"90d\"}           | ttl",
        "{\"reserve\":[{\"namespace\":\"a\"}],\"ttl\":900}               | ttl",
        "{\"reserve\":[{\"namespace\":\"a\"}],\"timeout\":\"1m\"}        | timeout",
      })
  void anInvalidFieldIsNamed(String body, String field) throws Exception {
    Reply refused = put("t1", body);
    assertProblem(refused, 422, "request_invalid");
    assertEquals(field, refused.json().path("errors").path(0).path("field").asText());
  }

  @ParameterizedTest
  @ValueSource(strings = {"900", "\"900\"", "\"PT15M\"", "\"0s\""})
  void anInvalidDurationIsRefusedWithAnExample(String time) throws Exception {
    Reply refused = put("t1", "{\"reserve\":[{\"namespace\":\"a\"}],\"ttl\":%s}".formatted(time));
    assertEquals(
        "must be a positive whole number and a unit (s, m, h or d), such as \"15m\"",
        refused.json().path("errors").path(0).path("detail").asText());
  }

  @Test
  void anInvalidIdIsRefused() throws Exception {
    assertProblem(put("a%20b", ONE), 422, "request_invalid");
    assertProblem(put("a".repeat(65), ONE), 422, "request_invalid");
  }

  @Test
  void gapsAreReturnedAsJsonAndAsCsvWithFormulasEscaped() throws Exception {
    server.node.transactions.gaps =
        List.of(
            new Gap(
                "INV-7", "INV-8", 2, 6, "voided", "=1+1, \"x\"", FakeTransactions.TIME, "", "t1"));
    Reply json = server.get("/v1/namespaces/invoices/gaps?period=2026-12");
    assertEquals("17", json.json().path("issued").asText());
    assertTrue(json.json().path("complete").asBoolean());
    assertEquals("=1+1, \"x\"", json.json().path("gaps").path(0).path("reason").asText());
    Reply csv = server.get("/v1/namespaces/invoices/gaps", "Accept", "text/csv");
    assertEquals(
        "first,last,count,cause,reason,time,by,transaction\r\n"
            + "INV-7,INV-8,2,voided,\"'=1+1, \"\"x\"\"\",2026-12-21T10:00:00Z,,t1\r\n",
        csv.body());
  }

  @Test
  void aRaiseWithAKeyIsIdempotent() throws Exception {
    Reply raised =
        server.post("/v1/namespaces/default/raise", "{\"to\":7}", "Idempotency-Key", "k-1");
    assertEquals("true", raised.header("Idempotent-Replayed"));
  }
}
