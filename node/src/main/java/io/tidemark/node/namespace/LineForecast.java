package io.tidemark.node.namespace;

import io.tidemark.core.line.DetailRules;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.Lines;
import io.tidemark.core.namespace.ClosedBooks;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.namespace.NamespaceReadService.LineStatus;
import io.tidemark.node.namespace.Outlook.Line;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the lines that can still issue, and forecasts their end. Serves one read of the state. */
final class LineForecast {

  /** The largest values of SQL's integer types, signed and unsigned, and of JavaScript's. */
  private static final Set<Long> INTEGER_LIMITS =
      Stream.of(7, 8, 15, 16, 23, 24, 31, 32, 53)
          .map(bits -> (1L << bits) - 1)
          .collect(Collectors.toUnmodifiableSet());

  /** This many values last for decades at a million a second. */
  static final long ENDLESS_VALUES = 1_000_000_000_000_000L;

  /** There can be millions of series, so the demand of one with more left isn't watched. */
  private static final double FRESH_SERIES_SHARE = 0.9;

  private final View view;
  private final ImportEvents imports;
  private final long nowMillis;
  private final boolean measuresAll;

  /**
   * @param measuresAll false to save the reads for the demand of lines that are far from their end,
   *     which then appear idle
   */
  LineForecast(View view, InstantSource wall, boolean measuresAll) {
    this.view = view;
    this.imports = new ImportEvents(view);
    this.nowMillis = nowMillis(view, wall);
    this.measuresAll = measuresAll;
  }

  /** Returns the time by which a request would choose its period. */
  static long nowMillis(View view, InstantSource wall) {
    long replicated = view.cluster().replicatedTimeMillis();
    long latest = replicated + LineCommand.PERIOD_AHEAD_MILLIS_MAX;
    return replicated == 0 ? wall.millis() : Math.clamp(wall.millis(), replicated, latest);
  }

  /**
   * Judges a namespace's layout or its open lines.
   *
   * @param series those to judge, if each has its own lines
   */
  List<Outlook> of(NamespaceRecord namespace, Collection<String> series) {
    Instant now = Instant.ofEpochMilli(nowMillis);
    SequenceRule rule = namespace.rule().sequence();
    if (rule == null) {
      return namespace.rule().exhaustionMillis().stream()
          .mapToObj(end -> Outlook.ofLayout(Instant.ofEpochMilli(end), now))
          .toList();
    }
    if (rule.hasUnprintedSeries()) {
      return List.of();
    }
    List<Outlook> found = new ArrayList<>();
    PeriodCalendar.of(rule)
        .ifPresent(calendar -> {
          for (String each : rule.hasSeriesLines() ? series : List.of("")) {
            openLines(namespace, rule, calendar, each)
                .forEach(line -> found.add(Outlook.of(line, now)));
          }
        });
    return List.copyOf(found);
  }

  /**
   * Returns whether a namespace is a plain counter without a limit. Most are, and below {@link
   * #ENDLESS_VALUES} their increments change nothing worth knowing.
   */
  static boolean isEndless(NamespaceRecord namespace) {
    SequenceRule rule = namespace.rule().sequence();
    return rule != null
        && RedisKeyService.isPlain(rule)
        && rule.mode() == SequenceMode.MONOTONIC
        && rule.max() == SequenceRule.VALUE_MAX;
  }

  private List<Line> openLines(
      NamespaceRecord namespace, SequenceRule rule, PeriodCalendar calendar, String series) {
    PeriodSpan span = calendar.at(nowMillis);
    LineKey key = Lines.key(view, namespace, series, span.label());
    if (key == null
        || DetailRules.restrictedSeries(namespace, series, view.cluster().epoch()) != null) {
      return List.of();
    }
    List<Line> lines = new ArrayList<>();
    LineRecord stored = view.table(LineRecord.TABLE).get(key);
    lines.add(line(namespace, rule, series, key, stored, span));
    otherOpenPeriods(namespace, rule, calendar, key)
        .forEach((other, line) -> lines.add(line(namespace, rule, series, other, line, span)));
    return List.copyOf(lines);
  }

  /** Returns the lines that {@code late} keeps open, and those that {@code early} has opened. */
  private Map<LineKey, LineRecord> otherOpenPeriods(
      NamespaceRecord namespace, SequenceRule rule, PeriodCalendar calendar, LineKey current) {
    if (!rule.resets()) {
      return Map.of();
    }
    long openAfterMillis = nowMillis - rule.periods().lateMillis();
    PeriodLabel oldest = calendar.at(Math.max(0, openAfterMillis)).label();
    Map<LineKey, LineRecord> open = new TreeMap<>();
    view.table(LineRecord.TABLE)
        .scanGroup(
            new LineKey(current.tenant(), current.namespaceNumber(), oldest),
            key -> key.namespaceNumber() == current.namespaceNumber(),
            (key, line) -> {
              if (!key.equals(current)
                  && line.period().endMillis() > openAfterMillis
                  && !ClosedBooks.coversPeriod(namespace.rule(), key.label())) {
                open.put(key, line);
              }
              return true;
            });
    return Collections.unmodifiableMap(open);
  }

  /**
   * @param stored null if the line of the present period has not started
   */
  private Line line(
      NamespaceRecord namespace,
      SequenceRule rule,
      String series,
      LineKey key,
      @Nullable LineRecord stored,
      PeriodSpan present) {
    long mark =
        stored == null
            ? Lines.firstValue(view, namespace, key.label(), present.proposed())
            : stored.highWaterMark();
    SequenceRule bounded =
        rule.bounded(
            series.isEmpty() ? RuleWarnings.longestSeries(rule) : series, view.cluster().epoch());
    long left = bounded.remainingFrom(mark);
    long all = Math.max(1, capacity(rule, bounded));
    boolean far = left > ENDLESS_VALUES || (!series.isEmpty() && left > FRESH_SERIES_SHARE * all);
    LineDemand demand =
        new LineDemand(view, imports, namespace, rule, key, measuresAll || !far ? stored : null);
    boolean current = key.label().equals(present.label());
    long endMillis = (current || stored == null ? present.window() : stored.period()).endMillis();
    // After its end, a period is left with the few requests that name it.
    long usedUntilMillis =
        endMillis <= nowMillis && demand.perSecond() > 0
            ? endMillis + rule.periods().lateMillis()
            : endMillis;
    return new Line(
        series,
        current,
        mark,
        new LineStatus(
            rule.resets() ? Optional.of(key.label().value()) : Optional.empty(),
            left,
            all,
            demand.exhausted(left).filter(end -> end.toEpochMilli() < usedUntilMillis),
            demand.perSecond()));
  }

  /**
   * Returns the number of values against which the rest is judged. A counter that was moved in near
   * the end of its width or type is nearly full, but a fresh range between two numbers isn't.
   */
  private static long capacity(SequenceRule rule, SequenceRule bounded) {
    boolean whole =
        bounded.max() < rule.max()
            || rule.max() == SequenceRule.VALUE_MAX
            || INTEGER_LIMITS.contains(rule.max());
    return bounded.remainingFrom(whole ? Math.min(1, rule.start()) : rule.start());
  }
}
