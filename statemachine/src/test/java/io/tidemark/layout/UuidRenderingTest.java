package io.tidemark.layout;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.f4b6a3.uuid.codec.StandardStringCodec;
import com.github.f4b6a3.uuid.codec.UrnCodec;
import com.github.f4b6a3.uuid.codec.base.Base16Codec;
import com.github.f4b6a3.uuid.codec.base.Base58BtcCodec;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class UuidRenderingTest {

  private static final Base58BtcCodec BASE58 = new Base58BtcCodec();
  private static final long MOST = 0x017F_22E2_79B0_7CC3L;
  private static final long LEAST = 0x98C4_DC0C_0C07_398FL;

  private static String reference(UuidRendering rendering, UUID uuid) {
    return switch (rendering) {
      case CANONICAL -> StandardStringCodec.INSTANCE.encode(uuid);
      case NO_DASHES -> Base16Codec.INSTANCE.encode(uuid);
      case UPPER_CASE -> StandardStringCodec.INSTANCE.encode(uuid).toUpperCase(Locale.ROOT);
      case BASE58 -> BASE58.encode(uuid);
      case URN -> UrnCodec.INSTANCE.encode(uuid);
    };
  }

  @Test
  void everyRenderingMatchesUuidCreatorAndRoundTrips() {
    forAll(any -> {
      long most = any.longValue();
      long least = any.longValue();

      for (UuidRendering rendering : UuidRendering.values()) {
        String text = rendering.format(most, least);

        assertEquals(reference(rendering, new UUID(most, least)), text);
        assertEquals(Optional.of(new Bits128(most, least)), rendering.parse(text));
        assertEquals(Optional.of(new Bits128(most, least)), UuidRendering.parseAny(text));
      }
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
      for (UuidRendering rendering : UuidRendering.values()) {
        int byText =
            rendering.format(most, least).compareTo(rendering.format(otherMost, otherLeast));

        assertEquals(Integer.signum(byText), Integer.signum(byBits), rendering.name());
      }
    });
  }

  @Test
  void oneUuidInAllRenderings() {
    assertEquals(
        List.of(
            "017f22e2-79b0-7cc3-98c4-dc0c0c07398f",
            "017f22e279b07cc398c4dc0c0c07398f",
            "017F22E2-79B0-7CC3-98C4-DC0C0C07398F",
            "1BihbxwwQ4NZZpKRH9JDCz",
            "urn:uuid:017f22e2-79b0-7cc3-98c4-dc0c0c07398f"),
        List.of(UuidRendering.values()).stream().map(r -> r.format(MOST, LEAST)).toList());
  }

  @Test
  void base58IsAlways22DigitsWide() {
    assertEquals("1".repeat(22), UuidRendering.BASE58.format(0, 0));
    assertEquals("YcVfxkQb6JRzqk5kF2tNLv", UuidRendering.BASE58.format(-1, -1));
    assertEquals(Optional.empty(), UuidRendering.BASE58.parse("YcVfxkQb6JRzqk5kF2tNLw"));
    assertEquals(Optional.empty(), UuidRendering.BASE58.parse("z".repeat(22)));
  }

  @Test
  void textThatMatchesNoRenderingIsRefused() {
    for (String text :
        List.of(
            "",
            "1".repeat(21),
            "1".repeat(23),
            "0" + "1".repeat(21),
            "017f22e279b07cc398c4dc0c0c07398",
            "017f22e279b07cc398c4dc0c0c07398g",
            "017f22e2-79b07cc398c4dc0c0c07398f",
            "urn:uuid:017f22e279b07cc398c4dc0c0c07398f",
            "urn:uuid017f22e2-79b0-7cc3-98c4-dc0c0c07398f",
            "{017f22e2-79b0-7cc3-98c4-dc0c0c07398f}")) {
      assertTrue(UuidRendering.parseAny(text).isEmpty(), text);
    }
  }
}
