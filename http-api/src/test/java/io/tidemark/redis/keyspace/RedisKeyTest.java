package io.tidemark.redis.keyspace;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Every key has a namespace, which never changes. */
final class RedisKeyTest {

  @Test
  void namesAreStable() {
    assertEquals("shops.42.orders-03cac54ab4777b3d", key("shops/42/orders").name().value());
    assertEquals("1.orders-4ff40b5819ea9df8", key(":1:orders").name().value());
    assertEquals("orders.id-6fd0403d342d2b1a", key("{orders}:id").name().value());
    assertEquals(
        "laravel_database_laravel_cache.orders.0b0f6c1e-efc989816bee706c",
        key("laravel_database_laravel_cache:orders:0b0f6c1e-52d1-4320-9bac-f847db4148a8")
            .name()
            .value());
    assertEquals("0_a_b-ffc480ffbb20b0a4", key("_A b").name().value());
    assertEquals("0-44136fa355b3678a", key("{}").name().value());
  }

  @Test
  void randomKeysKeepTheirPlainNameOrGetTheirOwn() {
    Pattern plain = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._:-]{0,62}");
    Pattern underA = Pattern.compile("[{}.:/]*[aA][{}]*[.:/]");
    Pattern printable = Pattern.compile("[ -~]{0,256}");
    String common = "aA0:._-/{}* ";
    Map<String, String> owners = new HashMap<>();
    Random random = new Random(1);
    for (int i = 0; i < 30_000; i++) {
      StringBuilder built = new StringBuilder(i % 4 == 0 ? "k".repeat(55) : "");
      for (int n = 1 + random.nextInt(i % 50 == 0 ? 400 : 12); n > 0; n--) {
        int choice = random.nextInt(common.length() + 1);
        built.append(choice < common.length() ? common.charAt(choice) : (char) random.nextInt(256));
      }
      String text = built.toString();
      RedisKey key = key(text);
      String name = key.name().value();
      if (plain.matcher(text).matches()) {
        assertEquals(text.toLowerCase(Locale.ROOT).replace(':', '.'), name);
      } else {
        assertEquals(text, owners.computeIfAbsent(name, _ -> text));
      }
      assertEquals(underA.matcher(text).lookingAt(), name.startsWith("a."), text);
      assertTrue(printable.matcher(key.description()).matches(), text);
    }
  }

  private static RedisKey key(String text) {
    return new RedisKey(text.getBytes(ISO_8859_1));
  }
}
