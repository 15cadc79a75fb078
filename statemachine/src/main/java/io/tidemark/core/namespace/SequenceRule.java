package io.tidemark.core.namespace;

import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.period.Period;
import io.tidemark.period.Recurrence;
import io.tidemark.period.Reset;
import io.tidemark.period.YearStart;
import io.tidemark.template.MalformedTemplateException;
import io.tidemark.template.RecentTemplates;
import io.tidemark.template.Template;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of a rule that configures a sequence. The constructor does not validate it; see {@link
 * #faults()}.
 *
 * @param mode how values are issued; frozen
 * @param start the first value; frozen
 * @param step the distance between values; frozen
 * @param max the last value that may be issued, inclusive; a sequence never wraps around
 * @param rangeSizeMin the fewest values that a node reserves at once in mode {@code range}
 * @param rangeSizeMax the most values that a node reserves at once in mode {@code range}
 * @param template the format of the IDs; null for plain decimal numbers; frozen
 * @param reset how often the values restart; frozen
 * @param zone the IANA time zone of the periods; {@link #ZONE_DEFAULT} without reset; frozen. Only
 *     its syntax is checked here, because time zone data differs between machines
 * @param yearStart the day on which years start, which also aligns quarters; frozen
 * @param lateMillis how long after its end a period stays open for requests that name it
 */
public record SequenceRule(
    SequenceMode mode,
    long start,
    long step,
    long max,
    long rangeSizeMin,
    long rangeSizeMax,
    @Nullable String template,
    Reset reset,
    String zone,
    YearStart yearStart,
    long lateMillis) {

  /** The zone of a rule that names none. */
  public static final String ZONE_DEFAULT = "UTC";

  private static final int ZONE_LENGTH_MAX = 64;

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
      new SequenceRule(SequenceMode.RANGE, 1, 1, VALUE_MAX, 100, 10_000_000);

  private static final RecentTemplates TEMPLATES = new RecentTemplates();

  /** Creates a rule that uses calendar years. */
  public SequenceRule(
      SequenceMode mode,
      long start,
      long step,
      long max,
      long rangeSizeMin,
      long rangeSizeMax,
      @Nullable String template,
      Reset reset,
      String zone) {
    this(
        mode,
        start,
        step,
        max,
        rangeSizeMin,
        rangeSizeMax,
        template,
        reset,
        zone,
        YearStart.JANUARY_1,
        0);
  }

  /** Creates a rule that prints plain decimal numbers and never resets. */
  public SequenceRule(
      SequenceMode mode, long start, long step, long max, long rangeSizeMin, long rangeSizeMax) {
    this(mode, start, step, max, rangeSizeMin, rangeSizeMax, null, Reset.NONE, ZONE_DEFAULT);
  }

  /** Returns a copy with another mode. */
  public SequenceRule withMode(SequenceMode other) {
    return new SequenceRule(
        other,
        start,
        step,
        max,
        rangeSizeMin,
        rangeSizeMax,
        template,
        reset,
        zone,
        yearStart,
        lateMillis);
  }

  /** Returns a copy with another template, reset and zone. */
  public SequenceRule withTemplate(@Nullable String other, Reset otherReset, String otherZone) {
    return new SequenceRule(
        mode,
        start,
        step,
        max,
        rangeSizeMin,
        rangeSizeMax,
        other,
        otherReset,
        otherZone,
        yearStart,
        lateMillis);
  }

  /** Returns a copy whose years start on another day. */
  public SequenceRule withYearStart(YearStart other) {
    return new SequenceRule(
        mode,
        start,
        step,
        max,
        rangeSizeMin,
        rangeSizeMax,
        template,
        reset,
        zone,
        other,
        lateMillis);
  }

  /** Returns a copy with another {@code late} duration. */
  public SequenceRule withLate(long millis) {
    return new SequenceRule(
        mode,
        start,
        step,
        max,
        rangeSizeMin,
        rangeSizeMax,
        template,
        reset,
        zone,
        yearStart,
        millis);
  }

  /** Returns the reset interval together with the start of the year. */
  public Recurrence recurrence() {
    return new Recurrence(reset, yearStart);
  }

  /** Returns the lowest feature level that supports this rule. */
  int featureLevel() {
    if (mode == SequenceMode.GAPLESS) {
      return FeatureLevel.ACCESS;
    }
    if (reset == Reset.QUARTERLY
        || !yearStart.isJanuary1()
        || lateMillis != 0
        || hasLaterTemplate()) {
      return NamespaceRule.STATUTORY_LEVEL;
    }
    boolean plain = template == null && reset == Reset.NONE && zone.equals(ZONE_DEFAULT);
    return plain ? 1 : NamespaceRule.TEMPLATES_LEVEL;
  }

  private boolean hasLaterTemplate() {
    try {
      return template != null && Template.compile(template, recurrence()).usesExtendedSyntax();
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
  public SequenceRule bounded() {
    Template compiled = compiled();
    return compiled == null || compiled.valueMax() >= max
        ? this
        : new SequenceRule(
            mode,
            start,
            step,
            compiled.valueMax(),
            rangeSizeMin,
            rangeSizeMax,
            template,
            reset,
            zone,
            yearStart,
            lateMillis);
  }

  /** Explains that too few values are left, and whether the template or {@code max} limits them. */
  public String shortage(NamespaceName namespace, long left, long promised, long wanted) {
    Template compiled = compiled();
    boolean byWidth = compiled != null && compiled.valueMax() <= max;
    String limit =
        compiled != null && byWidth
            ? "%d, the most that fits the width in its template %s"
                .formatted(compiled.valueMax(), template)
            : "its max " + max;
    return "namespace %s has %d values left up to %s%s, %d were asked for%s"
        .formatted(
            namespace,
            left,
            limit,
            promised == 0 ? "" : ", and %d more for open transactions".formatted(promised),
            wanted,
            !byWidth
                ? ""
                : reset == Reset.NONE
                    ? "; create a namespace with a wider template"
                    : "; wait for the next period, or create a namespace with a wider template");
  }

  /** Validates the rule. Returns an empty list if it can be stored. */
  public List<FieldFault> faults() {
    List<FieldFault> faults = new ArrayList<>();
    if (start < 0 || start > VALUE_MAX) {
      faults.add(new FieldFault("start", "%d is not within 0..%d".formatted(start, VALUE_MAX)));
    }
    if (step < 1 || step > STEP_MAX) {
      faults.add(new FieldFault("step", "%d is not within 1..%d".formatted(step, STEP_MAX)));
    }
    if (max < start || max > VALUE_MAX) {
      faults.add(
          new FieldFault(
              "max", "%d is not within start (%d)..%d".formatted(max, start, VALUE_MAX)));
    }
    if (rangeSizeMin < 1 || rangeSizeMin > RANGE_SIZE_MAX) {
      faults.add(
          new FieldFault(
              "range_size_min", "%d is not within 1..%d".formatted(rangeSizeMin, RANGE_SIZE_MAX)));
    }
    if (rangeSizeMax < rangeSizeMin || rangeSizeMax > RANGE_SIZE_MAX) {
      faults.add(
          new FieldFault(
              "range_size_max",
              "%d is not within range_size_min (%d)..%d"
                  .formatted(rangeSizeMax, rangeSizeMin, RANGE_SIZE_MAX)));
    }
    faults.addAll(formatFaults());
    return List.copyOf(faults);
  }

  private List<FieldFault> formatFaults() {
    List<FieldFault> faults = new ArrayList<>();
    if (template != null) {
      try {
        Template compiled = Template.compile(template, recurrence());
        if (mode == SequenceMode.GAPLESS && !compiled.isRepeatable()) {
          faults.add(
              new FieldFault(
                  "template",
                  "prints {rand} or {node}, so an ID can't be reproduced for a retry, which mode"
                      + " gapless requires"));
        }
        long valueMax = compiled.valueMax();
        if (start > valueMax) {
          faults.add(
              new FieldFault(
                  "start",
                  "%d is beyond %d, the last value that the template prints"
                      .formatted(start, valueMax)));
        }
      } catch (MalformedTemplateException e) {
        faults.add(new FieldFault("template", String.valueOf(e.getMessage())));
      }
    } else if (reset != Reset.NONE) {
      faults.add(
          new FieldFault(
              "template",
              "is required with reset %s: values start again, so the period must be printed"
                  .formatted(reset.word())));
    }
    if (!isZone(zone)) {
      faults.add(
          new FieldFault("zone", "'%s' is not the name of an IANA time zone".formatted(zone)));
    } else if (reset == Reset.NONE && !zone.equals(ZONE_DEFAULT)) {
      faults.add(new FieldFault("zone", "is only for a rule with reset; leave it out"));
    }
    if (lateMillis < 0 || lateMillis > LATE_MILLIS_MAX) {
      faults.add(
          new FieldFault(
              "late", "is not within 0 and %d days".formatted(LATE_MILLIS_MAX / 86_400_000)));
    } else if (lateMillis > 0 && reset == Reset.NONE) {
      faults.add(new FieldFault("late", "is only for a rule with reset; leave it out"));
    }
    if (!yearStart.isJanuary1() && (reset == Reset.NONE || reset == Reset.WEEKLY)) {
      faults.add(
          new FieldFault(
              "year_starts",
              "is only for a rule whose periods lie in a year, not for reset %s; leave it out"
                  .formatted(reset.word())));
    }
    return faults;
  }

  private static boolean isZone(String name) {
    return !name.isEmpty()
        && name.length() <= ZONE_LENGTH_MAX
        && name.chars().allMatch(SequenceRule::isOfZone);
  }

  private static boolean isOfZone(int c) {
    return (c >= 'a' && c <= 'z')
        || (c >= 'A' && c <= 'Z')
        || (c >= '0' && c <= '9')
        || "/_+-".indexOf(c) >= 0;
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
