package io.tidemark.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class ApiKeyTextTest {
  private static final AccessKeyId ID = new AccessKeyId("k3ztq8x0w1abcdef");

  /** The format is published, and secret scanners rely on it. */
  @Test
  void theKeyFormatIsStable() {
    byte[] zeros = new byte[ApiKeyText.SECRET_BYTES];
    byte[] ones = new byte[ApiKeyText.SECRET_BYTES];
    Arrays.fill(ones, (byte) 0xFF);

    assertEquals(
        "tmk_k3ztq8x0w1abcdef_0000000000000000000000000000000000000000000_4WMv0o",
        ApiKeyText.of(ID, zeros).reveal());
    assertEquals(
        "tmk_k3ztq8x0w1abcdef_yhjskwdA6OZ1AL1YmHWZWm8LLG7HjnuCA2j5rOw8Xp1_1i1cvO",
        ApiKeyText.of(ID, ones).reveal());
  }

  @Test
  void validKeysRoundTripAndOtherTextIsRejected() {
    Random random = new Random(7);
    for (int i = 0; i < 300; i++) {
      byte[] bytes = new byte[ApiKeyText.SECRET_BYTES];
      random.nextBytes(bytes);
      ApiKeyText key = ApiKeyText.of(ID, bytes);
      String text = key.reveal();

      assertTrue(text.matches(ApiKeyText.REGEX), text);
      assertEquals(Optional.of(key), ApiKeyText.parse(text));
      int at = random.nextInt(text.length());
      char other = text.charAt(at) == 'x' ? 'y' : 'x';
      String mistyped = text.substring(0, at) + other + text.substring(at + 1);
      assertEquals(Optional.empty(), ApiKeyText.parse(mistyped), mistyped);
    }
  }

  @Test
  void theSecretNeverAppearsInMessages() {
    ApiKeyText key = ApiKeyText.of(ID, new byte[ApiKeyText.SECRET_BYTES]);

    assertFalse(key.toString().contains("000"), key::toString);
    assertFalse(key.hash().toString().contains(key.hash().hex()));
  }

  @Test
  void aSecretIsVerifiedAgainstItsHash() {
    ApiKeyText key = ApiKeyText.of(ID, new byte[ApiKeyText.SECRET_BYTES]);
    byte[] other = new byte[ApiKeyText.SECRET_BYTES];
    other[31] = 1;

    assertTrue(key.hash().isSame(ApiKeyText.parse(key.reveal()).orElseThrow().hash()));
    assertFalse(key.hash().isSame(ApiKeyText.of(ID, other).hash()));
    assertNotEquals(key.secret(), key.hash().hex());
  }
}
