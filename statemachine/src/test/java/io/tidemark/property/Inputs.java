package io.tidemark.property;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Generates and records the inputs of one try of a {@link Property}.
 *
 * <p>All bounds are inclusive. Numbers and lengths favour small values and edge cases: zero, the
 * bounds, and their neighbours. One try in ten has only edge cases, so that they also coincide.
 */
public final class Inputs {
  /** Controls, spaces, invisible marks, foreign digits, and letters with unusual case mappings. */
  private static final String ODD_CHARACTERS =
      "\0\t\n\r \u007f\u0085\u00a0\u00df\u0130\u0131\u0301\u0661\u200b\u2013\u2028\u202e\u212a"
          + "\ufb01\ufeff\uff11\ufffd";

  /** Ends a try whose inputs the property does not apply to. */
  static final class Discarded extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private final SplittableRandom random;
  private final boolean onlyEdges;
  private final List<@Nullable Object> recorded = new ArrayList<>();

  Inputs(long seed) {
    random = new SplittableRandom(seed);
    onlyEdges = oneIn(10);
  }

  /** Returns a seed for a test's own generator. It is uniform, so that tries don't repeat. */
  public long seed() {
    return value(random::nextLong);
  }

  public boolean booleanValue() {
    return value(random::nextBoolean);
  }

  public int intValue() {
    return intIn(Integer.MIN_VALUE, Integer.MAX_VALUE);
  }

  public int intIn(int min, int max) {
    return (int) longIn(min, max);
  }

  public long longValue() {
    return longIn(Long.MIN_VALUE, Long.MAX_VALUE);
  }

  public long longIn(long min, long max) {
    return value(() -> number(min, max));
  }

  @SafeVarargs
  public final <T> T of(T... choices) {
    return value(() -> choices[random.nextInt(choices.length)]);
  }

  public byte[] bytes(int lengthMin, int lengthMax) {
    return value(() -> {
      List<Integer> values =
          list(lengthMin, lengthMax, () -> intIn(Byte.MIN_VALUE, Byte.MAX_VALUE));
      byte[] bytes = new byte[values.size()];
      for (int i = 0; i < bytes.length; i++) {
        bytes[i] = values.get(i).byteValue();
      }
      return bytes;
    });
  }

  /** Returns a text of any characters except surrogates. */
  public String text(int lengthMax) {
    return text(0, lengthMax, () -> character(Character.MAX_VALUE));
  }

  public String text(int partsMin, int partsMax, Supplier<String> part) {
    return value(() -> String.join("", list(partsMin, partsMax, part)));
  }

  /** Returns one character of any Unicode plane. */
  public String character() {
    return value(() -> character(Character.MAX_CODE_POINT));
  }

  private String character(int codePointMax) {
    int codePoint =
        switch (random.nextInt(4)) {
          case 0 -> ODD_CHARACTERS.charAt(random.nextInt(ODD_CHARACTERS.length()));
          case 1 -> random.nextInt(' ', '~' + 1);
          default -> intIn(0, codePointMax);
        };
    return Character.getType(codePoint) == Character.SURROGATE
        ? character(codePointMax)
        : Character.toString(codePoint);
  }

  /** Returns a list, which sometimes repeats a single element. */
  public <T> List<T> list(int sizeMin, int sizeMax, Supplier<T> element) {
    return value(() -> {
      int size = intIn(sizeMin, sizeMax);
      return oneIn(10)
          ? Collections.nCopies(size, element.get())
          : Stream.generate(element).limit(size).toList();
    });
  }

  /** Builds a value from other inputs. A failure reports the value instead of its parts. */
  public <T> T value(Supplier<T> generator) {
    int start = recorded.size();
    T value = generator.get();
    recorded.subList(start, recorded.size()).clear();
    recorded.add(value);
    return value;
  }

  /** Chooses between the branches of a generator. The choice is not recorded. */
  public boolean oneIn(int times) {
    return random.nextInt(times) == 0;
  }

  /** Replaces this try with another unless the condition holds. */
  public void assume(boolean condition) {
    if (!condition) {
      throw new Discarded();
    }
  }

  private long number(long min, long max) {
    long nearestZero = Math.clamp(0, min, max);
    if (onlyEdges || oneIn(10)) {
      long[] edges =
          LongStream.of(min, min + 1, -2, -1, 0, 1, 2, max - 1, max)
              .filter(edge -> min <= edge && edge <= max)
              .distinct()
              .toArray();
      return edges[random.nextInt(edges.length)];
    }
    long uniform = uniform(min, max);
    if (random.nextBoolean()) {
      return uniform;
    }
    // Makes every order of magnitude about equally likely.
    long distance = uniform - nearestZero;
    int bits = Long.SIZE - Long.numberOfLeadingZeros(Math.abs(distance) | 1);
    return nearestZero + (distance >> random.nextInt(bits));
  }

  private long uniform(long min, long max) {
    if (max < Long.MAX_VALUE) {
      return random.nextLong(min, max + 1);
    }
    return min == Long.MIN_VALUE ? random.nextLong() : random.nextLong(min - 1, max) + 1;
  }

  /** Returns one line per input, with everything but printable ASCII escaped. */
  String describe() {
    return recorded.stream().map(value -> "  " + escape(format(value)) + "\n").collect(joining());
  }

  private static String format(@Nullable Object value) {
    return switch (value) {
      case byte[] bytes -> "bytes [" + HexFormat.of().formatHex(bytes) + "]";
      case String text -> '"' + text + '"';
      case null, default -> String.valueOf(value);
    };
  }

  private static String escape(String text) {
    return text.chars()
        .mapToObj(c -> c >= ' ' && c <= '~' ? Character.toString(c) : "\\u%04x".formatted(c))
        .collect(joining());
  }
}
