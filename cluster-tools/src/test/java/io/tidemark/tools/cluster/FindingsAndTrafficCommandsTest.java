package io.tidemark.tools.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
  void trafficByKeyOrNamespaceListsTheBusiest() {
    String busiest =
        """
        {"time":"2026-06-01T00:00:00Z","nodes":3,"busiest":[
         {"tenant":"shop",%s,"requests":200,"ids":900,"failed":2,"from_memory":150,"mean_wait_micros":2500},
         {"tenant":"default",%s"requests":1,"ids":1,"failed":0,"from_memory":1,"mean_wait_micros":null}]}
        """;
    assertEquals(
        "shop\tkey:a\t200\t900\t2\t2.5 ms\t75%\ttill\ndefault\tanonymous\t1\t1\t0\t-\t100%\t-\n",
        trafficBy(
            "key", busiest.formatted("\"principal\":\"key:a\",\"description\":\"till\"", "")));
    assertEquals(
        "shop\torders\t200\t900\t2\t2.5 ms\t75%\ndefault\tkind:ulid\t1\t1\t0\t-\t100%\n",
        trafficBy(
            "namespace", busiest.formatted("\"namespace\":\"orders\"", "\"kind\":\"ulid\",")));
  }

  private static String trafficBy(String by, String response) {
    try (FakeNode node = FakeNode.answering(200, response)) {
      CommandRun run =
          CommandRun.run(
              "cluster", "traffic", "--by", by, "--endpoints", node.url(), "-o", "plain");
      assertTrue(node.calls().getLast().contains("/busiest?by=" + by), node.calls()::toString);
      return run.out();
    }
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
