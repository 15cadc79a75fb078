package io.tidemark.tools.cluster;

import static io.tidemark.tools.CommandRun.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import org.junit.jupiter.api.Test;

final class ClusterTimeCommandTest {

  private static final String HELD =
      "{\"held_time\":\"2038-01-01T00:00:00Z\",\"step_limit\":\"60d\"}";

  @Test
  void acceptSendsTheTimeThatWasShownOrGiven() {
    try (FakeNode node = FakeNode.answering(200, HELD)) {
      assertEquals(0, run("cluster", "time", "accept", "--yes", "--endpoints", node.url()).exit());
      assertSent(node, "{\"time\":\"2038-01-01T00:00:00Z\"}");
      run(
          "cluster",
          "time",
          "accept",
          "--yes",
          "--time=2027-01-01T00:00:00Z",
          "--endpoints",
          node.url());
      assertSent(node, "{\"time\":\"2027-01-01T00:00:00Z\"}");
    }
  }

  @Test
  void withoutAHeldStepOnlyTheLimitChanges() {
    try (FakeNode node = FakeNode.answering(200, "{\"step_limit\":\"6h\",\"jump_limit\":\"6h\"}")) {
      assertEquals(
          "-\t-\t6h\t6h\n",
          run("cluster", "time", "accept", "-o", "plain", "--endpoints", node.url()).out());
      assertEquals(1, node.calls().size());
      run("cluster", "time", "set", "--step-limit=6h", "--endpoints", node.url());
      assertSent(node, "{\"step_limit\":\"6h\"}");
    }
  }

  private static void assertSent(FakeNode node, String body) {
    assertTrue(node.calls().getLast().endsWith(body), node.calls()::toString);
  }
}
