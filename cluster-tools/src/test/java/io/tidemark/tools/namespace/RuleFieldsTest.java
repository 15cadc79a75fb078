package io.tidemark.tools.namespace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RuleFieldsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          start:=48 211               | more text after the first value
          start:=48,211               | is not JSON
          allowed_series:="A" "B"     | more text after the first value
          labels:={"a":"1"}{"b":"2"}  | more text after the first value
          labels:={"a":"1","a":"2"}   | a field is given twice
          max:=                       | it is empty
          """)
  void jsonThatWouldLoseAPartIsRefused(String argument, String reason) {
    var refusal =
        assertThrows(IllegalArgumentException.class, () -> RuleFields.json(List.of(argument)));
    assertTrue(refusal.getMessage().contains(reason), refusal::getMessage);
  }

  @Test
  void aNumberKeepsItsDigits() {
    assertEquals(
        "{\"start\":48.000,\"max\":9007199254740993.0,\"step\":null}",
        RuleFields.json(List.of("start:=48.000", "max:=9007199254740993.0", "step:=null")));
  }
}
