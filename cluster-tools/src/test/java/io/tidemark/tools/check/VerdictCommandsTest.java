package io.tidemark.tools.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The commands that report the findings agree, and each keeps its own exit codes. */
final class VerdictCommandsTest {
  private static final String COMMIT = "{\"term\":3,\"index\":7,\"leader\":\"n1\",\"millis\":2}";
  private static final String COMMITTED =
      ": committed in 2.0 ms at index 7 of term 3; the leader is n1\n";
  private static final String OPEN = finding("warning", "access", "Access is open");
  private static final String DOWN = finding("warning", "members", "n2 doesn't respond");
  private static final String EXHAUSTED = finding("critical", "namespaces", "No values");

  private static String finding(String severity, String check, String message) {
    return "{\"severity\":\"%s\",\"check\":\"%s\",\"message\":\"%s\"}"
        .formatted(severity, check, message);
  }

  private static FakeNode reporting(String... findings) {
    return FakeNode.answering(200, "{\"findings\":[" + String.join(",", findings) + "]}");
  }

  private static CommandRun run(FakeNode node, String command) {
    return CommandRun.run((command + " --endpoints " + node.url()).split(" "));
  }

  @Test
  void everyCommandShowsACriticalFinding() {
    try (FakeNode node = reporting(EXHAUSTED, OPEN)) {
      assertEquals(
          new CommandRun(
              2, "TIDEMARK FINDINGS CRITICAL - No values; Access is open | critical=1;0;0\n", ""),
          run(node, "check findings"));
      assertEquals(5, run(node, "cluster findings").exit());
      assertEquals(
          new CommandRun(0, "critical" + COMMITTED + "critical: No values\n", ""),
          run(node.first(COMMIT), "cluster health"));
      node.first("{\"leader\":\"n1\",\"members\":[{\"name\":\"n1\",\"state\":\"up\"}]}");
      CommandRun status = run(node, "cluster status");
      assertEquals(0, status.exit());
      assertTrue(status.out().endsWith("ok\ncritical: No values\n"), status.out());
    }
  }

  @Test
  void aClusterWithAVoterDownIsNotCalledHealthy() {
    try (FakeNode node = reporting(DOWN)) {
      assertEquals(1, run(node, "check findings").exit());
      assertEquals(
          new CommandRun(0, "degraded" + COMMITTED + "warning: n2 doesn't respond\n", ""),
          run(node.first(COMMIT), "cluster health"));
    }
  }

  @Test
  void openAccessIsAWarningThatCanBeIgnored() {
    try (FakeNode node = reporting(OPEN, finding("ok", "lag", "Up to date"))) {
      assertEquals(1, run(node, "check findings").exit());
      assertEquals(
          new CommandRun(0, "TIDEMARK FINDINGS OK - no problems found | critical=0;0;0\n", ""),
          run(node, "check findings --ignore zones,access"));
      assertEquals("healthy" + COMMITTED, run(node.first(COMMIT), "cluster health").out());
    }
  }

  @Test
  void withoutFindingsTheVerdictIsUnknown() {
    for (int status : List.of(200, 403, 503)) {
      try (FakeNode node = FakeNode.answering(status, "{}")) {
        CommandRun check = run(node, "check findings");
        assertEquals(3, check.exit());
        assertTrue(check.out().startsWith("TIDEMARK FINDINGS UNKNOWN"), check::toString);
        CommandRun health = run(node.first(200, COMMIT), "cluster health");
        assertEquals(0, health.exit());
        assertTrue(health.out().startsWith("unknown" + COMMITTED), health.out());
      }
    }
  }

  @Test
  void aMessageCannotBreakThePlugInsLine() {
    try (FakeNode node = reporting(finding("warning", "archive", "a|b\\nc"))) {
      assertEquals(
          "TIDEMARK FINDINGS WARNING - a/b c | critical=0;0;0\n",
          run(node, "check findings").out());
    }
  }
}
