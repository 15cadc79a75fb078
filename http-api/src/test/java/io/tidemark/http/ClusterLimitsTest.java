package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.limit.LimitCommand;
import io.tidemark.http.RunningServer.Reply;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class ClusterLimitsTest {

  private static final String PATH = "/v1/cluster/limits";

  @AutoClose private final RunningServer server;

  ClusterLimitsTest() throws IOException {
    this.server = new RunningServer();
  }

  private Reply patch(String body) throws Exception {
    return server.send(
        "PATCH",
        PATH,
        BodyPublishers.ofString(body),
        "Content-Type",
        "application/merge-patch+json");
  }

  @Test
  void limitsAreShownWithTheirUseAndChangedSingly() throws Exception {
    assertEquals(
        "{\"documents\":{\"used\":1,\"limit\":10},\"transactions\":{\"used\":2,\"limit\":20},"
            + "\"idempotency_records\":{\"used\":3,\"limit\":30}}",
        server.get(PATH).json().toString());
    assertEquals(200, patch("{\"documents\":5000000000,\"idempotency_records\":7}").status());
    assertEquals(new LimitCommand.SetLimits(5_000_000_000L, 0, 7), server.node.limits.change);
    for (String invalid :
        List.of("{\"documents\":0}", "{\"transactions\":1000000000001}", "{\"refs\":5}")) {
      assertProblem(patch(invalid), 422, "request_invalid");
    }
  }
}
