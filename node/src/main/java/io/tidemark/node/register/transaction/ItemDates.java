package io.tidemark.node.register.transaction;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.node.issue.period.MistypedDates;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.issue.period.Placement;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.register.document.BlockingDocuments;
import io.tidemark.node.register.transaction.OpenRequest.Item;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks the dates of a transaction's items, and explains what can keep them from committing. */
record ItemDates(ClusterState state, BlockingDocuments blocking) {

  /** Returns the problem of the first date that is too far ahead for a new transaction. */
  Optional<Problem> tooFarAhead(RequestContext context, List<Item> items) {
    return items.stream()
        .flatMap(item ->
            sequenceIfDated(context, item)
                .map(namespace ->
                    place(namespace, item).tooFarAhead(namespace, state.replicatedMillis()))
                .stream())
        .findFirst();
  }

  /**
   * Warns about the dates that look mistyped, or may no longer get a number before the transaction
   * expires.
   */
  List<String> warnings(RequestContext context, OpenRequest opening) {
    Set<String> warnings = new LinkedHashSet<>();
    for (Item item : opening.items()) {
      DocumentDate date = item.date();
      NamespaceRecord namespace = sequenceIfDated(context, item).orElse(null);
      if (date != null && namespace != null) {
        MistypedDates.warning(namespace, date, state.replicatedMillis()).ifPresent(warnings::add);
        if (!item.early()) {
          Optional.ofNullable(warning(namespace, item, opening.life())).ifPresent(warnings::add);
        }
      }
    }
    return List.copyOf(warnings);
  }

  /** Warns about the dates of a repeated opening that the transaction doesn't have. */
  static List<String> ignored(List<Item> items, TransactionStatus known) {
    Set<String> warnings = new LinkedHashSet<>();
    for (Item item : items) {
      DocumentDate asked = item.date();
      List<DocumentDate> kept =
          known.numbers().stream()
              .filter(numbers -> numbers.namespace().equals(item.namespace()))
              .flatMap(numbers -> numbers.date().flatMap(DocumentDate::parse).stream())
              .toList();
      if (asked != null && kept.stream().noneMatch(asked::overlaps)) {
        warnings.add(
            "this transaction already exists %s, so the date %s was ignored; a new document needs a new transaction id"
                .formatted(
                    kept.isEmpty() ? "without a date" : "with the date " + kept.getFirst(), asked));
      }
    }
    return List.copyOf(warnings);
  }

  private @Nullable String warning(NamespaceRecord namespace, Item item, Duration life) {
    SequenceRule rule = namespace.sequenceAt(namespace.templateVersion());
    Placement placement = place(namespace, item);
    PeriodSpan span = placement.span();
    long expiresMillis = state.replicatedMillis() + life.toMillis();
    if (rule.resets() && !namespace.isGapless()) {
      long closesMillis = span.window().endMillis() + rule.periods().lateMillis();
      if (closesMillis < expiresMillis) {
        return "period %s of namespace %s closes at %s, before this transaction expires; commit it before then, or increase \"late\" in the rule"
            .formatted(span.label(), namespace.name(), Instant.ofEpochMilli(closesMillis));
      }
    }
    String day = placement.details().day();
    String lastDate =
        PeriodCalendar.require(namespace.name(), rule).dateAt(expiresMillis, span.period(), rule);
    return rule.numbering().chronological()
            && day.compareTo(lastDate) < 0
            && !lastDate.startsWith(day)
        ? "namespace %s is chronological, so this transaction can't commit once a document dated after %s precedes it; to avoid that, open transactions without a date, or with \"number_at\":\"reserve\""
            .formatted(namespace.name(), day)
        : null;
  }

  /** Returns the items that get their numbers at the commit, as they were requested. */
  static List<Item> unassigned(TransactionRecord known) {
    return known.items().stream()
        .filter(item -> !item.isAssigned())
        .map(item ->
            new Item(
                item.namespace(),
                item.count(),
                item.early(),
                DocumentDate.parse(item.numbers().details().date()).orElse(null),
                item.numbers().details().series()))
        .toList();
  }

  /** Returns whether the period of a date can close before the commit. */
  boolean mayClose(RequestContext context, List<Item> items) {
    return items.stream()
        .flatMap(item -> sequenceIfDated(context, item).stream())
        .anyMatch(namespace -> !namespace.isGapless());
  }

  /** Adds the document that blocks one of the items to the refusal of its date. */
  Problem withBlockingDocument(RequestContext context, List<Item> items, Problem problem) {
    return items.stream()
        .flatMap(item ->
            blocking
                .named(problem, context.caller(), item.namespace(), item.date(), item.series())
                .stream())
        .findFirst()
        .orElse(problem);
  }

  private Placement place(NamespaceRecord namespace, Item item) {
    return Placement.of(namespace, item.date(), item.series(), state.replicatedMillis(), true)
        .orThrow();
  }

  private Optional<NamespaceRecord> sequenceIfDated(RequestContext context, Item item) {
    return item.date() == null
        ? Optional.empty()
        : state
            .findLocal(NamespaceRecord.TABLE, new NamespaceKey(context.tenant(), item.namespace()))
            .filter(namespace -> namespace.rule().sequence() != null);
  }
}
