package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.RunningServer.Reply;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ClusterTimeTest extends SharedServer {

  private static final String PATH = "/v1/cluster/time";
  private static final String INVOICE = "/generate?namespace=invoices&ref=a";

  private Reply limit(String limit) throws Exception {
    return server.send(
        "PATCH",
        PATH,
        BodyPublishers.ofString("{\"step_limit\":\"%s\"}".formatted(limit)),
        "Content-Type",
        "application/json");
  }

  private Reply accept(String time) throws Exception {
    return server.post(PATH + "/accept", "{\"time\":\"%s\"}".formatted(time));
  }

  @Test
  void aStepAboveTheLimitIsHeldUntilItIsAccepted() throws Exception {
    createNamespace("invoices", GAPLESS);
    assertEquals("60d", server.get(PATH).json().path("step_limit").asString());
    assertEquals("1h", server.get(PATH).json().path("jump_limit").asString());
    assertEquals("60d", limit("60d").json().path("jump_limit").asString());
    assertEquals("1h", limit("default").json().path("jump_limit").asString());
    ok(limit("6h"));
    server.node.real().advance(Duration.ofHours(8));
    assertProblem(server.post(INVOICE, ""), 503, "time_held");
    assertProblem(accept("2000-01-01T00:00:00Z"), 412, "precondition_failed");

    ok(accept(server.get(PATH).json().path("held_time").asString()));
    assertTrue(server.get(PATH).json().path("held_time").isNull());
    ok(server.post(INVOICE, ""));
  }

  @Test
  void invalidValuesAreRefused() throws Exception {
    for (String invalid : List.of("9m", "36501d", "soon", "")) {
      assertProblem(limit(invalid), 422, "request_invalid");
    }
    assertProblem(accept("+999999999-01-01T00:00:00Z"), 422, "request_invalid");
  }
}
