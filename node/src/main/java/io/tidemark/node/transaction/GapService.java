package io.tidemark.node.transaction;

import io.tidemark.core.event.PersonRecord;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.issue.IssuingService;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.issue.support.SequencePrinter;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.service.Gaps;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import io.tidemark.period.Period;
import io.tidemark.period.Reset;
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

  /** The line to report on. */
  private record Subject(NamespaceRecord namespace, SequenceRule rule, PeriodSpan span) {

    PeriodLabel label() {
      return span.label();
    }

    LineKey line() {
      return new LineKey(namespace.tenant(), namespace.number(), label());
    }
  }

  @Override
  public Result<Report> report(
      RequestContext context,
      NamespaceName name,
      Optional<String> period,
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
            switch (subject(view, context, name, period)) {
              case Result.Failure<Subject>(Problem problem) -> Result.failure(problem);
              case Result.Success<Subject>(Subject subject) ->
                  Result.of(report(view, subject, limit, from));
            });
  }

  private static Result<Subject> subject(
      View view, RequestContext context, NamespaceName name, Optional<String> period) {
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
    Optional<PeriodCalendar> calendar = PeriodCalendar.of(rule);
    if (calendar.isEmpty()) {
      return Result.failure(PeriodCalendar.unknownZone(name, rule));
    }
    PeriodSpan present = calendar.get().at(view.cluster().replicatedTimeMillis());
    if (period.isEmpty()) {
      return Result.of(new Subject(namespace, rule, present));
    }
    Optional<Period> requested =
        rule.reset() == Reset.NONE
            ? Optional.empty()
            : Period.parse(rule.recurrence(), period.get());
    return requested.isEmpty()
        ? Result.failure(
            Problem.refused(
                Problem.Code.WRONG_KIND,
                rule.reset() == Reset.NONE
                    ? "namespace %s has no periods; leave the period out".formatted(name)
                    : "'%s' is not a period of namespace %s; the current one is %s"
                        .formatted(period.get(), name, present.label().value())))
        : Result.of(new Subject(namespace, rule, calendar.get().spanOf(requested.get())));
  }

  /** Accumulates the gaps of a line. */
  private static final class Sum {
    private final List<Gap> page = new ArrayList<>();
    private long explained;
    private boolean open;
    private Optional<String> next = Optional.empty();
    private final SequencePrinter printer;

    Sum(SequencePrinter printer) {
      this.printer = printer;
    }
  }

  private Report report(View view, Subject subject, int limit, long from) {
    LineKey line = subject.line();
    LineRecord stored = view.table(LineRecord.TABLE).get(line);
    NamespaceRecord namespace = subject.namespace();
    Sum sum = new Sum(printing.of(namespace.tenant(), namespace.name(), subject.rule()));
    view.table(GapRecord.TABLE)
        .scanGroup(
            new RangeKey(line, 0),
            key -> key.line().equals(line),
            (key, gap) -> {
              add(view, subject, sum, key.first(), gap, limit, from);
              return true;
            });
    long start = subject.rule().start();
    long mark = stored == null ? firstValue(view, subject) : stored.highWaterMark();
    if (stored == null && mark > start) {
      EpochFloor floor = view.cluster().floor();
      GapRecord lost =
          new GapRecord(mark, GapRecord.Cause.RESTORED, "", floor.timeMillis(), "", "");
      add(view, subject, sum, start, lost, limit, from);
    }
    long values = Math.max(sum.explained, (mark - start) / subject.rule().step());
    boolean over =
        subject.label().equals(PeriodLabel.NONE)
            || subject.span().window().endMillis() + subject.rule().lateMillis()
                <= view.cluster().replicatedTimeMillis();
    return new Report(
        Optional.of(subject.label().value()).filter(label -> !label.isEmpty()),
        values,
        sum.explained,
        subject.rule().mode() == SequenceMode.GAPLESS && over && !sum.open,
        sum.page,
        sum.next);
  }

  /**
   * Returns the first value of an unused line, which is above any that a lost cluster may have
   * issued.
   */
  private static long firstValue(View view, Subject subject) {
    return subject
        .namespace()
        .firstValueOf(
            view.cluster().floor(), subject.rule(), subject.label(), subject.span().proposed());
  }

  private static void add(
      View view, Subject subject, Sum sum, long first, GapRecord gap, int limit, long from) {
    long count = (gap.end() - first) / subject.rule().step();
    sum.explained += count;
    String cause = cause(view, subject, gap);
    sum.open |= gap.cause() == GapRecord.Cause.OPEN && !cause.equals("expired");
    if (first < from) {
      return;
    }
    if (sum.page.size() == limit) {
      sum.next = sum.next.or(() -> Optional.of(Long.toString(first)));
      return;
    }
    sum.page.add(
        new Gap(
            sum.printer.print(subject.span().period(), first),
            sum.printer.print(subject.span().period(), gap.end() - subject.rule().step()),
            count,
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
