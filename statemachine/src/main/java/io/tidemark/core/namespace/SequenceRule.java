package io.tidemark.core.namespace;

import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.period.Period;
import io.tidemark.period.Recurrence;
import io.tidemark.period.Reset;
import io.tidemark.period.YearStart;
import io.tidemark.template.MalformedTemplateException;
import io.tidemark.template.NumberBase;
import io.tidemark.template.RecentTemplates;
import io.tidemark.template.Template;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The part of a rule that configures a sequence. The constructor does not validate it; see {@link
 * #faults()}.
 *
 * @param mode how values are issued; frozen
 * @param start the first value; frozen
 * @param step the distance between values; frozen
 * @param max the last value that may be issued, inclusive; a sequence never wraps around
 * @param template the format of the IDs; null for plain decimal numbers; frozen
 * @param numbering the options for documents
 */
public record SequenceRule(
    SequenceMode mode,
    long start,
    long step,
    long max,
    RangeSize rangeSize,
    @Nullable String template,
    PeriodRule periods,
    Numbering numbering) {

  /** How many values a node reserves at once in mode {@code range}. */
  public record RangeSize(long min, long max) {}

  /**
   * When the periods of a sequence begin and close.
   *
   * @param reset how often the values restart; frozen
   * @param zone the IANA time zone of periods and dates; frozen, but see {@link #mayGetZone}. Only
   *     its syntax is checked here, because time zone data differs between machines
   * @param yearStart the day on which years start, which also aligns quarters; frozen
   * @param lateMillis how long after its end a period stays open for requests that name it
   */
  public record PeriodRule(Reset reset, String zone, YearStart yearStart, long lateMillis) {

    public static final PeriodRule NONE =
        new PeriodRule(Reset.NONE, ZONE_DEFAULT, YearStart.JANUARY_1, 0);
  }

  /** The zone of a rule that names none. */
  public static final String ZONE_DEFAULT = "UTC";

  /** The longest that a period can stay open after its end: about 13 months. */
  public static final long LATE_MILLIS_MAX = 400 * 86_400_000L;

  /** The largest step. */
  public static final long STEP_MAX = 1_000_000_000L;

  /**
   * The largest value of any line: one largest step below 2^63, so that the end of a range never
   * overflows.
   */
  public static final long VALUE_MAX = Long.MAX_VALUE - STEP_MAX;

  /** The most values that one command may reserve. */
  public static final long RANGE_SIZE_MAX = 100_000_000L;

  /** Mode {@code range}, 1, 2, 3, ... */
  public static final SequenceRule DEFAULT =
      plain(SequenceMode.RANGE, 1, 1, VALUE_MAX, new RangeSize(100, 10_000_000));

  private static final RecentTemplates TEMPLATES = new RecentTemplates();

  /** Returns a rule that prints plain decimal numbers and never resets. */
  public static SequenceRule plain(
      SequenceMode mode, long start, long step, long max, RangeSize rangeSize) {
    return new SequenceRule(
        mode, start, step, max, rangeSize, null, PeriodRule.NONE, Numbering.DEFAULT);
  }

  /** Returns a copy with another first value. */
  public SequenceRule withStart(long other) {
    return new SequenceRule(mode, other, step, max, rangeSize, template, periods, numbering);
  }

  /** Returns a copy with another mode. */
  public SequenceRule withMode(SequenceMode other) {
    return new SequenceRule(other, start, step, max, rangeSize, template, periods, numbering);
  }

  /** Returns a copy with another template, reset and zone. */
  public SequenceRule withTemplate(@Nullable String other, Reset otherReset, String otherZone) {
    PeriodRule next = new PeriodRule(otherReset, otherZone, periods.yearStart, periods.lateMillis);
    return new SequenceRule(mode, start, step, max, rangeSize, other, next, numbering);
  }

  /** Returns a copy whose years start on another day. */
  public SequenceRule withYearStart(YearStart other) {
    PeriodRule next = new PeriodRule(periods.reset, periods.zone, other, periods.lateMillis);
    return new SequenceRule(mode, start, step, max, rangeSize, template, next, numbering);
  }

  /** Returns a copy with another {@code late} duration. */
  public SequenceRule withLate(long millis) {
    PeriodRule next = new PeriodRule(periods.reset, periods.zone, periods.yearStart, millis);
    return new SequenceRule(mode, start, step, max, rangeSize, template, next, numbering);
  }

  /** Returns a copy with other options for documents. */
  public SequenceRule withNumbering(Numbering other) {
    return new SequenceRule(mode, start, step, max, rangeSize, template, periods, other);
  }

  /** Returns whether the values restart with each period. */
  public boolean resets() {
    return periods.reset() != Reset.NONE;
  }

  /** Returns whether its zone is not the default. {@code Etc/UTC} names UTC explicitly. */
  public boolean namesZone() {
    return !periods.zone().equals(ZONE_DEFAULT);
  }

  /** Returns whether a zone can be added while it is in use, because no ID depends on it. */
  boolean mayGetZone() {
    return !namesZone() && printsNoDate();
  }

  private boolean printsNoDate() {
    return !resets() && !templateUses(Template::printsDocumentDate);
  }

  /** Returns whether the template prints a series. */
  public boolean hasSeries() {
    Template compiled = compiled();
    return compiled != null && compiled.hasSeries();
  }

  /** Returns whether each series has its own number lines. */
  public boolean hasSeriesLines() {
    return !numbering.sharedCounter() && hasSeries();
  }

  /** Returns whether it counts in unprinted series, and so has no line. */
  public boolean hasUnprintedSeries() {
    return numbering.seriesCounter() == SeriesCounter.UNPRINTED;
  }

  /** Returns whether all its values are on one line. */
  public boolean hasSingleLine() {
    return !resets() && !hasSeriesLines() && !hasUnprintedSeries();
  }

  /** Returns whether IDs print more of their date than the period determines. */
  public boolean printsDocumentDate() {
    Template compiled = compiled();
    return compiled != null && compiled.printsDocumentDate();
  }

  /** Returns whether the command for a document must carry its date. */
  public boolean needsDate() {
    return numbering.chronological() || printsDocumentDate();
  }

  /** Returns the reset interval together with the start of the year. */
  public Recurrence recurrence() {
    return new Recurrence(periods.reset(), periods.yearStart());
  }

  /** Returns the lowest feature level that supports this rule. */
  int featureLevel() {
    if (hasUnprintedSeries()) {
      return FeatureLevel.UNPRINTED_SERIES;
    }
    if (templateUses(compiled -> compiled.usesBase(NumberBase.BASE27))) {
      return FeatureLevel.BASE27;
    }
    if (!numbering.allowedSeries().isEmpty() || numbering.maxLength() != 0) {
      return FeatureLevel.ID_RESTRICTIONS;
    }
    if (namesZone() && !numbering.chronological() && printsNoDate()) {
      return FeatureLevel.ZONE_WITHOUT_RESET;
    }
    if (!numbering.equals(Numbering.DEFAULT) || templateUses(Template::usesRegisterSyntax)) {
      return FeatureLevel.REGISTER;
    }
    if (mode == SequenceMode.GAPLESS) {
      return FeatureLevel.GAPLESS;
    }
    if (periods.reset() == Reset.QUARTERLY
        || !periods.yearStart().isJanuary1()
        || periods.lateMillis() != 0
        || templateUses(Template::usesExtendedSyntax)) {
      return NamespaceRule.STATUTORY_LEVEL;
    }
    boolean plain = template == null && !resets() && periods.zone().equals(ZONE_DEFAULT);
    return plain ? 1 : NamespaceRule.TEMPLATES_LEVEL;
  }

  /** Returns whether there is a template, and it is valid for the rule's periods. */
  public boolean hasValidTemplate() {
    return templateUses(_ -> true);
  }

  private boolean templateUses(Predicate<Template> syntax) {
    try {
      return template != null && syntax.test(TEMPLATES.compile(template, recurrence()));
    } catch (MalformedTemplateException e) {
      return false; // Every version rejects it.
    }
  }

  /**
   * Returns the compiled template, or null for plain decimal numbers.
   *
   * @throws IllegalStateException if the rule has {@link #faults}
   */
  public @Nullable Template compiled() {
    if (template == null) {
      return null;
    }
    try {
      return TEMPLATES.compile(template, recurrence());
    } catch (MalformedTemplateException e) {
      throw new IllegalStateException("the rule was never checked: " + e.getMessage(), e);
    }
  }

  /** Returns whether the template distinguishes this period from all others. */
  public boolean prints(Period period) {
    Template compiled = compiled();
    return compiled == null || compiled.prints(period);
  }

  /** Returns whether a value yields the same ID on every node, at any time. */
  public boolean isRepeatable() {
    Template compiled = compiled();
    return compiled == null || compiled.isRepeatable();
  }

  /** Returns whether the rule permutes its values. */
  boolean isOpaque() {
    Template compiled = compiled();
    return compiled != null && compiled.isOpaque();
  }

  /** Returns this rule with {@code max} capped at the largest value that the template can print. */
  public SequenceRule printable() {
    Template compiled = compiled();
    return compiled == null ? this : cappedAt(compiled.valueMax());
  }

  /** As {@link #bounded(String, long)}, for the shortest series and epoch. */
  public SequenceRule bounded() {
    return bounded("", 0);
  }

  /**
   * Returns this rule with {@code max} capped at the largest value that a new ID can have, given
   * the template and the maximum length. That may be below {@code start}.
   */
  public SequenceRule bounded(String series, long epoch) {
    return printable().cappedAt(lastValueOfMaxLength(series, epoch));
  }

  /** Returns the largest value whose ID fits the maximum length, or -1 if there is none. */
  public long lastValueOfMaxLength(String series, long epoch) {
    return LengthLimit.valueMax(this, series.length(), epoch);
  }

  private SequenceRule cappedAt(long value) {
    return value >= max
        ? this
        : new SequenceRule(mode, start, step, value, rangeSize, template, periods, numbering);
  }

  /** As the other {@code shortage}, for the shortest series and epoch. */
  public String shortage(NamespaceName namespace, long left, long reservedCapacity, long wanted) {
    return shortage(namespace, "", 0, left, reservedCapacity, wanted);
  }

  /**
   * Explains that too few values are left, and which field of this {@link #bounded} rule limits
   * them.
   */
  public String shortage(
      NamespaceName namespace,
      String series,
      long epoch,
      long left,
      long reservedCapacity,
      long wanted) {
    Template compiled = compiled();
    String limit = "its max " + max;
    String advice = "";
    String either = resets() ? "; wait for the next period, or " : "; ";
    if (compiled != null && compiled.valueMax() <= max) {
      limit =
          "%d, the most that fits the width in its template %s"
              .formatted(compiled.valueMax(), template);
      advice =
          either
              + (compiled.isOpaque()
                  ? "use a new namespace whose IDs look different, because an opaque template can't"
                      + " change"
                  : "widen the template, for example with {seq:N+}");
    } else if (lastValueOfMaxLength(series, epoch) <= max) {
      limit = "its max_length of %d characters".formatted(numbering.maxLength());
      advice = either + "raise max_length, or shorten the template";
    }
    String promised =
        reservedCapacity == 0
            ? ""
            : ", and %d more for open transactions".formatted(reservedCapacity);
    return "namespace %s has %d values left up to %s%s, %d were asked for%s"
        .formatted(namespace, left, limit, promised, wanted, advice);
  }

  /** Validates the rule. Returns an empty list if it can be stored. */
  public List<FieldFault> faults() {
    return SequenceRuleCheck.faults(this);
  }

  /**
   * Returns how many values can still be reserved from a mark on.
   *
   * @param mark the first value never reserved; a whole number of steps after {@link #start}
   */
  public long remainingFrom(long mark) {
    return mark > max ? 0 : (max - mark) / step + 1;
  }

  /**
   * Returns the value {@code count} steps after a mark. Saturates at the first value above {@link
   * #VALUE_MAX} instead of overflowing.
   *
   * @param mark a whole number of steps after {@link #start}
   * @param count how many values to skip
   */
  public long skip(long mark, long count) {
    long left = mark > VALUE_MAX ? 0 : (VALUE_MAX - mark) / step + 1;
    return mark + Math.min(count, left) * step;
  }

  /** Rounds up to a value of the line. {@code value} must not exceed {@link #VALUE_MAX}. */
  public long alignUp(long value) {
    long past = Math.max(0, value - start);
    long steps = past / step + (past % step == 0 ? 0 : 1);
    return start + steps * step;
  }
}
