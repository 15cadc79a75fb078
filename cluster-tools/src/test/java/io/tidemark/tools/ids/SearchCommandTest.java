package io.tidemark.tools.ids;

import static io.tidemark.tools.CommandRun.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SearchCommandTest {

  private static final String FOUND =
      """
      {"query":"a b","complete":false,"matches":[\
      {"type":"document","namespace":"invoices","by":"key:shop","document":{"ref":"a b","id":"INV-7",\
      "bound_at":"2026-12-22T10:00:00Z","state":"cancelled","date":"2026-12-22"}},\
      {"type":"id","reading":{"kind":"uuid4"}},{"type":"request"}],\
      "events":[{"time":"2026-12-22T11:00:00Z","action":"document.cancelled","number":"7"}]}\
      """;

  @Test
  void matchesAndEventsArePrintedWithAWarningIfSomeMayBeMissing() {
    try (FakeNode node = FakeNode.answering(200, FOUND)) {
      CommandRun table = run("search", "a b", "--namespace", "invoices", "--endpoints", node.url());
      assertEquals(0, table.exit(), table::err);
      assertTrue(
          table
              .out()
              .replaceAll(" +", " ")
              .contains("document invoices INV-7 a b cancelled 2026-12-22T10:00:00Z key:shop"),
          table::out);
      assertTrue(table.out().contains("document.cancelled"), table::out);
      assertTrue(table.err().contains("--namespace"), table::err);
      assertEquals(
          "GET /v1/search?q=a+b&namespace=invoices application/json", node.calls().getFirst());
      assertEquals(
          FOUND, run("search", "a b", "-o", "json", "--endpoints", node.url()).out().strip());
    }
  }

  @Test
  void theAnswerComesFirstAndPrincipalsHaveNames() {
    String found =
        """
        {"query":"7","complete":true,"events":[],"names":{"key:a":"Support"},"matches":[
         {"type":"document","summary":"INV-7 was cancelled",
          "document":{"id":"INV-7","cancelled_at":"2026-12-22T11:00:00Z","cancelled_by":"key:a"}},
         {"type":"id","namespace":"receipts","number":{"id":"R-7","status":"not_issued"}}]}
        """;
    try (FakeNode node = FakeNode.answering(200, found)) {
      String out = run("search", "7", "--endpoints", node.url()).out().replaceAll(" +", " ");

      assertEquals(
          List.of("INV-7 was cancelled", "Cancelled at 2026-12-22T11:00:00Z by Support (key:a)"),
          out.lines().limit(2).toList());
      assertTrue(out.contains("id receipts sequence R-7 - not_issued"), out);
    }
  }
}
