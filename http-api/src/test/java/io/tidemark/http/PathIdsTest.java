package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An ID in a path is read verbatim, whatever characters it has. */
final class PathIdsTest extends SharedServer {

  /** The characters besides letters and digits that RFC 3986 allows unescaped in a path. */
  private static final String LEGAL = "-._~!$&'()*+,;=:@/";

  @ParameterizedTest
  @ValueSource(strings = {"A%s1", "A%s", "%sA", "%s", "A%1$s%1$sB"})
  void legalPathCharactersAreReadVerbatim(String form) throws Exception {
    for (int i = 0; i < LEGAL.length(); i++) {
      String id = form.formatted(LEGAL.charAt(i));
      if (!id.equals(".") && !id.equals("/")) { // These are not path segments.
        assertRead(id, id);
      }
    }
  }

  @Test
  void everyCharacterCanBePercentEncoded() throws Exception {
    for (char c = '!'; c <= '~'; c++) {
      String id = "A%s1".formatted(c);
      assertRead(id, "A%%%02X1".formatted((int) c));
      assertRead(id, "A%%%02x1".formatted((int) c));
      assertRead(id, URLEncoder.encode(id, StandardCharsets.UTF_8));
    }
    assertRead("A 1", "A%201");
    assertRead("FT A/1", "FT%20A/1");
    assertRead("ΤΠΥ-𠮷1", URLEncoder.encode("ΤΠΥ-𠮷1", StandardCharsets.UTF_8));
    assertRead("A%2B1", "A%252B1");
    assertRead("A\u00a01", "A%C2%A01");
  }

  @Test
  void aDecodedIdIsReturnedVerbatim() throws Exception {
    createNamespace("a", "{\"kind\":\"sequence\",\"template\":\"FT A/{seq}\"}");
    ok(server.post("/generate?namespace=a", ""));
    assertEquals("FT A/1", ok(server.get("/v1/ids/FT%20A/1?namespace=a")).path("id").asString());
  }

  @Test
  void rejectsAnEmptyId() throws Exception {
    assertProblem(server.get("/v1/ids"), 404, "path_not_found");
    assertProblem(server.get("/v1/ids/"), 404, "path_not_found");
  }

  private static void assertRead(String id, String path) throws Exception {
    RunningServer.Reply reply = server.get("/v1/ids/" + path + "?namespace=default");
    assertProblem(reply, 422, "id_invalid");
    assertTrue(
        reply.json().path("detail").asString().startsWith("'%s' is not an ID of".formatted(id)),
        () -> path + ": " + reply.body());
  }
}
