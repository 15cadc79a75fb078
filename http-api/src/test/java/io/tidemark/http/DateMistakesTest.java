package io.tidemark.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Dates that are mistyped, or differ between a request and its retry. */
final class DateMistakesTest extends RegisterServer {

  @BeforeEach
  void createSequence() throws Exception {
    gapless("a", "A-{seq}");
  }

  private static JsonNode openOn(String id, String date) throws Exception {
    return ok(open(id, "{'namespace':'a','date':'%s'}".formatted(date)));
  }

  @Test
  void aRetryAfterMidnightKeepsTheFirstDateAndGetsItsNumber() throws Exception {
    openOn("t", "2026-12-17");
    assertEquals("open", fields(openOn("t", "2026-12-18"), "state"));
    ok(commit("t"));

    JsonNode retried = openOn("t", "2026-12-18");

    assertEquals(List.of("[A-1] 2026-12-17"), each(retried.path("reserved"), "ids date"));
    assertTrue(fields(retried, "warnings").contains("2026-12-18 was ignored"));
    assertEquals(0, openOn("t", "2026-12-17").path("warnings").size());
    assertEquals(422, open("t", "{'namespace':'a','count':2}").status());
  }

  @Test
  void aWrongYearGetsAWarning() throws Exception {
    assertTrue(generate("a", "ref=1&date=2027-12-18").body().contains("365 days ahead"));
    assertTrue(generate("a", "ref=2&date=2025-12-18").body().contains("365 days ago"));
    assertTrue(fields(openOn("t", "2027-12-18"), "warnings").contains("365 days ahead"));
    assertFalse(ok(generate("a", "ref=3&date=2026-11-30")).has("warnings"));
  }
}
