package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.TenantId;
import io.tidemark.http.RunningServer.Reply;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every call to the node carries the context of its request. */
final class RequestContextTest {

  private static RunningServer server;

  @BeforeAll
  static void start() throws Exception {
    server = new RunningServer();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @AfterEach
  void reset() {
    server.node.reset();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      nullValues = "-",
      value = {
        "GET    | /v1/namespaces                     | -",
        "GET    | /v1/namespaces/default             | -",
        "PUT    | /v1/namespaces/orders              | {}",
        "PATCH  | /v1/namespaces/default             | {\"description\":\"d\"}",
        "POST   | /v1/namespaces/default/raise       | {\"to\":7}",
        "POST   | /v1/namespaces/default/continue    | {\"after\":\"7\"}",
        "GET    | /v1/namespaces/default/counter     | -",
        "GET    | /v1/namespaces/default/hold        | -",
        "POST   | /v1/namespaces/default/resume      | {}",
        "POST   | /v1/namespaces/default/preview     | {}",
        "DELETE | /v1/namespaces/default             | -",
        "GET    | /v1/namespaces/default/gaps        | -",
        "GET    | /v1/namespaces/default/documents   | -",
        "POST   | /v1/namespaces/a/refs/a/cancel     | {}",
        "DELETE | /v1/namespaces/default/refs/a      | -",
        "POST   | /v1/namespaces/a/documents/import  |"
            + " {\"documents\":[{\"id\":\"1\",\"ref\":\"a\"}]}",
        "GET    | /v1/leases/a                       | -",
        "GET    | /v1/events                         | -",
        "GET    | /v1/events/checkpoint              | -",
        "GET    | /v1/events/persons/a               | -",
        "DELETE | /v1/events/persons/a               | -",
        "PUT    | /v1/leases/a                       | {\"holder\":\"h\"}",
        "DELETE | /v1/leases/a?token=1               | -",
        "PUT    | /v1/worker-pools/a/leases/h        | {}",
        "GET    | /v1/transactions                   | -",
        "GET    | /v1/transactions/t1                | -",
        "PUT    | /v1/transactions/t1                | {\"reserve\":[{\"namespace\":\"a\"}]}",
        "POST   | /v1/transactions                   | {\"reserve\":[{\"namespace\":\"a\"}]}",
        "POST   | /v1/transactions/t1/commit         | {}",
        "POST   | /v1/transactions/t1/void           | {}",
        "POST   | /v1/transactions/t1/cancel         | {}",
        "POST   | /v1/transactions/t1/compensations  | {\"url\":\"https://a.example\"}",
        "GET    | /v1/compensations                  | -",
        "GET    | /v1/compensations/c1               | -",
        "POST   | /v1/compensations/c1/retry         | {}",
        "POST   | /v1/compensations/c1/dismiss       | {}",
        "GET    | /v1/destinations                   | -",
        "PUT    | /v1/destinations/shop              | {\"url\":\"https://a.example\"}",
        "POST   | /v1/destinations/shop/rotate       | {}",
        "DELETE | /v1/destinations/shop              | -",
        "GET    | /v1/ids/17                         | -",
        "GET    | /v1/search?q=7                     | -",
        "POST   | /v1/ids/decode                     | {\"id\":\"17\"}",
        "GET    | /v1/cluster                        | -",
        "GET    | /v1/cluster/findings          | -",
        "GET    | /v1/cluster/traffic           | -",
        "GET    | /v1/cluster/limits                 | -",
        "PATCH  | /v1/cluster/limits                 | {}",
        "POST   | /v1/cluster/commit                 | {}",
        "POST   | /v1/cluster/transfer-leader        | {}",
        "GET    | /v1/cluster/encryption             | -",
        "POST   | /v1/cluster/encryption/enable      | {}",
        "POST   | /v1/cluster/encryption/rotate      | {\"key\":\"data\"}",
        "GET    | /v1/cluster/upgrade                | -",
        "POST   | /v1/cluster/upgrade/finish         | {}",
        "GET    | /v1/cluster/snapshot               | -",
        "POST   | /v1/cluster/members                | {\"name\":\"n4\",\"raft_address\":\"h:1\"}",
        "POST   | /v1/cluster/members/n2/promote     | {}",
        "POST   | /v1/cluster/members/n2/replace     | {\"by\":\"n4\"}",
        "DELETE | /v1/cluster/members/n2             | -",
        "POST   | /v1/cluster/members/n2/drain       | {}",
        "POST   | /v1/cluster/members/n2/undrain     | {}",
        "POST   | /v1/cluster/members/n2/snapshot    | {}",
      })
  void everyCallCarriesTheRequestId(String method, String path, @Nullable String body)
      throws Exception {
    BodyPublisher sent = body == null ? BodyPublishers.noBody() : BodyPublishers.ofString(body);
    Reply reply = server.send(method, path, sent, "X-Request-Id", "r-1");
    assertFalse(server.node.asked.isEmpty(), () -> path + " did not call the node: " + reply);
    assertEquals(
        Set.of(new RequestContext(TenantId.DEFAULT, "", "r-1")), Set.copyOf(server.node.asked));
  }

  @Test
  void aNodeThatIsNotReadyIsNotCalled() throws Exception {
    server.node.closed = Problem.unavailable(Problem.Code.NOT_READY, "it is registering");
    for (String path : List.of("/v1/namespaces", "/v1/ids/17", "/v1/cluster/snapshot")) {
      assertProblem(server.get(path), 503, "not_ready");
    }
    assertProblem(server.post("/v1/cluster/commit", ""), 503, "not_ready");
    assertTrue(server.node.asked.isEmpty());
  }

  @Test
  void generateCarriesTheRequestIdOnlyIfItHasToWait() throws Exception {
    server.post("/generate", "", "X-Request-Id", "r-1");
    server.node.waiting = () -> {};
    server.post("/generate", "", "X-Request-Id", "r-2");
    assertEquals(
        List.of(
            new RequestContext(TenantId.DEFAULT, "", ""),
            new RequestContext(TenantId.DEFAULT, "", "r-2")),
        List.copyOf(server.node.asked));
  }
}
