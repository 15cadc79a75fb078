package io.tidemark.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class KeyTextTest {
  private static final KeyId ID = new KeyId("k3ztq8x0w1abcdef");

  /** The format is published, and secret scanners rely on it. */
  @Test
  void theKeyFormatIsStable() {
    byte[] zeros = new byte[KeyText.SECRET_BYTES];
    byte[] ones = new byte[KeyText.SECRET_BYTES];
    Arrays.fill(ones, (byte) 0xFF);

    assertEquals(
        "tmk_k3ztq8x0w1abcdef_0000000000000000000000000000000000000000000_4WMv0o",
        KeyText.of(ID, zeros).reveal());
    assertEquals(
        "tmk_k3ztq8x0w1abcdef_yhjskwdA6OZ1AL1YmHWZWm8LLG7HjnuCA2j5rOw8Xp1_1i1cvO",
        KeyText.of(ID, ones).reveal());
  }

  @Test
  void validKeysRoundTripAndOtherTextIsRejected() {
    Random random = new Random(7);
    for (int i = 0; i < 300; i++) {
      byte[] bytes = new byte[KeyText.SECRET_BYTES];
      random.nextBytes(bytes);
      KeyText key = KeyText.of(ID, bytes);
      String text = key.reveal();

      assertTrue(text.matches(KeyText.REGEX), text);
      assertEquals(Optional.of(key), KeyText.parse(text));
      int at = random.nextInt(text.length());
      char other = text.charAt(at) == 'x' ? 'y' : 'x';
      String mistyped = text.substring(0, at) + other + text.substring(at + 1);
      assertEquals(Optional.empty(), KeyText.parse(mistyped), mistyped);
    }
  }

  @Test
  void theSecretNeverAppearsInMessages() {
    KeyText key = KeyText.of(ID, new byte[KeyText.SECRET_BYTES]);

    assertFalse(key.toString().contains("000"), key::toString);
    assertFalse(key.hash().toString().contains(key.hash().hex()));
  }

  @Test
  void aSecretIsVerifiedAgainstItsHash() {
    KeyText key = KeyText.of(ID, new byte[KeyText.SECRET_BYTES]);
    byte[] other = new byte[KeyText.SECRET_BYTES];
    other[31] = 1;

    assertTrue(key.hash().isSame(KeyText.parse(key.reveal()).orElseThrow().hash()));
    assertFalse(key.hash().isSame(KeyText.of(ID, other).hash()));
    assertNotEquals(key.secret(), key.hash().hex());
  }
}
