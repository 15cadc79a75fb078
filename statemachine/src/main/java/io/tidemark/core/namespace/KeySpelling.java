package io.tidemark.core.namespace;

import io.tidemark.core.state.SecondSpellings;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Sha256;
import io.tidemark.core.value.TenantId;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * The exact text of a Redis key that is a namespace's name once it is folded to lower case, with
 * dots for colons.
 *
 * <ol>
 *   <li>The first spelling gets the folded name, and every other one its own name with a hash.
 *   <li>The name with the hash wins whenever it exists, whichever was created first.
 *   <li>A namespace that was created without a spelling serves all the other spellings.
 *   <li>Once a spelling has a namespace it keeps it, even deleted. Another would start again at 1.
 * </ol>
 */
public record KeySpelling(String text) {

  /** How much of a name can precede the hash. */
  public static final int STEM_LENGTH_MAX = 46;

  private static final int HASH_BYTES = 8;

  public KeySpelling {
    if (!isValid(text)) {
      throw new IllegalArgumentException("a spelling must fold to a namespace's name");
    }
  }

  /** Where a key's counter is. */
  public sealed interface Home {}

  /** The key has this namespace. It may be deleted. */
  public record Stored(NamespaceName name) implements Home {}

  /** The key has no namespace yet, and would get this one. */
  public record Vacant(NamespaceName name) implements Home {}

  /** The key is a second spelling that can't have a namespace. */
  public record Refused(String detail) implements Home {}

  public static boolean isValid(String text) {
    return NamespaceName.isValid(fold(text));
  }

  /** Returns the text with ASCII letters in lower case, and dots for colons. */
  public static String fold(String text) {
    char[] folded = text.toCharArray();
    for (int i = 0; i < folded.length; i++) {
      char c = folded[i];
      folded[i] = c == ':' ? '.' : c >= 'A' && c <= 'Z' ? (char) (c + 'a' - 'A') : c;
    }
    return new String(folded);
  }

  /**
   * Returns the name that only this key has.
   *
   * @param key one character for each byte
   */
  public static NamespaceName hashedName(String stem, String key) {
    byte[] hash = Sha256.begin().digest(key.getBytes(StandardCharsets.ISO_8859_1));
    return new NamespaceName(stem + "-" + HexFormat.of().formatHex(hash, 0, HASH_BYTES));
  }

  public NamespaceName folded() {
    return new NamespaceName(fold(text));
  }

  /** Finds the key's namespace. */
  public Home home(View view, TenantId tenant) {
    NamespaceName folded = folded();
    NamespaceName hashed =
        text.length() > STEM_LENGTH_MAX ? null : hashedName(folded.value(), text);
    NamespaceRecord own = hashed == null ? null : find(view, tenant, hashed);
    if (own != null) {
      return new Stored(own.name());
    }
    NamespaceRecord first = find(view, tenant, folded);
    if (first == null) {
      return new Vacant(folded);
    }
    if (isServedBy(first)) {
      return new Stored(folded);
    }
    String conflict =
        "key %s is a second spelling of %s".formatted(text, first.pastUse().spelling());
    if (hashed == null) {
      return new Refused(
          "%s, which only keys of up to %d characters can have; use that spelling, or a shorter key"
              .formatted(conflict, STEM_LENGTH_MAX));
    }
    return SecondSpellings.areAllowed(view)
        ? new Vacant(hashed)
        : new Refused(
            conflict
                + ", and would start at 1; use that spelling, or if they are different counters, an"
                + " operator can run: tidemark cluster limits set --second-spellings");
  }

  private boolean isServedBy(NamespaceRecord namespace) {
    String spelling = namespace.pastUse().spelling();
    return spelling.isEmpty() || spelling.equals(text);
  }

  private static @Nullable NamespaceRecord find(View view, TenantId tenant, NamespaceName name) {
    return view.table(NamespaceRecord.TABLE).get(new NamespaceKey(tenant, name));
  }
}
