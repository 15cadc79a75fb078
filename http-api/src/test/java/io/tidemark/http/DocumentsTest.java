package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.value.LogPosition;
import io.tidemark.http.RunningServer.Reply;
import io.tidemark.node.InMemoryNode;
import io.tidemark.node.log.ReplicatedLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Listing, exporting and cancelling documents. */
final class DocumentsTest extends SharedServer {

  private static final String LIST = "/v1/namespaces/invoices/documents";
  private static final String HEADER =
      "id,ref,transaction,series,period,date,state,issued_at,by,reason,corrects,corrects_namespace,corrected_by\r\n";

  private static void issue(String query) throws Exception {
    ok(server.post("/generate?namespace=invoices&" + query, ""));
  }

  /** Issues the documents of three full pages. */
  private static void issueThreePages() throws Exception {
    for (int i = 0; i < 3; i++) {
      ok(
          server.put(
              "/v1/transactions/t" + i,
              "{\"reserve\":[{\"namespace\":\"invoices\",\"count\":1000}]}"));
      ok(server.post("/v1/transactions/t" + i + "/commit", ""));
    }
  }

  /** Prepares an export that loses the quorum after its first page. */
  private static void loseQuorumMidway() throws Exception {
    issueThreePages();
    InMemoryNode node = server.node.real();
    node.member()
        .log
        .reads(() -> {
          node.loseQuorum();
          return new ReplicatedLog.ReadPoint.Reached(new LogPosition(1, 1));
        });
  }

  private Reply csv(String path) throws Exception {
    return server.get(path, "Accept", "text/csv");
  }

  @BeforeEach
  void createInvoices() throws Exception {
    createNamespace(
        "invoices", "{\"kind\":\"sequence\",\"mode\":\"gapless\",\"template\":\"{seq:6}\"}");
  }

  @Test
  void aPageHasAllFields() throws Exception {
    issue("ref=a");
    issue("ref=b");
    JsonNode page = ok(server.get(LIST + "?limit=1"));
    assertEquals(
        "[{\"id\":\"000001\",\"ref\":\"a\",\"transaction\":null,\"series\":null,"
            + "\"period\":null,\"date\":\"2026-12-18\",\"state\":\"issued\","
            + "\"issued_at\":\"2026-12-18T12:00:00Z\",\"by\":null,\"reason\":null,"
            + "\"cancelled_at\":null,\"cancelled_by\":null,\"corrects\":null,"
            + "\"corrects_namespace\":null,\"corrected_by\":[],\"corrections\":[]}]",
        page.path("documents").toString());
    assertEquals(List.of("b"), refs("page_token=" + page.path("next_page_token").asString()));
  }

  @Test
  void everyFilterApplies() throws Exception {
    createNamespace(
        "invoices",
        "{\"kind\":\"sequence\",\"mode\":\"gapless\",\"template\":\"{series}/{date:yyyy}/{seq}\",\"reset\":\"yearly\"}");
    issue("ref=a&series=A");
    issue("ref=b&series=B");
    assertEquals(
        List.of("b"), refs("period=2026&series=B&state=issued&from=2026-12-18&to=2026-12-18"));
    assertEquals(List.of("a", "b"), refs("period=&series=&state=&from=&to="));
    for (String filter :
        List.of("period=2025", "state=cancelled", "from=2026-12-19", "to=2026-12-17")) {
      assertEquals(List.of(), refs(filter), filter);
    }
  }

  private static List<String> refs(String query) throws Exception {
    return ok(server.get(LIST + "?" + query)).findValuesAsString("ref");
  }

  @Test
  void invalidQueriesAreRefused() throws Exception {
    // A query that reached the service would get a 503.
    ok(server.get(LIST));
    server.node.real().loseQuorum();
    for (String query :
        List.of("state=open", "from=1.1.2026", "from=2026-02-01&to=2026-01-01", "excel=true")) {
      assertEquals(422, server.get(LIST + "?" + query).status(), query);
    }
    for (String query : List.of("limit=5", "page_token=1", "excel=2", "separator=x")) {
      assertEquals(422, csv(LIST + "?" + query).status(), query);
    }
  }

  @Test
  void anExportContainsAllPages() throws Exception {
    issueThreePages();
    Reply reply = csv(LIST);
    assertEquals("text/csv; charset=utf-8", reply.header("Content-Type"));
    assertTrue(reply.body().startsWith(HEADER + "000001,,t0,"));
    assertTrue(
        reply.body().endsWith("\r\n003000,,t2,,,2026-12-18,issued,2026-12-18T12:00:00Z,,,,,\r\n"));
    assertEquals(3_001, reply.body().lines().count());
  }

  @Test
  void anExportThatFailsMidwayNeverEndsLikeACompleteOne() throws Exception {
    loseQuorumMidway();
    assertThrows(IOException.class, () -> csv(LIST));
    server.node.reset();
    createInvoices();
    loseQuorumMidway();
    byte[] old =
        ("GET " + LIST + " HTTP/1.0\r\nHost: a\r\nAccept: text/csv\r\n\r\n")
            .getBytes(StandardCharsets.US_ASCII);
    assertThrows(IOException.class, () -> server.rawUntilClosed(old));

    assertProblem(csv(LIST), 503, "no_quorum");
  }

  @Test
  void bothReportsCanBeWrittenForExcel() throws Exception {
    issue("ref=Gr%C3%B6%C3%9Fe");
    String export = csv(LIST + "?excel=true&separator=%3B").body();
    assertTrue(export.startsWith("\uFEFFid;ref;"), export);
    assertTrue(export.contains("\r\n\"=\"\"000001\"\"\";Größe;"), export);
    ok(server.post("/v1/namespaces/invoices/raise", "{\"to\":4}"));
    String gaps = csv("/v1/namespaces/invoices/gaps?excel=true&separator=tab").body();
    assertTrue(gaps.startsWith("\uFEFFfirst\tlast\t"), gaps);
    assertTrue(gaps.contains("\"=\"\"000003\"\"\"\t2\traised\t"), gaps);
  }

  @Test
  void aRefWithSlashesIsCancelled() throws Exception {
    server.post("/generate", "{\"namespace\":\"invoices\",\"ref\":\"a/cancel/b+c d\"}");
    for (String ref : List.of("a/cancel/b+c%20d", "a%2Fcancel%2Fb%2Bc%20d")) {
      Reply reply =
          server.post("/v1/namespaces/invoices/refs/" + ref + "/cancel", "{\"reason\":\"typo\"}");
      assertEquals("cancelled", reply.json().path("state").asString(), reply::body);
      assertEquals("a/cancel/b+c d", reply.json().path("ref").asString());
    }
    assertProblem(server.post("/v1/namespaces/invoices/refs/x/cancel", ""), 404, "ref_not_found");
    assertEquals(
        List.of("typo", "typo"),
        server.node.member().log.submitted(IdempotentCommand.CancelRef.class).stream()
            .map(IdempotentCommand.CancelRef::reason)
            .toList());
  }

  @Test
  void aCancellationNeedsNoReason() throws Exception {
    issue("ref=a");
    ok(server.post("/v1/namespaces/invoices/refs/a/cancel", ""));
    assertEquals(List.of("a"), refs("state=cancelled"));
    assertEquals(
        "",
        server.node.member().log.submitted(IdempotentCommand.CancelRef.class).getLast().reason());
  }

  @Test
  void aRefMayEndLikeTheCancelRouteInANamespaceNamedRefs() throws Exception {
    createNamespace("refs", GAPLESS);
    server.post("/generate", "{\"namespace\":\"refs\",\"ref\":\"a/cancel\"}");
    Reply reply = server.get("/v1/namespaces/refs/refs/a/cancel");
    assertEquals("a/cancel", reply.json().path("ref").asString(), reply::body);
    assertEquals("issued", reply.json().path("state").asString());
    assertEquals("2026-12-18", reply.json().path("date").asString());
  }
}
