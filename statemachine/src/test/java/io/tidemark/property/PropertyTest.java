package io.tidemark.property;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PropertyTest {
  private static final long SEED = 7;

  @Test
  void aFailureReportsItsSeedInputsAndCause() {
    Property broken =
        any -> {
          any.intIn(5, 5);
          any.list(2, 2, () -> any.longIn(-3, -3));
          any.of("a\0");
          any.value(() -> new byte[] {1, -1});
          throw new IOException("broken");
        };

    assertEquals(
        """
        Try 1 failed. Replay with -Dtidemark.test.seed=7
        Inputs, in the order generated:
          5
          [-3, -3]
          "a\\u0000"
          bytes [01ff]
        java.io.IOException: broken\
        """,
        failure(SEED, broken));
  }

  @Test
  void theReportedSeedFailsOnTheFirstTryWithTheSameInputs() {
    Property rarelyBroken = any -> assertTrue(any.longValue() % 50 != 49);
    String report = failure(SEED, rarelyBroken);
    long seed = Long.parseLong(report.replaceFirst("(?s).*seed=(\\S+).*", "$1"));

    assertEquals(report.replaceFirst("Try \\d+", "Try 1"), failure(seed, rarelyBroken));
  }

  @Test
  void discardedTriesAreReplacedWithNewOnes() {
    List<Long> seeds =
        sample(any -> {
          any.assume(any.booleanValue());
          return any.seed();
        });

    assertEquals(Property.TRIES_DEFAULT, Set.copyOf(seeds).size());
  }

  @Test
  void aPropertyThatDiscardsMostTriesFails() {
    assertTrue(failure(SEED, any -> any.assume(any.oneIn(20))).contains("discarded"));
  }

  @ParameterizedTest
  @CsvSource({
    "0, 1",
    "26, 50",
    "-9000, -5",
    "-2, 3000",
    "1," + Long.MAX_VALUE,
    Long.MIN_VALUE + ",0",
    Long.MIN_VALUE + "," + Long.MAX_VALUE
  })
  void numbersReachTheirBoundsAndStayWithinThem(long min, long max) {
    List<Long> numbers = sample(any -> any.longIn(min, max));

    assertTrue(numbers.containsAll(List.of(min, min + 1, max - 1, max)));
    assertTrue(numbers.stream().allMatch(number -> min <= number && number <= max));
  }

  @Test
  void numbersHaveEveryMagnitude() {
    List<Long> numbers = sample(Inputs::longValue);

    assertTrue(numbers.containsAll(List.of(-1L, 0L, 1L)));
    assertEquals(20, numbers.stream().map(number -> number.toString().length()).distinct().count());
  }

  @Test
  void edgeCasesCoincide() {
    assertTrue(
        sample(any -> List.of(any.intIn(0, 9_999), any.intIn(0, 9_999)))
            .containsAll(List.of(List.of(0, 0), List.of(0, 9_999), List.of(9_999, 9_999))));
  }

  @Test
  void textsAndBytesAreSometimesEmptyOrLongest() {
    assertTrue(sample(any -> any.text(256).length()).containsAll(List.of(0, 1, 256)));
    assertTrue(sample(any -> any.bytes(0, 255).length).containsAll(List.of(0, 1, 255)));
  }

  @Test
  void charactersIncludeOddOnesButNoLoneSurrogates() {
    List<Integer> codePoints = sample(any -> any.character().codePointAt(0));

    assertTrue(codePoints.containsAll(List.of(0, 0xFEFF, Character.MAX_CODE_POINT)));
    assertTrue(codePoints.stream().noneMatch(c -> Character.getType(c) == Character.SURROGATE));
  }

  private static <T> List<T> sample(Function<Inputs, T> generator) {
    List<T> values = new ArrayList<>();
    forAll(Property.TRIES_DEFAULT, SEED, any -> values.add(generator.apply(any)));
    return values;
  }

  private static String failure(long seed, Property property) {
    return assertThrows(AssertionError.class, () -> forAll(Property.TRIES_DEFAULT, seed, property))
        .getMessage();
  }
}
