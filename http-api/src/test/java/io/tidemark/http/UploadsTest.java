package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.api.file.FileImportReport;
import io.tidemark.http.api.file.RowProblem;
import io.tidemark.http.json.ApiJson;
import io.tidemark.http.problem.ServerLimits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Importing and reconciling files. */
final class UploadsTest extends SharedServer {

  private static final String DOCUMENTS = "/v1/namespaces/sales/documents";

  @BeforeEach
  void createSales() throws Exception {
    createNamespace("sales", GAPLESS);
  }

  private static FileImportReport upload(String query, String file) throws Exception {
    return ApiJson.MAPPER.convertValue(
        ok(server.post(DOCUMENTS + "/import-file?" + query, file)), FileImportReport.class);
  }

  private static String suggestion(FileImportReport report) {
    return report.suggestedOptions().stream()
        .map(option -> option.name() + "=" + option.value())
        .collect(Collectors.joining("&"));
  }

  private static List<String> listed(String field) throws Exception {
    return ok(server.get(DOCUMENTS)).findValuesAsString(field);
  }

  private static String descending(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> "%1$d,order-%1$d\n".formatted(count - i))
        .collect(Collectors.joining("", "id,ref\n", ""));
  }

  @Test
  void aDryRunShowsTheNextIdAndARunImportsInAscendingOrder() throws Exception {
    FileImportReport preview = upload("dry_run=true", descending(600) + "0001,order-1");
    assertEquals(600, preview.imported());
    assertEquals("601", preview.lines().getFirst().nextId());
    assertEquals(List.of(), listed("id"));

    assertEquals(preview.lines(), upload("", descending(600)).lines());
    assertEquals(List.of("1", "2"), listed("id").subList(0, 2));
    assertEquals(600, upload("", descending(601)).unchanged());
  }

  @Test
  void problemsInTheLastRowsPreventAllWrites() throws Exception {
    FileImportReport report =
        upload("", descending(600) + "6x1,x\n0600,y\n602,order-600\n603,\n604," + "r".repeat(999));

    assertEquals(
        List.of(602, 603, 604, 605, 606), report.problems().stream().map(RowProblem::row).toList());
    assertEquals("", suggestion(report));
    assertEquals(List.of(), listed("id"));
  }

  @Test
  void theSuggestedOptionsWorkAndKeepTheCancellations() throws Exception {
    String file = "Type,Num,Memo\nSale,1,\nSale,2,Voided\nCheque,88100,\nCheque,88101,\nSale,3,";
    String options = suggestion(upload("dry_run=true", file));

    assertEquals("cancelled_if=Memo=Voided&column=ref=&where=Type=Sale", options);
    assertEquals(1, upload(options + "&dry_run=true", file).cancelled());
    assertEquals("4", upload(options, file).lines().getFirst().nextId());
    assertEquals(List.of("issued", "cancelled", "issued"), listed("state"));
  }

  @Test
  void theQuestionAboutTheRefsOffersEveryOtherColumn() throws Exception {
    String file =
        "Invoice no,Date,Total,Order,,\n1,2026-01-05,1.50,abc,s1,\n2,2026-01-06,2.50,def,s1,";
    FileImportReport report = upload("", file);

    assertEquals("column=ref=", suggestion(report));
    assertTrue(report.suggestedOptions().getFirst().needsAnswer());
    assertEquals(
        List.of("ref=Order", "ref=column 5", "ref=Total", "ref=Date"),
        report.suggestedOptions().getFirst().alternatives());
    FileImportReport without = upload("column=ref=&dry_run=true", file);
    assertEquals(2, without.imported());
    assertTrue(without.warnings().stream().anyMatch(each -> each.contains("without a ref")));
    assertEquals(2, upload("column=ref=Order", file).imported());
  }

  @Test
  void theIdsAreAskedForFirstAndTheAnswerDecidesWhatIsOfferedForTheRefs() throws Exception {
    String file = "Order ID;Invoice ID\n11;1\n12;2";

    FileImportReport first = upload("", file);
    assertEquals("column=id=Invoice ID", suggestion(first));
    assertEquals(List.of("id=Order ID"), first.suggestedOptions().getFirst().alternatives());
    assertEquals(
        List.of("ref=Order ID"),
        upload("column=id=Invoice+ID", file).suggestedOptions().getFirst().alternatives());
    assertEquals(
        List.of("ref=Invoice ID"),
        upload("column=id=Order+ID", file).suggestedOptions().getFirst().alternatives());
    assertEquals(List.of(), listed("id"));

    upload("column=id=Invoice+ID&column=ref=Order+ID", file);
    JsonNode retry = ok(server.post("/generate", "{\"namespace\":\"sales\",\"ref\":\"12\"}"));
    assertEquals("2", retry.path("id").asString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"/import-file", "/reconcile"})
  void theQuestionAboutTheIdsDoesNotDependOnWhetherItsFirstAnswerWorks(String route)
      throws Exception {
    JsonNode report =
        ok(server.post(DOCUMENTS + route, "Nr.;Rg.-Nr.;Datum\n11;1;1.3.2026\nx2;2;31.2.2026"));

    assertEquals(List.of("unreadable_file"), report.path("problems").findValuesAsString("code"));
    assertEquals(List.of("id=Nr."), report.path("suggested_options").findValuesAsString("value"));
    assertEquals("id=Rg.-Nr.", report.at("/suggested_options/0/alternatives/0").asString());
  }

  @Test
  void aDraftThatCountsAsIssuedNeedsAValidNumber() throws Exception {
    FileImportReport report = upload("state=Draft=issued", "id,ref,state\n1,a,paid\nD-2,b,Draft");

    assertEquals(List.of("foreign_id"), report.problems().stream().map(RowProblem::code).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"column=ref=", "column=ref=Key", "column=transaction=Key"})
  void theOptionsInTheWarningUndoWhatAnOrdersStatusCancelled(String keys) throws Exception {
    String file = "Invoice no,Key,Order Status\n1,o1,Completed\n2,o2,Cancelled";

    assertTrue(upload(keys, file).warnings().toString().contains("--state 'Cancelled=issued'"));
    assertEquals(List.of("issued", "cancelled"), listed("state"));
    assertEquals(1, upload(keys + "&state=Cancelled=issued&overwrite=true", file).updated());
    assertEquals(List.of("issued", "issued"), listed("state"));
    assertTrue(upload(keys + "&update=true", file).warnings().toString().contains("is final"));
  }

  @Test
  void purchasesAndPaymentsAreLeftOutTogether() throws Exception {
    String file =
        """
        JournalCode|PieceRef|PieceDate
        VE|1|20260105
        VE|2|20260106
        AC|F-88|20260107
        BQ|1|20260120
        """;

    assertEquals(
        "where=JournalCode=VE",
        suggestion(upload("allow_missing_refs=true&column=id=PieceRef", file)));
  }

  @Test
  void aJumpOfOverAThousandNeedsAnOption() throws Exception {
    ok(server.post("/v1/namespaces/sales/continue", "{\"after\":\"5000\"}"));

    assertTrue(
        upload("dry_run=true", "id,ref\n1,a\n6001,b").warnings().getFirst().contains("continue"));
    assertTrue(
        upload("", "id,ref\n1,a\n6002,b").problems().getFirst().detail().contains("skip 1001"));
    assertEquals(2, upload("allow_jump=true", "id,ref\n1,a\n6002,b").imported());
  }

  @Test
  void theFirstNumbersOfALineMayBeginAnywhere() throws Exception {
    assertEquals(2, upload("", "id,ref\n700001,a\n700002,b").imported());
  }

  @Test
  void aBooleanMayBeZeroOrOne() throws Exception {
    assertEquals("allow_missing_refs=true", suggestion(upload("allow_missing_refs=0", "id\n1")));
    upload("allow_missing_refs=1&dry_run=1", "id\n1");
    assertEquals(List.of(), listed("id"));
    assertEquals(1, upload("allow_missing_refs=1&dry_run=0", "id\n1").imported());
  }

  @Test
  void anImportIsCorrectedWithUpdate() throws Exception {
    upload("allow_missing_refs=true", "id\n1");
    String file = "id,ref,state,reason\n1,a,void,twice";

    assertEquals("update=true", suggestion(upload("", file)));
    assertEquals(1, upload("update=true", file).updated());
    assertEquals(List.of("twice"), listed("reason"));
  }

  @Test
  void theNoteOfATransactionYieldsToADocumentAndToAnEarlierTransaction() throws Exception {
    FileImportReport report =
        upload("", "id,ref,transaction,issued_at,by\n1,a,t1\n2,a\n3,b,t2\n4,b,t3\n5\n6,b,t2");

    assertEquals(6, report.imported());
    assertEquals(List.of("", "a", "b", ""), listed("ref").subList(0, 4));
    assertTrue(report.warnings().stream().anyMatch(each -> each.contains("imported without it")));
  }

  @Test
  void aReconciliationCountsEverythingAndListsTheFirstThousand() throws Exception {
    upload("", "id,ref\n1,order-1\n2,other");
    JsonNode report = ok(server.post(DOCUMENTS + "/reconcile", descending(1_100)));

    assertEquals(1, report.path("matching").asInt());
    assertEquals("other", report.at("/differing/0/differences/0/here").asString());
    assertEquals(1_098, report.path("only_in_file_count").asInt());
    assertEquals(1_000, report.path("only_in_file").size());
    assertTrue(report.path("truncated").asBoolean());
  }

  @Test
  void onlyAFileMayExceedTheUsualBodyLimit() throws Exception {
    String file = "id,ref,memo\n" + ("1,a," + "x".repeat(10_000) + "\n").repeat(120);
    assertEquals(1, upload("", file).imported());
    assertProblem(chunked("/import", ServerLimits.BODY_BYTES_MAX + 1), 413, "body_too_large");
    RunningServer.Reply refusal = chunked("/reconcile", ServerLimits.UPLOAD_BYTES_MAX + 1);
    assertProblem(refusal, 413, "body_too_large");
    assertTrue(refusal.body().contains("10 MiB"), refusal::body);
  }

  @Test
  void aChunkedBodyAtTheLimitArrivesWhole() throws Exception {
    String rows = "{\"documents\":[{\"id\":\"1\"}]}";
    String body = " ".repeat(ServerLimits.BODY_BYTES_MAX - rows.length()) + rows;

    RunningServer.Reply reply =
        server.send(
            "POST",
            DOCUMENTS + "/import",
            BodyPublishers.fromPublisher(BodyPublishers.ofString(body)));

    assertEquals(1, ok(reply).path("imported").asInt());
  }

  private static RunningServer.Reply chunked(String route, int bytes) throws Exception {
    return server.send(
        "POST",
        DOCUMENTS + route,
        BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(new byte[bytes])));
  }

  private static String head(String header) {
    return "POST %s/reconcile HTTP/1.1\r\nHost: a\r\nContent-Length: 5000000\r\n%s\r\n\r\n"
        .formatted(DOCUMENTS, header);
  }

  @Test
  void aCallerIsRefusedBeforeTheFileArrives() throws Exception {
    ok(server.put("/v1/access", "{\"mode\":\"enforce\"}", "X-API-Key", createRootKey()));

    assertTrue(server.raw(head("Accept: */*")).startsWith("HTTP/1.1 401"));
  }

  @Test
  void aTenantHasTwoUploadsAtATime() throws Exception {
    try (var _ = stalledUpload();
        var _ = stalledUpload()) {
      assertEquals(503, server.post(DOCUMENTS + "/reconcile", "id\n1").status());
    }
    await().until(() -> server.post(DOCUMENTS + "/reconcile", "id\n1").status() == 200);
  }

  /** Returns once the server has asked for the file. */
  private static Socket stalledUpload() throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.server.port());
    socket.setSoTimeout(10_000);
    socket.getOutputStream().write(head("Expect: 100-continue").getBytes(UTF_8));
    assertEquals("HTTP/1.1 100", new String(socket.getInputStream().readNBytes(12), UTF_8));
    return socket;
  }
}
