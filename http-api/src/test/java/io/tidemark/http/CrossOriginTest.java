package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.RunningServer.Reply;
import io.tidemark.http.edge.CorsPolicy;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls of web pages, as browsers send them. */
final class CrossOriginTest {

  private static final String PAGE = "https://app.example.com";

  private static RunningServer server;

  @BeforeAll
  static void start() throws Exception {
    server = new RunningServer(null, new CorsPolicy(Set.of(PAGE, "http://localhost:3000")));
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  /** A request as it goes over the wire: the client of the JDK sets no Origin. */
  private static String call(RunningServer server, String line, String headers) throws Exception {
    return server.raw(
        (line + " HTTP/1.1|Host: a|" + headers + "Content-Length: 0||").replace("|", "\r\n"));
  }

  /** Its answer has no body, and no length that would say so. */
  private static String preflight(RunningServer server, String path, String origin)
      throws Exception {
    return server.rawUntilClosed(
        """
        OPTIONS %s HTTP/1.1
        Host: a
        Connection: close
        Origin: %s
        Access-Control-Request-Method: POST
        Access-Control-Request-Headers: content-type,x-trace

        """
            .formatted(path, origin)
            .replace("\n", "\r\n")
            .getBytes(StandardCharsets.US_ASCII));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/generate", "/v1/generate?count=2", "/v1/namespaces/orders", "/nope"})
  void aBrowserIsToldBeforeACallThatThePageMayMakeIt(String path) throws Exception {
    String answer = preflight(server, path, PAGE);
    assertTrue(answer.startsWith("HTTP/1.1 204 "), answer);
    assertTrue(answer.contains("Access-Control-Allow-Origin: " + PAGE + "\r\n"), answer);
    assertTrue(answer.contains("Vary: Origin\r\n"), answer);
    assertTrue(
        answer.contains("Access-Control-Allow-Methods: GET, HEAD, POST, PUT, PATCH, DELETE\r\n"),
        answer);
    assertTrue(answer.contains("Access-Control-Allow-Headers: content-type,x-trace\r\n"), answer);
    assertTrue(answer.contains("Access-Control-Max-Age: 600\r\n"), answer);
    assertFalse(answer.toLowerCase(Locale.ROOT).contains("content-length"), answer);
  }

  @ParameterizedTest
  @CsvSource({
    "POST /generate,200",
    "POST /generate?count=0,422",
    "GET /generate,405",
    "GET /version,200",
    "GET /nope,404",
    "POST /version,405",
    "POST /v1/ids/decode,422"
  })
  void everyAnswerCanBeReadByThePage(String line, int status) throws Exception {
    for (int i = 0; i < 2; i++) {
      String answer = call(server, line, "Origin: " + PAGE + "|");
      assertTrue(answer.startsWith("HTTP/1.1 " + status + " "), answer);
      assertTrue(answer.contains("Access-Control-Allow-Origin: " + PAGE + "\r\n"), answer);
      assertTrue(
          answer.contains(
              "Access-Control-Expose-Headers: Allow, Content-Disposition, ETag, Retry-After,"
                  + " X-Request-Id\r\n"),
          answer);
    }
  }

  @Test
  void aFileCanBeReadByThePageToo() throws Exception {
    Reply file = server.get("/v1/cluster/snapshot", "Origin", PAGE);
    assertEquals(200, file.status());
    assertEquals(PAGE, file.header("Access-Control-Allow-Origin"));
  }

  /** Also where the same bytes come again, which are answered without being decoded. */
  @Test
  void aConnectionThatRepeatsItselfIsToldEachTime() throws Exception {
    String one = "POST /generate HTTP/1.1\r\nHost: a\r\nOrigin: " + PAGE + "\r\n\r\n";
    String answers =
        server.rawUntilClosed(
            (one.repeat(3) + one.replace("\r\n\r\n", "\r\nConnection: close\r\n\r\n"))
                .getBytes(StandardCharsets.US_ASCII));
    assertEquals(5, answers.split("Access-Control-Allow-Origin: ", -1).length, answers);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://evil.example",
        "http://app.example.com",
        "https://app.example.com:444",
        "https://app.example.com.evil.example",
        "null"
      })
  void aPageOfAnotherOriginIsToldNothing(String origin) throws Exception {
    assertTrue(preflight(server, "/generate", origin).startsWith("HTTP/1.1 405 "));
    assertTrue(preflight(server, "/version", origin).startsWith("HTTP/1.1 405 "));
    for (String line : new String[] {"POST /generate", "GET /version"}) {
      String answer = call(server, line, "Origin: " + origin + "|");
      assertTrue(answer.startsWith("HTTP/1.1 200 "), answer);
      assertFalse(answer.contains("Access-Control"), answer);
    }
  }

  /** Whoever looks at a page must not lend it the way to a node on his own machine. */
  @Test
  void aPageReachesANodeOnTheMachineOfItsReaderOnlyIfItIsAllowed() throws Exception {
    assertEquals(200, server.get("/version", "Origin", PAGE).status());
    assertEquals(200, server.get("/version", "Origin", "http://localhost:3000").status());
    assertEquals(403, server.get("/version", "Origin", "https://evil.example").status());
  }

  @Test
  void everyPageMayCallWhereAllOriginsAreAllowed() throws Exception {
    try (RunningServer open = new RunningServer(null, new CorsPolicy(Set.of(CorsPolicy.ANY)))) {
      for (String answer :
          new String[] {
            preflight(open, "/generate", "null"),
            call(open, "POST /generate", "Origin: https://any.example|"),
            call(open, "GET /version", "Origin: https://any.example|")
          }) {
        assertTrue(answer.contains("Access-Control-Allow-Origin: *\r\n"), answer);
      }
      assertFalse(call(open, "POST /generate", "").contains("Access-Control"));
    }
  }

  @Test
  void byDefaultNoPageMay() throws Exception {
    try (RunningServer closed = new RunningServer()) {
      for (String path : new String[] {"/generate", "/version"}) {
        String answer = preflight(closed, path, PAGE);
        assertTrue(answer.startsWith("HTTP/1.1 405 "), answer);
        assertFalse(answer.contains("Access-Control"), answer);
      }
      String answer = call(closed, "POST /generate", "Origin: " + PAGE + "|");
      assertFalse(answer.contains("Access-Control"), answer);
    }
  }

  @Test
  void aMethodThatIsAskedForOutsideABrowserIsRefusedAsEver() throws Exception {
    Reply reply = server.send("OPTIONS", "/generate", BodyPublishers.noBody());
    assertProblem(reply, 405, "method_not_allowed");
  }
}
