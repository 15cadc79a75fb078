package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Cancelling documents by their IDs, and listing them backwards. */
final class DocumentsByIdTest extends RegisterServer {

  @Test
  void aDocumentWithoutARefIsCancelledAndTheFirstReasonStays() throws Exception {
    gapless("a", "{date:yyyy}.{seq:3}", "'reset':'yearly'");
    ok(importRows("a", "{'id':'2026.001'}"));

    assertProblem(cancel("a", "2026.1", ""), 422, "id_invalid");
    assertProblem(cancel("a", "2026.002", ""), 404, "document_not_found");
    for (String reason : List.of("typo", "again")) {
      assertEquals(
          "2026.001 cancelled typo 2026-12-18T12:00:00.001Z",
          fields(ok(cancel("a", "2026.001", reason)), "id state reason cancelled_at"));
    }
  }

  @Test
  void theWholeIdMustMatchOnASharedCounter() throws Exception {
    gapless("a", "{series}-{seq:3}", "'series_counter':'shared'");
    ok(generate("a", "ref=r&series=A"));

    assertProblem(cancel("a", "B-001", ""), 404, "document_not_found");
    assertEquals("A-001", id(cancel("a", "A-1", "")));
  }

  @Test
  void otherKindsAndOpaqueIdsAreCancelled() throws Exception {
    createNamespace("uuid", json("{'kind':'uuid7'}"));
    gapless("opaque", "V-{opaque:8}");

    for (String name : List.of("uuid", "opaque")) {
      assertEquals(
          "r cancelled", fields(ok(cancel(name, id(generate(name, "ref=r")), "")), "ref state"));
    }
  }

  @Test
  void noOtherDocumentIsCancelledAlong() throws Exception {
    gapless("a", "N{seq:1}");
    ok(open("one", "{'namespace':'a'}"));
    ok(commit("one"));
    ok(open("two", "{'namespace':'a','count':2}"));
    ok(commit("two"));
    ok(generate("a", "count=2", "Idempotency-Key", "k"));

    ok(cancel("a", "N1", "typo"));
    assertProblem(cancel("a", "N2", ""), 409, "part_of_transaction");
    assertEquals("N5", id(cancel("a", "N5", "")));

    assertEquals("cancelled typo", fields(ok(server.get("/v1/transactions/one")), "state reason"));
    assertEquals(
        List.of("cancelled", "issued", "issued", "issued", "cancelled"), listed("a", "state"));
  }

  @Test
  void aRefThatIsAnotherDocumentsIdIsRefusedOnRequest() throws Exception {
    createNamespace("a", GAPLESS);
    for (String ref : List.of("2", "9", "3")) {
      ok(generate("a", "ref=" + ref));
    }
    String path = "/v1/namespaces/a/refs/%d/cancel?unambiguous=%b";

    assertProblem(server.post(path.formatted(2, true), ""), 409, "ref_ambiguous");
    assertEquals("2", id(server.post(path.formatted(9, true), "")));
    assertEquals("3", id(server.post(path.formatted(3, true), "")));
    assertEquals("1", id(server.post(path.formatted(2, false), "")));
  }

  @Test
  void newestFirstIsTheReverseWithEveryFilter() throws Exception {
    for (String counter : List.of("shared", "separate")) {
      gapless(
          counter,
          "{series}/{date:yyyy}/{seq:2}",
          "'reset':'yearly','series_counter':'%s'".formatted(counter));
      ok(importRows(counter, "{'id':'A/2025/01'},{'id':'B/2025/02'},{'id':'A/2025/07'}"));
      ok(open(counter, "{'namespace':'%s','series':'A','count':5}".formatted(counter)));
      ok(commit(counter));
      ok(generate(counter, "ref=r&series=B"));

      for (String filter :
          List.of("", "series=A", "period=2025", "period=2026&series=A", "from=2026-01-01")) {
        List<String> oldest = pages(counter, filter);
        assertFalse(oldest.isEmpty());
        assertEquals(oldest.reversed(), pages(counter, filter + "&order=newest"), filter);
      }
    }
  }

  @Test
  void aPageTokenKeepsItsOrder() throws Exception {
    createNamespace("a", GAPLESS);
    ok(importRows("a", "{'id':'1'},{'id':'2'}"));
    String path = "/v1/namespaces/a/documents?limit=1";
    String token = fields(ok(server.get(path + "&order=newest")), "next_page_token");

    assertProblem(server.get(path + "&page_token=" + token), 422, "page_token_invalid");
    assertProblem(server.get(path + "&order=up"), 422, "request_invalid");
  }

  private static List<String> pages(String name, String query) throws Exception {
    List<String> ids = new ArrayList<>();
    String token = "";
    do {
      JsonNode page =
          ok(
              server.get(
                  "/v1/namespaces/%s/documents?limit=2&page_token=%s&%s"
                      .formatted(name, token, query)));
      ids.addAll(each(page.path("documents"), "id"));
      token = page.path("next_page_token").asString("");
    } while (!token.isEmpty());
    return ids;
  }

  @Test
  void theListFindsOneDocumentByItsId() throws Exception {
    gapless("listed", "L-{seq:3}");
    ok(open("three", "{'namespace':'listed','count':3}"));
    ok(commit("three"));
    String list = "/v1/namespaces/listed/documents?id=";

    assertEquals(
        List.of("L-002 three"),
        each(ok(server.get(list + "L-002")).path("documents"), "id transaction"));
    assertEquals(0, ok(server.get(list + "L-004")).path("documents").size());
    assertEquals(2, server.get(list + "L-002", "Accept", "text/csv").body().lines().count());
    assertProblem(server.get(list + "L-002&state=issued"), 422, "request_invalid");
  }
}
