package io.tidemark.http.generate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micronaut.http.netty.channel.ChannelPipelineCustomizer;
import io.micronaut.http.server.netty.NettyServerCustomizer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.ReferenceCountUtil;
import io.tidemark.http.capacity.WaitingRequests;
import io.tidemark.http.edge.CorsPolicy;
import io.tidemark.http.edge.FakeAdmission;
import io.tidemark.http.edge.MalformedBodyHandler;
import io.tidemark.http.edge.MalformedHeadHandler;
import io.tidemark.http.edge.RequestContexts;
import io.tidemark.http.edge.RequestIds;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IdIssuing.BlockingRunner;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.Result;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the handler on an embedded channel. */
final class GenerateHandlerTest {

  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();

  /** Kept beyond the handler's removal, because the registry refers to the counts only weakly. */
  private final RequestMeters meters = new RequestMeters(registry);

  private final Socket socket = new Socket();
  private final Router router = new Router();
  private final CountingIssuing issuing = new CountingIssuing();
  private final EmbeddedChannel channel =
      new EmbeddedChannel(
          socket,
          new GenerateHandler(
              new GenerateService(
                  issuing,
                  () -> true,
                  new RequestContexts(new FakeAdmission()),
                  new RequestIds(RandomGenerator.of("L64X128MixRandom")),
                  new WaitingRequests(
                      new LoadControl(NodeLimits.DEFAULT, System::nanoTime), 1, 1, 0),
                  CorsPolicy.NONE,
                  meters,
                  null),
              new ResponseQueue(new DateHeader(InstantSource.system()), () -> 0),
              new DecodedRequests(),
              () -> 0),
          router);

  /** Counts the reads and flushes that reach the socket. */
  private static final class Socket extends ChannelDuplexHandler {

    int reads;
    int flushes;
    boolean isFull;
    final List<Runnable> kept = new ArrayList<>();

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
      if (isFull) {
        kept.add(() -> context.write(message, promise));
      } else {
        var _ = context.write(message, promise);
      }
    }

    void drain(EmbeddedChannel channel) {
      isFull = false;
      kept.forEach(Runnable::run);
      channel.flush();
    }

    @Override
    public void read(ChannelHandlerContext context) {
      reads++;
      context.read();
    }

    @Override
    public void flush(ChannelHandlerContext context) {
      flushes++;
      context.flush();
    }
  }

  /**
   * Stands in for Micronaut: requests another read after each one, and never responds by itself.
   */
  private static final class Router extends ChannelInboundHandlerAdapter {

    int requests;

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (message instanceof HttpRequest) {
        requests++;
      }
      ReferenceCountUtil.release(message);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
      context.read();
    }
  }

  /** Issues 1, 2, 3 and so on from memory. */
  private static final class CountingIssuing implements IdIssuing {

    int issued;

    /** The results of the next requests, which are then not served from memory. */
    final Queue<CompletableFuture<Result<IssuedIds>>> later = new ArrayDeque<>();

    @Override
    public @Nullable Result<IdText> tryIssue(IssueRequest request, IdText text) {
      if (!later.isEmpty()) {
        return null;
      }
      for (int i = 0; i < request.count(); i++) {
        text.add(Integer.toString(++issued));
      }
      return text.success();
    }

    @Override
    public CompletableFuture<Result<IssuedIds>> issue(
        IssueRequest request, BlockingRunner blocking) {
      return later.remove();
    }
  }

  @BeforeEach
  void disableAutoRead() {
    channel.config().setAutoRead(false);
    socket.reads = 0;
  }

  @AfterEach
  void close() {
    channel.finishAndReleaseAll();
  }

  @Test
  void isInstalledBeforeTheRouterWithWritesCoalescedAfterTheCodec() {
    EmbeddedChannel connection = new EmbeddedChannel();
    connection
        .pipeline()
        .addLast(ChannelPipelineCustomizer.HANDLER_IDLE_STATE, new IdleStateHandler(0, 0, 9))
        .addLast(new HttpServerCodec())
        .addLast(ChannelPipelineCustomizer.HANDLER_MICRONAUT_INBOUND, new Router());
    NettyServerCustomizer route =
        new GenerateRoute(
                new GenerateService(
                    issuing,
                    () -> true,
                    new RequestContexts(new FakeAdmission()),
                    new RequestIds(RandomGenerator.of("L64X128MixRandom")),
                    new WaitingRequests(
                        new LoadControl(NodeLimits.DEFAULT, System::nanoTime), 1, 1, 0),
                    CorsPolicy.NONE,
                    new RequestMeters(new SimpleMeterRegistry()),
                    null),
                InstantSource.system(),
                () -> 0)
            .specializeForChannel(connection, NettyServerCustomizer.ChannelRole.CONNECTION);
    route.onInitialPipelineBuilt();
    route.onStreamPipelineBuilt();
    assertEquals(
        List.of(
            IdleStateHandler.class,
            WriteCoalescer.class,
            RepeatedRequests.class,
            HttpServerCodec.class,
            MalformedHeadHandler.class,
            GenerateHandler.class,
            MalformedBodyHandler.class,
            Router.class),
        connection.pipeline().toMap().values().stream().map(ChannelHandler::getClass).toList());
    connection.finishAndReleaseAll();
  }

  @Test
  void closesTheConnectionIfAnAsyncResponseCannotBeWritten() {
    CompletableFuture<Result<IssuedIds>> late = new CompletableFuture<>();
    issuing.later.add(late);
    channel.writeInbound(post(), last(""), post(), last(""));

    late.complete(
        Result.of(
            IssuedIds.of(_ -> {
              throw new OutOfMemoryError("no direct memory");
            })));
    channel.runPendingTasks();

    assertFalse(channel.isOpen());
    assertEquals(0, channel.outboundMessages().size());
  }

  @ParameterizedTest
  @CsvSource({
    "/v1/keys, true, 1000, 504",
    "/v1/keys, true, 100, 499",
    "/v1/keys, false, 1000, 499",
    "/v1/events?wait=30s, true, 1000, 499"
  })
  void aClientThatLeavesIsAFailureOnlyIfTheNodeKeptItWaiting(
      String uri, boolean complete, long millis, String status) {
    channel.freezeTime();
    channel.writeInbound(post().setUri(uri));
    channel.advanceTimeBy(5, TimeUnit.SECONDS);
    if (complete) {
      channel.writeInbound(last(""));
    }
    channel.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
    channel.finishAndReleaseAll();

    assertEquals(
        List.of(status),
        registry.get("tidemark.http.requests").functionCounters().stream()
            .filter(each -> each.count() > 0)
            .map(each -> each.getId().getTag("status"))
            .toList());
  }

  @Test
  void respondsToOneReadWithOneFlush() {
    channel.writeInbound(post(), last(""), post(), last("{\"count\":2}"), post(), last(""));
    assertEquals(1, socket.flushes);
    assertEquals("{\"id\":\"1\"}", response());
    assertEquals("{\"ids\":[\"2\",\"3\"]}", response());
    assertEquals("{\"id\":\"4\"}", response());
    assertEquals(0, router.requests);
  }

  @Test
  void holdsARequestAndPausesReadingUntilTheRouterHasResponded() {
    channel.writeInbound(get("/version"), last(""), post(), last(""));
    assertEquals(1, router.requests);
    assertEquals(0, issuing.issued);
    assertEquals(0, socket.reads);

    channel.writeOutbound(routerResponse());
    channel.runPendingTasks();

    assertEquals("from the router", response());
    assertEquals("{\"id\":\"1\"}", response());
    assertEquals(1, socket.reads);
  }

  @Test
  void nothingIsIssuedOrReadForAPeerThatDoesNotRead() {
    channel.unsafe().outboundBuffer().setUserDefinedWritability(1, false);
    channel.writeInbound(post(), last(""), get("/version"), last(""));
    assertNull(channel.readOutbound());
    assertEquals(0, issuing.issued);
    assertEquals(0, socket.reads);

    channel.unsafe().outboundBuffer().setUserDefinedWritability(1, true);
    channel.runPendingTasks();

    assertEquals("{\"id\":\"1\"}", response());
    assertEquals(1, router.requests);
    assertTrue(socket.reads > 0);
  }

  @Test
  void sendsAsyncResponsesInRequestOrder() {
    CompletableFuture<Result<IssuedIds>> first = new CompletableFuture<>();
    CompletableFuture<Result<IssuedIds>> second = new CompletableFuture<>();
    issuing.later.addAll(List.of(first, second));
    channel.writeInbound(post(), last(""), post(), last(""), post(), last(""));
    second.complete(Result.of(IssuedIds.of(text -> text.add("second"))));
    channel.runPendingTasks();
    assertNull(channel.readOutbound());
    first.complete(Result.of(IssuedIds.of(text -> text.add("first"))));
    assertNull(channel.readOutbound(), "only the connection's own thread writes");
    channel.runPendingTasks();
    assertEquals("{\"id\":\"first\"}", response());
    assertEquals("{\"id\":\"second\"}", response());
    assertEquals("{\"id\":\"1\"}", response());
  }

  @Test
  void reportsAsyncFailuresAsInternalErrors() {
    issuing.later.add(
        CompletableFuture.failedFuture(new IllegalStateException("while it was reserved")));
    issuing.later.add(
        CompletableFuture.completedFuture(
            Result.of(
                IssuedIds.of(text -> {
                  throw new IllegalStateException("while it was written");
                }))));
    channel.writeInbound(post(), last(""), post(), last(""), post(), last(""));
    channel.runPendingTasks();
    assertTrue(response().contains("internal"));
    assertTrue(response().contains("internal"));
    assertEquals("{\"id\":\"1\"}", response());
  }

  @Test
  void closeWaitsForTheResponseToAPartlyReadRequest() {
    channel.writeInbound(post(), new DefaultHttpContent(buffer("{\"count\"")));
    var closed = channel.pipeline().lastContext().close();
    assertFalse(closed.isDone());
    channel.writeInbound(last(":1}"));
    FullHttpResponse response = channel.readOutbound();
    assertEquals("close", response.headers().get("Connection"));
    assertEquals("{\"ids\":[\"1\"]}", text(response));
    assertTrue(closed.isDone());
    assertFalse(channel.isActive());
  }

  @Test
  void closesAnIdleConnectionImmediately() {
    channel.writeInbound(post(), last(""));
    assertEquals("{\"id\":\"1\"}", response());
    assertTrue(channel.pipeline().lastContext().close().isDone());
  }

  @Test
  void closeWaitsForPendingWrites() {
    socket.isFull = true;
    channel.writeInbound(post(), last(""));
    var closed = channel.pipeline().lastContext().close();
    assertFalse(closed.isDone());
    assertTrue(channel.isActive());
    socket.drain(channel);
    assertEquals("{\"id\":\"1\"}", response());
    assertTrue(closed.isDone());
    assertFalse(channel.isActive());
  }

  @Test
  void closeDoesNotWaitForAStalledBody() {
    channel.writeInbound(post(), new DefaultHttpContent(buffer("{")));
    channel.pipeline().fireUserEventTriggered(IdleStateEvent.ALL_IDLE_STATE_EVENT);
    assertTrue(channel.pipeline().lastContext().close().isDone());
  }

  @Test
  void aBrokenConnectionReleasesItsBuffers() {
    ByteBuf begun = buffer("{\"count\"");
    channel.writeInbound(post(), new DefaultHttpContent(begun));
    assertEquals(0, begun.refCnt(), "copied");
    channel.writeInbound(last(":1}"), get("/version"), last(""));
    ByteBuf held = buffer("{}");
    channel.writeInbound(post(), new DefaultLastHttpContent(held));
    assertEquals(1, held.refCnt());
    channel.unsafe().close(channel.voidPromise());
    channel.runPendingTasks();
    assertEquals(0, held.refCnt());
  }

  @Test
  void aRepeatedBodyIsParsedTheSameWay() {
    for (int i = 1; i <= 3; i++) {
      channel.writeInbound(post(), last("{\"count\":1}"));
      assertEquals("{\"ids\":[\"%d\"]}".formatted(i), response());
    }
    channel.writeInbound(post(), last("{\"count\":0}"));
    assertTrue(response().contains("request_invalid"));
    channel.writeInbound(post(), last("{\"count\":1}"));
    assertEquals("{\"ids\":[\"4\"]}", response());
    HttpRequest plain = post();
    plain.headers().set("Accept", "text/plain");
    channel.writeInbound(plain, last("{\"count\":1}"));
    assertEquals("5\n", response());
  }

  private String response() {
    FullHttpResponse response = channel.readOutbound();
    return text(response);
  }

  private static String text(FullHttpResponse response) {
    try {
      return response.content().toString(StandardCharsets.UTF_8);
    } finally {
      response.release();
    }
  }

  private static FullHttpResponse routerResponse() {
    return new DefaultFullHttpResponse(
        HttpVersion.HTTP_1_1, HttpResponseStatus.OK, buffer("from the router"));
  }

  private static HttpRequest post() {
    return new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.POST, "/generate");
  }

  private static HttpRequest get(String path) {
    return new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, path);
  }

  private static LastHttpContent last(String body) {
    return new DefaultLastHttpContent(buffer(body));
  }

  private static ByteBuf buffer(String text) {
    return Unpooled.copiedBuffer(text, StandardCharsets.UTF_8);
  }
}
