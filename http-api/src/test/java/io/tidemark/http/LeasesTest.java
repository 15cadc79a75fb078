package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.http.RunningServer.Reply;
import java.util.concurrent.FutureTask;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

final class LeasesTest extends SharedServer {

  @Test
  void aLeaseIsAcquiredReadAndReleased() throws Exception {
    assertProblem(server.get("/v1/leases/till"), 404, "lease_not_found");
    Reply held = server.put("/v1/leases/till", "{\"holder\":\"pod-7\",\"ttl\":\"30s\"}");
    assertEquals(200, held.status());
    String token = held.json().path("token").stringValue();
    assertEquals(30_000, held.json().path("ttl_remaining_millis").asLong());
    assertEquals("pod-7", server.get("/v1/leases/till").json().path("holder").asString());
    FutureTask<Reply> watch =
        new FutureTask<>(() -> server.get("/v1/leases/till?wait=15s&token=" + token));
    int reads = server.node.member().log.readCount();
    Thread.startVirtualThread(watch);
    Awaitility.await().until(() -> server.node.member().log.readCount() > reads);
    assertProblem(server.delete("/v1/leases/till"), 422, "request_invalid");
    assertEquals(200, server.delete("/v1/leases/till?token=" + token).status());
    assertProblem(watch.get(), 404, "lease_not_found");
    assertProblem(server.get("/v1/leases/till"), 404, "lease_not_found");
  }

  @Test
  void invalidLeaseRequestsAreRefused() throws Exception {
    for (String body :
        new String[] {
          "{}",
          "{\"holder\":\"\"}",
          "{\"holder\":\"a\",\"ttl\":\"2d\"}",
          "{\"holder\":7}",
          "{\"holder\":\"a\\tb\"}"
        }) {
      assertProblem(server.put("/v1/leases/till", body), 422, "request_invalid");
    }
    assertProblem(server.get("/v1/leases/till?wait=5s"), 422, "request_invalid");
    assertProblem(server.get("/v1/leases/till?wait=5m&token=1"), 422, "request_invalid");
  }

  @Test
  void aGeneratorGetsAWorkerNumberAndATimestampRange() throws Exception {
    Reply claimed = server.put("/v1/worker-pools/orders/leases/pod-7", "{\"bits\":10}");
    assertEquals(0, claimed.json().required("worker").asInt());
    assertEquals(
        1,
        ok(server.put("/v1/worker-pools/orders/leases/pod-8", "{\"bits\":10}"))
            .path("worker")
            .asInt());
    assertEquals("2026-12-18T12:00:00Z", claimed.json().path("not_before").asString());
    assertEquals("2026-12-18T12:01:00Z", claimed.json().path("not_after").asString());
    assertProblem(
        server.put("/v1/worker-pools/orders/leases/pod-7", "{\"bits\":13}"),
        422,
        "request_invalid");
  }

  @Test
  void aHolderMayContainASlash() throws Exception {
    Reply claimed = server.put("/v1/worker-pools/orders/leases/shop%2Fpod-7", "{\"bits\":10}");
    assertEquals(0, ok(claimed).required("worker").asInt());
  }

  @Test
  void aGeneratorCanRestrictItsWorkerNumber() throws Exception {
    String path = "/v1/worker-pools/orders/leases/pod-7";
    assertEquals(512, server.put(path, "{\"workers\":\"512-1023\"}").json().path("worker").asInt());
    assertProblem(server.put(path, "{\"workers\":\"512-1024\"}"), 422, "request_invalid");
    assertProblem(server.put(path, "{\"workers\":\"9-3\"}"), 422, "request_invalid");
  }
}
