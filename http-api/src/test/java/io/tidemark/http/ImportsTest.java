package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Role;
import io.tidemark.core.value.TenantId;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What an import reports, and how a later one corrects it. */
final class ImportsTest extends RegisterServer {

  private static final String COUNTS = "imported updated unchanged updatable";
  private static final String YEARLY = "'reset':'yearly'";

  @Test
  void aDryRunAndARunReportTheNextIdOfEachLine() throws Exception {
    gapless("a", "{series}/{date:yyyy}/{seq:2}", YEARLY);
    ok(server.post("/v1/namespaces/a/continue", json("{'after':'A/2026/10'}")));
    String rows = "{'id':'A/2026/12'},{'id':'A/2026/03'},{'id':'B/2025/99'}";
    String fields = "series period from to next_id continued";
    List<String> expected = List.of("A 2026 11 13 A/2026/13 true", "B 2025 1 100 null false");

    assertEquals(expected, each(ok(importRows("a", rows, "dry_run")).path("lines"), fields));
    assertEquals(expected, each(ok(importRows("a", rows)).path("lines"), fields));
    assertEquals(
        List.of("13 13 false", "100 100 false"),
        each(ok(importRows("a", rows)).path("lines"), "from to continued"));
    assertEquals("A/2026/13", id(generate("a", "ref=r&series=A")));
  }

  @Test
  void theNextIdIsTheOneThatTodayWouldGet() throws Exception {
    gapless("a", "{series}-{date:yyyyMM}-{seq:3}", YEARLY, "'series_counter':'shared'");

    JsonNode result = ok(importRows("a", "{'id':'A-202603-007'}"));

    assertEquals(id(generate("a", "ref=r&series=A")), result.at("/lines/0/next_id").asString());
  }

  @Test
  void anUpdateFillsInAndCancelsButNeverOverwrites() throws Exception {
    gapless("a", "N{seq:2}");
    ok(importRows("a", "{'id':'N01'},{'id':'N02'}"));
    assertEquals(List.of("null", "null"), listed("a", "date"));
    assertEquals(
        "[]", fields(ok(server.get("/v1/namespaces/a/documents?from=2000-01-01")), "documents"));
    String dated = "{'id':'N01','date':'2026-01-05'}";
    String rows = dated + ",{'id':'N02','ref':'r','state':'cancelled','reason':'typo'}";

    assertEquals("0 0 1 1", fields(ok(importRows("a", dated)), COUNTS));
    assertProblem(importRows("a", rows), 409, "import_conflict");
    assertEquals("0 2 0 0", fields(ok(importRows("a", rows, "update", "dry_run")), COUNTS));
    assertEquals("0 2 0 0", fields(ok(importRows("a", rows, "update")), COUNTS));
    assertEquals("0 0 2 0", fields(ok(importRows("a", rows, "update")), COUNTS));
    for (String row :
        List.of(
            "{'id':'N01','date':'2026-01-06'}",
            "{'id':'N02','state':'issued'}",
            "{'id':'N02','ref':'s'}",
            "{'id':'N01','ref':'r'}")) {
      assertProblem(importRows("a", row, "update"), 409, "import_conflict");
    }
    assertEquals(
        List.of("null 2026-01-05 issued null", "r null cancelled typo"),
        listed("a", "ref date state reason"));
    assertEquals("N02", id(generate("a", "ref=r")));
  }

  @Test
  void aTimeCountsInTheZoneOfTheRuleOrElseAsWritten() throws Exception {
    gapless("none", "N{seq:2}");
    gapless("york", "N{seq:2}", "'zone':'America/New_York'");
    String rows =
        "{'id':'N01','date':'2025-12-31T21:40:00-05:00'},{'id':'N02','date':'2026-04-01T07:30:00+11:00'}";

    ok(importRows("none", rows));
    ok(importRows("york", rows));

    assertEquals(List.of("2025-12-31", "2026-04-01"), listed("none", "date"));
    assertEquals(List.of("2025-12-31", "2026-03-31"), listed("york", "date"));
  }

  @Test
  void aDateMayDifferFromWhatTheIdPrints() throws Exception {
    gapless("month", "{date:yyyy-MM}-{seq:2}", YEARLY);
    gapless("day", "{date:yyyyMMdd}-{seq:2}", "'reset':'daily'");
    String rows = "{'id':'2025-12-01','date':'2026-01-02'},{'id':'2025-11-02'}";

    ok(importRows("month", rows));
    ok(importRows("day", "{'id':'20260304-01'}"));

    assertEquals(
        List.of("2025-12-01 2025 2026-01-02", "2025-11-02 2025 null"),
        listed("month", "id period date"));
    assertEquals("0 0 2 0", fields(ok(importRows("month", rows)), COUNTS));
    assertEquals(List.of("2026-03-04"), listed("day", "date"));
  }

  @Test
  void anAmbiguousIdIsRefused() throws Exception {
    gapless("dot", "{date:yyyy}.{seq:3}", YEARLY);
    gapless("series", "{series}-{seq:4}");

    assertProblem(importRows("dot", "{'id':'2026.1'}"), 422, "id_invalid");
    assertProblem(importRows("series", "{'id':'OAK-0002-1'}"), 422, "id_invalid");
    assertProblem(importRows("series", "{'id':'oak-2'},{'id':'OAK-0001'}"), 422, "id_invalid");
    ok(importRows("series", "{'id':'OAK-0001'}"));
    assertProblem(importRows("series", "{'id':'oak-2'}"), 422, "id_invalid");
  }

  @Test
  void anUpdateCancelsATransactionOnlyIfTheCallerCould() throws Exception {
    gapless("a", "A{seq:2}");
    gapless("b", "B{seq:2}");
    ok(open("t", "{'namespace':'a'},{'namespace':'b'}"));
    ok(commit("t"));
    server.node.keys.create(
        "narrow",
        TenantId.DEFAULT,
        new Grants(List.of(new Grant(Role.ADMIN, List.of(new NamePattern("a"))))));
    String body =
        json("{'documents':[{'id':'A01','transaction':'t','state':'cancelled'}],'update':true}");

    assertProblem(
        server.post("/v1/namespaces/a/documents/import", body, "X-API-Key", "narrow"),
        409,
        "import_conflict");
    assertEquals(List.of("issued"), listed("a", "state", "X-API-Key", "narrow"));
  }
}
