package io.tidemark.tools.namespace;

import static io.tidemark.tools.CommandRun.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Resuming and continuing, against fake nodes. */
final class NamespaceResumeCommandTest {
  private static final String HOLD =
      """
      {"name":"a","held":true,"next_page_token":"more","lines":[
        {"period":"2025","last_id":"2025-0900","high_water_mark":"901"},
        {"period":"2026","last_id":"2026-0008","high_water_mark":"9"}]}
      """;
  private static final String RESUMED =
      """
      {"name":"a","held":false,"lines":[{"period":"2026","last_id":"2026-0011","high_water_mark":"12"}]}
      """;

  @Test
  void resumeShowsWhatItAssumesWithTheGivenIdsInPlace() {
    try (FakeNode node = FakeNode.answering(200, RESUMED).first(HOLD)) {
      CommandRun finished =
          run("namespace", "resume", "a", "--after", "2026-11", "--yes", "--endpoints", node.url());

      assertEquals(0, finished.exit(), finished.err());
      for (String shown : List.of("2025-0900", "2026-0011", "never booked", "--list")) {
        assertTrue(finished.err().contains(shown), finished.err());
      }
      assertFalse(finished.err().contains("2026-0008"), finished.err());
      assertEquals(
          "POST /v1/namespaces/a/resume application/json {\"after\":[\"2026-11\"]}",
          node.calls().getLast());
    }
  }

  @Test
  void yesDoesNotStateThatNothingElseWasIssued() {
    String refusal =
        """
        {"status":409,"code":"namespace_held","outcome":"refused",
         "detail":"give each last ID in \\"after\\", or \\"nothing_else_issued\\": true"}
        """;
    try (FakeNode node = FakeNode.answering(409, refusal).first(200, HOLD)) {
      CommandRun refused = run("namespace", "resume", "a", "--yes", "--endpoints", node.url());

      assertEquals(6, refused.exit(), refused.err());
      assertTrue(refused.err().contains("with --after, or --nothing-else-issued"), refused.err());
      assertTrue(node.calls().getLast().endsWith("{\"after\":[],\"dry_run\":true}"));
    }
    try (FakeNode node = FakeNode.answering(200, RESUMED).first(HOLD)) {
      String line = "namespace resume a --nothing-else-issued --yes --endpoints " + node.url();

      assertEquals(0, run(line.split(" ")).exit());
      assertTrue(node.calls().getLast().endsWith("{\"after\":[],\"nothing_else_issued\":true}"));
    }
  }

  @Test
  void resumeChangesNothingWithoutConfirmation() {
    try (FakeNode node = FakeNode.answering(200, RESUMED).first(HOLD)) {
      CommandRun finished = run("namespace", "resume", "a", "--endpoints", node.url());

      assertEquals(2, finished.exit(), finished.err());
      assertEquals(
          List.of(
              "GET /v1/namespaces/a/hold application/json",
              "POST /v1/namespaces/a/resume application/json {\"after\":[],\"dry_run\":true}"),
          node.calls());
    }
  }

  @Test
  void aPatternShowsTheGapsBeforeItAsksAndResumes() {
    String skipped =
        """
        {"matching":"*/*","dry_run":true,"gapless_count":3,
         "gapless":[{"name":"acme/inv","held":false,"skipped":"100","next_id":"INV-0102"}]}
        """;
    String call =
        "POST /v1/cluster/resume application/json"
            + " {\"pattern\":\"*/*\",\"skip_bound\":true,\"dry_run\":%s}";
    try (FakeNode node = FakeNode.answering(200, skipped)) {
      String line = "namespace resume */* --skip-bound --endpoints " + node.url();
      CommandRun unconfirmed = run(line.split(" "));

      assertEquals(2, unconfirmed.exit(), unconfirmed.err());
      for (String shown : List.of("permanent gap", "acme/inv", "INV-0102", "2 more")) {
        assertTrue(unconfirmed.err().contains(shown), unconfirmed.err());
      }
      assertEquals(2, run((line + " --after 7 --yes").split(" ")).exit());
      assertEquals(List.of(call.formatted(true)), node.calls());

      assertEquals(0, run((line + " --yes").split(" ")).exit());
      assertEquals(call.formatted(false), node.calls().getLast());
    }
  }

  @Test
  void theHoldOnRefsOfOneNamespaceEndsOnlyWithConfirmation() {
    String hold = "{\"name\":\"a\",\"held\":false,\"refs_held\":true,\"lines\":[]}";
    try (FakeNode node = FakeNode.answering(200, hold)) {
      assertEquals(2, run("namespace", "resume", "a", "--endpoints", node.url()).exit());
      assertEquals(List.of("GET /v1/namespaces/a/hold application/json"), node.calls());
    }
  }

  @Test
  void continueFailsOverBecauseItIsRepeatable() {
    try (FakeNode hangingUp = FakeNode.hangingUp();
        FakeNode well = FakeNode.answering(200, "{}")) {
      CommandRun finished =
          run(
              "namespace",
              "continue",
              "a",
              "--after",
              "2026-0347",
              "--endpoints",
              hangingUp.url() + "," + well.url());

      assertEquals(0, finished.exit(), finished.err());
      assertEquals(
          List.of("POST /v1/namespaces/a/continue application/json {\"after\":\"2026-0347\"}"),
          well.calls());
    }
  }
}
