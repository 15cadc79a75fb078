package io.tidemark.http.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JsonErrorsTest {

  private static void assertDescribed(String body, String expected) {
    String reason =
        assertThrows(MalformedJsonException.class, () -> JsonParsing.parse(body.getBytes(UTF_8)))
            .reason();
    assertTrue(reason.startsWith("the body is not valid JSON: " + expected), reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          {/* why */}   | JSON has no comments; remove them (line 1, column 2)
          {"a":1 // b}  | JSON has no comments
          {"a":1 # b}   | JSON has no comments
          {"a":NaN}     | NaN and Infinity
          {"a":+1}      | a number is malformed
          {"a":01}      | a number is malformed
          {"a":1,}      | a field name in double quotes
          {'a':1}       | a field name in double quotes
          {"a" 1}       | a colon
          {"a":1 "b":2} | a comma
          {"a":comment} | a value is expected
          {"a":'b'}     | a value is expected
          [1,]          | a value is expected
          {"a":"\\q"}   | a string has
          {"a":[1}      | a closing bracket
          {"a":1        | it ends too soon
          {"a":"b       | it ends too soon
          """)
  void aSyntaxErrorIsDescribedWithoutParserJargon(String body, String expected) {
    assertDescribed(body, expected);
  }

  @Test
  void parserLimitsAreDescribedWithoutParserJargon() {
    assertDescribed("[".repeat(100), "arrays and objects are nested too deeply");
    assertDescribed("1".repeat(2_000), "a name, string or number is too long");
  }
}
