package io.tidemark.node.transaction;

import io.tidemark.core.event.PersonRecord;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.Lines;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.document.Selections;
import io.tidemark.node.issue.IssuingService;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.service.Gaps;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import io.tidemark.period.Period;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Reports the numbers that belong to no document, after a linearizable read. */
public final class GapService implements Gaps {

  private final StateReader state;
  private final QuorumRead quorumRead;
  private final LeaderTracker leaderTracker;
  private final SequencePrinting printing;

  public GapService(
      StateReader state,
      QuorumRead quorumRead,
      LeaderTracker leaderTracker,
      SequencePrinting printing) {
    this.state = state;
    this.quorumRead = quorumRead;
    this.leaderTracker = leaderTracker;
    this.printing = printing;
  }

  /**
   * The line to report on.
   *
   * @param series empty if none was requested
   */
  private record Subject(
      NamespaceRecord namespace, SequenceRule rule, PeriodSpan span, String series) {

    PeriodLabel label() {
      return span.label();
    }

    /** On a shared counter, a span that was skipped concerns every series. */
    boolean lists(GapRecord gap) {
      String own = gap.details().series();
      return series.isEmpty() || own.isEmpty() || own.equals(series);
    }

    /** Returns what a gap's IDs print. Every value on a series' own line has that series. */
    DocumentDetails details(GapRecord gap) {
      DocumentDetails stored = gap.details();
      return rule.hasSeriesLines()
          ? new DocumentDetails(series, stored.date(), stored.templateVersion())
          : stored;
    }
  }

  @Override
  public Result<Report> report(
      RequestContext context,
      NamespaceName name,
      Optional<String> period,
      Optional<String> series,
      int limit,
      Optional<String> pageToken) {
    if (pageToken.isPresent() && !pageToken.get().matches("[0-9]{1,18}")) {
      return Result.failure(
          Problem.refused(
              Problem.Code.PAGE_TOKEN_INVALID,
              "'%s' is not a page token of this API; take next_page_token of the page before"
                  .formatted(pageToken.get())));
    }
    Problem readFailure = quorumRead.confirm(leaderTracker.deadlineNanos());
    if (readFailure != null) {
      return Result.failure(readFailure);
    }
    long from = pageToken.map(Long::parseLong).orElse(0L);
    return state.read(
        view ->
            switch (subject(view, context, name, period, series)) {
              case Result.Failure<Subject>(Problem problem) -> Result.failure(problem);
              case Result.Success<Subject>(Subject subject) ->
                  Result.of(report(view, subject, limit, from));
            });
  }

  private static Result<Subject> subject(
      View view,
      RequestContext context,
      NamespaceName name,
      Optional<String> period,
      Optional<String> series) {
    NamespaceRecord namespace =
        view.table(NamespaceRecord.TABLE).get(new NamespaceKey(context.tenant(), name));
    if (namespace == null || namespace.deleted()) {
      return Result.failure(IssuingService.unknown(context.tenant(), name));
    }
    SequenceRule rule = namespace.rule().sequence();
    if (rule == null) {
      return Result.failure(
          Problem.refused(
              Problem.Code.WRONG_KIND,
              "only the numbers of a sequence can have gaps, and namespace %s is not a sequence"
                  .formatted(name)));
    }
    if (series.isEmpty() && rule.hasSeriesLines()) {
      return Result.failure(
          Problem.refused(
              Problem.Code.SERIES_INVALID,
              "each series of namespace %s has its own counter and its own gap report; name the series"
                  .formatted(name)));
    }
    Optional<PeriodCalendar> calendar = PeriodCalendar.of(rule);
    if (calendar.isEmpty()) {
      return Result.failure(PeriodCalendar.unknownZone(name, rule));
    }
    PeriodSpan present = calendar.get().at(view.cluster().replicatedTimeMillis());
    Optional<Problem> problem =
        series
            .map(text -> Selections.seriesProblem(namespace, text))
            .or(() -> period.map(text -> Selections.periodProblem(view, namespace, text)));
    if (problem.isPresent()) {
      return Result.failure(problem.get());
    }
    PeriodSpan span =
        period
            .flatMap(text -> Period.parse(rule.recurrence(), text))
            .map(calendar.get()::spanOf)
            .orElse(present);
    return Result.of(new Subject(namespace, rule, span, series.orElse("")));
  }

  /** Accumulates the gaps of a line. */
  private static final class Sum {
    private final List<Gap> page = new ArrayList<>();
    private long explained;
    private long external;
    private boolean open;
    private Optional<String> next = Optional.empty();
  }

  private Report report(View view, Subject subject, int limit, long from) {
    NamespaceRecord namespace = subject.namespace();
    LineKey line = Lines.key(view, namespace, subject.series(), subject.label());
    LineRecord stored = line == null ? null : view.table(LineRecord.TABLE).get(line);
    Sum sum = new Sum();
    if (line != null) {
      view.table(GapRecord.TABLE)
          .scanGroup(
              new RangeKey(line, 0),
              key -> key.line().equals(line),
              (key, gap) -> {
                add(view, subject, sum, key.first(), gap, limit, from);
                return true;
              });
    }
    long start = subject.rule().start();
    long mark =
        stored == null
            ? Lines.firstValue(view, namespace, subject.label(), subject.span().proposed())
            : stored.highWaterMark();
    if (stored == null && mark > start) {
      // An unused line starts above the values that a lost cluster may have issued.
      EpochFloor floor = view.cluster().floor();
      DocumentDetails details =
          DocumentDetails.NONE.withTemplateVersion(namespace.templateVersion());
      GapRecord lost =
          new GapRecord(mark, GapRecord.Cause.RESTORED, "", floor.timeMillis(), "", "", details);
      add(view, subject, sum, start, lost, limit, from);
    }
    long values = Math.max(sum.explained + sum.external, (mark - start) / subject.rule().step());
    boolean over =
        subject.label().equals(PeriodLabel.NONE)
            || subject.span().window().endMillis() + subject.rule().lateMillis()
                <= view.cluster().replicatedTimeMillis();
    return new Report(
        Optional.of(subject.label().value()).filter(label -> !label.isEmpty()),
        values,
        sum.explained,
        sum.external,
        subject.rule().mode() == SequenceMode.GAPLESS
            && over
            && !sum.open
            && !RestoreHistory.isHeld(view, namespace),
        sum.page,
        sum.next);
  }

  private void add(
      View view, Subject subject, Sum sum, long first, GapRecord gap, int limit, long from) {
    long count = (gap.end() - first) / subject.rule().step();
    if (gap.cause() == GapRecord.Cause.EXTERNAL) {
      sum.external += count;
    } else {
      sum.explained += count;
    }
    String cause = cause(view, subject, gap);
    sum.open |= gap.cause() == GapRecord.Cause.OPEN && !cause.equals("expired");
    if (first < from || !subject.lists(gap)) {
      return;
    }
    if (sum.page.size() == limit) {
      sum.next = sum.next.or(() -> Optional.of(Long.toString(first)));
      return;
    }
    DocumentDetails details = subject.details(gap);
    long last = gap.end() - subject.rule().step();
    sum.page.add(
        new Gap(
            printing.masked(subject.namespace(), subject.label(), first, details),
            printing.masked(subject.namespace(), subject.label(), last, details),
            count,
            (first - subject.rule().start()) / subject.rule().step(),
            cause,
            gap.reason(),
            Instant.ofEpochMilli(gap.timeMillis()),
            PersonRecord.resolve(view, gap.by()),
            gap.transaction()));
  }

  /**
   * Returns the current cause. An open transaction may have expired or been restored since the gap
   * was recorded.
   */
  private static String cause(View view, Subject subject, GapRecord gap) {
    TransactionRecord transaction =
        gap.cause() == GapRecord.Cause.OPEN
            ? view.table(TransactionRecord.TABLE)
                .get(new TransactionKey(subject.namespace().tenant(), gap.transaction()))
            : null;
    Enum<?> cause =
        transaction == null ? gap.cause() : transaction.stateAt(AgeRecord.servedMillis(view));
    return cause.name().toLowerCase(Locale.ROOT);
  }
}
