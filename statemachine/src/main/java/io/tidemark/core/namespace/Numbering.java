package io.tidemark.core.namespace;

import io.tidemark.core.value.FieldFault;
import java.util.ArrayList;
import java.util.List;

/**
 * The options of a sequence that numbers documents.
 *
 * @param earlyMillis how long before it begins a period is open for requests that name it; frozen
 * @param chronological whether a date before that of the line's last document is refused
 * @param sharedCounter whether all series count on one line; frozen
 */
public record Numbering(long earlyMillis, boolean chronological, boolean sharedCounter) {

  public static final Numbering DEFAULT = new Numbering(0, false, false);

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
    if (sharedCounter && !hasSeries) {
      faults.add(
          new FieldFault("series_counter", "is only for a template with {series}; leave it out"));
    }
    return faults;
  }
}
