package io.tidemark.tools.cluster;

import static io.tidemark.tools.CommandRun.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LimitsCommandTest {

  private static final String LIMITS =
      """
      {"documents":{"used":95,"limit":100},"transactions":{"used":2,"limit":20},
       "idempotency_records":{"used":3,"limit":300}}\
      """;

  @Test
  void limitsAreShownAndOnlyTheGivenOnesAreSent() {
    try (FakeNode node = FakeNode.answering(200, LIMITS)) {
      assertEquals(
          new CommandRun(
              0, "documents\t95\t100\ntransactions\t2\t20\nidempotency_records\t3\t300\n", ""),
          run("cluster", "limits", "-o", "plain", "--endpoints", node.url()));
      CommandRun set =
          run("cluster", "limits", "set", "--idempotency-records=300", "--endpoints", node.url());
      assertEquals(0, set.exit(), set::err);
      assertTrue(set.out().startsWith("NAME"), set.out());
      String sent = node.calls().getLast();
      assertTrue(sent.startsWith("PATCH /v1/cluster/limits "), sent);
      assertTrue(sent.endsWith(" {\"idempotency_records\":300}"), sent);
      assertEquals(2, run("cluster", "limits", "set", "--endpoints", node.url()).exit());
    }
  }

  @Test
  void everyReportedTableIsShown() {
    String more =
        """
        },"tenants":{"used":4,"limit":40},"tables":{"open_dates":{"used":5,"limit":50}}}
        """;
    try (FakeNode node = FakeNode.answering(200, LIMITS.replace("}}", more))) {
      String out = run("cluster", "limits", "-o", "plain", "--endpoints", node.url()).out();
      assertTrue(out.endsWith("tenants\t4\t40\nopen_dates\t5\t50\n"), out);
    }
  }

  @Test
  void aChangeFailsOverOnlyIfItWasNotSent() throws IOException {
    try (FakeNode node = FakeNode.answering(200, LIMITS);
        FakeNode silent = FakeNode.hangingUp()) {
      assertEquals(7, setThrough(silent.url(), node.url()).exit());
      assertEquals(List.of(), node.calls());
      assertEquals(0, setThrough(FakeNode.nobody(), node.url()).exit());
      assertEquals(1, node.calls().size());
    }
  }

  private static CommandRun setThrough(String first, String second) {
    return run("cluster", "limits", "set", "--documents=100", "--endpoints", first + "," + second);
  }
}
