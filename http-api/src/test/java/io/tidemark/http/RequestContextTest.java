package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.command.Envelope;
import io.tidemark.http.RunningServer.Reply;
import io.tidemark.node.service.request.Problem;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every command in the log carries the context of its request. */
final class RequestContextTest extends SharedServer {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      nullValues = "-",
      value = {
        "PUT    | /v1/namespaces/orders              | {}",
        "PATCH  | /v1/namespaces/a                   | {\"description\":\"d\"}",
        "POST   | /v1/namespaces/a/raise             | {\"to\":7}",
        "POST   | /v1/namespaces/a/continue          | {\"after\":\"7\"}",
        "POST   | /v1/namespaces/a/resume            | {}",
        "DELETE | /v1/namespaces/a                   | -",
        "POST   | /v1/namespaces/a/refs/a/cancel     | {}",
        "DELETE | /v1/namespaces/a/refs/a            | -",
        "POST   | /v1/namespaces/a/documents/import  |"
            + " {\"documents\":[{\"id\":\"1\",\"ref\":\"a\"}]}",
        "DELETE | /v1/events/persons/a               | -",
        "PUT    | /v1/leases/a                       | {\"holder\":\"h\"}",
        "DELETE | /v1/leases/a?token=1               | -",
        "PUT    | /v1/worker-pools/a/leases/h        | {}",
        "PUT    | /v1/transactions/t1                | {\"reserve\":[{\"namespace\":\"a\"}]}",
        "POST   | /v1/transactions                   | {\"reserve\":[{\"namespace\":\"a\"}]}",
        "POST   | /v1/transactions/t1/commit         | {}",
        "POST   | /v1/transactions/t1/void           | {}",
        "POST   | /v1/transactions/t1/cancel         | {}",
        "POST   | /v1/transactions/t1/compensations  | {\"url\":\"https://127.0.0.1:1\"}",
        "PUT    | /v1/destinations/shop              | {\"url\":\"https://127.0.0.1:1\"}",
        "POST   | /v1/destinations/shop/rotate       | {}",
        "DELETE | /v1/destinations/shop              | -",
        "PATCH  | /v1/cluster/limits                 | {}",
        "POST   | /v1/cluster/commit                 | {}",
      })
  void everyChangeCarriesTheRequestId(String method, String path, @Nullable String body)
      throws Exception {
    createNamespace("a", GAPLESS);
    ok(server.post("/generate?namespace=a&ref=a", ""));
    ok(server.put("/v1/transactions/t1", "{}"));
    createDestination(createRootKey());
    int before = server.node.changes().size();
    BodyPublisher sent = body == null ? BodyPublishers.noBody() : BodyPublishers.ofString(body);
    Reply reply = server.send(method, path, sent, "X-Request-Id", "r-1");
    assertEquals(
        List.of("r-1"),
        server.node.changes().stream().skip(before).map(Envelope::requestId).distinct().toList(),
        reply::body);
  }

  @Test
  void aNodeThatIsNotReadyIsNotCalled() throws Exception {
    server.node.problem = Problem.unavailable(Problem.Code.NOT_READY, "it is registering");
    for (String path : List.of("/v1/namespaces", "/v1/ids/17", "/v1/cluster/snapshot")) {
      assertProblem(server.get(path), 503, "not_ready");
    }
    assertProblem(server.post("/v1/cluster/commit", ""), 503, "not_ready");
    assertTrue(server.node.changes().isEmpty());
  }

  @Test
  void generateCarriesTheRequestIdOnlyIfItHasToWait() throws Exception {
    server.post("/generate", "", "X-Request-Id", "r-1");
    server.node.waiting = () -> {};
    server.post("/generate", "", "X-Request-Id", "r-2");
    assertEquals(
        List.of("", "r-2"),
        server.node.issued.stream().map(request -> request.context().requestId()).toList());
  }
}
