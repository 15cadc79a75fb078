package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.Grants;
import io.tidemark.core.value.Sha256;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.RunningServer.Reply;
import io.tidemark.http.console.ConsoleConfig;
import io.tidemark.http.edge.CorsPolicy;
import io.tidemark.node.service.request.Problem;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

final class ConsoleTest extends SharedServer {

  private static final String HTML = "text/html,application/xml;q=0.9,*/*;q=0.8";
  private static final String LIT = "/console/assets/lib/lit-html/lit-html.js";

  @Test
  void everyPageIsTheSameDocumentAndNeedsNeitherAKeyNorACluster() throws Exception {
    server.node.keys.create("shop", TenantId.DEFAULT, Grants.NONE);
    server.node.problem = Problem.unavailable(Problem.Code.DRAINING, "not serving");
    Reply page = server.get("/console");
    assertEquals(200, page.status());
    assertEquals("text/html; charset=utf-8", page.header("Content-Type"));
    assertEquals("nosniff", page.header("X-Content-Type-Options"));
    assertEquals("no-referrer", page.header("Referrer-Policy"));
    for (String path :
        List.of("/console/", "/console/documents/a%2Fb.js?ref=1", "/console/a+b;c")) {
      assertEquals(page.body(), server.get(path).body(), path);
    }
    Reply head = server.send("HEAD", "/console", BodyPublishers.noBody());
    assertEquals(page.header("Content-Length"), head.header("Content-Length"));

    Matcher map = Pattern.compile("(?s)importmap\">(.*?)</script>").matcher(page.body());
    assertTrue(map.find());
    String hash = Base64.getEncoder().encodeToString(Sha256.of(map.group(1)));
    String policy = page.header("Content-Security-Policy");
    assertTrue(
        policy.startsWith("default-src 'none'; script-src 'self' 'sha256-" + hash + "';"), policy);
  }

  @Test
  void librariesAreRevalidatedAndStayOutOfTheRequestLog() throws Exception {
    for (String path : List.of(LIT, "/console/assets/lib/uplot/dist/uPlot.esm.js")) {
      Reply file = server.get(path);
      assertEquals("text/javascript; charset=utf-8", file.header("Content-Type"));
      assertEquals("no-cache", file.header("Cache-Control"));
      assertEquals(304, server.get(path, "If-None-Match", file.header("ETag")).status());
      assertEquals(file.body(), server.get(path, "If-None-Match", "\"older\"").body());
    }
    assertEquals("", server.get("/logs?path=uPlot.esm.js").body());
  }

  @Test
  void nothingElseOnTheClassPathIsServed() throws Exception {
    for (String path :
        List.of(
            "missing.js",
            "index.html",
            "lib/lit-html/package.json",
            "lib/",
            "../api-reference/start.js",
            "%2e%2e/api-reference/start.js",
            "..%2Fapi-reference%2Fstart.js",
            "lib/lit-html//lit-html.js")) {
      assertEquals(404, server.get("/console/assets/" + path).status(), path);
    }
  }

  @Test
  void onlyBrowsersAreSentToTheConsole() throws Exception {
    assertEquals("/console", server.get("/", "Accept", HTML).header("Location"));
    assertEquals(404, server.get("/", "Accept", "*/*").status());
    assertEquals(200, server.get("/logs", "Accept", HTML).status());

    server.node.keys.create("shop", TenantId.DEFAULT, Grants.NONE);
    Reply logs = server.get("/logs?status=5xx", "Accept", HTML);
    assertEquals(302, logs.status());
    assertEquals("/console/logs?status=5xx", logs.header("Location"));
    Reply refused = server.get("/logs");
    assertProblem(refused, 401, "credentials_required");
    // Browsers show a password dialog for Basic.
    assertTrue(refused.header("WWW-Authenticate").startsWith("Bearer"));
  }

  @Test
  void theConsoleMayCallALocalNodeThroughAProxyButOtherSitesMayNot() throws Exception {
    String path = "/v1/namespaces/orders";
    String body = "{\"kind\":\"sequence\"}";
    String origin = "https://ids.example.com";
    assertEquals(
        403, server.put(path, body, "Origin", origin, "Sec-Fetch-Site", "cross-site").status());
    assertEquals(
        201, server.put(path, body, "Origin", origin, "Sec-Fetch-Site", "same-origin").status());
  }

  @Test
  void theConsoleMayCallALocalNodeThroughAPlainHttpProxy() throws Exception {
    String path = "/v1/namespaces/orders";
    String body = "{\"kind\":\"sequence\"}";
    String host = "ids.example.com:8000";
    assertEquals(
        201, server.put(path, body, "Origin", "http://" + host, "X-Forwarded-Host", host).status());
  }

  @Test
  void withoutTheConsoleOnlyTheReferenceRemains() throws Exception {
    try (RunningServer plain = new RunningServer(null, CorsPolicy.NONE, new ConsoleConfig(false))) {
      plain.node.keys.create("shop", TenantId.DEFAULT, Grants.NONE);
      for (String path : List.of("/", "/console", "/console/logs", LIT)) {
        assertEquals(404, plain.get(path, "Accept", HTML).status(), path);
      }
      assertEquals(401, plain.get("/logs", "Accept", HTML).status());
      assertEquals(200, plain.get("/docs/assets/start.js").status());
    }
  }
}
