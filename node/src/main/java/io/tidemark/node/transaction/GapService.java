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
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.document.Selections;
import io.tidemark.node.issue.StoredNamespaces;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.period.Period;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Reports the numbers that belong to no document, after a linearizable read. */
public final class GapService {

  /** The maximum page size. */
  public static final int PAGE_MAX = 10_000;

  private final ClusterState state;
  private final SequencePrinting printing;

  public GapService(ClusterState state, SequencePrinting printing) {
    this.state = state;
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

  /**
   * Returns the gap report for a period.
   *
   * @param period the period's label; empty for the current period, or if the namespace never
   *     resets
   * @param series required if each series has its own counter. If they share one, it selects the
   *     gaps of that series and those that belong to no series; the totals are still the counter's
   * @param limit 1 to {@link #PAGE_MAX}
   * @param pageToken the previous page's {@link Report#nextPageToken}
   */
  public Report report(
      RequestContext context,
      NamespaceName name,
      Optional<String> period,
      Optional<String> series,
      int limit,
      Optional<String> pageToken) {
    if (pageToken.isPresent() && !pageToken.get().matches("[0-9]{1,18}")) {
      throw ProblemException.invalidPageToken(pageToken.get());
    }
    long from = pageToken.map(Long::parseLong).orElse(0L);
    return state.read(
        view -> report(view, subject(view, context, name, period, series), limit, from));
  }

  private static Subject subject(
      View view,
      RequestContext context,
      NamespaceName name,
      Optional<String> period,
      Optional<String> series) {
    NamespaceRecord namespace = StoredNamespaces.require(view, context.tenant(), name);
    SequenceRule rule = namespace.rule().sequence();
    if (rule == null) {
      throw ProblemException.refused(
          Problem.Code.WRONG_KIND,
          "only the numbers of a sequence can have gaps, and namespace %s is not a sequence"
              .formatted(name));
    }
    if (series.isEmpty() && rule.hasSeriesLines()) {
      throw ProblemException.refused(
          Problem.Code.SERIES_INVALID,
          "each series of namespace %s has its own counter and its own gap report; name the series"
              .formatted(name));
    }
    PeriodCalendar calendar = PeriodCalendar.require(name, rule);
    PeriodSpan present = calendar.at(view.cluster().replicatedTimeMillis());
    series.ifPresent(text -> Selections.requireSeries(namespace, text));
    period.ifPresent(text -> Selections.requirePeriod(view, namespace, text));
    PeriodSpan span =
        period
            .flatMap(text -> Period.parse(rule.recurrence(), text))
            .map(calendar::spanOf)
            .orElse(present);
    return new Subject(namespace, rule, span, series.orElse(""));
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
            || subject.span().window().endMillis() + subject.rule().periods().lateMillis()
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

  /**
   * One page of a gap report.
   *
   * @param period empty if the namespace never resets
   * @param values how many numbers were ever reserved or skipped
   * @param explained how many of them belong to no document, across all pages
   * @param external how many of them another system issued; they are not counted as explained
   * @param complete whether all other numbers belong to documents and the report is final: no
   *     transaction is open, the namespace is not on hold, and the period is over. Unless the
   *     namespace is {@code gapless}, this can't be known, because a node may have been killed
   *     while it held numbers
   * @param nextPageToken empty on the last page
   */
  public record Report(
      Optional<String> period,
      long values,
      long explained,
      long external,
      boolean complete,
      List<Gap> gaps,
      Optional<String> nextPageToken) {

    /** Returns how many numbers belong to documents. */
    public long issued() {
      return values - explained - external;
    }
  }

  /**
   * A run of numbers that belong to no document.
   *
   * @param first the first number, formatted as an ID
   * @param last the last number, formatted as an ID
   * @param offset how many of the line's numbers come before the first
   * @param cause a keyword such as {@code voided}
   * @param reason the reason that the caller gave; may be empty
   * @param by the principal that caused the gap; empty for the cluster itself
   * @param transaction the transaction that had the numbers; empty if there was none
   */
  public record Gap(
      String first,
      String last,
      long count,
      long offset,
      String cause,
      String reason,
      Instant time,
      String by,
      String transaction) {}
}
