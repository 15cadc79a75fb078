package io.tidemark.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Text that is not UTF-8 is refused, because decoding it would make different texts equal. */
final class InvalidTextTest extends SharedServer {

  private static final List<String> ROUTES =
      List.of(
          "POST /generate?namespace=invoices&ref=",
          "GET /v1/namespaces/invoices/refs/",
          "DELETE /v1/namespaces/invoices/refs/",
          "GET /v1/ids/",
          "GET /v1/namespaces?search=");

  /** Sends each character as one byte. */
  private String send(String line, String headers, String body) throws Exception {
    return server.rawUntilClosed(
        "%s HTTP/1.1\r\nHost: a\r\nConnection: close\r\n%sContent-Length: %d\r\n\r\n%s"
            .formatted(line, headers, body.length(), body)
            .getBytes(ISO_8859_1));
  }

  private static boolean isMalformed(String response) {
    return response.startsWith("HTTP/1.1 400 ");
  }

  @Test
  void aUrlMustBePercentEncodedUtf8() throws Exception {
    for (String route : ROUTES) {
      // Latin-1, overlong, a surrogate, beyond Unicode, cut off, and two without escapes.
      for (String text :
          List.of(
              "M%FCller",
              "%C0%AF",
              "%ED%A0%80",
              "%F4%90%80%80",
              "a%E2%82",
              "M\u00fcller",
              "M\u00c3\u00bcller")) {
        String response = send(route + text, "", "");
        assertTrue(isMalformed(response) && response.contains("UTF-8"), route + text + response);
      }
    }
  }

  @Test
  void theReplacementCharacterItselfIsValid() throws Exception {
    for (String route : ROUTES) {
      for (String text : List.of("M%EF%BF%BDller", "M%C3%BCller", "%F0%9F%98%80", "M%25FCller")) {
        String response = send(route + text, "", "");
        assertFalse(isMalformed(response), route + text + response);
      }
    }
  }

  @Test
  void aBodyMustBeUtf8WithoutHalvesOfSurrogatePairs() throws Exception {
    for (String ref :
        List.of("M\u00fcller", "\u00c0\u00af", "\u00ed\u00a0\u0080", "\\ud800", "\\udc00a")) {
      String response =
          send(
              "POST /generate",
              "Content-Type: application/x-www-form-urlencoded\r\n",
              "{\"ref\":\"" + ref + "\"}");
      assertTrue(isMalformed(response), response);
    }
  }

  @Test
  void anIdempotencyKeyMustBeAscii() throws Exception {
    String response = send("POST /generate", "Idempotency-Key: M\u00fcller\r\n", "");
    assertTrue(response.startsWith("HTTP/1.1 422 "), response);
  }
}
