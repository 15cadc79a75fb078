package io.tidemark.tools.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DocumentsCommandsTest {

  private static final String FIRST =
      """
      {"documents":[{"id":"000001","ref":"Größe","period":"2026-01","date":"2026-01-05",
      "state":"issued","issued_at":"2026-01-05T10:00:00Z","corrected_by":[],"corrections":[]}],
      "next_page_token":"7"}\
      """;
  private static final String LAST =
      """
      {"documents":[{"id":"000002","ref":"=1+1","period":"2026-01","date":"2026-01-06",
      "state":"cancelled","issued_at":"2026-01-06T10:00:00Z","by":"shop",
      "corrected_by":[],"corrections":[]}]}\
      """;
  private static final String UNAVAILABLE = "{\"code\":\"no_quorum\",\"detail\":\"no leader\"}";

  @AutoClose private final FakeNode node = FakeNode.answering(200, LAST);

  private CommandRun run(String... arguments) {
    return CommandRun.run(
        Stream.concat(Stream.of(arguments), Stream.of("--endpoints", node.url()))
            .toArray(String[]::new));
  }

  @Test
  void listSendsItsFiltersWithEveryPage() {
    node.first(FIRST);
    CommandRun run =
        run(
            "documents",
            "list",
            "invoices",
            "--period=2026-01",
            "--series=B",
            "--state=issued",
            "--from=2026-01-01",
            "--to=2026-01-31",
            "--order=newest");
    assertEquals(3, run.out().lines().count(), run::toString);
    assertTrue(run.out().contains("cancelled"), run::out);
    assertEquals(
        "GET /v1/namespaces/invoices/documents?period=2026-01&series=B&state=issued&from=2026-01-01&to=2026-01-31&order=newest&limit=1000&page_token=7"
            + " application/json",
        node.calls().getLast());
  }

  @Test
  void exportJoinsThePagesUnderOneHeader() {
    node.first(FIRST).first("{\"documents\":[],\"next_page_token\":\"8\"}");
    assertEquals(
        new CommandRun(
            0,
            """
            id,ref,transaction,series,period,date,state,issued_at,by,reason,corrects,corrects_namespace,corrected_by\r
            000001,Größe,,,2026-01,2026-01-05,issued,2026-01-05T10:00:00Z,,,,,\r
            000002,=1+1,,,2026-01,2026-01-06,cancelled,2026-01-06T10:00:00Z,shop,,,,\r
            """,
            ""),
        run("documents", "export", "invoices"));
  }

  @Test
  void exportWritesAFileForExcelAndReplacesItOnlyIfForced(@TempDir Path directory)
      throws IOException {
    Path file = directory.resolve("a.csv");
    node.first(FIRST);
    assertEquals(
        0,
        run("documents", "export", "invoices", file.toString(), "--excel", "--separator=;").exit());
    assertEquals(1, run("documents", "export", "invoices", file.toString()).exit());
    List<String> lines = Files.readAllLines(file);
    assertTrue(lines.get(0).startsWith("\uFEFFid;ref;"));
    assertTrue(lines.get(1).startsWith("\"=\"\"000001\"\"\";Größe;;;\"=\"\"2026-01\"\"\";"));
    assertTrue(lines.get(2).contains(";\"=\"\"=1+1\"\"\";"));
    assertEquals(0, run("documents", "export", "invoices", file.toString(), "--force").exit());
    assertEquals(2, Files.readAllLines(file).size());
  }

  @Test
  void anExportThatFailsMidwaySaysSoAndLeavesNoFile(@TempDir Path directory) throws IOException {
    node.first(FIRST).first(503, UNAVAILABLE).first(FIRST).first(503, UNAVAILABLE);
    CommandRun printed = run("documents", "export", "invoices");
    assertTrue(printed.exit() != 0 && printed.err().contains("incomplete"), printed::toString);
    CommandRun saved = run("documents", "export", "invoices", directory + "/a.csv");
    assertTrue(saved.exit() != 0 && saved.err().contains("nothing was saved"), saved::toString);
    try (Stream<Path> files = Files.list(directory)) {
      assertEquals(List.of(), files.toList());
    }
  }

  @Test
  void anUnusualSeparatorIsAUsageError() {
    assertEquals(2, run("documents", "export", "invoices", "--separator=\"").exit());
    assertEquals(List.of(), node.calls());
  }

  @Test
  void cancelTakesExactlyOneNameOfTheDocument() {
    node.first("{}").first("{}");

    assertEquals(2, run("documents", "cancel", "a").exit());
    assertEquals(2, run("documents", "cancel", "a", "7", "--id=7").exit());
    assertEquals(0, run("documents", "cancel", "a", "--id=7").exit());
    assertEquals(0, run("documents", "cancel", "a", "--ref=7").exit());

    assertEquals(
        List.of(
            "POST /v1/namespaces/a/documents/cancel application/json {\"id\":\"7\"}",
            "POST /v1/namespaces/a/refs/7/cancel application/json {}"),
        node.calls());
  }

  @Test
  void cancelAsksWhatAnAmbiguousTextIs() {
    node.first(409, "{\"code\":\"ref_ambiguous\",\"detail\":\"it is both\"}");

    CommandRun run = run("documents", "cancel", "a", "7");

    assertTrue(run.exit() != 0 && run.err().contains("--ref '7' or --id '7'"), run::toString);
  }

  @Test
  void cancelEscapesTheRef() {
    node.first("{\"id\":\"7\",\"state\":\"cancelled\"}");
    CommandRun run = run("documents", "cancel", "invoices", "a/b c", "--reason=typo");
    assertTrue(run.out().contains("cancelled"), run::toString);
    assertEquals(
        List.of(
            "POST /v1/namespaces/invoices/refs/a%2Fb%20c/cancel?unambiguous=true application/json"
                + " {\"reason\":\"typo\"}"),
        node.calls());
  }

  @Test
  void theGapReportDoesNotCallReservedNumbersIssued() {
    node.first(
        """
        {"name":"orders","issued":"0","unconfirmed":"3546","explained":"0","gaps":[]}\
        """);
    String table = run("gaps", "orders").out();
    assertTrue(table.contains("0 issued, 0 explained, 3546 reserved without a document"), table);
  }

  @Test
  void theGapReportSelectsASeriesCountsExternalNumbersAndWritesForExcel() {
    String report =
        """
        {"name":"invoices","issued":"3","explained":"0","external":"347","complete":true,
        "gaps":[{"first":"0001","last":"0347","count":"347","cause":"external",
        "time":"2026-01-05T10:00:00Z"}]}\
        """;
    node.first(report).first(report);
    String table = run("gaps", "invoices", "--series=B").out();
    assertTrue(table.endsWith("3 issued, 0 explained, 347 external, complete\n"), table);
    assertTrue(node.calls().getFirst().contains("/gaps?series=B&"));
    String csv = run("gaps", "invoices", "--excel").out();
    assertTrue(csv.startsWith("\uFEFFfirst,last,"), csv);
    assertTrue(csv.contains("\"=\"\"0347\"\"\",347,external,"), csv);
  }
}
