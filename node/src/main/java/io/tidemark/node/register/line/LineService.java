package io.tidemark.node.register.line;

import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.line.DetailRules;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.Lines;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.series.SeriesCounters;
import io.tidemark.core.series.SeriesNames;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.issue.StoredNamespaces;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.namespace.mark.LineEnds;
import io.tidemark.node.namespace.mark.MarkService.LineEnd;
import io.tidemark.node.register.document.Selections;
import io.tidemark.node.service.request.JobThread;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.period.Period;
import io.tidemark.template.Template;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads the series and the periods of a namespace. Its lists are linearizable. */
public final class LineService {

  /** The maximum page size. */
  public static final int PAGE_MAX = 1_000;

  /**
   * How many of the oldest documents are searched for series that an earlier release did not
   * record.
   */
  private static final int SEARCHED_DOCUMENTS_MAX = 100_000;

  private final ClusterState state;
  private final JobThread scans;
  private final LineEnds ends;

  public LineService(ClusterState state, JobThread scans, SequencePrinting printing) {
    this.state = state;
    this.scans = scans;
    this.ends = new LineEnds(printing);
  }

  /**
   * A series.
   *
   * @param latest the end of its latest period; empty if it has no counter of its own
   */
  public record UsedSeries(String name, Optional<LineEnd> latest) {}

  /**
   * A period that has numbers.
   *
   * @param current whether it contains the present
   */
  public record UsedPeriod(Period period, boolean current) {}

  /**
   * The counter that a series uses now.
   *
   * @param period null if the namespace never resets
   */
  public record SeriesMark(@Nullable Period period, long highWaterMark) {}

  /**
   * Returns the mark of a series in the current period, or the first value if it has issued nothing
   * in it. The read is local, so it is as fresh as that of the namespace.
   */
  public SeriesMark mark(NamespaceRecord namespace, String series) {
    if (SeriesCounters.areIn(namespace)) {
      SeriesService.require(SeriesNames.refusal(List.of(series)));
      return state.readLocal(view -> {
        SeriesCounters counters = SeriesCounters.of(view, namespace);
        return new SeriesMark(null, counters.mark(counters.get(counters.keyOf(series))));
      });
    }
    Selections.requireSeries(namespace, series);
    PeriodCalendar calendar =
        PeriodCalendar.require(namespace.name(), namespace.sequenceAt(namespace.templateVersion()));
    return state.readLocal(view -> {
      PeriodSpan span = calendar.at(view.cluster().replicatedTimeMillis());
      LineKey key = Lines.key(view, namespace, series, span.label());
      LineRecord line = key == null ? null : view.table(LineRecord.TABLE).get(key);
      // A series that is no longer allowed keeps its own counter.
      Rejected restricted =
          key != null && Lines.areBySeries(namespace)
              ? null
              : DetailRules.restrictedSeries(namespace, series, view.cluster().epoch());
      if (restricted != null) {
        throw ProblemException.of(restricted);
      }
      return new SeriesMark(
          span.period(),
          line == null
              ? Lines.firstValue(view, namespace, span.label(), span.proposed())
              : line.highWaterMark());
    });
  }

  /** Returns a page of series, which is empty if the IDs have none. */
  public Page<UsedSeries> series(
      RequestContext context, NamespaceName name, int limit, Optional<String> pageToken) {
    NamespaceRecord namespace =
        state.during(context).read(view -> StoredNamespaces.require(view, context.tenant(), name));
    SequenceRule rule = namespace.rule().sequence();
    if (SeriesCounters.areIn(namespace)) {
      return state
          .during(context)
          .readLocal(view -> unprinted(SeriesCounters.of(view, namespace), limit, pageToken));
    }
    if (rule == null || !rule.hasSeries()) {
      return new Page<>(List.of(), Optional.empty());
    }
    if (rule.hasSeriesLines()) {
      return state
          .during(context)
          .readLocal(view ->
              withCounters(
                  view, StoredNamespaces.require(view, context.tenant(), name), limit, pageToken));
    }
    if (pageToken.isPresent() && !Template.isSeries(pageToken.get())) {
      throw ProblemException.invalidPageToken(pageToken.get());
    }
    FirstNames names = new FirstNames(Comparator.naturalOrder(), pageToken, limit);
    SlicedRead read = new SlicedRead(state, scans, context, namespace);
    read.forEachSeries(series ->
        _ -> {
          names.offer(series);
          return 0;
        });
    AtomicInteger searched = new AtomicInteger();
    read.forEachDocumentSeries(series -> {
      names.offer(series);
      return searched.incrementAndGet() < SEARCHED_DOCUMENTS_MAX;
    });
    return names.page().map(series -> new UsedSeries(series, Optional.empty()));
  }

  private static Page<UsedSeries> unprinted(
      SeriesCounters counters, int limit, Optional<String> pageToken) {
    return SeriesPages.readUnprinted(counters, limit, pageToken)
        .map(series -> {
          long mark = counters.mark(series);
          OptionalLong last = counters.last(series);
          LineEnd end =
              new LineEnd(
                  series.name(),
                  null,
                  last.isPresent() ? Long.toString(last.getAsLong()) : null,
                  mark,
                  mark > counters.rule().max() ? null : Long.toString(mark));
          return new UsedSeries(series.name(), Optional.of(end));
        });
  }

  private Page<UsedSeries> withCounters(
      View view, NamespaceRecord namespace, int limit, Optional<String> pageToken) {
    return SeriesPages.read(view, namespace, limit, pageToken)
        .map(series -> new UsedSeries(series, latest(view, namespace, series)));
  }

  private Optional<LineEnd> latest(View view, NamespaceRecord namespace, String series) {
    List<PeriodLabel> periods = Lines.periods(view, namespace, series);
    LineKey key = periods.isEmpty() ? null : Lines.key(view, namespace, series, periods.getLast());
    LineRecord line = key == null ? null : view.table(LineRecord.TABLE).get(key);
    return key == null || line == null
        ? Optional.empty()
        : Optional.of(ends.at(view, namespace, series, key, line.highWaterMark()));
  }

  /**
   * Returns a page of periods, newest first, which is empty if the namespace never resets.
   *
   * @param series selects that series' counter; null for all
   */
  public Page<UsedPeriod> periods(
      RequestContext context,
      NamespaceName name,
      @Nullable String series,
      int limit,
      Optional<String> pageToken) {
    NamespaceRecord namespace =
        state.during(context).read(view -> StoredNamespaces.require(view, context.tenant(), name));
    if (series != null) {
      Selections.requireSeries(namespace, series);
    }
    SequenceRule rule = namespace.rule().sequence();
    if (rule == null || !rule.resets()) {
      return new Page<>(List.of(), Optional.empty());
    }
    if (pageToken.isPresent() && Period.parse(rule.recurrence(), pageToken.get()).isEmpty()) {
      throw ProblemException.invalidPageToken(pageToken.get());
    }
    FirstNames labels = new FirstNames(Comparator.reverseOrder(), pageToken, limit);
    new SlicedRead(state, scans, context, namespace)
        .forEachCounter(
            series,
            each ->
                view -> {
                  List<PeriodLabel> periods = Lines.periods(view, namespace, each);
                  periods.forEach(label -> labels.offer(label.value()));
                  return periods.size();
                });
    Period current = PeriodCalendar.require(name, rule).at(state.replicatedMillis()).period();
    return labels
        .page()
        .map(label -> Period.parse(rule.recurrence(), label).orElseThrow())
        .map(period -> new UsedPeriod(period, period.equals(current)));
  }

  /** Keeps one page of the names that it is offered in any order. */
  private static final class FirstNames {
    private final NavigableSet<String> names;
    private final Predicate<String> isAfterToken;
    private final int limit;

    FirstNames(Comparator<String> order, Optional<String> pageToken, int limit) {
      this.names = new TreeSet<>(order);
      this.isAfterToken = name -> pageToken.isEmpty() || order.compare(name, pageToken.get()) > 0;
      this.limit = limit;
    }

    void offer(String name) {
      if (isAfterToken.test(name) && names.add(name) && names.size() > limit + 1) {
        names.pollLast();
      }
    }

    Page<String> page() {
      return Page.of(names, limit, name -> name);
    }
  }
}
