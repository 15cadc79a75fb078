package io.tidemark.tools.namespace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import org.junit.jupiter.api.Test;

final class NamespaceCloseCommandTest {
  /** Serves as the rule, the gap report and the list of transactions. */
  private static final String RESPONSE =
      """
      {"name":"a","kind":"sequence","generation":3,"closed_through":"2024-12-31","transactions":[],
       "unexplained":"2","gaps":[{"first":"A-3","last":"A-4","count":"2","explained":false},
       {"first":"A-7","last":"A-7","count":"1","explained":true}]}
      """;

  private static CommandRun close(FakeNode node, String options) {
    return CommandRun.run(
        ("namespace close a --endpoints " + node.url() + " " + options).split(" "));
  }

  private static boolean hasChanged(FakeNode node) {
    return node.calls().getLast().startsWith("PATCH /v1/namespaces/a");
  }

  @Test
  void aScriptSeesTheUnexplainedNumbersAndCloses() {
    try (FakeNode node = FakeNode.answering(200, RESPONSE)) {
      CommandRun finished = close(node, "--through 2025-12-31");

      assertEquals(0, finished.exit(), finished.err());
      assertTrue(finished.err().contains("A-3"), finished.err());
      assertFalse(finished.err().contains("A-7"), finished.err());
      assertTrue(hasChanged(node));
    }
  }

  @Test
  void aDryRunChangesNothing() {
    try (FakeNode node = FakeNode.answering(200, RESPONSE)) {
      CommandRun finished = close(node, "--through 2025-12-31 --dry-run -o json");

      assertTrue(finished.out().contains("\"unexplained\":\"2\""), finished.err());
      assertFalse(hasChanged(node));
    }
  }

  @Test
  void aScriptReopensOnlyWithYes() {
    try (FakeNode node = FakeNode.answering(200, RESPONSE)) {
      assertEquals(2, close(node, "--through 2015-12-31").exit());
      assertFalse(hasChanged(node));
      assertEquals(0, close(node, "--through 2015-12-31 --yes").exit());
      assertTrue(hasChanged(node));
    }
  }
}
