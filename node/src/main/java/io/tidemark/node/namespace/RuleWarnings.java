package io.tidemark.node.namespace;

import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.Lines;
import io.tidemark.core.namespace.FormerRetention;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.issue.support.KnownSeries;
import io.tidemark.node.namespace.mark.UnusedPeriods;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.DurationText;
import io.tidemark.period.Reset;
import io.tidemark.template.MalformedTemplateException;
import io.tidemark.template.Template;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Warns about valid rules that can run out early, forget documents, skip numbers, print the wrong
 * year, or repeat numbers that were issued elsewhere.
 */
final class RuleWarnings {

  /** How many namespaces of a tenant a rule is compared with. */
  private static final int COMPARED_MAX = 1_000;

  /** How many overlapping namespaces are reported. */
  private static final int REPORTED_MAX = 3;

  /** A maximum length that leaves fewer values than this gets a warning. */
  private static final int FEW_VALUES = 100_000;

  /** A smaller step may interleave the numbers of several systems. */
  private static final long LARGE_STEP = 100;

  /** How many series are checked for a counter past the end. */
  private static final int SERIES_CHECKED_MAX = 200;

  private static final long YEAR_MILLIS = Duration.ofDays(365).toMillis();

  private static final Template PLAIN_NUMBERS = plainNumbers();

  private RuleWarnings() {}

  /** Returns the warnings for a valid rule, which may or may not be stored under this name. */
  static List<String> of(
      View view, Caller caller, NamespaceName name, NamespaceRule rule, long nowMillis) {
    SequenceRule sequence = rule.sequence();
    if (sequence == null) {
      return List.of();
    }
    NamespaceKey key = new NamespaceKey(caller.tenant(), name);
    NamespaceRecord stored = view.table(NamespaceRecord.TABLE).get(key);
    List<String> warnings = new ArrayList<>();
    if (sequence.resets() && sequence.start() != SequenceRule.DEFAULT.start()) {
      warnings.add(
          "with reset, every period starts at %d, not only the current one; to go on after the last ID of another system, remove start first, because it can't change afterwards, and run: %s"
              .formatted(sequence.start(), UnusedPeriods.continueCommand(key)));
    }
    if (sequence.mode() == SequenceMode.GAPLESS
        && FormerRetention.isShorter(rule.retentionMillis(), YEAR_MILLIS)) {
      warnings.add(
          "retention keeps documents for only %s, after which a retried order gets a second number; for invoices, leave it out or give years, such as 10y"
              .formatted(DurationText.inWords(rule.retentionMillis())));
    }
    fewValues(sequence, view.cluster().epoch()).ifPresent(warnings::add);
    largeStep(stored, sequence).ifPresent(warnings::add);
    weekYear(view, stored, sequence).ifPresent(warnings::add);
    passedEnd(view, stored, sequence, nowMillis).ifPresent(warnings::add);
    UnusedPeriods.ofRule(view, key, stored, sequence, nowMillis).ifPresent(warnings::add);
    for (NamespaceRecord other : overlapping(view, caller, name, sequence)) {
      warnings.add(
          "%snamespace %s can print the same IDs as %s; use a different prefix or, if %s replaces it, stop using it and go on after its last ID: %s"
              .formatted(
                  other.deleted() ? "deleted " : "",
                  other.name(),
                  name,
                  name,
                  UnusedPeriods.continueCommand(key)));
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

  /** Leaf and TinyID call the size of a segment "step". Once the step is frozen, it is too late. */
  private static Optional<String> largeStep(@Nullable NamespaceRecord stored, SequenceRule rule) {
    return rule.step() < LARGE_STEP || (stored != null && stored.isFrozen())
        ? Optional.empty()
        : Optional.of(
            "step is the distance between IDs, so %d is followed by %d, and it can't change after the first ID; if you meant how many values a node reserves at once, remove step and set range_size_min"
                .formatted(rule.start(), rule.skip(rule.start(), 1)));
  }

  private static Optional<String> weekYear(
      View view, @Nullable NamespaceRecord stored, SequenceRule rule) {
    return RuleFix.ofWeekYear(view, stored, rule)
        .map(fix ->
            "YYYY and YY are the year of the ISO week, so IDs from around 1 January can show"
                + " the wrong year; "
                + fix.advice()
                + (fix.fields().isEmpty() ? "" : ": " + fix.arguments()));
  }

  /** Returns a warning if the rule ends below a counter of the current period. */
  private static Optional<String> passedEnd(
      View view, @Nullable NamespaceRecord stored, SequenceRule rule, long nowMillis) {
    PeriodSpan span = PeriodCalendar.of(rule).map(calendar -> calendar.at(nowMillis)).orElse(null);
    if (stored == null || stored.rule().sequence() == null || span == null) {
      return Optional.empty();
    }
    boolean bySeries = Lines.areBySeries(stored);
    for (String series :
        bySeries ? KnownSeries.first(view, stored, SERIES_CHECKED_MAX) : List.of("")) {
      LineKey key = Lines.key(view, stored, series, span.label());
      LineRecord line = key == null ? null : view.table(LineRecord.TABLE).get(key);
      long last = rule.bounded(series, view.cluster().epoch()).max();
      if (line != null && line.highWaterMark() > last) {
        String limit =
            last == rule.max()
                ? "max"
                : last == rule.printable().max() ? "the template's width" : "max_length";
        return Optional.of(
            "%s ends the numbers at %d, but the counter%s is already at %d, so it issues no more IDs; unless you meant to stop it, raise that limit"
                .formatted(
                    limit, last, bySeries ? " of series " + series : "", line.highWaterMark()));
      }
    }
    return Optional.empty();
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
    NamespaceRecord.scanTenant(
        view,
        caller.tenant(),
        (key, other) -> {
          if (!key.name().equals(name)
              && (other.pastUse().reserved() || !other.deleted())
              && caller.mayReadRule(key.name())
              && overlaps(rule, template, other)) {
            found.add(other);
          }
          return ++compared[0] < COMPARED_MAX && found.size() < REPORTED_MAX;
        });
    return List.copyOf(found);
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
