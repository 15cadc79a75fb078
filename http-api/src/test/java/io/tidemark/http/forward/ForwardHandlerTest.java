package io.tidemark.http.forward;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpVersion;
import io.tidemark.access.Grants;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.capacity.WaitingRequests;
import io.tidemark.http.edge.CorsPolicy;
import io.tidemark.http.edge.FakeAdmission;
import io.tidemark.http.edge.RequestIds;
import io.tidemark.http.edge.TrustedProxies;
import io.tidemark.http.problem.ServerLimits;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.service.Forwarding;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class ForwardHandlerTest {
  private static final String DATE = "Sat, 26 Dec 2026 10:00:00 GMT";

  private final FakeAdmission admission = new FakeAdmission();
  private final WaitingRequests waiting =
      new WaitingRequests(new LoadControl(NodeLimits.DEFAULT, System::nanoTime), 18, 18, 0);
  private final Forwarder forwarder =
      new Forwarder(
          new NodeName("i1"),
          new Forwarding() {
            @Override
            public CompletableFuture<Result<Forwarding.Target>> target() {
              return new CompletableFuture<>();
            }

            @Override
            public @Nullable Problem admit(CompletableFuture<?> done) {
              return null;
            }

            @Override
            public void failed(Forwarding.Target target) {}

            @Override
            public boolean isSilent(Forwarding.Target target) {
              return false;
            }
          },
          CorsPolicy.NONE,
          admission,
          waiting,
          TrustedProxies.NONE);

  /** Returns a connection that has sent a part of a body. */
  private EmbeddedChannel uploading(int bytes) {
    return uploading("/v1/keys", bytes);
  }

  private EmbeddedChannel uploading(String path, int bytes) {
    RequestIds ids = new RequestIds(RandomGenerator.of("L64X128MixRandom"));
    EmbeddedChannel client =
        new EmbeddedChannel(new ForwardHandler(forwarder, ids.series(), () -> DATE, () -> 0));
    client.freezeTime();
    client.writeInbound(
        new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.POST, path),
        new DefaultHttpContent(Unpooled.wrappedBuffer(new byte[bytes])));
    return client;
  }

  /** Sends a request that the voter never answers, and returns whether it was admitted. */
  private boolean isForwarded(String uri, String key) {
    RequestIds ids = new RequestIds(RandomGenerator.of("L64X128MixRandom"));
    EmbeddedChannel client =
        new EmbeddedChannel(new ForwardHandler(forwarder, ids.series(), () -> DATE, () -> 0));
    var request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, uri);
    request.headers().set("Authorization", "Bearer " + key);
    client.writeInbound(request);
    return client.outboundMessages().isEmpty();
  }

  @Test
  void aTenantWithSeveralKeysLeavesRoomForOtherTenantsAndOperators() {
    admission.make("first", TenantId.DEFAULT, Grants.NONE);
    admission.make("second", TenantId.DEFAULT, Grants.ROOT);
    admission.make("other", new TenantId("other"), Grants.NONE);
    for (String uri : List.of("/v1/leases/job?wait=30s", "/v1/leases/job")) {
      assertFalse(IntStream.range(0, 2_048).allMatch(_ -> isForwarded(uri, "first")));
      assertFalse(isForwarded(uri, "second"));
      assertTrue(isForwarded(uri, "other"));
    }
    assertTrue(isForwarded("/v1/keys/first", "second"));
  }

  @Test
  void aLargeFileIsReferredToAVoter() {
    EmbeddedChannel client =
        uploading("/v1/namespaces/a/documents/reconcile", ServerLimits.BODY_BYTES_MAX + 1);

    assertEquals(413, client.<HttpResponse>readOutbound().status().code());
    assertTrue(client.<HttpContent>readOutbound().content().toString(UTF_8).contains("to a voter"));
  }

  @Test
  void stalledBodiesNeitherBlockSmallOnesNorStayForever() {
    MeterRegistry registry = new SimpleMeterRegistry();
    waiting.bindTo(registry, "http", WaitingRequests.Kind.FORWARDED);
    List<EmbeddedChannel> stalled = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      stalled.add(uploading(ServerLimits.BODY_BYTES_MAX));
      assertNull(stalled.getLast().readOutbound());
    }
    assertEquals(
        503, uploading(ServerLimits.BODY_BYTES_MAX).<HttpResponse>readOutbound().status().code());
    assertNull(uploading(1_000).readOutbound());
    assertEquals(1, registry.get("tidemark.client.refusals").functionCounter().count());

    EmbeddedChannel first = stalled.getFirst();
    first.advanceTimeBy(30, TimeUnit.SECONDS);
    first.runPendingTasks();
    HttpResponse refusal = first.readOutbound();
    assertEquals(503, refusal.status().code());
    assertEquals(DATE, refusal.headers().get("Date"));
    assertFalse(first.isOpen());
    assertNull(uploading(ServerLimits.BODY_BYTES_MAX).readOutbound());
  }
}
