package io.tidemark.layout;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class DecimalTextTest {

  @Test
  void everyValueRoundTrips() {
    forAll(any -> {
      long value = any.longIn(0, Long.MAX_VALUE);
      assertEquals(OptionalLong.of(value), DecimalText.parse(DecimalText.format(value)));
    });
  }

  @Test
  void writingBytesMatchesFormatting() {
    forAll(any -> {
      long value = any.longIn(0, Long.MAX_VALUE);
      assertWritten(value);
    });
  }

  @Test
  void numbersOfEveryLengthAreWritten() {
    for (long power = 1; power > 0 && power <= 1_000_000_000_000_000_000L; power *= 10) {
      assertWritten(power - 1);
      assertWritten(power);
    }
    assertWritten(Long.MAX_VALUE);
    assertThrows(IllegalArgumentException.class, () -> DecimalText.write(-1, new byte[20], 0));
  }

  private static void assertWritten(long value) {
    byte[] target = new byte[DecimalText.LENGTH_MAX + 2];
    int end = DecimalText.write(value, target, 1);
    assertEquals(
        DecimalText.format(value), new String(target, 1, end - 1, StandardCharsets.ISO_8859_1));
    assertEquals(0, target[0]);
    assertEquals(0, target[end]);
  }

  @Test
  void valuesRangeFromZeroToLongMaxValue() {
    assertEquals(OptionalLong.of(0), DecimalText.parse("0"));
    assertEquals(OptionalLong.of(Long.MAX_VALUE), DecimalText.parse("9223372036854775807"));
    assertThrows(IllegalArgumentException.class, () -> DecimalText.format(-1));
  }

  @Test
  void anythingButCanonicalDecimalIsRefused() {
    for (String text :
        List.of(
            "",
            "-1",
            "+1",
            "01",
            "00",
            " 1",
            "1 ",
            "1.0",
            "1e3",
            "\u0661",
            "9223372036854775808",
            "9999999999999999999",
            "10000000000000000000")) {
      assertEquals(OptionalLong.empty(), DecimalText.parse(text), text);
    }
  }
}
