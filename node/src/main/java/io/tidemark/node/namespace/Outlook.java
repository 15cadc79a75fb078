package io.tidemark.node.namespace;

import io.tidemark.node.namespace.NamespaceReadService.LineStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The verdict on the end of a line or a layout. Findings, gauges and lists all show this one.
 *
 * @param end when it is expected to run out, if that is known
 * @param line empty for a layout
 */
public record Outlook(Supply supply, Optional<Instant> end, Optional<Line> line) {

  private static final double FEW_SHARE = 0.1;

  /** While more than this share is left, a forecast may only reflect a first burst. */
  private static final double FORECAST_SHARE = 0.5;

  private static final Duration SEQUENCE_NOTICE = Duration.ofDays(7);
  private static final Duration LAYOUT_NOTICE = Duration.ofDays(365);

  static final Comparator<Outlook> SOONEST_FIRST =
      Comparator.comparing(outlook -> outlook.end().orElse(Instant.MAX));
  static final Comparator<Outlook> FULLEST_FIRST = Comparator.comparingDouble(Outlook::leftShare);
  static final Comparator<Outlook> NEAREST_FIRST =
      Comparator.comparing(Outlook::supply)
          .thenComparing(SOONEST_FIRST)
          .thenComparing(FULLEST_FIRST);

  /** How much is left, in order of urgency. */
  public enum Supply {
    NONE,
    LOW,
    ENOUGH
  }

  /**
   * A line that can still issue.
   *
   * @param series empty unless each series has its own lines
   * @param current false for a period that only requests with a date reach
   * @param mark the first value that was never reserved
   */
  public record Line(String series, boolean current, long mark, LineStatus status) {

    /** Returns what tells it from the namespace's other lines, or an empty string. */
    String describe() {
      return Stream.of(
              series.isEmpty() ? "" : "series " + series,
              current ? "" : "period " + status.period().orElseThrow())
          .filter(part -> !part.isEmpty())
          .collect(Collectors.joining(", "));
    }
  }

  static Outlook of(Line line, Instant now) {
    LineStatus status = line.status();
    if (status.left() == 0) {
      return new Outlook(Supply.NONE, Optional.empty(), Optional.of(line));
    }
    boolean soon = status.exhausted().filter(now.plus(SEQUENCE_NOTICE)::isAfter).isPresent();
    boolean low = status.leftShare() < (soon ? FORECAST_SHARE : FEW_SHARE);
    return new Outlook(low ? Supply.LOW : Supply.ENOUGH, status.exhausted(), Optional.of(line));
  }

  static Outlook ofLayout(Instant end, Instant now) {
    Supply supply = end.isBefore(now.plus(LAYOUT_NOTICE)) ? Supply.LOW : Supply.ENOUGH;
    return new Outlook(supply, Optional.of(end), Optional.empty());
  }

  /** Returns the remaining fraction of the line, from 1 to 0; 1 for a layout. */
  public double leftShare() {
    return line.map(each -> each.status().leftShare()).orElse(1.0);
  }

  /** Returns whether it is low or has a date. */
  boolean isInSight() {
    return supply != Supply.ENOUGH || end.isPresent();
  }
}
