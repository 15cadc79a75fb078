package io.tidemark.core.line;

/**
 * What a line has reserved in a minute beyond what its {@link ReservedRecord} says. It is kept in
 * the line, so that only the first increment of each minute writes a second row.
 *
 * @param minute in replicated time, since 1970
 * @param last the last of the values; 0 if there are none
 */
public record PendingSummary(long minute, long last, long count) {

  /** For a line that has no summary yet. */
  public static final PendingSummary NONE = new PendingSummary(0, 0, 0);

  /** Returns the summary of the same minute, with these values. */
  public ReservedRecord addedTo(ReservedRecord summary) {
    return new ReservedRecord(
        summary.namespace(),
        summary.first(),
        Math.max(summary.last(), last),
        summary.count() + count,
        summary.series());
  }
}
