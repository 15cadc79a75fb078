package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.RunningServer.Reply;
import io.tidemark.node.service.Idempotency;
import java.net.http.HttpRequest.BodyPublishers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A request that has a name can be made again, and a document has one number. */
final class OnceTest extends SharedServer {

  @Test
  void theSameKeyGetsTheSameIdAndSaysSo() throws Exception {
    Reply first = server.post("/generate", "", "Idempotency-Key", "7f3c");
    Reply again = server.post("/generate", "", "Idempotency-Key", "\"7f3c\"");
    Reply other = server.post("/generate", "", "Idempotency-Key", "7f3d");

    assertEquals(200, first.status(), first::toString);
    assertEquals("", first.header("Idempotent-Replayed"));
    assertEquals("true", again.header("Idempotent-Replayed"));
    assertEquals("2026-12-19T12:00:01Z", again.header("Idempotency-Expires"));
    assertEquals(first.body(), again.body());
    assertNotEquals(first.body(), other.body());
    assertNotEquals(first.body(), server.post("/generate", "").body());
  }

  @Test
  void onlyDurableRequestsReportWhetherTheNodeLeads() throws Exception {
    String header = "Tidemark-Leader";
    assertEquals("false", server.post("/generate", "", "Idempotency-Key", "leader").header(header));
    assertEquals("false", server.post("/v1/transactions", "{}").header(header));
    assertEquals("", server.post("/generate", "").header(header));
    assertEquals("", server.get("/v1/namespaces").header(header));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"\"", "two words", "caf\u00e9"})
  void aKeyIsVisibleAscii(String key) throws Exception {
    String answer =
        server.raw(
            "POST /generate HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\nIdempotency-Key: %s\r\n\r\n"
                .formatted(key));
    assertEquals("HTTP/1.1 422 Unprocessable Entity", answer.lines().findFirst().orElse(""));
  }

  @Test
  void aDocumentHasOneNumberThatIsFoundByItsName() throws Exception {
    createNamespace("invoices", GAPLESS);
    Reply first = server.post("/generate", "{\"namespace\":\"invoices\",\"ref\":\"a/b+c d\"}");
    Reply again =
        server.post("/generate?namespace=invoices&ref=a%2Fb%2Bc%20d", "", "Idempotency-Key", "k");
    assertEquals(first.body(), again.body());
    Reply found = server.get("/v1/namespaces/invoices/refs/a/b+c%20d");
    assertEquals("a/b+c d", found.json().path("ref").asString(), found::toString);
    assertEquals(first.json().path("id"), found.json().path("id"));
    assertProblem(server.get("/v1/namespaces/invoices/refs/none"), 404, "ref_not_found");
    Reply erased =
        server.send("DELETE", "/v1/namespaces/invoices/refs/a/b+c%20d", BodyPublishers.noBody());
    assertTrue(erased.json().path("erased").asBoolean(), erased::toString);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"namespace\":\"a\",\"ref\":\"\"}",
        "{\"namespace\":\"a\",\"ref\":\"x\",\"count\":2}",
        "{\"format\":\"ulid\",\"ref\":\"x\"}"
      })
  void aDocumentIsNamedAndHasOneNumber(String body) throws Exception {
    assertProblem(server.post("/generate", body), 422, "request_invalid");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"namespace":"a","series":""}    | series_invalid
          {"namespace":"a","series":"a/b"} | series_invalid
          {"format":"ulid","series":"x"}   | request_invalid
          {"format":"ulid","series":["x"]} | request_invalid
          """)
  void anInvalidSeriesIsRefused(String body, String code) throws Exception {
    createNamespace(
        "a", "{\"kind\":\"sequence\",\"mode\":\"monotonic\",\"template\":\"{series}-{seq}\"}");
    Reply refused = server.post("/generate", body);
    assertProblem(refused, 422, code);
    assertEquals("series", refused.json().at("/errors/0/field").asString());
  }

  @Test
  void aLongNameIsRefused() throws Exception {
    String key = "k".repeat(Idempotency.LENGTH_MAX + 1);
    assertProblem(server.post("/generate", "", "Idempotency-Key", key), 422, "request_invalid");
  }
}
