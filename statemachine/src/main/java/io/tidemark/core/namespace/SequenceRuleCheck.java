package io.tidemark.core.namespace;

import io.tidemark.core.namespace.SequenceRule.PeriodRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.value.FieldFault;
import io.tidemark.period.Reset;
import io.tidemark.template.MalformedTemplateException;
import io.tidemark.template.Template;
import java.util.ArrayList;
import java.util.List;

/** Validates a {@link SequenceRule}. */
final class SequenceRuleCheck {

  private static final int ZONE_LENGTH_MAX = 64;

  private SequenceRuleCheck() {}

  /** Validates the rule. Returns an empty list if it can be stored. */
  static List<FieldFault> faults(SequenceRule rule) {
    List<FieldFault> faults = new ArrayList<>();
    if (rule.start() < 0 || rule.start() > SequenceRule.VALUE_MAX) {
      faults.add(
          new FieldFault(
              "start", "%d is not within 0..%d".formatted(rule.start(), SequenceRule.VALUE_MAX)));
    }
    if (rule.step() < 1 || rule.step() > SequenceRule.STEP_MAX) {
      faults.add(
          new FieldFault(
              "step", "%d is not within 1..%d".formatted(rule.step(), SequenceRule.STEP_MAX)));
    }
    if (rule.max() < rule.start() || rule.max() > SequenceRule.VALUE_MAX) {
      faults.add(
          new FieldFault(
              "max",
              "%d is not within start (%d)..%d"
                  .formatted(rule.max(), rule.start(), SequenceRule.VALUE_MAX)));
    }
    RangeSize size = rule.rangeSize();
    if (size.min() < 1 || size.min() > SequenceRule.RANGE_SIZE_MAX) {
      faults.add(
          new FieldFault(
              "range_size_min",
              "%d is not within 1..%d".formatted(size.min(), SequenceRule.RANGE_SIZE_MAX)));
    }
    if (size.max() < size.min() || size.max() > SequenceRule.RANGE_SIZE_MAX) {
      faults.add(
          new FieldFault(
              "range_size_max",
              "%d is not within range_size_min (%d)..%d"
                  .formatted(size.max(), size.min(), SequenceRule.RANGE_SIZE_MAX)));
    }
    faults.addAll(formatFaults(rule));
    return faults.isEmpty() && rule.numbering().maxLength() > 0
        ? lengthFaults(rule)
        : List.copyOf(faults);
  }

  private static List<FieldFault> lengthFaults(SequenceRule rule) {
    Numbering numbering = rule.numbering();
    int longestSeries = numbering.allowedSeries().stream().mapToInt(String::length).max().orElse(1);
    int length = LengthLimit.length(rule, rule.start(), longestSeries, 0);
    return length <= numbering.maxLength()
        ? List.of()
        : List.of(
            new FieldFault(
                "max_length",
                "is %d, but the first ID can already have %d characters"
                    .formatted(numbering.maxLength(), length)));
  }

  private static List<FieldFault> formatFaults(SequenceRule rule) {
    List<FieldFault> faults = new ArrayList<>();
    PeriodRule periods = rule.periods();
    String template = rule.template();
    boolean hasSeries = false;
    if (template != null) {
      try {
        Template compiled = Template.compile(template, rule.recurrence());
        hasSeries = compiled.hasSeries();
        if (rule.mode() == SequenceMode.GAPLESS && !compiled.isRepeatable()) {
          faults.add(
              new FieldFault(
                  "template",
                  "prints {rand} or {node}, so an ID can't be reproduced for a retry, which mode"
                      + " gapless requires"));
        }
        long valueMax = compiled.valueMax();
        if (rule.start() > valueMax) {
          faults.add(
              new FieldFault(
                  "start",
                  "%d is beyond %d, the last value that the template prints"
                      .formatted(rule.start(), valueMax)));
        }
      } catch (MalformedTemplateException e) {
        faults.add(new FieldFault("template", String.valueOf(e.getMessage())));
      }
    } else if (rule.resets()) {
      faults.add(
          new FieldFault(
              "template",
              "is required with reset %s: values start again, so the period must be printed"
                  .formatted(periods.reset().word())));
    }
    if (!isZone(periods.zone())) {
      faults.add(
          new FieldFault(
              "zone", "'%s' is not the name of an IANA time zone".formatted(periods.zone())));
    }
    if (periods.lateMillis() < 0 || periods.lateMillis() > SequenceRule.LATE_MILLIS_MAX) {
      faults.add(
          new FieldFault(
              "late",
              "is not within 0 and %d days".formatted(SequenceRule.LATE_MILLIS_MAX / 86_400_000)));
    } else if (periods.lateMillis() > 0 && !rule.resets()) {
      faults.add(new FieldFault("late", "is only for a rule with reset; leave it out"));
    }
    if (!periods.yearStart().isJanuary1() && (!rule.resets() || periods.reset() == Reset.WEEKLY)) {
      faults.add(
          new FieldFault(
              "year_starts",
              "is only for a rule whose periods lie in a year, not for reset %s; leave it out"
                  .formatted(periods.reset().word())));
    }
    faults.addAll(rule.numbering().faults(rule, hasSeries));
    return faults;
  }

  private static boolean isZone(String name) {
    return !name.isEmpty()
        && name.length() <= ZONE_LENGTH_MAX
        && name.chars().allMatch(SequenceRuleCheck::isOfZone);
  }

  private static boolean isOfZone(int c) {
    return (c >= 'a' && c <= 'z')
        || (c >= 'A' && c <= 'Z')
        || (c >= '0' && c <= '9')
        || "/_+-".indexOf(c) >= 0;
  }
}
