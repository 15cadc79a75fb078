package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.tidemark.http.RunningServer.Reply;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code If-Match} and {@code If-None-Match}. */
final class ConditionalChangesTest extends SharedServer {

  private static final String ORDERS = "/v1/namespaces/orders";
  private static final String SEQUENCE = "{\"kind\":\"sequence\"}";
  private static final String CHANGED = "{\"kind\":\"sequence\",\"description\":\"new\"}";

  @Test
  void ifMatchChangesOnlyTheGivenGeneration() throws Exception {
    server.put(ORDERS, SEQUENCE);
    assertProblem(server.put(ORDERS, SEQUENCE, "If-Match", "\"7\""), 412, "precondition_failed");
    Reply changed = server.put(ORDERS, CHANGED, "If-Match", "\"1\"");
    assertEquals(200, changed.status());
    assertEquals("\"2\"", changed.header("ETag"));
    assertProblem(server.delete(ORDERS, "If-Match", "\"1\""), 412, "precondition_failed");
    assertEquals(200, server.delete(ORDERS, "If-Match", changed.header("ETag")).status());
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"1\"", "W/\"1\"", "\"7\" , \"1\"", "*"})
  void aMatchingEtagReturnsNotModified(String known) throws Exception {
    server.put(ORDERS, SEQUENCE);
    for (String method : List.of("GET", "HEAD")) {
      Reply same = server.send(method, ORDERS, BodyPublishers.noBody(), "If-None-Match", known);
      assertEquals(304, same.status());
      assertEquals("", same.body());
      assertEquals("\"1\"", same.header("ETag"));
      assertFalse(same.header("X-Request-Id").isEmpty());
    }
    server.put(ORDERS, CHANGED);
    if (!known.equals("*")) {
      Reply changed = server.get(ORDERS, "If-None-Match", known);
      assertEquals(200, changed.status());
      assertEquals("\"2\"", changed.header("ETag"));
    }
    assertEquals(200, server.get("/version", "If-None-Match", known).status(), "it has no tag");
    assertEquals(404, server.get("/v1/namespaces/none", "If-None-Match", known).status());
  }

  @Test
  void notModifiedKeepsTheConnectionUsable() throws Exception {
    server.put(ORDERS, SEQUENCE);
    String read = "GET " + ORDERS + " HTTP/1.1\r\nHost: a\r\nIf-None-Match: \"1\"\r\n";
    String responses =
        server.rawUntilClosed(
            (read + "\r\n" + read + "Connection: close\r\n\r\n")
                .getBytes(StandardCharsets.US_ASCII));
    assertEquals(3, responses.split("HTTP/1.1 304 ", -1).length, responses);
    assertFalse(responses.toLowerCase(Locale.ROOT).contains("content-length"), responses);
  }

  @Test
  void ifMatchMayListGenerations() throws Exception {
    server.put(ORDERS, SEQUENCE);
    assertEquals(200, server.put(ORDERS, CHANGED, "If-Match", "\"9\", \"1\" ,W/\"2\"").status());
    assertProblem(
        server.put(ORDERS, SEQUENCE, "If-Match", "\"9\", \"1\""), 412, "precondition_failed");
    assertEquals(
        200,
        server.put(ORDERS, SEQUENCE, "If-Match", "\"2\"", "If-Match", "\"4\"").status(),
        "also over several lines");
    assertProblem(
        server.put("/v1/namespaces/none", SEQUENCE, "If-Match", "\"1\", \"2\""),
        412,
        "precondition_failed");
  }

  @Test
  void ifMatchStarRequiresAnExistingNamespace() throws Exception {
    assertProblem(server.put(ORDERS, SEQUENCE, "If-Match", "*"), 412, "precondition_failed");
    server.put(ORDERS, SEQUENCE);
    assertEquals(200, server.put(ORDERS, SEQUENCE, "If-Match", "*").status());
  }

  @ParameterizedTest
  @ValueSource(strings = {"W/\"1\"", "\"abc\"", "\"01\"", "\"99999999999999999999\"", "\"\""})
  void aTagThatIsNotAGenerationNeverMatches(String tag) throws Exception {
    server.put(ORDERS, SEQUENCE);
    assertProblem(server.put(ORDERS, SEQUENCE, "If-Match", tag), 412, "precondition_failed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "\"1", "\"1\" \"2\"", "\"1\",x", "*,\"1\"", "w/\"1\"", ","})
  void rejectsAMalformedTagList(String header) throws Exception {
    server.put(ORDERS, SEQUENCE);
    assertProblem(server.put(ORDERS, SEQUENCE, "If-Match", header), 400, "request_malformed");
  }

  @Test
  void aListOfTooManyTagsIsRefused() throws Exception {
    String tags = String.join(",", Collections.nCopies(17, "\"1\""));
    assertProblem(server.put(ORDERS, SEQUENCE, "If-Match", tags), 400, "request_malformed");
  }

  @Test
  void ifNoneMatchStarOnlyCreates() throws Exception {
    assertEquals(201, server.put(ORDERS, SEQUENCE, "If-None-Match", "*").status());
    assertProblem(server.put(ORDERS, SEQUENCE, "If-None-Match", "*"), 412, "precondition_failed");
    assertProblem(server.put(ORDERS, SEQUENCE, "If-None-Match", "\"1\""), 400, "request_malformed");
    assertProblem(
        server.put(ORDERS, SEQUENCE, "If-None-Match", "*", "If-Match", "*"),
        400,
        "request_malformed");
  }
}
