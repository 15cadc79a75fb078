package io.tidemark.tools.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import org.junit.jupiter.api.Test;

final class FindingsAndTrafficCommandsTest {

  private static CommandRun run(String response, String command, String output) {
    try (FakeNode node = FakeNode.answering(200, response)) {
      return CommandRun.run("cluster", command, "--endpoints", node.url(), "-o", output);
    }
  }

  @Test
  void onlyACriticalFindingMakesTheCommandFail() {
    String findings =
        """
        {"findings":[{"severity":"%s","check":"disk","node":"n1","message":"It is full","advice":"Free space"}]}
        """;

    assertEquals(
        new CommandRun(5, "critical\tdisk\tIt is full. Free space\n", ""),
        run(findings.formatted("critical"), "findings", "plain"));
    assertEquals(
        new CommandRun(0, findings.formatted("warning"), ""),
        run(findings.formatted("warning"), "findings", "json"));
  }

  @Test
  void trafficListsTheCountersOfEachNode() {
    String traffic =
        """
        {"time":"2026-06-01T00:00:00Z","nodes":[{"name":"n1","role":"voter","ids":30,"requests":3,"errors":2,"latency_buckets":[]}]}
        """;

    assertEquals(
        "NODE  ROLE   IDS  REQUESTS  ERRORS\nn1    voter  30   3         2\n",
        run(traffic, "traffic", "table").out());
    assertEquals(traffic, run(traffic, "traffic", "json").out());
  }
}
