package io.tidemark.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What an import shows and advises before it writes. */
final class ImportAdviceTest extends RegisterServer {

  private JsonNode dryRun(String file) throws Exception {
    return ok(server.post("/v1/namespaces/a/documents/import-file?dry_run=true", file));
  }

  @Test
  void onlyAnIdThatTheSequenceNeverPrintsMayBeLeftOut() throws Exception {
    gapless("a", "{series}-{seq:4}", "'start':2", "'allowed_series':['OAK']");
    ok(importRows("a", "{'id':'OAK-0002'}"));
    Map<String, String> codes =
        Map.of(
            "{'id':'#?'}", "foreign_id",
            "{'id':'OAK-0001'}", "foreign_id",
            "{'id':'ELM-0002'}", "foreign_id",
            "{'id':'OAK-0003-1'}", "invalid_row",
            "{'id':'OAK-0003','corrects':'#?'}", "invalid_row",
            "{'id':'OAK-0002','ref':'r'}", "needs_update",
            "{'id':'OAK-0002','state':'cancelled'}", "needs_update");
    for (Map.Entry<String, String> row : codes.entrySet()) {
      assertEquals(
          row.getValue(),
          importRows("a", row.getKey(), "dry_run").json().at("/errors/0/code").asString(),
          row.getKey());
    }

    String file = "id,ref\nOAK-0003,a\n";
    assertEquals(
        List.of("where id!=ELM-*"),
        each(dryRun(file + "ELM-0004,b").path("suggested_options"), "name value"));
    JsonNode ambiguous = dryRun(file + "OAK-0004-1,b");
    assertEquals(List.of("invalid_row"), each(ambiguous.path("problems"), "code"));
    assertEquals(0, ambiguous.path("suggested_options").size());
    assertEquals(List.of("jump"), each(dryRun(file + "OAK-9000,b").path("problems"), "code"));
  }

  private static String export(String name) throws Exception {
    return server.get("/v1/namespaces/" + name + "/documents", "Accept", "text/csv").body();
  }

  private static boolean warnsOf(JsonNode report, String text) {
    return report.path("warnings").toString().contains(text);
  }

  @Test
  void anExportWarnsOfReissuedNumbersUntilEveryCounterIsPastIt() throws Exception {
    gapless("old", "{series}-{seq:2}");
    gapless("a", "{series}-{seq:2}");
    ok(generate("old", "series=A&ref=a"));
    ok(generate("old", "series=B&ref=b"));
    String file = export("old");

    assertFalse(warnsOf(dryRun("id,ref\nA-01,a"), "issued again"));
    assertTrue(warnsOf(dryRun(file), "after B-01 would be issued again"));
    ok(server.post("/v1/namespaces/a/continue", json("{'after':'B-02'}")));
    ok(server.post("/v1/namespaces/a/continue", json("{'after':'A-01'}")));
    assertTrue(warnsOf(dryRun(file), "after A-01 would be issued again"));
    ok(server.post("/v1/namespaces/a/continue", json("{'after':'A-02'}")));
    assertFalse(warnsOf(dryRun(file), "issued again"));
  }

  @Test
  void theImportItselfWarnsUnlessTheExportAddsNothing() throws Exception {
    gapless("old", "N{seq:2}");
    gapless("a", "N{seq:2}");
    ok(generate("old", "ref=a"));
    String file = export("old");

    assertTrue(warnsOf(ok(server.post("/v1/namespaces/a/documents/import-file", file)), "voided"));
    assertFalse(
        warnsOf(ok(server.post("/v1/namespaces/old/documents/import-file", file)), "voided"));
  }

  @Test
  void opaqueIdsFromElsewhereCallForAnotherTemplate() throws Exception {
    gapless("a", "V-{opaque:12}");

    assertTrue(warnsOf(dryRun("id,ref\nV-123456789012,a"), "another prefix or width"));
  }

  @Test
  void ignoringRefsDoesNotExcuseARowWithoutItsTransaction() throws Exception {
    gapless("a", "N{seq:2}");
    String path = "/v1/namespaces/a/documents/import-file?column=ref=&column=transaction=Order";

    JsonNode report = ok(server.post(path, "Invoice no,Order\nN01,\nN02,o2\n"));

    assertEquals(List.of("2"), each(report.path("problems"), "row"));
  }

  @Test
  void thePreviewShowsAMistypedIdAsItIsRecorded() throws Exception {
    gapless("a", "S{seq:4}");

    assertEquals(
        List.of("S0003", "S0004"),
        each(dryRun("id,ref\nS0003,a\nS00O4,b").at("/preview/rows"), "id"));
  }

  @Test
  void thePreviewHasTheRowsInWhichAMistakeWouldShow() throws Exception {
    gapless("a", "N{seq:2}");
    Map<Integer, String> odd =
        Map.of(20, "2025-01-01,paid", 22, "2025-03-01,paid", 24, "2025-02-01,void");
    StringBuilder file = new StringBuilder("id,ref,date,state");
    for (int row = 2; row <= 30; row++) {
      file.append("\nN%02d,r%d,%s".formatted(row, row, odd.getOrDefault(row, "2025-02-01,paid")));
    }

    JsonNode preview = dryRun(file.toString()).path("preview");
    assertEquals(
        "29 2025-01-01 2025-03-01 1", fields(preview, "documents first_date last_date cancelled"));
    assertEquals("2 3 4 5 6 7 20 22 24 30", String.join(" ", each(preview.path("rows"), "row")));
  }
}
