package io.tidemark.http.generate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.edge.ForwardedClient;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.RequestContext;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class RequestMetersTest {

  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final RequestMeters meters = new RequestMeters(registry);
  private final HttpRequest head =
      new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.POST, "/generate");

  @Test
  void tenantsBeyondTheLimitShareALabel() {
    for (int i = 1; i < RequestMeters.TENANTS_MAX + 5; i++) {
      meters.of(head, RequestContext.ofNode(new TenantId("t" + i)).caller()).add(200, 1);
    }
    meters.of(head, Caller.ANYONE).add(200, 1);

    assertEquals(5, successes("_other"));
    assertEquals(1, successes("t1"));
    assertEquals(1, successes("default"));
  }

  @Test
  void aVoterKeepsForwardedRequestsApart() {
    head.headers().set(ForwardedClient.HEADER, "signed");
    meters.of(head, Caller.ANYONE).add(200, 1);

    assertEquals(1, successes("_forwarded"));
    assertEquals(0, successes("default"));
  }

  @Test
  void pendingTokensAreKeptApartFromPendingApiKeys() {
    meters.of(head, Caller.pending(new Credential("eyJ", Credential.UNKNOWN_ADDRESS))).add(200, 1);
    meters.of(head, Caller.pending(new Credential("tmk_", Credential.UNKNOWN_ADDRESS))).add(200, 2);

    assertEquals(1, successes("_pending_token"));
    assertEquals(2, successes("_unknown"));
  }

  @Test
  void refusalsOfANodeThatIsNotServingAreCountedApart() {
    for (boolean notServing : new boolean[] {true, false}) {
      meters.count(head, Caller.ANYONE, unavailable(notServing));
    }
    head.headers().set(ForwardedClient.HEADER, "signed");
    meters.count(head, Caller.ANYONE, unavailable(true));

    for (String tenant : new String[] {"_not_serving", "default", "_forwarded"}) {
      var refusals = registry.get("tidemark.http.requests").tags("status", "503", "tenant", tenant);
      assertEquals(1, refusals.functionCounter().count(), tenant);
    }
  }

  private static HttpReply unavailable(boolean notServing) {
    return new HttpReply(
        HttpResponseStatus.SERVICE_UNAVAILABLE,
        HttpReply.JSON,
        Unpooled.EMPTY_BUFFER,
        Map.of(),
        notServing);
  }

  private double successes(String tenant) {
    return registry
        .get("tidemark.http.requests")
        .tags("status", "200", "tenant", tenant)
        .functionCounter()
        .count();
  }
}
