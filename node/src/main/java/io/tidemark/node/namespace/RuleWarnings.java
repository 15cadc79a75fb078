package io.tidemark.node.namespace;

import io.tidemark.access.Permission;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.service.request.Caller;
import io.tidemark.period.Reset;
import io.tidemark.template.MalformedTemplateException;
import io.tidemark.template.Template;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Warns about valid rules that can run out early, skip numbers, or repeat numbers that were issued
 * elsewhere.
 */
final class RuleWarnings {

  /** How many namespaces of a tenant a rule is compared with. */
  private static final int COMPARED_MAX = 1_000;

  /** How many overlapping namespaces are reported. */
  private static final int REPORTED_MAX = 3;

  /** A maximum length that leaves fewer values than this gets a warning. */
  private static final int FEW_VALUES = 100_000;

  private static final Template PLAIN_NUMBERS = plainNumbers();

  private RuleWarnings() {}

  /** Returns the warnings for a valid rule, which may or may not be stored under this name. */
  static List<String> of(
      View view, Caller caller, NamespaceName name, NamespaceRule rule, long nowMillis) {
    SequenceRule sequence = rule.sequence();
    if (sequence == null) {
      return List.of();
    }
    List<String> warnings = new ArrayList<>();
    if (sequence.resets() && sequence.start() != SequenceRule.DEFAULT.start()) {
      warnings.add(
          "with reset, every period starts at %d, not only the current one; to go on after the last ID of another system, remove start first, because it can't change afterwards, and run: %s"
              .formatted(sequence.start(), continueCommand(name)));
    }
    fewValues(sequence, view.cluster().epoch()).ifPresent(warnings::add);
    NamespaceRecord stored =
        view.table(NamespaceRecord.TABLE).get(new NamespaceKey(caller.tenant(), name));
    unusedPastPeriod(view, stored, sequence, nowMillis)
        .map(
            label ->
                "late opens periods from before this namespace issued IDs, back to %s, and they start at %d; if another system numbered documents in them, run this for each period to avoid duplicates: %s"
                    .formatted(label, sequence.start(), continueCommand(name)))
        .ifPresent(warnings::add);
    for (NamespaceRecord other : overlapping(view, caller, name, sequence)) {
      warnings.add(
          "%snamespace %s can print the same IDs as %s; use a different prefix or, if %s replaces it, stop using it and go on after its last ID: %s"
              .formatted(
                  other.deleted() ? "deleted " : "",
                  other.name(),
                  name,
                  name,
                  continueCommand(name)));
    }
    return List.copyOf(warnings);
  }

  /** Returns the allowed series that reaches the maximum length first; empty if any is allowed. */
  static String longestSeries(SequenceRule rule) {
    return rule.numbering().allowedSeries().stream()
        .max(Comparator.comparingInt(String::length))
        .orElse("");
  }

  private static Optional<String> fewValues(SequenceRule rule, long epoch) {
    String series = longestSeries(rule);
    SequenceRule bounded = rule.bounded(series, epoch);
    if (bounded.max() == rule.printable().max()
        || bounded.remainingFrom(rule.start()) >= FEW_VALUES) {
      return Optional.empty();
    }
    String where =
        series.isEmpty()
            ? " in a series of one character, and sooner in longer ones"
            : " in series " + series;
    return Optional.of(
        "max_length ends the numbers at %d%s; if you need more, shorten the template"
            .formatted(bounded.max(), rule.hasSeries() ? where : ""));
  }

  private static String continueCommand(NamespaceName name) {
    return "tidemark namespace continue %s --after LAST_ID".formatted(name);
  }

  /** Returns the oldest open period, if it has ended and precedes all that the namespace used. */
  private static Optional<PeriodLabel> unusedPastPeriod(
      View view, @Nullable NamespaceRecord stored, SequenceRule rule, long nowMillis) {
    long openSince =
        Math.max(
            nowMillis - rule.periods().lateMillis(),
            stored == null ? 0 : stored.pastUse().closedMillis());
    return PeriodCalendar.of(rule)
        .map(calendar -> calendar.at(openSince))
        .filter(oldest -> oldest.window().endMillis() <= nowMillis)
        .filter(oldest -> stored == null || !wasInUse(view, stored, oldest))
        .map(PeriodSpan::label);
  }

  private static boolean wasInUse(View view, NamespaceRecord stored, PeriodSpan period) {
    SequenceRule rule = stored.rule().sequence();
    if (rule != null && rule.hasSeriesLines()) {
      // The lines of a million series can't be searched, so go by the time of creation if known.
      return stored.pastUse().reserved()
          && (stored.generation() > 1 || stored.changedMillis() < period.window().endMillis());
    }
    LineKey last = new LineKey(stored.tenant(), stored.number(), period.label());
    LineKey first = new LineKey(stored.tenant(), stored.number(), PeriodLabel.NONE);
    boolean[] used = new boolean[1];
    view.table(LineRecord.TABLE)
        .scan(
            first,
            (key, _) -> {
              used[0] = key.compareTo(first) >= 0 && key.compareTo(last) <= 0;
              return false;
            });
    return used[0];
  }

  /** Returns namespaces that the caller may read and whose IDs can equal those of the rule. */
  private static List<NamespaceRecord> overlapping(
      View view, Caller caller, NamespaceName name, SequenceRule rule) {
    if (isCounter(rule)) {
      return List.of();
    }
    Template template = templateOf(rule);
    List<NamespaceRecord> found = new ArrayList<>();
    int[] compared = new int[1];
    view.table(NamespaceRecord.TABLE)
        .scanGroup(
            NamespaceKey.first(caller.tenant()),
            key -> key.tenant().equals(caller.tenant()),
            (key, other) -> {
              if (!key.name().equals(name)
                  && (other.pastUse().reserved() || !other.deleted())
                  && caller.may(Permission.READ, key.name())
                  && overlaps(rule, template, other)) {
                found.add(other);
              }
              return ++compared[0] < COMPARED_MAX && found.size() < REPORTED_MAX;
            });
    return found;
  }

  private static boolean overlaps(SequenceRule rule, Template template, NamespaceRecord other) {
    SequenceRule current = other.rule().sequence();
    return current != null
        && !isCounter(current)
        && IntStream.rangeClosed(0, other.templateVersion())
            .mapToObj(other::sequenceAt)
            .anyMatch(
                theirs -> !splitValues(rule, theirs) && template.overlaps(templateOf(theirs)));
  }

  /** Plain numbers that may have gaps are keys of separate tables, and are meant to overlap. */
  private static boolean isCounter(SequenceRule rule) {
    return rule.template() == null && rule.mode() != SequenceMode.GAPLESS;
  }

  /** Returns whether both rules print values alike, but have no value in common. */
  private static boolean splitValues(SequenceRule one, SequenceRule other) {
    return Objects.equals(one.template(), other.template())
        && !templateOf(one).isOpaque()
        && (one.max() < other.start() || other.max() < one.start());
  }

  private static Template templateOf(SequenceRule rule) {
    return Objects.requireNonNullElse(rule.compiled(), PLAIN_NUMBERS);
  }

  private static Template plainNumbers() {
    try {
      return Template.compile("{seq}", Reset.NONE);
    } catch (MalformedTemplateException e) {
      throw new IllegalStateException(e);
    }
  }
}
