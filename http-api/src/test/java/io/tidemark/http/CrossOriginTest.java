package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.AccessMode;
import io.tidemark.access.Grants;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.RunningServer.Reply;
import io.tidemark.http.edge.CorsPolicy;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests cross-origin requests as browsers send them. */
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

  /** Sends a raw request, because the JDK's client doesn't set Origin. */
  private static String call(RunningServer server, String line, String headers) throws Exception {
    return server.raw(
        (line + " HTTP/1.1|Host: a|" + headers + "Content-Length: 0||").replace("|", "\r\n"));
  }

  /** The response has neither a body nor a Content-Length. */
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
  void aPreflightFromAnAllowedOriginSucceeds(String path) throws Exception {
    String response = preflight(server, path, PAGE);
    assertTrue(response.startsWith("HTTP/1.1 204 "), response);
    assertTrue(response.contains("Access-Control-Allow-Origin: " + PAGE + "\r\n"), response);
    assertTrue(response.contains("Vary: Origin\r\n"), response);
    assertTrue(
        response.contains("Access-Control-Allow-Methods: GET, HEAD, POST, PUT, PATCH, DELETE\r\n"),
        response);
    assertTrue(
        response.contains("Access-Control-Allow-Headers: content-type,x-trace\r\n"), response);
    assertTrue(response.contains("Access-Control-Max-Age: 600\r\n"), response);
    assertFalse(response.toLowerCase(Locale.ROOT).contains("content-length"), response);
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
  void everyResponseHasCorsHeaders(String line, int status) throws Exception {
    for (int i = 0; i < 2; i++) {
      String response = call(server, line, "Origin: " + PAGE + "|");
      assertTrue(response.startsWith("HTTP/1.1 " + status + " "), response);
      assertTrue(response.contains("Access-Control-Allow-Origin: " + PAGE + "\r\n"), response);
      assertTrue(
          response.contains(
              "Access-Control-Expose-Headers: Allow, Content-Disposition, Document-State,"
                  + " ETag, Idempotency-Expires, Idempotent-Replayed, Retry-After, Tidemark-Leader,"
                  + " Tidemark-More, Tidemark-Scope, X-Request-Id\r\n"),
          response);
    }
  }

  @Test
  void aFileResponseHasCorsHeaders() throws Exception {
    server.node.member().backups = _ -> new LargeBackup();
    Reply file = server.get("/v1/cluster/snapshot", "Origin", PAGE);
    assertEquals(200, file.status());
    assertEquals(PAGE, file.header("Access-Control-Allow-Origin"));
  }

  /** Covers repeated identical requests, which are served without being decoded. */
  @Test
  void repeatedRequestsOnAConnectionAllGetCorsHeaders() throws Exception {
    String one = "POST /generate HTTP/1.1\r\nHost: a\r\nOrigin: " + PAGE + "\r\n\r\n";
    String responses =
        server.rawUntilClosed(
            (one.repeat(3) + one.replace("\r\n\r\n", "\r\nConnection: close\r\n\r\n"))
                .getBytes(StandardCharsets.US_ASCII));
    assertEquals(5, responses.split("Access-Control-Allow-Origin: ", -1).length, responses);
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
  void anotherOriginIsRefused(String origin) throws Exception {
    assertTrue(preflight(server, "/generate", origin).startsWith("HTTP/1.1 403 "));
    assertTrue(preflight(server, "/version", origin).startsWith("HTTP/1.1 403 "));
    for (String line : new String[] {"POST /generate", "GET /version"}) {
      String response = call(server, line, "Origin: " + origin + "|");
      assertTrue(response.startsWith("HTTP/1.1 403 "), response);
      assertTrue(response.contains(origin) && response.contains("cors_origins"), response);
      assertFalse(response.contains("Access-Control"), response);
    }
  }

  /** A web page must not be able to reach a node on its visitor's machine. */
  @Test
  void aPageReachesALocalNodeOnlyIfItsOriginIsAllowed() throws Exception {
    assertEquals(200, server.get("/version", "Origin", PAGE).status());
    assertEquals(200, server.get("/version", "Origin", "http://localhost:3000").status());
    assertEquals(403, server.get("/version", "Origin", "https://evil.example").status());
  }

  /** The connection caches its caller, and its last request. */
  @ParameterizedTest
  @CsvSource({"Accept: */*,403", "X-API-Key: wrong,401", "X-API-Key:,401"})
  void aForeignPageGainsNothingFromEarlierRequestsOnItsConnection(String header, String status)
      throws Exception {
    String own = "POST /generate HTTP/1.1|Host: a|" + header + "||";
    String foreign = own.replace("||", "|Origin: https://evil.example||");
    String requests = own.repeat(3) + foreign.repeat(3) + own.replace("||", "|Connection: close||");
    String responses =
        server.rawUntilClosed(requests.replace("|", "\r\n").getBytes(StandardCharsets.US_ASCII));
    assertEquals(
        List.of("200", "200", "200", status, status, status, "200"),
        Pattern.compile("HTTP/1.1 (\\d+)")
            .matcher(responses)
            .results()
            .map(m -> m.group(1))
            .toList());
  }

  @Test
  void aForeignPageMayUseAValidKeyButNotARevokedOne() throws Exception {
    try (RunningServer own = new RunningServer()) {
      own.node.keys.create("shop", TenantId.DEFAULT, Grants.NONE);
      own.node.keys.setMode(AccessMode.OFF);
      String[] page = {"Origin", PAGE, "X-API-Key", "shop"};
      assertEquals(200, own.post("/generate", "", page).status());
      assertEquals(200, own.post("/v1/cluster/commit", "", page).status());

      own.node.keys.revoke("shop");
      assertProblem(own.post("/generate", "", page), 401, "credentials_invalid");
      assertProblem(own.post("/v1/cluster/commit", "", page), 401, "credentials_invalid");
      assertEquals(200, own.post("/generate", "", "X-API-Key", "shop").status());
    }
  }

  @Test
  void theWildcardAllowsEveryOrigin() throws Exception {
    try (RunningServer open = new RunningServer(null, new CorsPolicy(Set.of(CorsPolicy.ANY)))) {
      for (String response :
          new String[] {
            preflight(open, "/generate", "null"),
            call(open, "POST /generate", "Origin: https://any.example|"),
            call(open, "GET /version", "Origin: https://any.example|")
          }) {
        assertTrue(response.contains("Access-Control-Allow-Origin: *\r\n"), response);
      }
      assertFalse(call(open, "POST /generate", "").contains("Access-Control"));
    }
  }

  @Test
  void noOriginIsAllowedByDefault() throws Exception {
    try (RunningServer closed = new RunningServer()) {
      for (String path : new String[] {"/generate", "/version"}) {
        String response = preflight(closed, path, PAGE);
        assertTrue(response.startsWith("HTTP/1.1 403 "), response);
        assertFalse(response.contains("Access-Control"), response);
      }
      String response = call(closed, "POST /generate", "Origin: " + PAGE + "|");
      assertFalse(response.contains("Access-Control"), response);
    }
  }

  @Test
  void optionsFromOutsideABrowserIsStillRefused() throws Exception {
    Reply reply = server.send("OPTIONS", "/generate", BodyPublishers.noBody());
    assertProblem(reply, 405, "method_not_allowed");
  }
}
