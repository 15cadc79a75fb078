package io.tidemark.layout;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.aventrix.jnanoid.jnanoid.NanoIdUtils;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NanoIdTextTest {

  private static final Set<Character> ALPHABET = new HashSet<>();

  static {
    for (char symbol : NanoIdUtils.DEFAULT_ALPHABET) {
      ALPHABET.add(symbol);
    }
  }

  @Test
  void lengthAndAlphabetMatchTheReferenceLibrary() {
    forAll(any -> {
      long first = any.longValue();
      long next = any.longValue();

      String text = NanoIdText.format(first, next);

      assertEquals(NanoIdUtils.DEFAULT_SIZE, text.length());
      assertTrue(text.chars().allMatch(c -> ALPHABET.contains((char) c)), text);
      assertTrue(NanoIdText.matches(text));
    });
  }

  @Test
  void eachOf126BitsChangesTheText() {
    forAll(any -> {
      long first = any.longValue();
      long next = any.longValue();
      int bit = any.intIn(0, 63);
      int nextBit = any.intIn(2, 63);

      String text = NanoIdText.format(first, next);

      assertNotEquals(text, NanoIdText.format(first ^ (1L << bit), next));
      assertNotEquals(text, NanoIdText.format(first, next ^ (1L << nextBit)));
    });
  }

  @Test
  void everySymbolOfTheAlphabetOccursAtEveryPosition() {
    for (int place = 0; place < NanoIdText.LENGTH; place++) {
      Set<Character> seen = new HashSet<>();
      for (long symbol = 0; symbol < 64; symbol++) {
        seen.add(
            switch (place / 10) {
              case 0 -> NanoIdText.format(symbol << (58 - 6 * place), 0).charAt(place);
              case 1 -> NanoIdText.format(0, symbol << (58 - 6 * (place - 10))).charAt(place);
              default -> NanoIdText.format(symbol >>> 2, symbol << 2).charAt(place);
            });
      }
      assertEquals(ALPHABET, seen, "at " + place);
    }
  }

  @Test
  void anythingBut21SymbolsIsNotANanoid() {
    assertTrue(NanoIdText.matches("V1StGXR8_Z5jdHi6B-myT"));
    for (String text :
        List.of(
            "", "a".repeat(20), "a".repeat(22), "a".repeat(20) + "+", "a".repeat(20) + "\u00e9")) {
      assertFalse(NanoIdText.matches(text), text);
    }
  }
}
