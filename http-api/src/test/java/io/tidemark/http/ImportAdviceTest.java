package io.tidemark.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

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
          importRows("a", row.getKey(), "dry_run").json().at("/errors/0/code").asText(),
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

  @Test
  void ignoringRefsDoesNotExcuseARowWithoutItsTransaction() throws Exception {
    gapless("a", "N{seq:2}");
    String path = "/v1/namespaces/a/documents/import-file?column=ref=&column=transaction=Order";

    JsonNode report = ok(server.post(path, "Invoice no,Order\nN01,\nN02,o2\n"));

    assertEquals(List.of("2"), each(report.path("problems"), "row"));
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
