package io.tidemark.tools.lease;

import static io.tidemark.tools.CommandRun.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import org.junit.jupiter.api.Test;

/** Tests the lease commands against a fake node. */
final class LeaseCommandsTest {

  private static String request(FakeNode node, int index) {
    return node.calls().get(index).replace(" application/json", "");
  }

  @Test
  void allWorkersClearsThePoolsRange() {
    try (FakeNode node = FakeNode.answering(200, "{\"worker\":0}")) {
      run("lease", "worker", "p", "--holder=a", "--workers=all", "--endpoints", node.url());
      assertTrue(node.calls().getLast().contains("\"workers\":null"), node.calls()::toString);
    }
  }

  @Test
  void eachCommandSendsItsRequest() {
    try (FakeNode node = FakeNode.answering(200, "{\"holder\":\"h\",\"token\":\"42\"}")) {
      String url = node.url();
      assertTrue(
          run("lease", "acquire", "till", "--holder=h", "--ttl=1m", "--endpoints", url)
              .out()
              .contains("42"));
      assertEquals(0, run("lease", "show", "till", "--endpoints", url).exit());
      assertEquals(0, run("lease", "release", "till", "42", "--endpoints", url).exit());
      assertEquals(
          0,
          run("lease", "worker", "orders", "--holder=pod 7", "--bits=5", "--endpoints", url)
              .exit());
      assertEquals("PUT /v1/leases/till {\"holder\":\"h\",\"ttl\":\"1m\"}", request(node, 0));
      assertEquals("GET /v1/leases/till", request(node, 1));
      assertEquals("DELETE /v1/leases/till?token=42", request(node, 2));
      assertEquals("PUT /v1/worker-pools/orders/leases/pod%207 {\"bits\":5}", request(node, 3));
      assertEquals(2, run("lease", "acquire", "till", "--endpoints", url).exit());
    }
  }
}
