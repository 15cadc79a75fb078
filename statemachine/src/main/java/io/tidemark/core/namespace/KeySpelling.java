package io.tidemark.core.namespace;

import io.tidemark.core.state.SecondSpellings;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Sha256;
import io.tidemark.core.value.TenantId;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The exact text of a Redis key that is a namespace's name once it is folded to lower case, with
 * dots for colons.
 *
 * <ol>
 *   <li>The first spelling gets the folded name, and every other one its own name with a hash.
 *   <li>The name with the hash wins whenever it exists, whichever was created first. So it can't be
 *       {@linkplain #displacedBy created} for a key that has the folded name. Where it was all the
 *       same, the two are {@linkplain #rivals rivals}.
 *   <li>A namespace that was created without a spelling serves all the other spellings.
 *   <li>Once a spelling has a namespace it keeps it, even deleted. Another would start again at 1.
 * </ol>
 */
public record KeySpelling(String text) {

  /** How much of a name can precede the hash. */
  public static final int STEM_LENGTH_MAX = 46;

  /** Begins the description of a key whose name doesn't show it. */
  public static final String DESCRIPTION_PREFIX = "Redis key ";

  private static final int HASH_BYTES = 8;
  private static final Pattern HASHED_NAME = Pattern.compile("(.+)-[0-9a-f]{16}");

  /** Limits a search through a name's spellings to 1,024 hashes. */
  private static final int VARIED_CHARACTERS_MAX = 10;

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

  /** Returns whether a name has the form of a {@link #hashedName}. */
  public static boolean looksHashed(NamespaceName name) {
    return HASHED_NAME.matcher(name.value()).matches();
  }

  public NamespaceName folded() {
    return new NamespaceName(fold(text));
  }

  /** Finds the key's namespace. */
  public Home home(View view, TenantId tenant) {
    NamespaceName folded = folded();
    NamespaceName hashed = hashed();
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

  /**
   * Returns the namespaces with the folded and the hashed name if the key may have counted in both,
   * or else none. That is so if the hashed name was taken later, and not for this key.
   */
  public List<NamespaceRecord> rivals(View view, TenantId tenant) {
    NamespaceName hashed = hashed();
    NamespaceRecord own = hashed == null ? null : find(view, tenant, hashed);
    NamespaceRecord first = own == null ? null : find(view, tenant, folded());
    if (own == null || first == null || !isServedBy(first) || first.number() > own.number()) {
      return List.of();
    }
    boolean intruded =
        first.pastUse().spelling().equals(text) || !isServedBy(own) || own.pastUse().createdLate();
    return intruded ? List.of(first, own) : List.of();
  }

  /** Returns the namespace that a key would leave if this name were created, or null. */
  static @Nullable NamespaceName displacedBy(View view, TenantId tenant, NamespaceName created) {
    NamespaceRecord first = stemOf(view, tenant, created);
    return first != null && keysOf(first).anyMatch(key -> created.equals(key.hashed()))
        ? first.name()
        : null;
  }

  /**
   * Returns whether a new name could be the hashed name of a key whose spelling isn't stored. The
   * core can't try all spellings, but the key finds its {@link #rivals} when it comes.
   */
  static boolean isLate(View view, TenantId tenant, NamespaceName created) {
    NamespaceRecord first = stemOf(view, tenant, created);
    return first != null && hasUnknownKeys(first);
  }

  /** Returns the namespace whose name precedes what looks like a hash, or null. */
  private static @Nullable NamespaceRecord stemOf(View view, TenantId tenant, NamespaceName name) {
    Matcher parts = HASHED_NAME.matcher(name.value());
    return parts.matches() ? find(view, tenant, new NamespaceName(parts.group(1))) : null;
  }

  /**
   * A namespace without a spelling has no keys before its first use, so that it and its second
   * spellings can be recreated in any order.
   */
  private static boolean hasUnknownKeys(NamespaceRecord namespace) {
    return namespace.pastUse().spelling().isEmpty()
        && namespace.pastUse().reserved()
        && namespace.rule().kind() == Kind.SEQUENCE;
  }

  /** Returns the key that counts in a namespace, or the likeliest ones. */
  private static Stream<KeySpelling> keysOf(NamespaceRecord namespace) {
    String spelling = namespace.pastUse().spelling();
    if (!spelling.isEmpty()) {
      return Stream.of(new KeySpelling(spelling));
    }
    return hasUnknownKeys(namespace) ? spellingsOf(namespace.name().value()) : Stream.empty();
  }

  /** Varies the dots first, then the letters that begin a word, and then the other letters. */
  private static Stream<KeySpelling> spellingsOf(String name) {
    int[] varied =
        Stream.<IntPredicate>of(
                i -> name.charAt(i) == '.',
                i -> isLetter(name, i) && !isLetter(name, i - 1),
                i -> isLetter(name, i))
            .flatMapToInt(kind -> IntStream.range(0, name.length()).filter(kind))
            .distinct()
            .limit(VARIED_CHARACTERS_MAX)
            .toArray();
    return IntStream.range(0, 1 << varied.length)
        .mapToObj(choice -> {
          char[] text = name.toCharArray();
          for (int bit = 0; bit < varied.length; bit++) {
            if ((choice & (1 << bit)) != 0) {
              char plain = text[varied[bit]];
              text[varied[bit]] = plain == '.' ? ':' : Character.toUpperCase(plain);
            }
          }
          return new KeySpelling(new String(text));
        });
  }

  private static boolean isLetter(String name, int index) {
    return index >= 0 && Character.isLetter(name.charAt(index));
  }

  private @Nullable NamespaceName hashed() {
    return text.length() > STEM_LENGTH_MAX ? null : hashedName(fold(text), text);
  }

  private boolean isServedBy(NamespaceRecord namespace) {
    String spelling = namespace.pastUse().spelling();
    return spelling.isEmpty() || spelling.equals(text);
  }

  private static @Nullable NamespaceRecord find(View view, TenantId tenant, NamespaceName name) {
    return view.table(NamespaceRecord.TABLE).get(new NamespaceKey(tenant, name));
  }
}
