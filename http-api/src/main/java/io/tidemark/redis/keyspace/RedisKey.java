package io.tidemark.redis.keyspace;

import io.tidemark.core.namespace.KeySpelling;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.value.Names;
import io.tidemark.core.value.NamespaceName;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;

/**
 * A Redis key and its namespace.
 *
 * <ol>
 *   <li>The mapping never changes, because a key with a new namespace would start again at 1.
 *   <li>A key that is a valid name in lower case, with dots for colons, has that name unless
 *       another {@linkplain KeySpelling spelling} took it first. Any other key is named by its
 *       beginning and a hash of all its bytes.
 *   <li>Permissions are checked on the name, so no spelling of a key reaches a namespace that the
 *       caller can't use over HTTP.
 * </ol>
 */
public final class RedisKey {

  private static final String ELLIPSIS = "...";

  private final String text;
  private final boolean hashed;
  private final NamespaceName name;

  public RedisKey(byte[] bytes) {
    this.text = new String(bytes, StandardCharsets.ISO_8859_1);
    String folded = KeySpelling.fold(text);
    this.hashed = !NamespaceName.isValid(folded);
    this.name = hashed ? KeySpelling.hashedName(stem(folded), text) : new NamespaceName(folded);
  }

  private RedisKey(String text, NamespaceName name) {
    this.text = text;
    this.hashed = true;
    this.name = name;
  }

  /** Returns the name that all its spellings have, or that of its {@linkplain #at home}. */
  public NamespaceName name() {
    return name;
  }

  /** Returns this key with the namespace that the cluster has assigned to it. */
  RedisKey at(NamespaceName home) {
    return home.equals(name) ? this : new RedisKey(text, home);
  }

  /** Returns its name, and the folded one if it is a second spelling. */
  List<NamespaceName> names() {
    return hashed && KeySpelling.isValid(text)
        ? List.of(name, new KeySpelling(text).folded())
        : List.of(name);
  }

  /** Returns the key's text, or nothing if its name has a hash whichever keys exist. */
  String spelling() {
    return !hashed || KeySpelling.isValid(text) ? text : "";
  }

  /** Returns a short text that no other key has. */
  public String identity() {
    return hashed ? "#" + name : text;
  }

  @Override
  public String toString() {
    return hashed ? name.value() : text;
  }

  /** Returns the description for a new namespace: the key, unless the name already shows it. */
  String description() {
    if (!hashed) {
      return "";
    }
    StringBuilder shown = new StringBuilder(KeySpelling.DESCRIPTION_PREFIX);
    for (byte c : text.getBytes(StandardCharsets.ISO_8859_1)) {
      if (c >= ' ' && c <= '~') {
        shown.append((char) c);
      } else {
        shown.append("\\x").append(HexFormat.of().toHexDigits(c));
      }
    }
    if (shown.length() > NamespaceRule.TEXT_LENGTH_MAX) {
      int kept = (NamespaceRule.TEXT_LENGTH_MAX - ELLIPSIS.length()) / 2;
      shown.replace(kept, shown.length() - kept, ELLIPSIS);
    }
    return shown.toString();
  }

  /**
   * Drops only braces and leading separators. Dropping other characters would put {@code a$:id}
   * under a grant for {@code a.*}.
   */
  private static String stem(String folded) {
    StringBuilder stem = new StringBuilder();
    for (int i = 0; i < folded.length() && stem.length() < KeySpelling.STEM_LENGTH_MAX; i++) {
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
}
