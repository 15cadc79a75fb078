package io.tidemark.node.support.outbound;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class RetryAfterTest {

  private static final Instant NOW = Instant.parse("2026-11-06T08:49:07Z");
  private static final List<String> IN_30_SECONDS =
      List.of(
          "30",
          "0030",
          "Fri, 06 Nov 2026 08:49:37 GMT",
          "Friday, 06-Nov-26 08:49:37 GMT",
          "Fri Nov  6 08:49:37 2026");

  @Test
  void secondsAndAllDateFormatsAreParsed() {
    IN_30_SECONDS.forEach(text -> assertEquals(30_000, RetryAfter.millis(text, "", NOW), text));
  }

  @Test
  void aDateIsComparedWithTheReceiversOwnClock() {
    assertEquals(
        7_000,
        RetryAfter.millis("Fri, 06 Nov 2026 07:00:07 GMT", "Fri, 06 Nov 2026 07:00:00 GMT", NOW));
  }

  @Test
  void malformedAndPastValuesAreIgnoredAndLargeOnesBounded() {
    for (String text : List.of("", "-5", "1.5", "soon", "Fri, 06 Nov 2026 08:00:00 GMT")) {
      assertEquals(0, RetryAfter.millis(text, "", NOW), text);
    }
    for (String text : List.of("9".repeat(40), "31 Dec 9999 23:59:59 GMT")) {
      assertEquals(RetryAfter.MAX.toMillis(), RetryAfter.millis(text, "", NOW), text);
    }
  }

  @Test
  void damagedValuesStayWithinBounds() {
    for (int seed = 0; seed < 2_000; seed++) {
      Random random = new Random(seed);
      char[] text = IN_30_SECONDS.get(random.nextInt(IN_30_SECONDS.size())).toCharArray();
      text[random.nextInt(text.length)] = (char) random.nextInt(128);
      long millis = RetryAfter.millis(new String(text), "", NOW);
      assertTrue(millis >= 0 && millis <= RetryAfter.MAX.toMillis(), "seed " + seed);
    }
  }
}
