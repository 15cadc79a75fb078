package io.tidemark.node.issue.support;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.issue.opaque.SequenceKey;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.service.IdText;
import io.tidemark.period.Period;
import io.tidemark.template.Template;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The inputs, other than the values, that a node needs to format sequence IDs.
 *
 * @param node the node's name
 * @param epoch the cluster's epoch
 * @param random the source of random symbols
 * @param secret the cluster's secret in this node's applied state
 */
public record SequencePrinting(
    NodeName node,
    LongSupplier epoch,
    RandomBits random,
    Supplier<Optional<ClusterSecret>> secret) {

  /**
   * Returns the printer for a namespace.
   *
   * @throws IllegalStateException if the rule is opaque and the cluster has no secret; such a rule
   *     can't be stored
   */
  public SequencePrinter of(TenantId tenant, NamespaceName name, SequenceRule rule) {
    Template template = rule.compiled();
    return new SequencePrinter(
        template,
        keyOf(template, tenant, name),
        node.value(),
        epoch.getAsLong(),
        random,
        _ -> DocumentDetails.NONE);
  }

  /**
   * Formats values as they were first printed.
   *
   * @param epoch the cluster's epoch at that time
   */
  public List<String> ids(
      NamespaceRecord namespace,
      PeriodLabel label,
      IdRange range,
      long epoch,
      DocumentDetails details) {
    SequenceRule rule = namespace.sequenceAt(details.templateVersion());
    IdText text = new IdText();
    inEpoch(epoch)
        .of(namespace.tenant(), namespace.name(), rule)
        .with(details)
        .print(
            periodOf(rule, label),
            List.of(new RangePool.Block(range, 0, (int) range.count())),
            text);
    return text.ids();
  }

  /**
   * Formats a value of a gap, with {@code *} for a series or a date that it lacks. A restore can
   * skip values that are too large to print; they appear as the largest one.
   */
  public String masked(
      NamespaceRecord namespace, PeriodLabel label, long value, DocumentDetails details) {
    SequenceRule rule = namespace.sequenceAt(details.templateVersion());
    if (value > rule.printable().max()) {
      rule = namespace.sequenceAt(namespace.templateVersion());
    }
    Template template = rule.compiled();
    return of(namespace.tenant(), namespace.name(), rule)
        .with(details)
        .printMasked(
            periodOf(rule, label), template == null ? value : Math.min(value, template.valueMax()));
  }

  /**
   * Returns the ID that a line would issue at this mark today, or null if it has none left.
   *
   * @param series printed as {@code *} if it is empty
   */
  public @Nullable String nextId(
      View view, NamespaceRecord namespace, String series, PeriodLabel label, long mark) {
    SequenceRule rule = namespace.sequenceAt(namespace.templateVersion());
    ClusterRecord cluster = view.cluster();
    if (mark > rule.bounded(series, cluster.epoch()).max()) {
      return null;
    }
    String date =
        PeriodCalendar.of(rule)
            .map(calendar ->
                calendar.dateAt(cluster.replicatedTimeMillis(), periodOf(rule, label), rule))
            .orElse("");
    return masked(
        namespace, label, mark, new DocumentDetails(series, date, namespace.templateVersion()));
  }

  /** Returns a copy that prints the IDs of an earlier epoch. */
  public SequencePrinting inEpoch(long earlier) {
    return new SequencePrinting(node, () -> earlier, random, secret);
  }

  /** Returns the period of a line, or null if the sequence never resets. */
  public static @Nullable Period periodOf(SequenceRule rule, PeriodLabel label) {
    return label.equals(PeriodLabel.NONE)
        ? null
        : Period.parse(rule.recurrence(), label.value()).orElseThrow();
  }

  /** Returns whether the rule can be printed: it is not opaque, or the cluster has a secret. */
  public boolean knowsKeyOf(SequenceRule rule) {
    Template template = rule.compiled();
    return template == null || !template.isOpaque() || secret.get().isPresent();
  }

  private @Nullable SequenceKey keyOf(
      @Nullable Template template, TenantId tenant, NamespaceName name) {
    if (template == null || !template.isOpaque()) {
      return null;
    }
    ClusterSecret known =
        secret
            .get()
            .orElseThrow(() -> new IllegalStateException("the cluster has no secret for " + name));
    return new SequenceKey(known.bytes(), tenant.value(), name.value());
  }

  @Override
  public String toString() {
    return "SequencePrinting[%s]".formatted(node);
  }
}
