package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The warnings and the limits of a rule that catch mistaken requests for IDs. */
final class MistakenRequestsTest extends RegisterServer {

  @Test
  void aRepeatedRefWithAnotherDateGetsAWarning() throws Exception {
    gapless("a", "N{seq:2}");
    ok(generate("a", "ref=dated&date=2026-11-30"));
    ok(generate("a", "ref=today"));
    ok(importRows("a", "{'id':'N03','ref':'unknown'}"));
    ok(cancel("a", "N01", ""));

    JsonNode repeated = ok(generate("a", "ref=dated&date=2026-12-01"));

    assertEquals("N01 cancelled", fields(repeated, "id state"));
    assertTrue(fields(repeated, "warnings").contains("2026-11-30"));
    assertTrue(ok(generate("a", "ref=today&date=2026-12-01")).has("warnings"));
    for (String query :
        List.of(
            "ref=dated",
            "ref=dated&date=2026-11-30",
            "ref=today&date=2026-12-18",
            "ref=unknown&date=2026-01-01")) {
      assertFalse(ok(generate("a", query)).has("warnings"), query);
    }
  }

  @Test
  void aSeriesInAnotherCaseGetsAWarningAlsoOnARetry() throws Exception {
    gapless("a", "{series}-{seq:2}");
    assertFalse(ok(generate("a", "ref=a&series=aB")).has("warnings"));

    for (int attempt = 0; attempt < 2; attempt++) {
      JsonNode opened = ok(generate("a", "ref=b&series=Ab"));
      assertEquals("Ab-01", fields(opened, "id"));
      assertTrue(fields(opened, "warnings").contains("series aB"));
    }
    assertFalse(ok(generate("a", "ref=c&series=Ab")).has("warnings"));
    assertTrue(ok(open("t", "{'namespace':'a','series':'AB'}")).has("warnings"));
    assertEquals(1, ok(importRows("a", "{'id':'ab-01'}", "dry_run")).path("warnings").size());
  }

  @Test
  void otherSeriesAreRefusedButIssuedIdsAreReplayed() throws Exception {
    gapless("a", "{series}-{seq:2}", "'series_counter':'shared'");
    ok(generate("a", "ref=old&series=OLD"));
    gapless(
        "a", "{series}-{seq:2}", "'series_counter':'shared','allowed_series':['A'],'max_length':4");

    assertProblem(generate("a", "ref=r&series=B"), 422, "series_invalid");
    assertProblem(generate("a", "series=B", "Idempotency-Key", "k"), 422, "series_invalid");
    assertProblem(open("t", "{'namespace':'a','series':'B'}"), 422, "series_invalid");
    assertEquals("OLD-01", id(generate("a", "ref=old&series=OLD")));
    assertEquals("A-02", id(generate("a", "ref=r&series=A")));
  }

  @Test
  void noModePrintsALongerId() throws Exception {
    for (String mode : List.of("range", "monotonic")) {
      createNamespace(
          mode,
          json(
              "{'kind':'sequence','mode':'%s','template':'N{seq:1+}','max_length':2}"
                  .formatted(mode)));

      assertProblem(generate(mode, "count=10"), 507, "sequence_exhausted");
      assertEquals("N9", ok(generate(mode, "count=9")).at("/ids/8").asString());
      assertProblem(generate(mode, ""), 507, "sequence_exhausted");
      assertProblem(generate(mode, "ref=r"), 507, "sequence_exhausted");
    }
  }

  @Test
  void anOpenTransactionKeepsTheLastIdThatIsShortEnough() throws Exception {
    gapless("a", "{series}/{seq:1+}", "'max_length':4,'start':9");
    ok(open("t", "{'namespace':'a','series':'MH'}"));

    assertProblem(generate("a", "ref=r&series=MH"), 507, "sequence_exhausted");
    assertEquals("MH/9", ok(commit("t")).at("/reserved/0/ids/0").asString());
    assertProblem(open("u", "{'namespace':'a','series':'MH'}"), 507, "sequence_exhausted");
    gapless("a", "{series}/{seq:1+}", "'max_length':5,'start':9");
    assertEquals("MH/10", id(generate("a", "ref=r&series=MH")));
  }

  @Test
  void aClientMayStillTagItsRequestsWithAnOrder() throws Exception {
    gapless("a", "N{seq:2}");

    assertEquals("N01", id(generate("a", "ref=r&order=8812")));
  }

  @Test
  void aRefFromAMissingValueOrWithOuterWhitespaceGetsAWarningButItsReplayDoesNot()
      throws Exception {
    gapless("a", "N{seq:2}");
    for (String ref :
        List.of("order-undefined", "null", "shop/None", "%3Cnil%3E", "1%0D", "%201", "1%C2%A0")) {
      JsonNode first = ok(generate("a", "ref=" + ref));
      assertEquals(1, first.path("warnings").size(), ref);
      JsonNode replay = ok(generate("a", "ref=" + ref));
      assertEquals(first.path("id"), replay.path("id"));
      assertFalse(replay.has("warnings"), ref);
    }
    for (String ref : List.of("order%201", "annulled-1", "vanilla", "nullable", "discount-none")) {
      assertFalse(ok(generate("a", "ref=" + ref)).has("warnings"), ref);
    }
  }

  @Test
  void aTransactionIdOrAnIdempotencyKeyFromAMissingValueGetsAWarning() throws Exception {
    gapless("a", "N{seq:2}");
    String item = "{'namespace':'a'}";

    assertTrue(
        ok(open("order-undefined", item)).path("warnings").toString().contains("'undefined'"));
    assertEquals(0, ok(open("order-undefined", item)).path("warnings").size());
    assertTrue(ok(server.post("/generate", "{}", "Idempotency-Key", "pay-null")).has("warnings"));
    assertFalse(ok(server.post("/generate", "{}", "Idempotency-Key", "pay-null")).has("warnings"));
  }
}
