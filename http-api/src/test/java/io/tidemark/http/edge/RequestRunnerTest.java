package io.tidemark.http.edge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micronaut.http.HttpMethod;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.simple.SimpleHttpRequest;
import io.tidemark.http.capacity.WaitingRequests;
import io.tidemark.http.openapi.QueryParameters;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.service.request.LoadControl;
import java.nio.charset.StandardCharsets;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

final class RequestRunnerTest {

  @Test
  void aRequestAfterTheInterruptIsRefusedBecauseTheNodeIsStopping() throws Exception {
    WaitingRequests waitingCalls =
        new WaitingRequests(new LoadControl(NodeLimits.DEFAULT, System::nanoTime), 1, 1, 0);
    RequestRunner exchanges =
        new RequestRunner(
            new RequestIds(RandomGenerator.of("L64X128MixRandom")),
            new AuthenticationFilter(new FakeAdmission(), new RequestContexts(new FakeAdmission())),
            new QueryParameters(),
            new ResponseFactory(() -> 0, CorsPolicy.NONE),
            () -> 0,
            waitingCalls);
    waitingCalls.interrupt();
    HttpRequest<?> request = new SimpleHttpRequest<>(HttpMethod.GET, "/v1/namespaces", null);

    HttpResponse<?> response =
        exchanges
            .blocking(
                request,
                exchange -> {
                  throw new AssertionError("the call must not run");
                })
            .toCompletableFuture()
            .get();

    assertEquals(503, response.code());
    String body = new String((byte[]) response.body(), StandardCharsets.UTF_8);
    assertTrue(body.contains("\"code\":\"draining\""), body);
  }
}
