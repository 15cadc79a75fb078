package io.tidemark.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;

/** Our JSON parser accepts the same texts as Jackson and produces the same values. */
final class JsonTest {
  /** Jackson refuses an unpaired surrogate in a name, although the grammar allows it. */
  private static final String NO_VERDICT = "no verdict";

  private static final int TEXTS = 5_000;
  private static final String LETTERS = "aé\"\\/\n\t\u0000\uD83D\uDE00 ";

  /** Fragments that may or may not make a text invalid. */
  private static final String CHANGES = "{}[]\",:\\u0019.eE+-tfn /\n\u0001é";

  private static final ObjectMapper JACKSON = new ObjectMapper();

  private static Object value(Random random, int depth) {
    return switch (random.nextInt(depth > 3 ? 5 : 7)) {
      case 0 -> string(random);
      case 1 -> random.nextLong() >> random.nextInt(6, 64);
      case 2 -> random.nextDouble() * Math.pow(10, random.nextInt(-30, 30));
      case 3 -> random.nextBoolean();
      case 4 -> Json.NULL;
      case 5 -> {
        List<Object> items = new ArrayList<>();
        for (int i = random.nextInt(4); i > 0; i--) {
          items.add(value(random, depth + 1));
        }
        yield items;
      }
      default -> {
        Map<String, Object> members = new HashMap<>();
        for (int i = random.nextInt(4); i > 0; i--) {
          members.put(string(random), value(random, depth + 1));
        }
        yield members;
      }
    };
  }

  private static String string(Random random) {
    StringBuilder string = new StringBuilder();
    for (int i = random.nextInt(8); i > 0; i--) {
      string.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
    }
    return string.toString();
  }

  private static String changed(String text, Random random) {
    StringBuilder changed = new StringBuilder(text);
    for (int i = random.nextInt(3); i > 0 && changed.length() > 0; i--) {
      int at = random.nextInt(changed.length());
      char other = CHANGES.charAt(random.nextInt(CHANGES.length()));
      switch (random.nextInt(3)) {
        case 0 -> changed.deleteCharAt(at);
        case 1 -> changed.insert(at, other);
        default -> changed.setCharAt(at, other);
      }
    }
    return changed.toString();
  }

  private static String readByUs(String text) {
    try {
      return JACKSON.writeValueAsString(plain(Json.read(text)));
    } catch (MalformedResponseException e) {
      return "no JSON";
    } catch (JacksonException e) {
      throw new AssertionError(e);
    }
  }

  /** A value from either parser. Large integers have only the precision of a {@code double}. */
  private static Object plain(Object value) {
    if (value instanceof List<?> items) {
      List<Object> plain = new ArrayList<>();
      items.forEach(item -> plain.add(plain(item)));
      return plain;
    }
    if (value instanceof Map<?, ?> members) {
      Map<Object, Object> plain = new LinkedHashMap<>();
      members.forEach((name, member) -> plain.put(name, plain(member)));
      plain.values().removeIf(Objects::isNull); // Our parser treats them as absent.
      return plain;
    }
    if (value instanceof Number number && number.toString().matches("-?[0-9]{19,}")) {
      return number.doubleValue();
    }
    return value == Json.NULL ? null : value;
  }

  private static String readByJackson(String text) {
    try {
      return JACKSON.writeValueAsString(plain(JACKSON.readValue(text, Object.class)));
    } catch (JacksonException e) {
      return e.getOriginalMessage().contains("surrogate") ? NO_VERDICT : "no JSON";
    }
  }

  @Test
  void acceptsAndParsesTheSameTextsAsJackson() {
    long seed = System.nanoTime();
    Random random = new Random(seed);
    for (int i = 0; i < TEXTS; i++) {
      String text = changed(Json.write(value(random, 0)), random);
      String expected = readByJackson(text);
      if (!expected.equals(NO_VERDICT)) {
        assertEquals(expected, readByUs(text), () -> "seed " + seed + ": " + text);
      }
    }
  }
}
