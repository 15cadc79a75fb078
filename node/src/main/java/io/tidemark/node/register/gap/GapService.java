package io.tidemark.node.register.gap;

import io.tidemark.core.event.PersonRecord;
import io.tidemark.core.line.Lines;
import io.tidemark.core.line.SkippedSpans;
import io.tidemark.core.namespace.ClosedBooks;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.RegisterCommand;
import io.tidemark.core.register.RegisterOutcome;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.issue.StoredNamespaces;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.issue.support.KnownSeries;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.register.document.Selections;
import io.tidemark.node.register.line.SlicedRead;
import io.tidemark.node.service.request.JobThread;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.period.Period;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Reports and explains the numbers that belong to no document. Its reads are linearizable. */
public final class GapService {

  /** The maximum page size. */
  public static final int PAGE_MAX = 10_000;

  private final ClientCommands commands;
  private final ClusterState state;
  private final JobThread scans;
  private final SequencePrinting printing;

  public GapService(
      ClientCommands commands, ClusterState state, JobThread scans, SequencePrinting printing) {
    this.commands = commands;
    this.state = state;
    this.scans = scans;
    this.printing = printing;
  }

  /**
   * Returns a page of a gap report, ordered by series, period and value.
   *
   * @param limit 1 to {@link #PAGE_MAX}
   * @param pageToken the previous page's {@link Report#nextPageToken}
   */
  public Report report(
      RequestContext context,
      NamespaceName name,
      GapSelection selection,
      int limit,
      Optional<String> pageToken) {
    NamespaceRecord namespace = sequence(context, name);
    PeriodCalendar calendar = PeriodCalendar.require(name, ruleOf(namespace));
    String series = selection.series();
    if (series != null) {
      Selections.requireSeries(namespace, series);
    }
    PeriodSpan span =
        state
            .during(context)
            .readLocal(view -> selectedOrCurrent(view, namespace, calendar, selection));
    Place line =
        new Place(
            series != null && Lines.areBySeries(namespace) ? series : "",
            selection.coversAllPeriods() ? "" : span.label().value(),
            0);
    Tally tally =
        new Tally(pageToken.map(token -> Place.parse(token, line)).orElse(Place.START), limit);
    SlicedRead read = new SlicedRead(state, scans, context, namespace);
    var report = new LineCount.Context(namespace, calendar, printing, selection, read, tally);
    // This comes first, because a period or a transaction that ends during the count may add
    // numbers.
    boolean closed =
        state.during(context).readLocal(view -> isClosed(view, namespace, selection, span))
            && !PendingCommits.exist(report, span.label());
    read.forEachCounter(series, each -> view -> pushLines(view, report, each, span));
    if (series != null && pageToken.isEmpty()) {
      requireUsed(report, series);
    }
    return new Report(
        Optional.of(line.period()).filter(label -> !label.isEmpty()),
        tally.total(Count.ISSUED),
        tally.total(Count.UNCONFIRMED),
        tally.total(Count.CANCELLED, Count.VOIDED, Count.OPEN, Count.SKIPPED),
        tally.total(Count.UNEXPLAINED),
        tally.total(Count.EXTERNAL),
        tally.total(Count.CANCELLED),
        tally.total(Count.VOIDED),
        tally.total(Count.UNDATED),
        tally.span(),
        closed && tally.total(Count.OPEN) == 0,
        tally.page(),
        tally.next().map(place -> place.token(line)));
  }

  /**
   * Gives a reason for numbers that were skipped. Repeatable.
   *
   * @param replace whether to replace another reason, rather than refuse
   */
  public Explained explain(
      RequestContext context, NamespaceName name, Span typed, String reason, boolean replace) {
    commands.requireReady();
    NamespaceRecord namespace = sequence(context, name);
    MissingId first =
        state.readLocal(view -> MissingId.parse(view, namespace, printing, "first", typed.first()));
    MissingId last =
        state.readLocal(view -> MissingId.parse(view, namespace, printing, "last", typed.last()));
    Place from = first.place();
    if (!last.place().isOnLineOf(from)) {
      throw MissingId.invalid(
          "last",
          last.id(),
          "is not in the period and series of %s; explain each separately".formatted(first.id()));
    }
    if (last.place().value() < from.value()) {
      throw MissingId.invalid(
          "last", last.id(), "comes before %s; swap them".formatted(first.id()));
    }
    long to = last.place().value();
    Optional<String> earlier =
        state.readLocal(view -> otherReason(view, namespace, from, to, reason));
    if (earlier.isPresent() && !replace) {
      throw ProblemException.refused(
          Problem.Code.PRECONDITION_FAILED,
          "%s; your reason was not recorded".formatted(earlier.get()));
    }
    boolean guarded = earlier.isEmpty();
    var command =
        new RegisterCommand.ExplainGap(
            name, from.series(), new PeriodLabel(from.period()), from.value(), to, reason, guarded);
    try {
      commands.untilDecided(context, command, RegisterOutcome.Amended.class);
    } catch (ProblemException e) {
      if (!e.isRefusal(Problem.Code.PRECONDITION_FAILED)) {
        throw e;
      }
      return explain(context, name, typed, reason, replace); // This reads the other's reason.
    }
    return new Explained(
        new Span(first.id(), last.id()), earlier.map("%s; your reason has replaced it"::formatted));
  }

  /** Describes the first other reason that some of the numbers have. */
  private static Optional<String> otherReason(
      View view, NamespaceRecord namespace, Place from, long to, String reason) {
    return Optional.ofNullable(
            Lines.key(view, namespace, from.series(), new PeriodLabel(from.period())))
        .map(line -> SkippedSpans.withOtherReason(view, line, from.value(), to, reason))
        .map(gap ->
            "it was already explained at %s%s, with the reason '%s'"
                .formatted(
                    Instant.ofEpochMilli(gap.timeMillis()).truncatedTo(ChronoUnit.SECONDS),
                    gap.by().isEmpty() ? "" : " by " + PersonRecord.resolve(view, gap.by()),
                    gap.reason()));
  }

  private NamespaceRecord sequence(RequestContext context, NamespaceName name) {
    NamespaceRecord namespace =
        state.during(context).read(view -> StoredNamespaces.require(view, context.tenant(), name));
    if (namespace.rule().sequence() == null) {
      throw ProblemException.refused(
          Problem.Code.WRONG_KIND,
          "only the numbers of a sequence can have gaps, and namespace %s is not a sequence"
              .formatted(name));
    }
    return namespace;
  }

  private static SequenceRule ruleOf(NamespaceRecord namespace) {
    return namespace.sequenceAt(namespace.templateVersion());
  }

  private static PeriodSpan selectedOrCurrent(
      View view, NamespaceRecord namespace, PeriodCalendar calendar, GapSelection selection) {
    String period = selection.period();
    if (period == null || selection.coversAllPeriods()) {
      return calendar.at(view.cluster().replicatedTimeMillis());
    }
    Selections.requirePeriod(view, namespace, period);
    return calendar.spanOf(Period.parse(ruleOf(namespace).recurrence(), period).orElseThrow());
  }

  /** Pushes a count for each selected line of a counter. An imported date can lie in any period. */
  private static int pushLines(
      View view, LineCount.Context report, String series, PeriodSpan span) {
    report.read().push(new LineCount(report, series, span));
    if (!report.selection().coversAllPeriods()) {
      return 0;
    }
    List<PeriodLabel> labels = Lines.periods(view, report.namespace(), series);
    for (PeriodLabel label : labels) {
      if (!label.equals(span.label())) {
        Period.parse(ruleOf(report.namespace()).recurrence(), label.value())
            .map(period -> new LineCount(report, series, report.calendar().spanOf(period)))
            .ifPresent(report.read()::push);
      }
    }
    return labels.size();
  }

  /** Returns whether the report is final once its transactions have ended. */
  private static boolean isClosed(
      View view, NamespaceRecord namespace, GapSelection selection, PeriodSpan span) {
    SequenceRule rule = ruleOf(namespace);
    if (!namespace.isGapless() || RestoreHistory.isHeld(view, namespace)) {
      return false;
    }
    long openSince = view.cluster().replicatedTimeMillis() - rule.periods().lateMillis();
    Period oldestOpen = PeriodCalendar.require(namespace.name(), rule).at(openSince).period();
    LocalDate to = selection.to();
    return oldestOpen == null
        || ClosedBooks.coversPeriod(namespace.rule(), span.label())
        || (to != null && namespace.rule().closing().covers(to))
        || span.window().endMillis() <= openSince
        || (to != null && to.isBefore(oldestOpen.firstDay()));
  }

  /** Refuses a series that has no numbers, because a typo would look like a report without gaps. */
  private void requireUsed(LineCount.Context report, String series) {
    NamespaceRecord namespace = report.namespace();
    if (report.tally().page().stream().anyMatch(gap -> gap.series().equals(series))
        || isKnown(report, series)) {
      return;
    }
    String known = state.readLocal(view -> KnownSeries.listed(view, namespace));
    throw ProblemException.refused(
        Problem.Code.SERIES_INVALID,
        "namespace %s has no series %s%s; leave the series out to cover all, or list them with GET /v1/namespaces/%s/series"
            .formatted(
                namespace.name(),
                series,
                known.isEmpty() ? "" : ", only " + known,
                namespace.name()));
  }

  private boolean isKnown(LineCount.Context report, String series) {
    NamespaceRecord namespace = report.namespace();
    if (ruleOf(namespace).numbering().allowedSeries().contains(series)
        || state.readLocal(view -> KnownSeries.exists(view, namespace, series))) {
      return true;
    }
    if (Lines.areBySeries(namespace)) {
      return false;
    }
    AtomicBoolean found = new AtomicBoolean();
    report
        .read()
        .forEachDocumentSeries(each -> {
          found.set(each.equals(series));
          return !found.get();
        });
    return found.get();
  }

  /** The first and the last of consecutive numbers, formatted as IDs. */
  public record Span(String first, String last) {}

  /**
   * Numbers that were given a reason.
   *
   * @param warning present if it replaced another
   */
  public record Explained(Span span, Optional<String> warning) {}

  /**
   * One page of a gap report. The totals cover all pages.
   *
   * @param period empty if the namespace never resets, or the report covers all periods
   * @param issued how many numbers belong to documents that aren't cancelled
   * @param unconfirmed how many were reserved without a document, and so issued or skipped
   * @param explained how many are in gaps that are neither unexplained nor external
   * @param unexplained how many an import skipped, and nobody has given a reason for
   * @param external how many another system issued
   * @param cancelled how many of the explained ones belong to cancelled documents
   * @param voided how many of the explained ones belong to voided or expired transactions
   * @param undated how many are left out of a report by date, although their unknown date may be in
   *     it
   * @param span the numbers with a selected date; empty without dates, or if they are on several
   *     lines
   * @param complete whether all other numbers belong to documents and the report is final: no
   *     transaction is open, the namespace is not on hold, and the period is over. Unless the
   *     namespace is {@code gapless}, this can't be known, because a node may have been killed
   *     while it held numbers
   * @param nextPageToken empty on the last page
   */
  public record Report(
      Optional<String> period,
      long issued,
      long unconfirmed,
      long explained,
      long unexplained,
      long external,
      long cancelled,
      long voided,
      long undated,
      Optional<Span> span,
      boolean complete,
      List<Gap> gaps,
      Optional<String> nextPageToken) {}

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
   * @param series empty if the numbers belong to none
   * @param period empty if the namespace never resets
   * @param explained false if an import skipped the numbers, and nobody has given a reason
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
      String transaction,
      String series,
      String period,
      boolean explained) {}
}
