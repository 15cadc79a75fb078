package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.RunningServer.Reply;
import io.tidemark.node.service.Documents.Document;
import io.tidemark.node.service.Documents.Filter;
import io.tidemark.node.service.Documents.Page;
import io.tidemark.node.service.Documents.State;
import io.tidemark.node.service.Gaps.Gap;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Listing, exporting and cancelling documents. */
final class DocumentsTest {

  private static final String LIST = "/v1/namespaces/invoices/documents";
  private static final String HEADER =
      "id,ref,transaction,series,period,date,state,issued_at,by\r\n";
  private static final Problem NO_QUORUM =
      Problem.unavailable(Problem.Code.NO_QUORUM, "no leader is known");

  @AutoClose private final RunningServer server = new RunningServer();
  private final FakeDocuments documents = server.node.documents;

  DocumentsTest() throws IOException {}

  private static Document document(String id, String ref) {
    return FakeDocuments.document(id, OptionalLong.empty(), ref, State.ISSUED);
  }

  /** Returns one of a number of pages, of which every third is empty. */
  private static Result<Page> page(int number, int pages) {
    return Result.of(
        new Page(
            IntStream.range(0, number % 3 == 1 ? 0 : 1_000)
                .mapToObj(i -> document(number + "-" + i, "r"))
                .toList(),
            Optional.of(Integer.toString(number + 1)).filter(_ -> number + 1 < pages)));
  }

  private Reply csv(String path) throws Exception {
    return server.get(path, "Accept", "text/csv");
  }

  @Test
  void aPageHasAllFieldsAndTheFiltersReachTheNode() throws Exception {
    documents.pages = _ -> Result.of(new Page(List.of(document("007", "a")), Optional.of("1")));
    Reply reply =
        server.get(LIST + "?period=2026&series=B&state=cancelled&from=2026-01-01&to=2026-01-31");
    assertEquals(
        "{\"documents\":[{\"id\":\"007\",\"ref\":\"a\",\"transaction\":null,\"series\":null,"
            + "\"period\":null,\"date\":\"2026-12-18\",\"state\":\"issued\","
            + "\"issued_at\":\"2026-12-18T12:00:00Z\",\"by\":null}],\"next_page_token\":\"1\"}",
        reply.json().toString());
    assertEquals(200, server.get(LIST + "?period=&series=&state=&from=&to=").status());
    assertEquals(
        List.of(
            new Filter(
                "2026", "B", State.CANCELLED, LocalDate.of(2026, 1, 1), LocalDate.of(2026, 1, 31)),
            Filter.ALL),
        documents.filters);
  }

  @Test
  void invalidQueriesAreRefused() throws Exception {
    for (String query :
        List.of("state=open", "from=1.1.2026", "from=2026-02-01&to=2026-01-01", "excel=true")) {
      assertEquals(422, server.get(LIST + "?" + query).status(), query);
    }
    for (String query : List.of("limit=5", "page_token=1", "excel=1", "separator=x")) {
      assertEquals(422, csv(LIST + "?" + query).status(), query);
    }
    assertEquals(List.of(), documents.filters);
  }

  @Test
  void anExportContainsAllPages() throws Exception {
    documents.pages = number -> page(number, 30);
    Reply reply = csv(LIST);
    assertEquals("text/csv; charset=utf-8", reply.header("Content-Type"));
    assertTrue(reply.body().startsWith(HEADER + "0-0,r,"));
    assertTrue(
        reply.body().endsWith("\r\n29-999,r,,,,2026-12-18,issued,2026-12-18T12:00:00Z,\r\n"));
    assertEquals(20_001, reply.body().lines().count());
  }

  @Test
  void anExportThatFailsMidwayNeverEndsLikeACompleteOne() throws Exception {
    documents.pages = number -> number < 3 ? page(number, 30) : Result.failure(NO_QUORUM);
    assertThrows(IOException.class, () -> csv(LIST));
    byte[] old =
        ("GET " + LIST + " HTTP/1.0\r\nHost: a\r\nAccept: text/csv\r\n\r\n")
            .getBytes(StandardCharsets.US_ASCII);
    assertThrows(IOException.class, () -> server.rawUntilClosed(old));
    documents.pages = _ -> Result.failure(NO_QUORUM);
    assertProblem(csv(LIST), 503, "no_quorum");
  }

  @Test
  void bothReportsCanBeWrittenForExcel() throws Exception {
    documents.pages =
        _ -> Result.of(new Page(List.of(document("000001", "Größe")), Optional.empty()));
    String export = csv(LIST + "?excel=true&separator=%3B").body();
    assertTrue(export.startsWith("\uFEFFid;ref;"), export);
    assertTrue(export.contains("\r\n\"=\"\"000001\"\"\";Größe;"), export);
    server.node.transactions.gaps =
        List.of(new Gap("07", "08", 2, 6, "external", "", FakeTransactions.TIME, "", ""));
    String gaps = csv("/v1/namespaces/invoices/gaps?excel=true&separator=tab").body();
    assertTrue(gaps.startsWith("\uFEFFfirst\tlast\t"), gaps);
    assertTrue(gaps.contains("\"=\"\"08\"\"\"\t2\texternal\t"), gaps);
  }

  @Test
  void aRefWithSlashesIsCancelled() throws Exception {
    server.post("/generate", "{\"namespace\":\"invoices\",\"ref\":\"a/cancel/b+c d\"}");
    for (String ref : List.of("a/cancel/b+c%20d", "a%2Fcancel%2Fb%2Bc%20d")) {
      Reply reply =
          server.post("/v1/namespaces/invoices/refs/" + ref + "/cancel", "{\"reason\":\"typo\"}");
      assertEquals("cancelled", reply.json().path("state").asText(), reply::body);
      assertEquals("a/cancel/b+c d", reply.json().path("ref").asText());
    }
    assertProblem(server.post("/v1/namespaces/invoices/refs/x/cancel", ""), 404, "ref_not_found");
    assertEquals(List.of("typo", "typo", ""), documents.reasons);
  }

  @Test
  void aRefMayEndLikeTheCancelRouteInANamespaceNamedRefs() throws Exception {
    server.post("/generate", "{\"namespace\":\"refs\",\"ref\":\"a/cancel\"}");
    Reply reply = server.get("/v1/namespaces/refs/refs/a/cancel");
    assertEquals("a/cancel", reply.json().path("ref").asText(), reply::body);
    assertEquals("issued", reply.json().path("state").asText());
    assertEquals("2026-12-18", reply.json().path("date").asText());
  }
}
