package io.tidemark.core.namespace;

import io.tidemark.core.value.FieldFault;
import io.tidemark.template.Template;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The options of a sequence that numbers documents.
 *
 * @param earlyMillis how long before it begins a period is open for requests that name it; frozen
 * @param chronological whether a date before that of the line's last document is refused
 * @param seriesCounter frozen
 * @param allowedSeries the only series that get new numbers; empty for any
 * @param maxLength the most characters that a new ID may have; 0 for no limit
 */
public record Numbering(
    long earlyMillis,
    boolean chronological,
    SeriesCounter seriesCounter,
    List<String> allowedSeries,
    int maxLength) {

  public static final Numbering DEFAULT = new Numbering(0, false, SeriesCounter.SEPARATE);

  /** The maximum number of allowed series. */
  public static final int ALLOWED_SERIES_MAX = 200;

  /** Their maximum total length, which keeps the namespace's row small. */
  private static final int ALLOWED_SERIES_LENGTH_MAX = 2_048;

  public Numbering {
    allowedSeries = List.copyOf(allowedSeries);
  }

  /** Creates options that allow any series and any length. */
  public Numbering(long earlyMillis, boolean chronological, SeriesCounter seriesCounter) {
    this(earlyMillis, chronological, seriesCounter, List.of(), 0);
  }

  /** Returns whether all series count on one line. */
  public boolean sharedCounter() {
    return seriesCounter == SeriesCounter.SHARED;
  }

  public boolean allows(String series) {
    return allowedSeries.isEmpty() || allowedSeries.contains(series);
  }

  /**
   * Validates these options as part of a rule.
   *
   * @param hasSeries whether the rule's template prints a series
   */
  List<FieldFault> faults(SequenceRule rule, boolean hasSeries) {
    List<FieldFault> faults = new ArrayList<>();
    if (earlyMillis < 0 || earlyMillis > SequenceRule.LATE_MILLIS_MAX) {
      faults.add(
          new FieldFault(
              "early",
              "is not within 0 and %d days".formatted(SequenceRule.LATE_MILLIS_MAX / 86_400_000)));
    } else if (earlyMillis > 0 && !rule.resets()) {
      faults.add(new FieldFault("early", "is only for a rule with reset; leave it out"));
    }
    if (rule.mode() == SequenceMode.RANGE && hasSeries) {
      faults.add(
          new FieldFault("mode", "must be monotonic or gapless for a template with {series}"));
    }
    if (rule.mode() == SequenceMode.RANGE && chronological) {
      faults.add(new FieldFault("chronological", "needs mode monotonic or gapless"));
    }
    if (rule.hasUnprintedSeries()) {
      faults.addAll(faultsOfUnprinted(rule));
    }
    if (sharedCounter() && !hasSeries) {
      faults.add(
          new FieldFault("series_counter", "is only for a template with {series}; leave it out"));
    }
    String invalid = allowedSeries.isEmpty() ? null : invalidSeries(hasSeries);
    if (invalid != null) {
      faults.add(new FieldFault("allowed_series", invalid));
    }
    if (maxLength < 0 || maxLength > Template.ID_LENGTH_MAX) {
      faults.add(
          new FieldFault(
              "max_length", "%d is not within 1..%d".formatted(maxLength, Template.ID_LENGTH_MAX)));
    }
    return faults;
  }

  private List<FieldFault> faultsOfUnprinted(SequenceRule rule) {
    List<FieldFault> faults = new ArrayList<>();
    if (rule.mode() != SequenceMode.MONOTONIC) {
      faults.add(new FieldFault("mode", "must be monotonic for unprinted series; leave it out"));
    }
    String leaveOut = "is not for unprinted series, whose IDs are bare numbers; leave it out";
    if (rule.template() != null) {
      faults.add(new FieldFault("template", leaveOut));
    }
    if (rule.resets()) {
      faults.add(new FieldFault("reset", leaveOut));
    }
    if (chronological) {
      faults.add(new FieldFault("chronological", leaveOut));
    }
    if (maxLength != 0) {
      faults.add(new FieldFault("max_length", leaveOut));
    }
    return faults;
  }

  private @Nullable String invalidSeries(boolean hasSeries) {
    if (!hasSeries) {
      return "is only for a template with {series}; leave it out";
    }
    if (allowedSeries.size() > ALLOWED_SERIES_MAX
        || allowedSeries.stream().mapToInt(String::length).sum() > ALLOWED_SERIES_LENGTH_MAX) {
      return "has more than %d series, or more than %d characters in all"
          .formatted(ALLOWED_SERIES_MAX, ALLOWED_SERIES_LENGTH_MAX);
    }
    return allowedSeries.stream().allMatch(Template::isSeries)
        ? null
        : "must list series of 1 to 64 letters, digits, dots, dashes or underscores";
  }
}
