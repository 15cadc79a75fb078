package io.tidemark.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RedactionTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "no file tmk_0123456789abcdef_Secret_Check. | no file tmk_0123456789abcdef_(hidden).",
        "{\"m\":\"whsec_c2VjcmV0c2VjcmV0=\"} | {\"m\":\"whsec_(hidden)\"}",
        "'eyJhbGciOiJub25lIn0.eyJzdWIiOiJhIn0.c2ln' | '(hidden)'",
        "Authorization: Bearer 0123456789abcdef0123 | Authorization: Bearer (hidden)",
        "'postgresql://ann:p@ss/w,d@db/audit' | 'postgresql://ann:(hidden)@db/audit'",
        "http://a:8080,http://ann:1234@b:8080 | http://a:8080,http://ann:(hidden)@b:8080",
        "'http://a:b c@d' (at index 9: http://a:b c@d) | 'http://a:(hidden)@d' (at index 9:"
            + " http://a:(hidden)@d)",
        "db?sslpassword=abc&ssl=true | db?sslpassword=(hidden)&ssl=true",
        "GET /generate?api_key=abc 401 | GET /generate?api_key=(hidden) 401",
        "options: '--password', 'a b' | options: '--password', '(hidden)'",
        "option: '--api-key=abc' | option: '--api-key=(hidden)'"
      })
  void credentialsAreHidden(String text, String redacted) {
    assertEquals(redacted, Redaction.apply(text));
    assertEquals(redacted, Redaction.apply(redacted));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sent as Authorization: Bearer tmk_...",
        "key tmk_0123456789abcdef_... has expired",
        "postgresql://ann@db:5432/audit",
        "http://[::1]:8080/v1/namespaces/a/refs/ann@example.com",
        "http://node:8080/v1/namespaces/a/refs/ann@example.com",
        "/v1/namespaces?page_token=abc",
        "'--api-key-file', 'root.key'"
      })
  void otherTextIsUnchanged(String text) {
    assertEquals(text, Redaction.apply(text));
  }
}
