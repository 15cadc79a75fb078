package io.tidemark.node.namespace.mark;

import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.Lines;
import io.tidemark.core.line.SeriesRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.Document;
import io.tidemark.core.register.Register;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the lines of a held sequence about which nobody has said where the lost cluster left them.
 *
 * <ol>
 *   <li>Every open period of every known or allowed series counts, even if the backup has no line
 *       for it.
 *   <li>A line is stated if the request has its last ID, or its last document was imported after
 *       the latest restore. Such a document has the present epoch, unless its ID prints another.
 * </ol>
 */
final class UnstatedLines {

  private static final int NAMED_MAX = 5;

  private record Line(String series, PeriodLabel label) {}

  private final View view;
  private final NamespaceRecord namespace;
  private final SequenceRule rule;
  private final PeriodCalendar calendar;
  private final long nowMillis;
  private final Set<Line> given;
  private final Set<String> found = new LinkedHashSet<>();
  private boolean anySeries;

  private UnstatedLines(View view, NamespaceRecord namespace, List<LastId> lasts, long nowMillis) {
    this.view = view;
    this.namespace = namespace;
    this.rule = namespace.sequenceAt(namespace.templateVersion());
    this.calendar = PeriodCalendar.require(namespace.name(), rule);
    this.nowMillis = nowMillis;
    this.given =
        lasts.stream()
            .map(last -> new Line(last.series(), last.span().label()))
            .collect(Collectors.toSet());
  }

  /** Names the first unstated lines; none if the namespace is not held. */
  static List<String> of(View view, NamespaceRecord namespace, List<LastId> lasts, long nowMillis) {
    return RestoreHistory.isHeld(view, namespace)
        ? new UnstatedLines(view, namespace, lasts, nowMillis).names()
        : List.of();
  }

  static ProblemException refusal(NamespaceName namespace, List<String> names) {
    return ProblemException.refused(
        Problem.Code.NAMESPACE_HELD,
        ("%s stays on hold, because it could repeat numbers that were issued after the backup:"
                + " there is no last ID and no import for %s%s; import those documents, or give"
                + " each last ID in \"after\"; if there are no more, state that with"
                + " \"nothing_else_issued\": true")
            .formatted(
                namespace,
                names.stream().limit(NAMED_MAX).collect(Collectors.joining(", ")),
                names.size() > NAMED_MAX ? " and others" : ""));
  }

  private List<String> names() {
    if (!Lines.areBySeries(namespace)) {
      add("");
      return List.copyOf(found);
    }
    given.stream().map(Line::series).sorted().forEach(this::add);
    rule.numbering().allowedSeries().forEach(this::add);
    SeriesRecord.scan(view, namespace, null, (_, known) -> add(known.name()));
    return anySeries ? List.copyOf(found) : List.of("any series");
  }

  /** Adds the unstated lines of a series, and returns whether more are wanted. */
  private boolean add(String series) {
    anySeries = true;
    // Replicated time can lag behind the clock after a restore, and decides what is still open.
    long clusterMillis = view.cluster().replicatedTimeMillis();
    long untilMillis = Math.max(nowMillis, clusterMillis) + rule.numbering().earlyMillis();
    PeriodSpan span = calendar.at(Math.min(nowMillis, clusterMillis) - rule.periods().lateMillis());
    while (found.size() <= NAMED_MAX) {
      Line line = new Line(series, span.label());
      if (!given.contains(line) && !endsWithImport(line)) {
        found.add(name(line));
      }
      if (span.window().endMillis() > untilMillis) {
        return true;
      }
      span = calendar.after(span);
    }
    return false;
  }

  private boolean endsWithImport(Line line) {
    LineKey key = Lines.key(view, namespace, line.series(), line.label());
    LineRecord stored = key == null ? null : view.table(LineRecord.TABLE).get(key);
    if (key == null || stored == null || stored.highWaterMark() - rule.step() < rule.start()) {
      return false;
    }
    Document last = Register.byValue(view, namespace, key, stored.highWaterMark() - rule.step());
    return last != null && last.epoch() == view.cluster().epoch();
  }

  private static String name(Line line) {
    String series = line.series().isEmpty() ? "" : "series " + line.series();
    if (line.label().equals(PeriodLabel.NONE)) {
      return series.isEmpty() ? "its counter" : series;
    }
    return (series.isEmpty() ? "" : series + " in ") + "period " + line.label().value();
  }
}
