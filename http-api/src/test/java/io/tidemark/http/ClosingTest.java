package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Closing the books over HTTP. Dates are relative to the node's clock. */
final class ClosingTest extends SharedServer {
  private static final String PATH = "/v1/namespaces/invoices";

  private static RunningServer.Reply send(String method, String path, String body)
      throws Exception {
    return server.send(
        method,
        path,
        BodyPublishers.ofString(body.replace('\'', '"')),
        "Content-Type",
        "application/json");
  }

  /** Creates the namespace, and returns the present day in a zone. */
  private static LocalDate create(String rule, String zone) throws Exception {
    return LocalDate.ofInstant(
        Instant.parse(ok(send("PUT", PATH, rule)).path("changed_at").asString()), ZoneId.of(zone));
  }

  private static String through(Object day) {
    return "{'closed_through':'%s'}".formatted(day);
  }

  private static String dated(LocalDate day) {
    return "{\"namespace\":\"invoices\",\"date\":\"%s\"}".formatted(day);
  }

  private static void assertClosed(RunningServer.Reply reply) {
    assertProblem(reply, 409, "books_closed");
    assertTrue(reply.body().contains("credit note"), reply::body);
  }

  @Test
  void closedBooksTakeACreditNoteAndOutlastAPut() throws Exception {
    LocalDate day = create(GAPLESS, "UTC").minusDays(1);
    ok(server.post("/generate?ref=a", dated(day)));
    ok(send("PATCH", PATH, through(day)));
    ok(send("PATCH", PATH, "{'description':'filed'}"));
    assertEquals(day.toString(), ok(send("PUT", PATH, GAPLESS)).path("closed_through").asString());

    assertClosed(server.post("/generate?ref=b", dated(day)));
    assertClosed(send("POST", PATH + "/refs/a/cancel", "{}"));
    for (boolean dryRun : List.of(true, false)) {
      assertClosed(
          send(
              "POST",
              PATH + "/documents/import",
              "{'dry_run':%s,'documents':[{'id':'7'}]}".formatted(dryRun)));
    }
    ok(server.post("/generate?ref=a", dated(day)));
    ok(send("POST", "/generate", "{'namespace':'invoices','ref':'c','corrects':'1'}"));

    assertFalse(ok(send("PATCH", PATH, "{'closed_through':null}")).has("closed_through"));
    ok(send("POST", PATH + "/refs/a/cancel", "{}"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Pacific/Kiritimati", "Pacific/Pago_Pago"})
  void numbersWithoutADocumentAreRefusedToo(String zone) throws Exception {
    LocalDate today =
        create(
            "{'kind':'sequence','template':'{date:yyyy}-{seq:6}','reset':'yearly','late':'9d','zone':'%s'}"
                .formatted(zone),
            zone);
    LocalDate day = today.minusDays(1);
    ok(server.post("/generate", dated(day), "Idempotency-Key", "before"));
    ok(send("PATCH", PATH, through(day)));

    assertClosed(server.post("/generate", dated(day)));
    assertClosed(server.post("/generate", dated(day), "Idempotency-Key", "after"));
    ok(server.post("/generate", dated(day), "Idempotency-Key", "before"));
    ok(server.post("/generate", dated(today)));
    ok(server.post("/generate?namespace=invoices", ""));
  }

  @Test
  void onlyATransactionOfAClosedDayPreventsClosing() throws Exception {
    LocalDate day = create(GAPLESS, "UTC").minusDays(1);
    ok(send("PUT", "/v1/transactions/undated", "{'reserve':[{'namespace':'invoices'}]}"));
    ok(send("PUT", "/v1/transactions/order-1", "{'reserve':[%s]}".formatted(dated(day))));

    for (RunningServer.Reply reply :
        List.of(send("POST", PATH + "/preview", through(day)), send("PATCH", PATH, through(day)))) {
      assertProblem(reply, 409, "transactions_open");
      assertTrue(reply.body().contains(": order-1;"), reply::body);
    }
    ok(send("POST", "/v1/transactions/order-1/commit", "{}"));
    ok(send("POST", PATH + "/preview", through(day)));
    assertFalse(ok(server.get(PATH)).has("closed_through"));
    ok(send("PATCH", PATH, through(day)));
    ok(send("POST", "/v1/transactions/undated/commit", "{}"));
    assertClosed(send("POST", "/v1/transactions/order-1/cancel", "{}"));
  }

  @Test
  void otherKindsCloseByTheDayOfIssue() throws Exception {
    LocalDate today = create("{'kind':'uuid4'}", "UTC");
    ok(server.post("/generate?namespace=invoices&ref=a", ""));
    server.node.real().advance(Duration.ofDays(2));
    ok(send("PATCH", PATH, through(today.plusDays(1))));

    assertClosed(send("POST", PATH + "/refs/a/cancel", "{}"));
  }

  @Test
  void onlyAPastDateIsValid() throws Exception {
    LocalDate today = create(GAPLESS, "UTC");
    for (Object day :
        List.of(today.plusDays(1), "", "reopen", "2020-02-30", "2020-01-01T10", "0001-01-01")) {
      assertProblem(send("PATCH", PATH, through(day)), 422, "rule_invalid");
      assertProblem(send("POST", PATH + "/preview", through(day)), 422, "rule_invalid");
    }
  }
}
