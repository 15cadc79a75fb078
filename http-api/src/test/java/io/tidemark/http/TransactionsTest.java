package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Role;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.RunningServer.Reply;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TransactionsTest extends SharedServer {

  private static final String ONE = "{\"reserve\":[{\"namespace\":\"invoices\"}]}";

  private Reply put(String id, String body) throws Exception {
    return server.put("/v1/transactions/" + id, body);
  }

  @BeforeEach
  void createNamespaces() throws Exception {
    for (String name : List.of("invoices", "parcels")) {
      createNamespace(name, "{\"kind\":\"sequence\",\"mode\":\"gapless\",\"start\":17}");
    }
  }

  @Test
  void openingIsIdempotentAndCommitReturnsTheNumbers() throws Exception {
    String request =
        "{\"reserve\":[{\"namespace\":\"invoices\"},{\"namespace\":\"parcels\",\"count\":3,"
            + "\"number_at\":\"reserve\"}],\"ttl\":\"2h\",\"ref\":\"order-8812\"}";
    Reply opened = put("t1", request);
    assertEquals(201, opened.status());
    assertEquals("open", opened.json().path("state").asString());
    assertEquals("2026-12-18T14:00:00Z", opened.json().path("expires_at").asString());
    assertEquals("order-8812", opened.json().path("ref").asString());
    assertTrue(opened.json().path("reserved").path(0).path("ids").isNull());
    assertEquals("reserve", opened.json().path("reserved").path(1).path("number_at").asString());
    assertEquals("17", opened.json().path("reserved").path(1).path("ids").path(0).asString());

    Reply again = put("t1", request);
    assertEquals(200, again.status());
    assertEquals("true", again.header("Idempotent-Replayed"));

    Reply committed = server.post("/v1/transactions/t1/commit", "");
    assertEquals("committed", committed.json().path("state").asString());
    assertEquals("17", committed.json().path("reserved").path(0).path("ids").path(0).asString());
  }

  @ParameterizedTest
  @CsvSource({"1, voided", "2, open"})
  void theVoidHeaderSparesOnlyASharedAttempt(int openings, String state) throws Exception {
    for (int i = 0; i < openings; i++) {
      ok(put("t1", ONE));
    }
    String path = "/v1/transactions/t1/void";
    assertProblem(server.post(path, "", "Tidemark-Void", "unless_shared"), 422, "request_invalid");
    assertEquals(
        state,
        ok(server.post(path, "", "Tidemark-Void", "unless-shared")).path("state").asString());
    assertEquals("voided", ok(server.post(path, "")).path("state").asString());
  }

  @Test
  void aCommitAfterARestoreMustBeConfirmed() throws Exception {
    ok(put("t1", "{}"));
    server.node.restore(0);
    assertEquals(409, server.post("/v1/transactions/t1/commit", "").status());
    ok(server.post("/v1/transactions/t1/commit", "{\"after_restore\":true}"));
  }

  @Test
  void theAttemptOfAResponseIsPassedOnByCommitVoidAndCompensation() throws Exception {
    String url = createDestination(createRootKey());
    for (String action : List.of("commit", "void", "compensations")) {
      long attempt = Long.parseLong(ok(put(action, ONE)).path("attempt").stringValue());
      String path = "/v1/transactions/%1$s/%1$s".formatted(action);
      String start = action.equals("compensations") ? "{\"url\":\"" + url + "\"," : "{";
      for (String bad : List.of("\"\"", "\"x\"", "\"0\"", "true")) {
        assertProblem(
            server.post(path, start + "\"attempt\":" + bad + "}"), 422, "request_invalid");
      }
      Reply other = server.post(path, start + "\"attempt\":\"%d\"}".formatted(attempt + 1));
      assertEquals(409, other.status(), other::body);
      ok(server.post(path, start + "\"attempt\":\"%d\"}".formatted(attempt)));
    }
  }

  @Test
  void anIssuerReadsTheTransactionsThatItMayCommitButCanNotListThem() throws Exception {
    put("t1", ONE);
    for (String namespace : List.of("invoices", "parcels")) {
      Grant grant = new Grant(Role.ISSUER, List.of(new NamePattern(namespace)));
      server.node.keys.create(namespace, TenantId.DEFAULT, new Grants(List.of(grant)));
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
    createNamespace(
        "a",
        "{\"kind\":\"sequence\",\"mode\":\"gapless\",\"template\":\"{series}/{date:yyyyMM}/{seq}\",\"reset\":\"monthly\",\"late\":\"30d\"}");
    put("t1", "{\"reserve\":[{\"namespace\":\"a\",\"date\":\"2026-11-30\",\"series\":\"B\"}]}");
    assertEquals(
        "B/202611/1",
        ok(server.post("/v1/transactions/t1/commit", "")).at("/reserved/0/ids/0").asString());
  }

  @Test
  void theIdempotencyKeyDeterminesTheTransactionId() throws Exception {
    String path = "/v1/transactions";
    assertEquals(
        ok(server.post(path, ONE, "Idempotency-Key", "\"k-1\"")).required("id"),
        ok(server.post(path, ONE, "Idempotency-Key", "k-1")).required("id"));
    assertNotEquals(ok(server.post(path, ONE)).path("id"), ok(server.post(path, ONE)).path("id"));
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
    assertEquals(field, refused.json().path("errors").path(0).path("field").asString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"900", "\"900\"", "\"PT15M\"", "\"0s\""})
  void anInvalidDurationIsRefusedWithAnExample(String time) throws Exception {
    Reply refused = put("t1", "{\"reserve\":[{\"namespace\":\"a\"}],\"ttl\":%s}".formatted(time));
    assertEquals(
        "must be a positive whole number and a unit (s, m, h or d), such as \"15m\"",
        refused.json().path("errors").path(0).path("detail").asString());
  }

  @Test
  void anInvalidIdIsRefused() throws Exception {
    assertProblem(put("a%20b", ONE), 422, "request_invalid");
    assertProblem(put("a".repeat(65), ONE), 422, "request_invalid");
  }

  @Test
  void gapsAreReturnedAsJsonAndAsCsvWithFormulasEscaped() throws Exception {
    ok(
        put(
            "t1",
            "{\"reserve\":[{\"namespace\":\"invoices\",\"count\":2,\"number_at\":\"reserve\"}]}"));
    ok(server.post("/generate?namespace=invoices&ref=a", ""));
    ok(server.post("/v1/transactions/t1/void", "{\"reason\":\"=1+1, \\\"x\\\"\"}"));
    Reply json = server.get("/v1/namespaces/invoices/gaps");
    assertEquals("1", json.json().path("issued").asString());
    assertTrue(json.json().path("complete").asBoolean());
    assertEquals("=1+1, \"x\"", json.json().path("gaps").path(0).path("reason").asString());
    Reply csv = server.get("/v1/namespaces/invoices/gaps", "Accept", "text/csv");
    assertEquals(
        "first,last,count,cause,reason,time,by,transaction\r\n"
            + "17,18,2,voided,\"'=1+1, \"\"x\"\"\",2026-12-18T12:00:00Z,,t1\r\n",
        csv.body());
  }

  @Test
  void gapsAreReportedForTheGivenPeriod() throws Exception {
    createNamespace(
        "a",
        "{\"kind\":\"sequence\",\"mode\":\"gapless\",\"template\":\"{date:yyyyMM}/{seq}\",\"reset\":\"monthly\",\"late\":\"30d\"}");
    ok(server.post("/generate?namespace=a&ref=a&date=2026-11-30", ""));
    String path = "/v1/namespaces/a/gaps?period=";
    assertEquals("1", ok(server.get(path + "2026-11")).path("issued").asString());
    assertEquals("0", ok(server.get(path + "2026-12")).path("issued").asString());
  }

  @Test
  void aRaiseWithAKeyIsIdempotent() throws Exception {
    for (String replayed : List.of("", "true")) {
      Reply raised =
          server.post("/v1/namespaces/invoices/raise", "{\"to\":70}", "Idempotency-Key", "k-1");
      assertEquals(200, raised.status(), raised::body);
      assertEquals(replayed, raised.header("Idempotent-Replayed"));
    }
  }
}
