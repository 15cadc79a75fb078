package io.tidemark.redis;

import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.value.Names;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * A Redis key and its namespace.
 *
 * <ol>
 *   <li>The mapping never changes, because a key with a new namespace would start again at 1.
 *   <li>A key that is a valid name in lower case, with dots for colons, has that name. Any other
 *       key is named by its beginning and a hash of all its bytes.
 *   <li>Permissions are checked on the name, so no spelling of a key reaches a namespace that the
 *       caller can't use over HTTP.
 *   <li>Keys with the same name share one sequence, so no number is issued twice.
 * </ol>
 */
final class RedisKey {

  private static final int STEM_LENGTH_MAX = 46;
  private static final int HASH_BYTES = 8;
  private static final String ELLIPSIS = "...";

  private final byte[] bytes;
  private final boolean hashed;
  private final NamespaceName name;

  RedisKey(byte[] bytes) {
    byte[] folded = new byte[bytes.length];
    for (int i = 0; i < bytes.length; i++) {
      byte c = bytes[i];
      folded[i] = (byte) (c == ':' ? '.' : c >= 'A' && c <= 'Z' ? c + 'a' - 'A' : c);
    }
    String text = new String(folded, StandardCharsets.ISO_8859_1);
    this.bytes = bytes;
    this.hashed = !NamespaceName.isValid(text);
    this.name = new NamespaceName(hashed ? stem(text) + "-" + hash(bytes) : text);
  }

  NamespaceName name() {
    return name;
  }

  /** Returns the description for a new namespace: the key, unless the name already shows it. */
  String description() {
    if (!hashed) {
      return "";
    }
    StringBuilder text = new StringBuilder("Redis key ");
    for (byte c : bytes) {
      if (c >= ' ' && c <= '~') {
        text.append((char) c);
      } else {
        text.append("\\x").append(HexFormat.of().toHexDigits(c));
      }
    }
    if (text.length() > NamespaceRule.TEXT_LENGTH_MAX) {
      int kept = (NamespaceRule.TEXT_LENGTH_MAX - ELLIPSIS.length()) / 2;
      text.replace(kept, text.length() - kept, ELLIPSIS);
    }
    return text.toString();
  }

  /**
   * Drops only braces and leading separators. Dropping other characters would put {@code a$:id}
   * under a grant for {@code a.*}.
   */
  private static String stem(String folded) {
    StringBuilder stem = new StringBuilder();
    for (int i = 0; i < folded.length() && stem.length() < STEM_LENGTH_MAX; i++) {
      char c = folded.charAt(i);
      if (Names.isAlphanumeric(c)) {
        stem.append(c);
      } else if (c == '.' || c == '/') {
        stem.append(stem.isEmpty() ? "" : ".");
      } else if (c != '{' && c != '}') {
        stem.append(stem.isEmpty() ? "0" : "").append(c == '-' ? '-' : '_');
      }
    }
    return stem.isEmpty() ? "0" : stem.toString();
  }

  private static String hash(byte[] key) {
    return HexFormat.of().formatHex(Sha256.begin().digest(key), 0, HASH_BYTES);
  }
}
