package io.tidemark.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.json.ApiJson;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Imports that correct what an earlier import recorded. */
final class OverwriteTest extends RegisterServer {

  private static final String PATH = "/v1/namespaces/a";
  private static final String WRONG =
      "{'id':'2025-1','ref':'r','transaction':'t','date':'2025-03-01','state':'cancelled','reason':'order"
          + " cancelled'}";
  private static final String RIGHT =
      "{'id':'2025-1','ref':'r','date':'2025-01-03','state':'issued'}";

  @BeforeEach
  void createSequence() throws Exception {
    gapless("a", "{date:yyyy}-{seq}", "'reset':'yearly'");
  }

  private static String dated(int number, String day) {
    return "{'id':'2025-%d','date':'2025-%s'}".formatted(number, day);
  }

  private static void assertRefused(String field, String rows) throws Exception {
    RunningServer.Reply reply = importRows("a", rows, "overwrite");
    assertEquals(
        "documents[0]." + field, reply.json().at("/errors/0/field").asString(), reply::body);
  }

  @Test
  void aWrongDateAndCancellationAreRepairedOnceAndTheEventKeepsThem() throws Exception {
    ok(importRows("a", WRONG));
    assertEquals(
        "needs_overwrite",
        importRows("a", RIGHT, "update", "dry_run").json().at("/errors/0/code").asString());
    assertEquals("1", fields(ok(importRows("a", RIGHT, "overwrite", "dry_run")), "updated"));
    assertEquals(List.of("2025-03-01 cancelled"), listed("a", "date state"));

    assertEquals("1 0", fields(ok(importRows("a", RIGHT, "overwrite")), "updated unchanged"));
    assertEquals("0 1", fields(ok(importRows("a", RIGHT, "overwrite")), "updated unchanged"));

    assertEquals(List.of("2025-1 r 2025-01-03 issued"), listed("a", "id ref date state"));
    assertEquals("2025-1", id(generate("a", "ref=r")));
    assertEquals("[]", fields(ok(server.get(PATH + "/gaps?period=2025")), "gaps"));
    JsonNode transaction = ok(open("t", "{'namespace':'a'}"));
    assertEquals("committed", fields(transaction, "state"));
    assertEquals(List.of("[2025-1] 2025-01-03"), each(transaction.path("reserved"), "ids date"));
    List<String> events =
        server
            .get("/v1/events")
            .body()
            .lines()
            .filter(line -> line.contains("document.overwritten"))
            .toList();
    assertEquals(1, events.size());
    assertEquals(
        "2025-03-01 cancelled order cancelled",
        fields(
            ApiJson.MAPPER.readTree(events.getFirst()).findParent("previous_date"),
            "previous_date previous_state previous_reason"));
  }

  @Test
  void aFileIsOfferedTheOptionAndRepairsTheRegister() throws Exception {
    ok(importRows("a", WRONG));
    String file = "id,ref,date,state\n2025-1,r,2025-01-03,paid\n";
    String route = PATH + "/documents/import-file";

    assertEquals(
        List.of("overwrite true"),
        each(ok(server.post(route, file)).path("suggested_options"), "name value"));
    assertEquals("1", fields(ok(server.post(route + "?overwrite=true", file)), "updated"));
    assertEquals(List.of("2025-01-03 issued"), listed("a", "date state"));
  }

  @Test
  void aLaterCancellationIsFinalButItsReasonIsNot() throws Exception {
    ok(importRows("a", RIGHT));
    ok(cancel("a", "2025-1", "typo"));

    assertRefused("state", RIGHT);
    ok(importRows("a", "{'id':'2025-1','reason':'returned'}", "overwrite"));
    assertEquals(List.of("cancelled returned"), listed("a", "state reason"));
  }

  @Test
  void anImportedCancellationCanBeMadeFinalInClosedBooks() throws Exception {
    ok(importRows("a", WRONG));
    ok(server.patch(PATH, json("{'closed_through':'2025-03-31'}")));
    JsonNode before = ok(server.get(PATH + "/documents"));

    ok(cancel("a", "2025-1", "refunded"));

    assertEquals(before, ok(server.get(PATH + "/documents")));
    assertEquals(
        "invalid_row",
        importRows("a", "{'id':'2025-1','state':'issued'}", "dry_run")
            .json()
            .at("/errors/0/code")
            .asString());
  }

  @Test
  void theRowsOfATransactionMustAgreeOnItsReason() throws Exception {
    ok(open("t", "{'namespace':'a','count':2}"));
    ok(commit("t"));
    ok(server.post("/v1/transactions/t/cancel", json("{'reason':'typo'}")));
    String first = "{'id':'2026-1','transaction':'t','reason':'returned'}";

    assertRefused("reason", first + ",{'id':'2026-2','transaction':'t','reason':'typo'}");
    ok(importRows("a", first, "overwrite"));
    assertEquals(List.of("returned", "returned"), listed("a", "reason"));
  }

  @Test
  void aCancelledTransactionStaysCancelled() throws Exception {
    ok(importRows("a", WRONG + ",{'id':'2025-2','transaction':'t'}"));
    ok(server.post("/v1/transactions/t/cancel", "{}"));

    assertRefused("state", RIGHT);
  }

  @Test
  void refsTransactionsAndPeriodsNeverChange() throws Exception {
    ok(importRows("a", WRONG));

    assertRefused("ref", "{'id':'2025-1','ref':'other'}");
    assertRefused("ref", "{'id':'2025-2','ref':'r'}");
    assertRefused("transaction", "{'id':'2025-1','transaction':'other'}");
    assertRefused("date", "{'id':'2025-1','date':'2026-01-03'}");
    assertEquals(
        409, importRows("a", dated(1, "01-01") + "," + dated(1, "01-02"), "overwrite").status());
  }

  @Test
  void aDateNeitherEntersNorLeavesClosedBooks() throws Exception {
    ok(importRows("a", WRONG + "," + dated(2, "05-01")));
    ok(server.patch(PATH, json("{'closed_through':'2025-03-31'}")));

    for (String row :
        List.of(dated(1, "04-01"), dated(2, "03-31"), "{'id':'2025-1','state':'issued'}")) {
      assertEquals("books_closed", fields(importRows("a", row, "overwrite").json(), "code"), row);
    }
  }

  @Test
  void chronologicalDatesStayInOrderAcrossGapsAndMayMoveTogether() throws Exception {
    ok(server.patch(PATH, json("{'chronological':true}")));
    ok(importRows("a", dated(1, "01-10") + "," + dated(2, "01-20") + "," + dated(9, "01-30")));

    assertRefused("date", dated(2, "01-09"));
    assertRefused("date", dated(2, "01-31"));
    assertRefused("date", dated(9, "01-19"));
    ok(importRows("a", dated(2, "02-01") + "," + dated(9, "02-02"), "overwrite"));
    assertEquals(List.of("2025-01-10", "2025-02-01", "2025-02-02"), listed("a", "date"));
  }

  @Test
  void aPrintedDateStaysAndOnlyAGivenDateCounts() throws Exception {
    gapless("b", "{date:yyyyMMdd}-{seq}");
    ok(importRows("b", "{'id':'20250103-1','date':'2025-03-01'}"));

    assertEquals("0", fields(ok(importRows("b", "{'id':'20250103-1'}", "overwrite")), "updated"));
    for (String date : List.of("2025-01-03", "2025-01-04")) {
      ok(importRows("b", "{'id':'20250103-1','date':'%s'}".formatted(date), "overwrite"));
      assertEquals(List.of("20250103-1 " + date), listed("b", "id date"));
    }
  }

  @Test
  void correctingTheLastDateOfAChronologicalSequenceUnblocksIt() throws Exception {
    gapless("b", "B-{seq}", "'chronological':true");
    ok(open("t", "{'namespace':'b','date':'2026-12-28'}"));
    ok(commit("t"));

    ok(server.post("/v1/namespaces/b/continue", json("{'after':'B-5'}")));
    assertEquals(422, importRows("b", "{'id':'B-1','date':'2062-12-08'}", "overwrite").status());
    ok(importRows("b", "{'id':'B-1','date':'2026-12-08'}", "overwrite"));

    assertTrue(fields(generate("b", "ref=r&date=2026-12-07").json(), "detail").contains("B-1"));
    ok(generate("b", "ref=r&date=2026-12-09"));
    assertEquals(List.of("2026-12-08", "2026-12-09"), listed("b", "date"));
  }
}
