package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.tidemark.http.RunningServer.Reply;
import io.tidemark.node.service.request.Problem;
import java.io.ByteArrayInputStream;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Tests errors from Micronaut and Netty, and what all responses have in common. */
final class ErrorsTest extends SharedServer {

  private static final int BODY_BYTES_MAX = 1 << 20;

  @ParameterizedTest
  @EnumSource(from = "NAMESPACE_NOT_FOUND")
  void everyProblemCodeOfTheNodeHasAResponse(Problem.Code code) throws Exception {
    server.node.problem = Problem.refused(code, "detail of it");
    Reply reply = server.get("/v1/namespaces");
    assertProblem(reply, reply.status(), code.name().toLowerCase(Locale.ROOT));
    assertEquals("detail of it", reply.json().path("detail").asString());
    assertTrue(
        List.of(400, 401, 403, 404, 409, 410, 412, 422, 429, 503, 507).contains(reply.status()));
  }

  @Test
  void retryAfterIsTheWaitThatTheNodeAsksFor() throws Exception {
    server.node.problem =
        new Problem(
            Problem.Code.NO_QUORUM, "no leader", Problem.Effect.REFUSED, true, 3, List.of());
    for (Reply reply :
        List.of(
            server.get("/v1/namespaces"),
            server.put("/v1/namespaces/a", "{}"),
            server.post("/generate", ""))) {
      assertProblem(reply, 503, "no_quorum");
      assertEquals("3", reply.header("Retry-After"));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/",
        "/nope",
        "/v1",
        "/v2/generate",
        "/generate/more",
        "//generate",
        "/favicon.ico"
      })
  void anUnknownPathIsNotFound(String path) throws Exception {
    assertProblem(server.get(path), 404, "path_not_found");
  }

  @Test
  void aPlusInAPathGetsAnEncodingHint() throws Exception {
    assertEquals(
        "there is nothing at /v1/transactions/a+b; write +, & and ; in a name as %2B, %26 and %3B",
        server.get("/v1/transactions/a+b").json().path("detail").asString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "GET|/generate|POST",
        "OPTIONS|/v1/generate|POST",
        "POST|/v1/namespaces|GET, HEAD",
        "POST|/v1/namespaces/a|DELETE, GET, HEAD, PATCH, PUT",
        "BREW|/version|GET, HEAD",
        "GET|/v1/namespaces/a/raise|POST",
        "TRACE|/health|GET, HEAD"
      })
  void aWrongMethodGetsTheAllowedMethods(String method, String path, String allowed)
      throws Exception {
    Reply reply = server.send(method, path, BodyPublishers.noBody());
    assertProblem(reply, 405, "method_not_allowed");
    assertEquals(allowed, reply.header("Allow"));
  }

  @ParameterizedTest
  @CsvSource({"POST,/generate", "PUT,/v1/namespaces/a", "POST,/v1/ids/decode"})
  void aBodyOverOneMebibyteIsTooLarge(String method, String path) throws Exception {
    byte[] large = new byte[2 * BODY_BYTES_MAX];
    Arrays.fill(large, (byte) ' ');
    assertProblem(
        server.send(method, path, BodyPublishers.ofByteArray(large)), 413, "body_too_large");
    BodyPublisher chunked = BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(large));
    assertProblem(server.send(method, path, chunked), 413, "body_too_large");
  }

  @Test
  void aBodyOfExactlyOneMebibyteIsRead() throws Exception {
    String most = "{}" + " ".repeat(BODY_BYTES_MAX - 2);
    assertEquals(200, server.post("/generate", most).status());
    assertProblem(server.post("/generate", most + " "), 413, "body_too_large");
  }

  @Test
  void anExcessiveContentLengthIsRefusedBeforeTheBodyArrives() throws Exception {
    String response =
        server.raw("POST /generate HTTP/1.1\r\nHost: a\r\nContent-Length: 5000000000\r\n\r\n");
    assertTrue(response.startsWith("HTTP/1.1 413 "), response);
    assertTrue(response.contains("body_too_large"), response);
  }

  @ParameterizedTest
  @CsvSource({"POST,/generate", "PUT,/v1/namespaces/a", "POST,/v1/cluster/commit"})
  void aCompressedBodyIsRefusedWithItsEncodingNamed(String method, String path) throws Exception {
    for (String coding : List.of("gzip", "br", "Zstd", "identity, deflate")) {
      for (String body : List.of("{}", "\u001f\u008b\u0008")) {
        Reply reply =
            server.send(method, path, BodyPublishers.ofString(body), "Content-Encoding", coding);
        assertProblem(reply, 415, "encoding_not_supported");
        String name = coding.substring(coding.indexOf(' ') + 1).toLowerCase(Locale.ROOT);
        assertTrue(reply.json().path("detail").asString().contains(" " + name), reply::body);
        assertEquals("identity", reply.header("Accept-Encoding"));
      }
    }
    assertTrue(server.node.issued.isEmpty() && server.node.changes().isEmpty());
    String chunks =
        server.raw(
            "%s %s HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: gzip, chunked\r\n\r\n2\r\n{}\r\n0\r\n\r\n"
                .formatted(method, path));
    assertTrue(chunks.startsWith("HTTP/1.1 415 "), chunks);
  }

  @ParameterizedTest
  @CsvSource({"POST,/generate", "POST,/v1/namespaces/default/preview"})
  void contentEncodingIsIgnoredIfNothingIsCompressed(String method, String path) throws Exception {
    for (String body : List.of("", "{}")) {
      String coding = body.isEmpty() ? "gzip" : "identity";
      Reply reply =
          server.send(method, path, BodyPublishers.ofString(body), "Content-Encoding", coding);
      assertTrue(reply.status() < 300, reply::body);
    }
  }

  /** The remaining bytes may be a body, or a request smuggled past a proxy. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Host: a|Transfer-Encoding: identity",
        "Host: a|Transfer-Encoding: identity|Content-Length: 5",
        "Host: a|Transfer-Encoding: gzip",
        "Host: a|Transfer-Encoding: xchunked",
        "Host: a|Transfer-Encoding: chunked, identity",
        "Host: a|Transfer-Encoding: chunked|Transfer-Encoding: identity",
        "Host: a|Transfer-Encoding: chunked, chunked",
        "Host: a|Transfer-Encoding:",
        "X: y",
        "Host: a|Host: a",
        "Host: a|Host: b",
        "Host: a b",
        "Host: a/b",
        "Host: a:b",
        "Host: user@a"
      })
  void ambiguousFramingClosesTheConnection(String headers) throws Exception {
    for (String line : List.of("POST /generate", "GET /version", "PUT /v1/namespaces/a")) {
      String response =
          server.rawUntilClosed(
              (line + " HTTP/1.1|" + headers + "||")
                  .concat(
                      "POST /generate HTTP/1.1|Host: a||DELETE /v1/namespaces/a HTTP/1.1|Host: a||")
                  .replace("|", "\r\n")
                  .getBytes(StandardCharsets.ISO_8859_1));
      assertTrue(response.startsWith("HTTP/1.1 400 "), response);
      assertTrue(response.contains("\"code\":\"request_malformed\""), response);
      assertTrue(response.toLowerCase(Locale.ROOT).contains("connection: close"), response);
      assertEquals(response.indexOf("HTTP/1.1 "), response.lastIndexOf("HTTP/1.1 4"), response);
      assertTrue(server.node.issued.isEmpty() && server.node.changes().isEmpty(), response);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "HTTP/1.0|",
        "HTTP/1.1|Host:|",
        "HTTP/1.1|Host: a.example:8080|",
        "HTTP/1.1|Host: my_service.default.svc.cluster.local.|",
        "HTTP/1.1|Host: [::1]:8080|",
        "HTTP/1.1|Host: [fe80::1%25eth0]|",
        "HTTP/1.1|host: a|Transfer-Encoding: Chunked||0|"
      })
  void wellFormedRequestsAreServed(String rest) throws Exception {
    for (String line : List.of("POST /generate ", "POST /v1/cluster/commit ")) {
      String response = server.raw((line + rest + "|").replace("|", "\r\n"));
      assertTrue(response.matches("(?s)HTTP/1\\.[01] 200 .*"), response);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GARBAGE||",
        "GET /ver sion HTTP/1.1|Host: a||",
        "GET /version HTTP/1.1|Host: a|no colon||",
        "GET /version HTTP/1.1|Host: a|X-A: a\u0001b||",
        "POST /generate HTTP/1.1|Host: a|Content-Length: abc||",
        "POST /generate HTTP/1.1|Host: a|Content-Length: -5||",
        "POST /generate HTTP/1.1|Host: a|Content-Length: 2|Content-Length: 3||{}",
        "POST /generate HTTP/1.1|Host: a|Content-Length: 5|Transfer-Encoding: chunked||0||",
        "POST /generate HTTP/1.1|Host: a|Transfer-Encoding: chunked||zz||",
        "PUT /v1/namespaces/a HTTP/1.1|Host: a|Transfer-Encoding: chunked||2|{}|zz||",
        "\u0016\u0003\u0001\u0002||"
      })
  void invalidHttpIsMalformedAndClosesTheConnection(String lines) throws Exception {
    byte[] request = lines.replace("|", "\r\n").getBytes(StandardCharsets.ISO_8859_1);
    String response = server.rawUntilClosed(request);
    assertTrue(response.matches("(?s)HTTP/1\\.[01] 400 .*"), response);
    assertTrue(response.contains("application/problem+json"), response);
    assertTrue(response.contains("\"code\":\"request_malformed\""), response);
    assertTrue(response.contains("X-Request-Id: "), response);
    assertTrue(server.node.issued.isEmpty() && server.node.changes().isEmpty());
  }

  /** It is a client error, and clients must not be able to flood a node's log. */
  @Test
  void aBrokenBodyIsNotLoggedAsAServerError() throws Exception {
    List<ILoggingEvent> logged =
        logged(
            "io.micronaut.http.server.netty",
            Level.WARN,
            () -> {
              for (String line : List.of("POST /generate", "PUT /v1/namespaces/a")) {
                for (String coding : List.of("chunked", "chunked, chunked")) {
                  String request =
                      "%s HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: %s\r\n\r\nzz\r\n\r\n"
                          .formatted(line, coding);
                  String response =
                      server.rawUntilClosed(request.getBytes(StandardCharsets.US_ASCII));
                  assertTrue(response.startsWith("HTTP/1.1 400 "), response);
                }
              }
            });
    assertEquals(List.of(), logged.stream().map(ILoggingEvent::getFormattedMessage).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"/v1/ids/%zz", "/version?a=%zz", "/v1/ids/%"})
  void aPathThatIsNotAUriIsMalformed(String path) throws Exception {
    String response = server.raw("GET " + path + " HTTP/1.1\r\nHost: a\r\n\r\n");
    assertTrue(response.startsWith("HTTP/1.1 400 "), response);
    assertTrue(response.contains("\"code\":\"request_malformed\""), response);
  }

  @Test
  void anOverlongRequestLineIsReported() throws Exception {
    String response =
        server.raw("GET /v1/ids/" + "1".repeat(9_000) + " HTTP/1.1\r\nHost: a\r\n\r\n");
    assertTrue(response.matches("(?s)HTTP/1\\.[01] 414 .*"), response);
    assertTrue(response.contains("\"code\":\"uri_too_long\""), response);
  }

  @Test
  void overlongHeadersAreReported() throws Exception {
    String response =
        server.raw("GET /version HTTP/1.1\r\nHost: a\r\nX: " + "1".repeat(20_000) + "\r\n\r\n");
    assertTrue(response.startsWith("HTTP/1.1 431 "), response);
    assertTrue(response.contains("\"code\":\"headers_too_large\""), response);
  }

  @ParameterizedTest
  @CsvSource({"POST,/generate,true,unknown", "GET,/v1/namespaces,true,refused"})
  void anInternalErrorHidesItsDetailsAndIsLoggedWithTheRequestId(
      String method, String path, boolean retryable, String outcome) throws Exception {
    server.node.fault = new IllegalStateException("the secret inside");
    List<ILoggingEvent> logged =
        logged(
            "io.tidemark.http.edge.ErrorHandler",
            Level.ERROR,
            () -> {
              Reply reply =
                  server.send(method, path, BodyPublishers.noBody(), "X-Request-Id", "fault-1");
              assertProblem(reply, 500, "internal_error");
              assertFalse(reply.body().contains("secret"));
              assertEquals(retryable, reply.json().path("retryable").asBoolean());
              assertEquals(outcome, reply.json().path("outcome").asString());
            });
    assertEquals(1, logged.size());
    assertTrue(logged.getFirst().getFormattedMessage().contains("fault-1"));
    assertEquals("fault-1", logged.getFirst().getMDCPropertyMap().get("request_id"));
    assertEquals("the secret inside", logged.getFirst().getThrowableProxy().getMessage());
  }

  @Test
  void anInternalErrorInAMutationHasAnUnknownOutcome() throws Exception {
    server.node.fault = new IllegalStateException("broken");
    Reply reply = server.put("/v1/namespaces/a", "{}");
    assertProblem(reply, 500, "internal_error");
    assertEquals("unknown", reply.json().path("outcome").asString());
    assertFalse(reply.json().path("retryable").asBoolean());
  }

  @Test
  void aServerErrorLeavesTheConnectionOpen() throws Exception {
    server.node.problem = Problem.unavailable(Problem.Code.NO_QUORUM, "no leader");
    String response = server.raw("POST /generate HTTP/1.1\r\nHost: a\r\n\r\n");
    assertTrue(response.startsWith("HTTP/1.1 503 "), response);
    assertFalse(response.toLowerCase(Locale.ROOT).contains("connection: close"), response);
  }

  @Test
  void aRequestIdIsAcceptedAndEchoed() throws Exception {
    for (String id : List.of("a", "Az09._~:/+=@-", "x".repeat(128))) {
      assertEquals(id, server.get("/version", "X-Request-Id", id).header("X-Request-Id"));
      assertEquals(id, server.get("/nope", "X-Request-Id", id).header("X-Request-Id"));
    }
  }

  @Test
  void anUnsafeRequestIdIsReplaced() throws Exception {
    for (String id : List.of("a b", "x".repeat(129), "<script>", "a\"b", "a;b")) {
      String given = server.get("/version", "X-Request-Id", id).header("X-Request-Id");
      assertTrue(given.matches("[0-9a-f]{16}-[0-9a-f]+"), given);
    }
  }

  @Test
  void generatedRequestIdsDiffer() throws Exception {
    assertNotEquals(
        server.get("/version").header("X-Request-Id"),
        server.get("/version").header("X-Request-Id"));
  }

  @Test
  void theDebugAccessLogIncludesRequestIdAndTraceparent() throws Exception {
    String traceparent = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
    List<ILoggingEvent> logged =
        logged(
            "io.tidemark.http.access",
            Level.DEBUG,
            () -> {
              server.get("/version?a=1", "X-Request-Id", "traced-1", "traceparent", traceparent);
              server.get("/version", "traceparent", "00-nonsense");
            });
    assertEquals(2, logged.size());
    String line = logged.getFirst().getFormattedMessage();
    assertTrue(line.startsWith("GET /version?a=1 200 in "), line);
    assertEquals(
        Map.of("request_id", "traced-1", "traceparent", traceparent),
        logged.getFirst().getMDCPropertyMap());
    assertEquals(Set.of("request_id"), logged.getLast().getMDCPropertyMap().keySet());
    assertFalse(
        LoggerFactory.getLogger("io.tidemark.http.access").isDebugEnabled(),
        "silent unless enabled");
  }

  @Test
  void serverErrorsAreLoggedWithTheirRequestButClientErrorsAreNot() throws Exception {
    server.node.problem = Problem.unavailable(Problem.Code.CLOCK_OUT_OF_BOUNDS, "it is off");
    List<ILoggingEvent> logged =
        logged(
            "io.tidemark.http.edge.ServerErrorLog",
            Level.WARN,
            () -> {
              server.post("/generate", "{}", "X-Request-Id", "r-1");
              server.get("/v1/namespaces/orders", "X-Request-Id", "r-2");
              server.post("/generate", "{", "X-Request-Id", "r-3");
              server.get("/nope", "X-Request-Id", "r-4");
            });
    assertEquals(
        List.of(
            "refused POST /generate with 503 clock_out_of_bounds: it is off",
            "refused GET /v1/namespaces/orders with 503 clock_out_of_bounds: it is off"),
        logged.stream().map(ILoggingEvent::getFormattedMessage).toList());
    assertEquals(
        List.of("r-1", "r-2"),
        logged.stream().map(event -> event.getMDCPropertyMap().get("request_id")).toList());
  }

  /** A test step that may throw. */
  private interface Action {
    void run() throws Exception;
  }

  private static List<ILoggingEvent> logged(String name, Level level, Action action)
      throws Exception {
    Logger logger = (Logger) LoggerFactory.getLogger(name);
    RecordingAppender appender = new RecordingAppender();
    appender.start();
    Level before = logger.getLevel();
    logger.setLevel(level);
    logger.setAdditive(false);
    logger.addAppender(appender);
    try {
      action.run();
    } finally {
      logger.detachAppender(appender);
      logger.setLevel(before);
      logger.setAdditive(true);
    }
    return List.copyOf(appender.events);
  }

  private static final class RecordingAppender extends AppenderBase<ILoggingEvent> {

    final Queue<ILoggingEvent> events = new ConcurrentLinkedQueue<>();

    @Override
    protected void append(ILoggingEvent event) {
      event.prepareForDeferredProcessing();
      events.add(event);
    }
  }
}
