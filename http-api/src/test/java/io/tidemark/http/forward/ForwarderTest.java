package io.tidemark.http.forward;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpVersion;
import io.tidemark.core.value.NodeName;
import io.tidemark.http.capacity.WaitingRequests;
import io.tidemark.http.edge.CorsPolicy;
import io.tidemark.http.edge.FakeAdmission;
import io.tidemark.http.edge.TrustedProxies;
import io.tidemark.node.config.Network;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.service.Forwarding;
import io.tidemark.node.service.Forwarding.Target;
import io.tidemark.node.service.ForwardingKey;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ForwarderTest {
  private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final List<HttpServer> servers = new ArrayList<>();
  private final Deque<Target> targets = new ConcurrentLinkedDeque<>();
  private final CountDownLatch testEnded = new CountDownLatch(1);
  private volatile boolean silent;
  private TrustedProxies proxies = TrustedProxies.NONE;
  private final HttpHeaders headers = new DefaultHttpHeaders();
  private final CompletableFuture<Channel> connected = new CompletableFuture<>();
  private final List<CompletableFuture<?>> admitted = new CopyOnWriteArrayList<>();

  private final Forwarding voters =
      new Forwarding() {
        @Override
        public CompletableFuture<Result<Target>> target() {
          return CompletableFuture.completedFuture(Result.of(targets.getFirst()));
        }

        @Override
        public void failed(Target target) {
          targets.add(targets.removeFirst());
        }

        @Override
        public @Nullable Problem admit(CompletableFuture<?> done) {
          admitted.add(done);
          return null;
        }

        @Override
        public boolean isSilent(Target target) {
          return silent;
        }
      };

  @AfterEach
  void stop() {
    testEnded.countDown();
    servers.forEach(server -> server.stop(0));
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
  }

  private HttpServer voter(HttpHandler handler) throws IOException {
    HttpServer server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", handler);
    server.start();
    servers.add(server);
    targets.add(
        new Target(
            new NodeName("n" + servers.size()),
            server.getAddress(),
            List.of(),
            ForwardingKey.generate()));
    return server;
  }

  private static HttpHandler responding(int status, String body) {
    return exchange -> {
      exchange.sendResponseHeaders(status, body.length());
      exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
      exchange.close();
    };
  }

  private static HttpHandler refusing(String code, String outcome) {
    return responding(503, "{\"code\":\"%s\",\"outcome\":\"%s\"}".formatted(code, outcome));
  }

  /**
   * Adds a voter that succeeds, and returns the status of the response or the issuer's own verdict.
   */
  private String send(HttpMethod method) throws Exception {
    return send(method, "/v1/keys");
  }

  private String send(HttpMethod method, String uri) throws Exception {
    InetSocketAddress last = voter(responding(200, "{}")).getAddress();
    Channel client =
        new Bootstrap()
            .group(loop)
            .channel(NioSocketChannel.class)
            .handler(new ChannelInboundHandlerAdapter())
            .connect(last)
            .sync()
            .channel();
    connected.complete(client);
    CompletableFuture<String> result = new CompletableFuture<>();
    new Forwarder(
            new NodeName("i1"),
            voters,
            CorsPolicy.NONE,
            new FakeAdmission(),
            new WaitingRequests(new LoadControl(NodeLimits.DEFAULT, System::nanoTime), 18, 18, 0),
            proxies)
        .send(
            client,
            new DefaultHttpRequest(HttpVersion.HTTP_1_1, method, uri, headers),
            "id",
            new byte[0],
            new ResponseSink() {
              @Override
              public void head(HttpResponse head) {
                result.complete(String.valueOf(head.status().code()));
              }

              @Override
              public void content(ByteBuf part, boolean last) {
                part.release();
              }

              @Override
              public void failed(Problem error) {
                result.complete(error.effect().name());
              }

              @Override
              public void abandoned(long waitedNanos) {
                result.complete("abandoned");
              }
            });
    return result.get(30, TimeUnit.SECONDS);
  }

  @Test
  void aWriteMovesOnFromVotersThatAreDownDrainingOrStarting() throws Exception {
    voter(responding(500, "{}")).stop(0);
    voter(refusing("draining", "refused"));
    voter(exchange -> {
      targets.removeFirst(); // The watch has noticed too.
      refusing("not_ready", "refused").handle(exchange);
    });
    assertEquals("200", send(HttpMethod.POST));
  }

  @Test
  void theAttemptsAreLimited() throws Exception {
    for (int i = 0; i < ForwardedRequest.ATTEMPTS_MAX; i++) {
      voter(refusing("draining", "refused"));
    }
    assertEquals("503", send(HttpMethod.POST));
  }

  @Test
  void aRefusalWithAnUnknownOutcomeIsPassedOn() throws Exception {
    voter(refusing("draining", "unknown"));
    assertEquals("503", send(HttpMethod.POST));
  }

  @Test
  void aWriteWhoseResponseIsLostIsNotSentAgain() throws Exception {
    voter(exchange -> exchange.close());
    assertEquals("UNKNOWN", send(HttpMethod.POST));
  }

  @Test
  void aReadWhoseResponseIsLostIsSentAgain() throws Exception {
    voter(exchange -> exchange.close());
    assertEquals("200", send(HttpMethod.GET));
  }

  @Test
  void aFrozenVoterIsAbandoned() throws Exception {
    voter(_ -> {
      silent = true;
      try {
        testEnded.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    });
    assertEquals("UNKNOWN", send(HttpMethod.POST));
  }

  @Test
  void aRequestThatIsNotReadyDoesNotChangeTheVoter() throws Exception {
    voter(refusing("not_ready", "refused"));
    Target first = targets.getFirst();
    assertEquals("503", send(HttpMethod.GET));
    assertEquals(first, targets.getFirst());
  }

  @Test
  void aShutdownWaitsForRequestsButNotForLongPolls() throws Exception {
    List<Boolean> awaited = new CopyOnWriteArrayList<>();
    voter(exchange -> {
      awaited.add(!admitted.getLast().isDone());
      responding(200, "{}").handle(exchange);
    });
    send(HttpMethod.POST);
    admitted.getFirst().get(30, TimeUnit.SECONDS);
    send(HttpMethod.GET, "/v1/events?wait=30s");
    assertEquals(List.of(true, false), awaited);
  }

  @Test
  void theSinkLearnsThatTheClientHasLeft() throws Exception {
    voter(_ -> connected.join().close().syncUninterruptibly());
    assertEquals("abandoned", send(HttpMethod.POST));
  }

  @Test
  void theVoterLearnsTheClientBehindATrustedProxy() throws Exception {
    List<String> clients = new CopyOnWriteArrayList<>();
    voter(exchange -> {
      clients.add(exchange.getRequestHeaders().getFirst("Tidemark-Client").split(" ", -1)[0]);
      responding(200, "{}").handle(exchange);
    });
    String loopback = InetAddress.getLoopbackAddress().getHostAddress();
    headers.set("X-Forwarded-For", "192.0.2.7");
    send(HttpMethod.POST);
    proxies = new TrustedProxies(List.of(Network.parse(loopback).orElseThrow()));
    send(HttpMethod.POST);
    assertEquals(List.of(loopback, "192.0.2.7"), clients);
  }
}
