package io.tidemark.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.tidemark.client.FakeCluster.Response;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the register of documents against scripted responses. */
final class DocumentsTest {
  private static final LocalDate DAY = LocalDate.parse("2026-11-30");

  private final Queue<Response> script = new ConcurrentLinkedQueue<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final HttpServer server;
  private final TidemarkClient client;
  private final Documents documents;

  DocumentsTest() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/v1", this::respond);
    server.start();
    client = TidemarkClient.of("http://127.0.0.1:" + server.getAddress().getPort());
    documents = client.documents("a");
  }

  @AfterEach
  void close() {
    client.close();
    server.stop(0);
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      String sent = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      requests.add((exchange.getRequestURI() + " " + sent.replace('"', '\'')).strip());
      Response next = script.remove();
      byte[] body = next.body().replace('\'', '"').getBytes(UTF_8);
      exchange.sendResponseHeaders(next.status(), body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private void scriptOk(String body) {
    script.add(new Response(200, body));
  }

  private void scriptPages() {
    scriptOk("{'documents':[{'id':'001','ref':'Größe','state':'issued'}],'next_page_token':'p+1'}");
    script.add(new Response(503, "{'code':'draining'}"));
    scriptOk("{'documents':[],'next_page_token':'p2'}");
    scriptOk(
        "{'documents':[{'id':'002','ref':'=1,2','state':'cancelled','reason':'twice'}],'next_page_token':null}");
  }

  @Test
  void listingContinuesPastFailuresAndEmptyPages() {
    scriptPages();
    List<String> ids = new ArrayList<>();
    documents.list(DocumentFilter.all().series("B").from(DAY)).forEach(each -> ids.add(each.id()));

    assertEquals(List.of("001", "002"), ids);
    assertEquals(
        "/v1/namespaces/a/documents?limit=1000&series=B&from=2026-11-30&page_token=p%2B1",
        requests.get(2));
  }

  private String export(CsvFormat format) throws IOException {
    scriptPages();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    assertEquals(2, documents.export(DocumentFilter.all(), format, out));
    return out.toString(UTF_8).replace('"', '\'');
  }

  @Test
  void anExportHasExactCellsUnlessItIsForASpreadsheet() throws IOException {
    assertEquals(
        """
        id,ref,transaction,series,period,date,state,issued_at,by,reason,corrects,corrects_namespace,corrected_by\r
        001,Größe,,,,,issued,,,,,,\r
        002,'=1,2',,,,,cancelled,,,twice,,,\r
        """,
        export(CsvFormat.PLAIN));
    assertEquals(
        """
        \uFEFFid;ref;transaction;series;period;date;state;issued_at;by;reason;corrects;corrects_namespace;corrected_by\r
        '=''001''';Größe;;;;;issued;;;;;;\r
        '=''002''';'=''=1,2''';;;;;cancelled;;;twice;;;\r
        """,
        export(new CsvFormat(';', true)));
  }

  @Test
  void anExportMarksACancelledCorrection() throws IOException {
    scriptOk(
        "{'documents':[{'id':'1','corrected_by':['2','3'],'corrections':"
            + "[{'id':'2','state':'cancelled'},{'id':'3','state':'issued'}]}]}");
    ByteArrayOutputStream out = new ByteArrayOutputStream();

    documents.export(DocumentFilter.all(), CsvFormat.PLAIN, out);

    assertTrue(out.toString(StandardCharsets.UTF_8).endsWith(",\"2 (cancelled), 3\"\r\n"));
  }

  @Test
  void anExportMarksCorrectionsByPosition() throws IOException {
    scriptOk(
        "{'documents':[{'id':'0','corrected_by':['7']},"
            + "{'id':'1','corrected_by':['2','2'],'corrections':"
            + "[{'id':'2','namespace':'a','state':'issued'},"
            + "{'id':'2','namespace':'b','state':'cancelled'}]}]}");
    ByteArrayOutputStream out = new ByteArrayOutputStream();

    documents.export(DocumentFilter.all(), CsvFormat.PLAIN, out);

    assertEquals(
        List.of("0,,,,,,issued,,,,,,7", "1,,,,,,issued,,,,,,\"2, 2 (cancelled)\""),
        out.toString(StandardCharsets.UTF_8).lines().skip(1).toList());
  }

  @Test
  void anExportReportsAFailureOfTheStreamOrOfTheCluster() throws IOException {
    OutputStream out = OutputStream.nullOutputStream();
    out.close();
    scriptOk("{'documents':[]}");
    assertThrows(
        IOException.class, () -> documents.export(DocumentFilter.all(), CsvFormat.PLAIN, out));
    script.add(new Response(403, "{'code':'not_allowed'}"));
    assertThrows(
        TidemarkException.class,
        () -> documents.export(DocumentFilter.all(), CsvFormat.PLAIN, out));
  }

  @Test
  void anImportIsSentInBatchesAndSaysWhereItStopped() {
    List<ImportedDocument> rows =
        IntStream.rangeClosed(1, 501).mapToObj(n -> ImportedDocument.of("N" + n)).toList();
    scriptOk("{'imported':490,'unchanged':10}");
    scriptOk("{'imported':1,'unchanged':0}");
    assertEquals(new ImportResult(491, 10), documents.importAll(rows));
    assertTrue(requests.get(1).contains("'documents':[{'id':'N501'}]"), requests.get(1));

    scriptOk("{'imported':0,'unchanged':500}");
    script.add(new Response(409, "{'code':'import_conflict','detail':'taken'}"));
    TidemarkException refused =
        assertThrows(TidemarkException.class, () -> documents.checkImport(rows));
    assertEquals("import_conflict", refused.code());
    assertTrue(refused.detail().contains("first 500"), refused.detail());
    assertTrue(requests.get(3).contains("'dry_run':true"), requests.get(3));
  }

  @Test
  void aCancelledDocumentIsReported() {
    IdRequest request = IdRequest.of("a").series("B").ref("x/y");
    scriptOk("{'id':'B-1'}");
    assertFalse(client.generateWithState(request).cancelled());
    scriptOk("{'id':'B-1','state':'cancelled'}");
    assertEquals(Document.State.CANCELLED, documents.cancel("x/y", "twice").state());
    scriptOk("{'id':'B-1','state':'cancelled'}");
    assertEquals(new Generated(List.of("B-1"), true), client.generateWithState(request));

    assertEquals("/v1/generate {'namespace':'a','series':'B','ref':'x/y'}", requests.get(0));
    assertEquals("/v1/namespaces/a/refs/x%2Fy/cancel {'reason':'twice'}", requests.get(1));
  }

  @Test
  void aWarningInAResponseIsLogged() {
    List<String> logged = new CopyOnWriteArrayList<>();
    Logger logger = Logger.getLogger("io.tidemark.client");
    logger.setFilter(entry -> logged.add(entry.getLevel() + " " + entry.getMessage()));
    try {
      scriptOk("{'id':'1','warnings':['another date']}");
      assertEquals("1", client.generateWithState(IdRequest.of("a").ref("x").date(DAY)).id());
    } finally {
      logger.setFilter(null);
    }
    assertEquals(List.of("WARNING another date"), logged);
  }

  @Test
  void anItemHasADateAndASeries() {
    scriptOk("{'id':'t','state':'open','reserved':[{'namespace':'a','count':1,'series':'B'}]}");
    Transaction opened =
        client.reserve(
            TransactionRequest.named("t")
                .item(TransactionRequest.Item.of("a").date(DAY).series("B")));
    assertEquals(Optional.of("B"), opened.items().get(0).series());
    assertEquals(
        List.of(
            "/v1/transactions/t {'reserve':[{'namespace':'a','date':'2026-11-30','series':'B'}]}"),
        requests);
  }

  @Test
  void continueAndResumeSendTheLastIds() {
    scriptOk("{}");
    scriptOk("{}");
    scriptOk("{}");
    documents.continueAfter("2026-0347");
    documents.resume(List.of("2026-0350"));
    documents.resumeWithNothingElseIssued(List.of());
    assertEquals(
        List.of(
            "/v1/namespaces/a/continue {'after':'2026-0347'}",
            "/v1/namespaces/a/resume {'after':['2026-0350']}",
            "/v1/namespaces/a/resume {'after':[],'nothing_else_issued':true}"),
        requests);
  }

  @Test
  void aRefWithHalfOfASurrogatePairIsNotSentAsAnotherRef() {
    assertThrows(IllegalArgumentException.class, () -> documents.cancel("order-\ud83d", ""));
    assertEquals(List.of(), requests);
  }
}
