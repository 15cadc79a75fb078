package io.tidemark.layout;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CopiedTextTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "A-1",
        " A-1\t",
        "\u00a0A-1\u202f",
        "A\u00ad-1", // a soft hyphen
        "\ufeffA-\u200b1\u200e",
        "'A-1",
        "'A-1'",
        "\"A-1\",",
        "\u201cA-1\u201d",
        "\u00abA-1\u00bb.",
        "=\"A-1\"",
        "{A-1}",
        "(A-1)",
        "<A-1>",
        "`A-1`",
        "#A-1",
        "ObjectId(\"A-1\")",
        "A\u20131", // a typographic dash
        "A\u22121",
        "\uff21\uff0d\uff11" // fullwidth
      })
  void surroundingAndInvisibleCharactersAreStripped(String text) {
    assertEquals("A-1", CopiedText.forms(text).getLast());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1|1",
        "00000001|00000001",
        "1.0|1",
        "1,00|1",
        "42.|",
        "1.000|1000 1",
        "1,000|1000 1",
        "0.000|0",
        "1,234|1234",
        "1.234|1234",
        "1 234 567|1234567",
        "1'234'567|1234567",
        "1_234_567|1234567",
        "12,34,567|1234567",
        "1,234.00|1234",
        "1.234,0|1234",
        "1.234.000|1234000",
        "1,234.567|",
        "12,34|",
        "1234,567|",
        "1.5|",
        "1E+5|100000",
        "1.2e+05|120000",
        "1.23456E+5|123456",
        "1.234567E+5|",
        "1.2345670E+6|1234567",
        "1E5|", // a number in another base
        "1E+15|", // digits were lost
        "1.00E+05|",
        "1.23457E+15|",
        "-5|",
        "1001 1002|",
        "|"
      })
  void spreadsheetNumberFormatsAreParsed(String form, String numbers) {
    Set<String> expected = numbers == null ? Set.of() : Set.of(numbers.split(" ", -1));
    assertEquals(expected, CopiedText.numbers(form == null ? "" : form));
  }

  @Test
  void aNumberWithGroupedDigitsIsParsedToItsValue() {
    forAll(any -> {
      long number = any.longIn(0, Long.MAX_VALUE);
      String grouped = "%,d".formatted(number);
      Set<String> numbers = CopiedText.numbers(grouped);
      assertTrue(numbers.contains(Long.toString(number)), grouped);
      assertTrue(numbers.size() == 1 || grouped.matches("\\d{1,3},000"), grouped);
      assertEquals(Set.of(Long.toString(number)), CopiedText.numbers(grouped + ".00"));
    });
  }

  @Test
  void anyTextIsAcceptedAndValidIdsAreUnchanged() {
    forAll(any -> {
      String text = any.text(60);
      long random = any.longValue();
      long more = any.longValue();

      List<String> forms = CopiedText.forms(text);
      forms.forEach(CopiedText::numbers);
      assertTrue(forms.size() <= text.length() + 1, text);
      for (String id : List.of(NanoIdText.format(random, more), UuidText.format(random, more))) {
        assertEquals(List.of(id), CopiedText.forms(id));
      }
    });
  }

  @Test
  void aTextHasFewFormsHoweverMuchSurroundsIt() {
    assertEquals(List.of("(A.)..", "(A.).", "(A.)", "A.", "A"), CopiedText.forms("(A.).."));
    for (String text :
        List.of("x" + ".".repeat(511), "#".repeat(200) + "(\"x\")" + "!?".repeat(100))) {
      List<String> forms = CopiedText.forms(text);
      assertTrue(forms.size() <= 10, text);
      assertEquals("x", forms.getLast());
    }
    assertEquals(10, CopiedText.forms("(".repeat(200) + "x" + ")".repeat(200)).size());
  }
}
