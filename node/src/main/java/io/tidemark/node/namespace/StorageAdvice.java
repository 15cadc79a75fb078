package io.tidemark.node.namespace;

import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.layout.UuidRendering;
import io.tidemark.template.NumberBase;
import io.tidemark.template.Template;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Warns about pitfalls in storing or reading the IDs of a rule, and suggests remedies. */
final class StorageAdvice {

  /** ISO/IEC 7812-1: how many digits the number of a payment card has. */
  private static final int CARD_DIGITS_MIN = 13;

  private static final int CARD_DIGITS_MAX = 19;

  private StorageAdvice() {}

  /**
   * Returns the warnings for a rule.
   *
   * @param rule a valid rule
   * @param example an ID of that rule
   */
  static List<String> of(NamespaceRule rule, String example) {
    List<String> warnings = new ArrayList<>();
    String instead = insteadOfCases(rule);
    if (instead != null) {
      warnings.add(
          "these IDs differ in upper and lower case: a database column that ignores case (the usual one in MySQL and SQL Server) takes some of them for the same; use %s, or a column that compares bytes"
              .formatted(instead));
    }
    if (looksLikeCards(rule.sequence(), example)) {
      warnings.add(
          "digits with a Luhn check look like card numbers, and tools that scan for those mask"
              + " or block them; put a letter in front, or use {check:damm} or {check:verhoeff}");
    }
    return warnings;
  }

  /**
   * Returns an alternative for case-insensitive storage, or null if the IDs are already safe there.
   */
  private static @Nullable String insteadOfCases(NamespaceRule rule) {
    if (rule.kind() == Kind.KSUID || rule.kind() == Kind.NANOID) {
      return "kind uuid7, ulid or typeid";
    }
    if (rule.form() instanceof Form.Rendered(var rendering) && rendering == UuidRendering.BASE58) {
      return "rendering canonical or no_dashes";
    }
    SequenceRule sequence = rule.sequence();
    Template template = sequence == null ? null : sequence.compiled();
    return template != null
            && (template.base() == NumberBase.BASE58 || template.base() == NumberBase.BASE62)
        ? "base36 or base32"
        : null;
  }

  private static boolean looksLikeCards(@Nullable SequenceRule sequence, String example) {
    String template = sequence == null ? null : sequence.template();
    if (template == null || !template.contains("{check:luhn}")) {
      return false;
    }
    String digits = example.replace("-", "").replace(".", "");
    return digits.length() >= CARD_DIGITS_MIN
        && digits.length() <= CARD_DIGITS_MAX
        && digits.chars().allMatch(c -> c >= '0' && c <= '9');
  }
}
