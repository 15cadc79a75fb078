package io.tidemark.layout;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class UuidTextTest {

  @Test
  void theTextMatchesTheJdkAndRoundTripsInUpperAndLowerCase() {
    forAll(any -> {
      long most = any.longValue();
      long least = any.longValue();

      String text = UuidText.format(most, least);

      assertEquals(new UUID(most, least).toString(), text);
      assertEquals(Optional.of(new Bits128(most, least)), UuidText.parse(text));
      assertEquals(
          Optional.of(new Bits128(most, least)), UuidText.parse(text.toUpperCase(Locale.ROOT)));
    });
  }

  @Test
  void textsSortLikeTheirBits() {
    forAll(any -> {
      long most = any.longValue();
      long least = any.longValue();
      long otherMost = any.longValue();
      long otherLeast = any.longValue();

      int byBits = new Bits128(most, least).compareTo(new Bits128(otherMost, otherLeast));
      int byText = UuidText.format(most, least).compareTo(UuidText.format(otherMost, otherLeast));

      assertEquals(Integer.signum(byText), Integer.signum(byBits));
    });
  }

  @Test
  void writingTouchesItsOwn36BytesOnly() {
    byte[] target = "[------------------------------------]".getBytes(StandardCharsets.US_ASCII);

    UuidText.write(0x0123_4567_89AB_CDEFL, 0xFEDC_BA98_7654_3210L, target, 1);

    assertArrayEquals(
        "[01234567-89ab-cdef-fedc-ba9876543210]".getBytes(StandardCharsets.US_ASCII), target);
  }

  @Test
  void anythingButTheCanonical36CharacterFormIsRefused() {
    for (String text :
        List.of(
            "",
            "1-1-1-1-1",
            "017f22e279b07cc398c4dc0c0c07398f",
            "017f22e2-79b0-7cc3-98c4-dc0c0c07398",
            "017f22e2-79b0-7cc3-98c4-dc0c0c07398f0",
            "017f22e2-79b0-7cc3-98c4-dc0c0c07398g",
            "017f22e27-9b0-7cc3-98c4-dc0c0c07398f",
            "017f22e2-79b0-7cc3-98c4-dc0c0c-7398f",
            "017f22e2-79b0-7cc3-98c4-dc0c0c07398\u0666",
            "+17f22e2-79b0-7cc3-98c4-dc0c0c07398f")) {
      assertEquals(Optional.empty(), UuidText.parse(text), text);
    }
  }

  @Test
  void onlyTheRfcsVariantHasAVersion() {
    Bits128 ours = UuidText.parse("017f22e2-79b0-7cc3-98c4-dc0c0c07398f").orElseThrow();
    Bits128 ncs = UuidText.parse("017f22e2-79b0-7cc3-58c4-dc0c0c07398f").orElseThrow();
    Bits128 microsoft = UuidText.parse("017f22e2-79b0-7cc3-d8c4-dc0c0c07398f").orElseThrow();

    assertEquals(7, UuidText.version(ours));
    assertEquals(-1, UuidText.version(ncs));
    assertEquals(-1, UuidText.version(microsoft));
  }
}
