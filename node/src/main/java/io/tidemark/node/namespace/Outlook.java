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

  /** A line without a measured rate is assumed to take one value a day, for at most this long. */
  private static final long ASSUMED_DAYS_MAX = 36_500;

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
    boolean low = status.leftShare() <= FEW_SHARE || (soon && status.leftShare() < FORECAST_SHARE);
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

  /** Returns whether it is low, has a date, or has few enough values left to assume one. */
  boolean isInSight() {
    return supply != Supply.ENOUGH || end.isPresent() || assumedDays().isPresent();
  }

  /** Returns whether its end is in sight, or a measurement could bring it into sight. */
  boolean isWorthWatching() {
    return isInSight() || leftShare() < 1;
  }

  /** Orders namespaces by their ends, also those whose rate is unknown. */
  static Comparator<Outlook> endingFirst(Instant now) {
    return Comparator.comparing(Outlook::supply)
        .thenComparing(outlook ->
            outlook.end().or(() -> outlook.assumedDays().map(now::plus)).orElse(Instant.MAX))
        .thenComparing(FULLEST_FIRST);
  }

  /** Empty for a line that is unused, or that has enough values and starts again. */
  private Optional<Duration> assumedDays() {
    return line.map(Line::status)
        .filter(status -> status.leftShare() < 1 && status.left() <= ASSUMED_DAYS_MAX)
        .filter(status -> supply != Supply.ENOUGH || status.period().isEmpty())
        .map(status -> Duration.ofDays(status.left()));
  }
}
