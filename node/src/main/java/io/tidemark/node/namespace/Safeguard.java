package io.tidemark.node.namespace;

import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SnowflakeRule;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A field of a rule that holds IDs back. A write that replaces the rule and omits the field keeps
 * its stored value, because the default would let those IDs through.
 */
public enum Safeguard {
  START,
  MAX,
  MAX_LENGTH,
  ALLOWED_SERIES,
  CHRONOLOGICAL,
  WORKERS,
  CLOSED_THROUGH;

  /** Returns its name in the API. */
  public String field() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the rule with the stored value of this field, unless the rule can't have the field. */
  NamespaceRule copy(NamespaceRule stored, NamespaceRule rule) {
    if (this == CLOSED_THROUGH) {
      return rule.withClosing(stored.closing());
    }
    if (this == WORKERS) {
      return stored.form().frozenPart().equals(rule.form().frozenPart())
              && stored.form() instanceof Form.LaidOut(SnowflakeRule layout)
          ? with(rule, null, new Form.LaidOut(layout))
          : rule;
    }
    SequenceRule from = stored.sequence();
    SequenceRule to = rule.sequence();
    return from == null || to == null ? rule : with(rule, copy(from, to), rule.form());
  }

  private SequenceRule copy(SequenceRule stored, SequenceRule rule) {
    boolean keepsOrder =
        this == CHRONOLOGICAL && rule.mode() != SequenceMode.RANGE && !rule.hasUnprintedSeries();
    boolean keepsSeries = this == ALLOWED_SERIES && rule.hasSeries();
    return new SequenceRule(
        rule.mode(),
        (this == START ? stored : rule).start(),
        rule.step(),
        (this == MAX ? stored : rule).max(),
        rule.rangeSize(),
        rule.template(),
        rule.periods(),
        new Numbering(
            rule.numbering().earlyMillis(),
            (keepsOrder ? stored : rule).numbering().chronological(),
            rule.numbering().seriesCounter(),
            (keepsSeries ? stored : rule).numbering().allowedSeries(),
            (this == MAX_LENGTH ? stored : rule).numbering().maxLength()));
  }

  private static NamespaceRule with(
      NamespaceRule rule, @Nullable SequenceRule sequence, Form form) {
    return new NamespaceRule(
        rule.kind(),
        sequence,
        rule.description(),
        rule.labels(),
        form,
        rule.retentionMillis(),
        rule.closing());
  }
}
