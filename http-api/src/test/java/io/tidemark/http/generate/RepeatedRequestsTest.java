package io.tidemark.http.generate;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.ReferenceCountUtil;
import io.tidemark.http.capacity.WaitingRequests;
import io.tidemark.http.edge.CorsPolicy;
import io.tidemark.http.edge.FakeAdmission;
import io.tidemark.http.edge.RequestContexts;
import io.tidemark.http.edge.RequestIds;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Requests that skip decoding get the same responses as decoded ones. */
final class RepeatedRequestsTest {

  private static final String SINGLE = "POST /generate HTTP/1.1\r\nHost: a\r\n\r\n";
  private static final String BATCH = withBody("{\"count\":2}", "");
  private static final String OTHER = "GET /version HTTP/1.1\r\nHost: a\r\n\r\n";

  private static final String CHUNKED =
      "POST /generate HTTP/1.1|Transfer-Encoding: chunked||2|{}|0||".replace("|", "\r\n");

  private static final Pattern RESPONSE =
      Pattern.compile("HTTP/1\\.1 (\\d+) (?s:.*?)\r\n\r\n([^H]*)");

  private final Connection connection = new Connection(true);

  /** Issues 1, 2, 3 and so on from memory, unless it has run out. */
  private static final class CountingIssuing implements IdIssuing {

    int issued;

    boolean exhausted;
    int refused;

    @Override
    public Result<IdText> tryIssue(IssueRequest request, IdText text) {
      if (exhausted) {
        refused++;
        return Result.failure(Problem.unavailable(Problem.Code.NO_QUORUM, "no leader"));
      }
      for (int i = 0; i < request.count(); i++) {
        text.add(Integer.toString(++issued));
      }
      return text.success();
    }

    @Override
    public CompletableFuture<Result<IssuedIds>> issue(
        IssueRequest request, BlockingRunner blocking) {
      throw new AssertionError("nothing has to wait");
    }
  }

  /** Stands in for Micronaut, and responds immediately. */
  private static final class Router extends ChannelInboundHandlerAdapter {

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (message instanceof HttpRequest) {
        var response =
            new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.ACCEPTED);
        response.headers().set(HttpHeaderNames.CONTENT_LENGTH, 0);
        var _ = context.writeAndFlush(response);
      }
      ReferenceCountUtil.release(message);
    }
  }

  /** The client's view of a connection, with or without the handler under test. */
  private static final class Connection {

    final CountingIssuing issuing = new CountingIssuing();
    final FakeAdmission admission = new FakeAdmission();
    final RequestContexts contexts = new RequestContexts(admission);
    final DecodedRequests decoded = new DecodedRequests();
    final List<ByteBuf> sent = new ArrayList<>();
    final EmbeddedChannel channel;

    Connection(boolean caching) {
      InstantSource wall = InstantSource.fixed(Instant.parse("2026-12-17T12:00:00Z"));
      DateHeader dates = new DateHeader(wall);
      GenerateService service =
          new GenerateService(
              issuing,
              () -> true,
              contexts,
              new RequestIds(RandomGenerator.of("L64X128MixRandom")),
              new WaitingRequests(new LoadControl(NodeLimits.DEFAULT, System::nanoTime), 1, 1, 0),
              CorsPolicy.NONE,
              new RequestMeters(new SimpleMeterRegistry()),
              null);
      GenerateHandler handler =
          new GenerateHandler(service, new ResponseQueue(dates, () -> 0), decoded, () -> 0);
      channel = new EmbeddedChannel(new WriteCoalescer());
      if (caching) {
        channel
            .pipeline()
            .addLast(
                new RepeatedRequests(
                    handler, decoded, service, new ResponseEncoder(service.requestIds(), dates)));
      }
      channel.pipeline().addLast(new HttpServerCodec(), handler, new Router());
    }

    /** Sends bytes that arrive with one read. */
    void send(String bytes) {
      ByteBuf buffer = Unpooled.copiedBuffer(bytes, StandardCharsets.US_ASCII);
      sent.add(buffer);
      channel.writeInbound(buffer);
      channel.runPendingTasks();
    }

    /** Returns the bytes received since the last call. */
    String received() {
      StringBuilder text = new StringBuilder();
      for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
        text.append(part.toString(StandardCharsets.US_ASCII));
        part.release();
      }
      return text.toString();
    }

    /** Returns the status and body of each response. */
    List<String> responses() {
      List<String> responses = new ArrayList<>();
      for (MatchResult response : RESPONSE.matcher(received()).results().toList()) {
        responses.add(
            response.group(1)
                + " "
                + response.group(2).replaceFirst("\"request_id\":\"[^\"]*\"", ""));
      }
      return responses;
    }

    boolean caching() {
      return channel.pipeline().get(RepeatedRequests.class) != null;
    }

    void close() {
      channel.finishAndReleaseAll();
      sent.forEach(buffer -> assertEquals(0, buffer.refCnt()));
    }
  }

  @AfterEach
  void everythingIsReleased() {
    connection.close();
  }

  @Test
  void aRepeatedRequestIsNotDecoded() {
    connection.send(SINGLE + SINGLE);
    connection.decoded.begin();
    connection.send(SINGLE.repeat(3));
    assertEquals(DecodedRequests.End.UNKNOWN, connection.decoded.end(), "nothing was decoded");
    assertEquals(
        List.of(
            "200 {\"id\":\"1\"}",
            "200 {\"id\":\"2\"}",
            "200 {\"id\":\"3\"}",
            "200 {\"id\":\"4\"}",
            "200 {\"id\":\"5\"}"),
        connection.responses());
  }

  @Test
  void aCachedRequestExpiresWhenAccessRulesChange() {
    connection.send(SINGLE + SINGLE);
    connection.admission.renew();
    connection.decoded.begin();
    connection.send(SINGLE);
    assertEquals(DecodedRequests.End.OF_REQUEST, connection.decoded.end(), "it was decoded");
    connection.decoded.begin();
    connection.send(SINGLE);
    assertEquals(DecodedRequests.End.UNKNOWN, connection.decoded.end(), "nothing was decoded");
    assertEquals(4, connection.responses().size());
  }

  @Test
  void aResponseToACachedRequestHasTheSameHeaders() {
    for (String request : List.of(SINGLE, BATCH, withBody("{}", "Accept: text/plain\r\n"))) {
      connection.send(request);
      String decoded = connection.received();
      connection.send(request);
      assertEquals(withoutIds(decoded), withoutIds(connection.received()));
    }
  }

  private static String withoutIds(String response) {
    assertTrue(response.contains("\r\nX-Request-Id: "), response);
    return response.replaceAll("X-Request-Id: \\S+", "").replaceAll("\\d+(?=[\"\n])", "N");
  }

  @Test
  void aRequestThatCannotBeServedFromMemoryIsDecoded() {
    connection.send(SINGLE + SINGLE);
    connection.issuing.exhausted = true;
    connection.send(SINGLE);
    connection.issuing.exhausted = false;
    connection.send(SINGLE);
    List<String> responses = connection.responses();
    assertTrue(responses.get(2).startsWith("503 "), responses::toString);
    assertEquals(1, connection.issuing.refused, "a failure must count only once");
    assertEquals("200 {\"id\":\"3\"}", responses.get(3));
  }

  @Test
  void nothingIsIssuedForAPeerThatDoesNotRead() {
    connection.send(SINGLE + SINGLE);
    assertEquals(2, connection.responses().size());
    connection.channel.unsafe().outboundBuffer().setUserDefinedWritability(1, false);
    connection.send(SINGLE + SINGLE);
    assertEquals(2, connection.issuing.issued);
    connection.channel.unsafe().outboundBuffer().setUserDefinedWritability(1, true);
    connection.channel.runPendingTasks();
    assertEquals(List.of("200 {\"id\":\"3\"}", "200 {\"id\":\"4\"}"), connection.responses());
  }

  @Test
  void requestsThatDifferOnlyInCorrelationHeadersAreNotDecoded() {
    connection.send(withBody("{}", "traceparent: 00-a\r\nx-request-id: first\r\n"));
    connection.decoded.begin();

    connection.send(withBody("{}", "traceparent: 00-bc\r\nx-request-id: 2nd\r\n"));

    assertEquals(DecodedRequests.End.UNKNOWN, connection.decoded.end(), "nothing was decoded");
    assertEquals(
        List.of("first", "2nd"),
        Pattern.compile("X-Request-Id: (\\S+)")
            .matcher(connection.received())
            .results()
            .map(id -> id.group(1))
            .toList());
  }

  @Test
  void aRequestWithAnotherKeyIsDecodedAndAuthorized() {
    connection.send(withBody("{}", "X-Request-Id: a\r\nX-API-Key: one\r\n"));
    connection.decoded.begin();

    connection.send(withBody("{}", "X-Request-Id: b\r\nX-API-Key: two\r\n"));

    assertEquals(DecodedRequests.End.OF_REQUEST, connection.decoded.end(), "it was decoded");
  }

  @Test
  void responsesMatchTheCodecsForAnyCorrelationHeaderValue() {
    forAll(
        500,
        any -> {
          Random random = new Random(any.seed());
          List<String> forms =
              List.of(
                  "X-Request-Id: %s\r\ntraceparent: %s\r\n",
                  "b3: %s\r\nx-request-id: %s\r\n",
                  "X-Request-Id: %s\r\nX-Request-Id: %s\r\n",
                  "X-Request-Id:%s\r\nOther: X-Request-Id: %s\r\n",
                  "X-Request-Id: %s\r\n \r\nb3: %s \r\n");
          List<String> labels =
              List.of(
                  "a",
                  "A",
                  "b-1",
                  "z".repeat(128),
                  "z".repeat(129),
                  "",
                  "a b",
                  "a,b",
                  "a\r\n b",
                  "a\r\nAccept: text/plain",
                  "a\r\n\r\n" + SINGLE,
                  "a\rb",
                  "a\nb",
                  "a\0");
          String form = forms.get(random.nextInt(forms.size()));
          int usual = random.nextInt(2, labels.size() + 1);
          Connection with = new Connection(true);
          Connection without = new Connection(false);

          for (int i = 0; i < 12; i++) {
            String request =
                withBody(
                    "{}",
                    form.formatted(
                        labels.get(random.nextInt(usual)), labels.get(random.nextInt(usual))));
            int cut = random.nextInt(4) == 0 ? random.nextInt(request.length()) : 0;
            for (Connection each : List.of(with, without)) {
              each.send(request.substring(0, cut));
              each.send(request.substring(cut));
            }
          }

          String madeId = "\\p{XDigit}{16}-\\p{XDigit}+";
          assertEquals(
              without.received().replaceAll(madeId, ""), with.received().replaceAll(madeId, ""));
          with.close();
          without.close();
        });
  }

  @Test
  void chunkedBodiesAreLeftToTheCodec() {
    connection.send(SINGLE + SINGLE + CHUNKED + SINGLE);
    assertEquals(4, connection.responses().size());
    assertTrue(!connection.caching());
    connection.send(SINGLE);
    assertEquals(List.of("200 {\"id\":\"5\"}"), connection.responses());
  }

  @Test
  void removesItselfIfRequestsNeverRepeat() {
    for (int i = 0; i < 2_000; i++) {
      connection.send("POST /generate HTTP/1.1\r\nHost: a\r\nN: %d\r\n\r\n".formatted(i));
    }
    assertEquals(2_000, connection.responses().size());
    assertNull(connection.channel.pipeline().get(RepeatedRequests.class));
  }

  @Test
  void removesItselfIfRequestsRarelyRepeat() {
    for (int i = 0; i < 2_000; i++) {
      connection.send(withBody("{}", "N: %d\r\n".formatted(Math.max(1, i % 20))));
    }
    assertEquals(2_000, connection.responses().size());
    assertNull(connection.channel.pipeline().get(RepeatedRequests.class));
  }

  @Test
  void cachesAgainWhenRequestsBeginToRepeat() {
    for (int i = 0; i < 200; i++) {
      connection.send(withBody("{}", "N: %d\r\n".formatted(i)));
    }
    connection.send(SINGLE.repeat(40));
    connection.decoded.begin();
    connection.send(SINGLE);
    assertEquals(DecodedRequests.End.UNKNOWN, connection.decoded.end(), "nothing was decoded");
  }

  @Test
  void findsTheEndOfTheHeadersWhereverAReadEnds() {
    for (int at = 1; at < BATCH.length(); at++) {
      connection.send(BATCH.substring(0, at));
      connection.send(BATCH.substring(at) + SINGLE);
      assertEquals(2, connection.responses().size());
      assertTrue(connection.caching());
    }
  }

  @Test
  void staysInstalledWhileRequestsRepeat() {
    for (int i = 0; i < 2_000; i++) {
      connection.send(i % 2 == 0 ? SINGLE + SINGLE : BATCH);
    }
    assertEquals(3_000, connection.responses().size());
    assertNotNull(connection.channel.pipeline().get(RepeatedRequests.class));
  }

  /** However requests are split into reads, the handler does not change the responses. */
  @Test
  void responsesMatchThoseOfAConnectionThatDecodesEverything() {
    forAll(
        200,
        any -> {
          Random random = new Random(any.seed());
          List<String> kinds =
              List.of(
                  SINGLE,
                  SINGLE,
                  SINGLE,
                  BATCH,
                  BATCH,
                  OTHER,
                  withBody("{\"count\":0}", ""),
                  withBody("{}", "Accept: text/plain\r\n"),
                  withBody("x", "X-Request-Id: b\r\n"),
                  "\r\n" + SINGLE,
                  SINGLE.replace("POST", "PUT"),
                  SINGLE.replace("\r\n", "\n"),
                  CHUNKED,
                  "GET / HTTP/1.1\r\nContent-Length: %d\r\n\r\n%s"
                      .formatted(SINGLE.length(), SINGLE));
          StringBuilder requests = new StringBuilder();
          int usual = random.nextInt(2, kinds.size() + 1);
          for (int i = random.nextInt(1, 20); i > 0; i--) {
            requests.append(kinds.get(random.nextInt(usual)).repeat(random.nextInt(1, 4)));
          }
          Connection with = new Connection(true);
          Connection without = new Connection(false);
          int at = 0;
          while (at < requests.length()) {
            int end = Math.min(requests.length(), at + random.nextInt(1, 300));
            with.send(requests.substring(at, end));
            without.send(requests.substring(at, end));
            at = end;
          }
          assertEquals(without.responses(), with.responses());
          assertEquals(without.issuing.issued, with.issuing.issued);
          with.close();
          without.close();
        });
  }

  private static String withBody(String body, String headers) {
    return "POST /generate HTTP/1.1\r\nHost: a\r\n%sContent-Length: %d\r\n\r\n%s"
        .formatted(headers, body.length(), body);
  }
}
