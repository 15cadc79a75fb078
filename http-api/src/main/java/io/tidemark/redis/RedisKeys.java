package io.tidemark.redis;

import io.tidemark.core.value.NamespaceName;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Maps Redis keys to namespace names by converting to lower case and replacing {@code :}, which
 * names can't contain, with {@code .}. Keys that map to the same namespace share one sequence, so
 * no number is issued twice.
 */
final class RedisKeys {

  private static final int SHOWN_LENGTH_MAX = 100;

  private RedisKeys() {}

  /** Returns the error for a key that is not a valid name. */
  static String invalidKeyError(String key) {
    return "ERR '%s' can't name a sequence: a key has 1 to 63 characters of A-Z a-z 0-9 . _ - :, the first a letter or a digit"
        .formatted(key.substring(0, Math.min(key.length(), SHOWN_LENGTH_MAX)));
  }

  /** Returns the namespace of a key, or null if the key is not a valid name. */
  static @Nullable NamespaceName namespace(byte[] key) {
    byte[] name = key.clone();
    for (int i = 0; i < name.length; i++) {
      byte letter = name[i];
      if (letter == ':') {
        name[i] = '.';
      } else if (letter >= 'A' && letter <= 'Z') {
        name[i] = (byte) (letter + 'a' - 'A');
      }
    }
    String text = new String(name, StandardCharsets.ISO_8859_1);
    return NamespaceName.isValid(text) ? new NamespaceName(text) : null;
  }
}
