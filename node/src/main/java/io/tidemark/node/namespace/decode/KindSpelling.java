package io.tidemark.node.namespace.decode;

import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.layout.Bits128;
import io.tidemark.layout.CopiedText;
import io.tidemark.layout.DecimalText;
import io.tidemark.layout.KsuidText;
import io.tidemark.layout.NanoIdText;
import io.tidemark.layout.ObjectIdText;
import io.tidemark.layout.TypeIdText;
import io.tidemark.layout.UlidText;
import io.tidemark.layout.UuidRendering;
import io.tidemark.layout.UuidText;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the IDs of a kind that a typed or copied text could stand for. In case-sensitive alphabets,
 * such as base 58 and 62, no character is substituted for another.
 */
final class KindSpelling {

  /** The prefixes with which databases and URNs mark a UUID or hexadecimal digits. */
  private static final Pattern HEX_PREFIX = Pattern.compile("(?i)^(?:urn:)?(?:uuid:|0x|\\\\x)");

  private static final Pattern SEPARATORS = Pattern.compile("[\\s-]");
  private static final Pattern LINE_ENDS = Pattern.compile(" *\n\\s*");

  private KindSpelling() {}

  /**
   * Returns the IDs in their canonical spelling; several if the text is ambiguous.
   *
   * @param form the form of the issuing namespace; null if unknown
   */
  static Set<String> of(Kind kind, @Nullable Form form, String typed) {
    for (String text : CopiedText.forms(typed)) {
      Set<String> found = ofForm(kind, form, text);
      if (!found.isEmpty()) {
        return found;
      }
    }
    return Set.of();
  }

  /** Returns the ULID with the same bits, if the text is a UUID of any version. */
  static Optional<String> ulidOfUuid(String typed) {
    return CopiedText.forms(typed).stream()
        .flatMap(text -> hexadecimalUuid(text).stream())
        .findFirst()
        .map(bits -> UlidText.format(bits.most(), bits.least()));
  }

  /** Writes a valid ULID or TypeID as a UUID. Returns empty for the other kinds. */
  static Optional<String> asUuid(Kind kind, String id) {
    return kind == Kind.ULID || kind == Kind.TYPEID
        ? UlidText.parse(id.substring(id.length() - UlidText.LENGTH))
            .map(bits -> UuidText.format(bits.most(), bits.least()))
        : Optional.empty();
  }

  private static Set<String> ofForm(Kind kind, @Nullable Form form, String text) {
    return switch (kind) {
      case UUID7, UUID4 -> set(uuid(text).map(uuid -> written(form, text, uuid)));
      case ULID ->
          set(
              UlidText.parse(withoutSeparators(text))
                  .or(() -> form == null ? Optional.empty() : hexadecimalUuid(text))
                  .map(ulid -> UlidText.format(ulid.most(), ulid.least())));
      case TYPEID -> set(typeId(form, text).or(() -> typeIdOfUuid(form, text)));
      case OBJECTID -> set(objectId(text));
      case KSUID ->
          set(Optional.of(joined(text)).filter(ksuid -> KsuidText.parse(ksuid).isPresent()));
      case NANOID -> set(Optional.of(joined(text)).filter(NanoIdText::matches));
      case SNOWFLAKE, SNOWFLAKE53, SEQUENCE, TIMESTAMP ->
          CopiedText.numbers(text).stream()
              .map(number -> number.replaceFirst("^0+(?=.)", ""))
              .filter(number -> DecimalText.parse(number).isPresent())
              .collect(Collectors.toCollection(LinkedHashSet::new));
    };
  }

  private static Set<String> set(Optional<String> text) {
    return text.stream().collect(Collectors.toSet());
  }

  /** Formats a UUID in the namespace's rendering or, if that is unknown, in that of the input. */
  private static String written(@Nullable Form form, String text, Bits128 uuid) {
    if (form instanceof Form.Rendered(UuidRendering rendering)) {
      return rendering.format(uuid.most(), uuid.least());
    }
    return Stream.of(UuidRendering.values())
        .map(rendering -> rendering.format(uuid.most(), uuid.least()))
        .filter(text::equals)
        .findFirst()
        .orElseGet(() -> UuidText.format(uuid.most(), uuid.least()));
  }

  private static Optional<Bits128> uuid(String text) {
    return UuidRendering.parseAny(joined(text)).or(() -> hexadecimalUuid(text));
  }

  private static Optional<Bits128> hexadecimalUuid(String text) {
    return UuidText.parseDigits(hexadecimal(text));
  }

  private static Optional<String> typeIdOfUuid(@Nullable Form form, String text) {
    return form instanceof Form.Prefixed(String prefix)
        ? hexadecimalUuid(text).map(uuid -> TypeIdText.format(prefix, uuid.most(), uuid.least()))
        : Optional.empty();
  }

  private static Optional<String> objectId(String text) {
    return ObjectIdText.parse(hexadecimal(text))
        .map(id -> ObjectIdText.format(id.most(), id.least()));
  }

  /** Extracts the hexadecimal digits, replacing look-alike letters. */
  private static String hexadecimal(String text) {
    return withoutSeparators(HEX_PREFIX.matcher(text).replaceFirst(""))
        .replaceAll("[Oo]", "0")
        .replaceAll("[IiLl]", "1");
  }

  /**
   * Parses a TypeID, adding the namespace's prefix if it was omitted. Without a prefix and a
   * namespace the text could also be a ULID, so only lower case is accepted then.
   */
  private static Optional<String> typeId(@Nullable Form form, String text) {
    int separator = text.lastIndexOf('_');
    String typed = text.substring(0, Math.max(0, separator)).toLowerCase(Locale.ROOT);
    String suffix = withoutSeparators(text.substring(separator + 1));
    boolean isBare = separator < 0;
    String prefix = isBare && form instanceof Form.Prefixed(String own) ? own : typed;
    boolean isTypeId =
        TypeIdText.isPrefix(prefix)
            && (!prefix.isEmpty()
                || (isBare && (form != null || suffix.equals(suffix.toLowerCase(Locale.ROOT)))));
    return isTypeId
        ? UlidText.parse(suffix).map(uuid -> TypeIdText.format(prefix, uuid.most(), uuid.least()))
        : Optional.empty();
  }

  private static String withoutSeparators(String text) {
    return SEPARATORS.matcher(text).replaceAll("");
  }

  /** Removes line breaks. */
  private static String joined(String text) {
    return LINE_ENDS.matcher(text).replaceAll("");
  }
}
