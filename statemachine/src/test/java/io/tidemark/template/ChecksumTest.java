package io.tidemark.template;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks published test vectors, and tries the errors that each checksum should detect. */
class ChecksumTest {

  @ParameterizedTest
  @CsvSource({
    // ISO/IEC 7812-1: the example of Luhn's patent as commonly quoted, and card test numbers.
    "LUHN, 7992739871, 3",
    "LUHN, 453914880343646, 7",
    "LUHN, 37828224631000, 5",
    "LUHN, ORD-7992739871, 3",
    // ISO/IEC 7064: its example; an IBAN (country moved to the end); a LEI.
    "MOD97, 794, 44",
    "MOD97, WEST12345698765432GB, 82",
    "MOD97, 5493001KJTIIGC8Y1R, 12",
    "MOD97, 5493-001k-jtii-gc8y-1r, 12",
    // Damm's thesis, as commonly quoted.
    "DAMM, 572, 4",
    // Verhoeff.
    "VERHOEFF, 236, 3",
    "VERHOEFF, 12345, 1",
    "VERHOEFF, 142857, 0",
    // GS1: the example of its General Specifications for GTIN-13; an EAN-13 and an ISBN as commonly
    // quoted; its example of an SSCC.
    "GS1, 629104150021, 3",
    "GS1, 400638133393, 1",
    "GS1, 978030640615, 7",
    "GS1, 37610425002123456, 9",
    // ISO 11649, as commonly quoted.
    "RF, 539007547034, 18",
    "RF, 000000539007547034, 18",
    "RF, 2348231, 71"
  })
  void publishedVectorsHaveTheExpectedCheckDigits(Checksum checksum, String text, String check) {
    assertEquals(check, checksum.over(text));
  }

  @Test
  void oneWrongDigitIsDetected() {
    forAll(any -> {
      Checksum checksum = any.of(Checksum.values());
      long number = any.longIn(0, Long.MAX_VALUE);
      int place = any.intIn(0, 18);
      int change = any.intIn(1, 9);

      String text = "%019d".formatted(number);
      int digit = text.charAt(place) - '0';
      String wrong = text.substring(0, place) + (digit + change) % 10 + text.substring(place + 1);
      assertNotEquals(checksum.over(text), checksum.over(wrong));
    });
  }

  @Test
  void swappedDigitsAreDetectedExcept0And9ByLuhnAndADistanceOf5ByGs1() {
    forAll(any -> {
      Checksum checksum = any.of(Checksum.values());
      long number = any.longIn(0, Long.MAX_VALUE);
      int place = any.intIn(0, 17);

      String text = "%019d".formatted(number);
      char a = text.charAt(place);
      char b = text.charAt(place + 1);
      int blindTo = checksum == Checksum.LUHN ? 9 : checksum == Checksum.GS1 ? 5 : 0;
      boolean blind = Math.abs(a - b) == blindTo;
      any.assume(a != b && !blind);
      String wrong = text.substring(0, place) + b + a + text.substring(place + 2);
      assertNotEquals(checksum.over(text), checksum.over(wrong));
    });
  }
}
