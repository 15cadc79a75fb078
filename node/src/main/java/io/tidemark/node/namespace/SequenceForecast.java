package io.tidemark.node.namespace;

import static java.util.Objects.requireNonNullElse;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.line.DetailRules;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.Lines;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRecord.PastUse;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.state.View;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.namespace.NamespaceReadService.Listed;
import io.tidemark.node.namespace.PreviewService.Preview;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.period.Period;
import io.tidemark.template.Template;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Reports the status of sequences, and previews their next IDs. */
final class SequenceForecast {

  private static final String EXAMPLE_SERIES = "EXAMPLE";
  private static final String SHORT_EXAMPLE_SERIES = "A";

  private final SequencePrinting printing;
  private final InstantSource wall;

  /** Creates an instance that formats previews with the given printing. */
  SequenceForecast(SequencePrinting printing, InstantSource wall) {
    this.printing = printing;
    this.wall = wall;
  }

  /** Refuses a rule whose time zone this node doesn't know. */
  static void requireKnownZone(NamespaceName name, NamespaceRule rule) {
    SequenceRule sequence = rule.sequence();
    if (sequence == null || PeriodCalendar.of(sequence).isPresent()) {
      return;
    }
    FieldFault fault =
        new FieldFault(
            "zone",
            "'%s' is unknown to this node's time zone tables; write an IANA name, such as Europe/Berlin"
                .formatted(sequence.periods().zone()));
    throw ProblemException.refused(
        Problem.Code.RULE_INVALID,
        "the rule of namespace %s is not valid: zone %s".formatted(name, fault.detail()),
        List.of(fault));
  }

  /**
   * Returns namespaces, each with the status of its current line and its nearest end.
   *
   * @param series returns the series to consider, for a namespace in which each has its own lines
   */
  List<Listed> listed(
      View view, List<NamespaceRecord> namespaces, Function<NamespaceKey, List<String>> series) {
    LineForecast forecast = new LineForecast(view, wall, true);
    return namespaces.stream()
        .map(each -> listed(view, each, forecast.of(each, series.apply(each.key()))))
        .toList();
  }

  private static Listed listed(View view, NamespaceRecord namespace, List<Outlook> outlooks) {
    Optional<Outlook.Line> current =
        outlooks.stream()
            .flatMap(outlook -> outlook.line().stream())
            .filter(line -> line.current() && line.series().isEmpty())
            .findFirst();
    return new Listed(
        namespace,
        current.stream().mapToLong(Outlook.Line::mark).findFirst(),
        current.map(Outlook.Line::status),
        RestoreHistory.isHeld(view, namespace),
        PendingRetention.of(view, namespace),
        namespace.deleted() ? Optional.empty() : outlooks.stream().min(Outlook.NEAREST_FIRST));
  }

  /**
   * What to preview.
   *
   * @param neverIssued whether the caller asserts that the name is new
   * @param series null for an example
   * @param date null for the current date
   */
  record PreviewRequest(
      NamespaceKey key,
      NamespaceRule rule,
      boolean neverIssued,
      @Nullable String series,
      @Nullable DocumentDate date) {

    /** Returns the namespace as it would be with this rule. */
    NamespaceRecord appliedTo(@Nullable NamespaceRecord stored) {
      boolean reserved = stored != null && stored.pastUse().reserved();
      boolean vouched =
          (stored != null && stored.pastUse().neverIssued()) || (neverIssued && !reserved);
      long number = stored == null ? Long.MAX_VALUE : stored.number();
      return NamespaceRecord.of(key, number, 1, rule, new PastUse(reserved, 0, vouched, List.of()));
    }

    /** Refuses a series or a date that doesn't suit the rule. */
    void validate() {
      SequenceRule sequence = rule.sequence();
      if (sequence != null && sequence.hasUnprintedSeries()) {
        return;
      }
      if (series != null && (sequence == null || !sequence.hasSeries())) {
        throw ProblemException.refused(
            Problem.Code.SERIES_INVALID,
            "%s has no {series} in its template; leave series out".formatted(key.name()));
      }
      if (series != null && !Template.isSeries(series)) {
        throw ProblemException.refused(
            Problem.Code.SERIES_INVALID,
            "series must have 1 to 64 characters of A-Z, a-z, 0-9, '_', '.' and '-'");
      }
      if (date != null && sequence == null) {
        throw ProblemException.refused(
            Problem.Code.WRONG_KIND, "%s is not a sequence; leave date out".formatted(key.name()));
      }
    }
  }

  /**
   * Returns example IDs.
   *
   * @param stored the namespace or its tombstone, if there is one
   * @param ruleWarnings appended to the warnings about the IDs
   */
  Preview preview(
      View view,
      PreviewRequest request,
      @Nullable NamespaceRecord stored,
      List<String> ruleWarnings) {
    request.validate();
    NamespaceName name = request.key().name();
    NamespaceRule rule = request.rule();
    SequenceRule sequence = rule.sequence();
    if (sequence == null) {
      List<String> examples =
          ExampleIds.of(
              rule, wall.millis(), PreviewService.PREVIEW_IDS, ThreadLocalRandom.current());
      return new Preview(Optional.empty(), examples, StorageAdvice.of(rule, examples.getFirst()));
    }
    requireKnownZone(name, rule);
    if (!printing.knowsKeyOf(sequence)) {
      throw withoutSecret(name);
    }
    PeriodCalendar calendar = PeriodCalendar.require(name, sequence);
    DocumentDate date = request.date();
    long now = LineForecast.nowMillis(view, wall);
    LocalDateTime local =
        date == null
            ? LocalDateTime.ofInstant(
                Instant.ofEpochMilli(now), ZoneId.of(sequence.periods().zone()))
            : date.day().atTime(date.hour().orElse(0), 0);
    PeriodSpan span =
        date == null || !sequence.resets()
            ? calendar.at(now)
            : calendar.spanOf(sequence.recurrence().periodOf(local.toLocalDate(), local.getHour()));
    DocumentDetails details =
        new DocumentDetails(
            sequence.hasSeries()
                ? requireNonNullElse(request.series(), exampleSeries(sequence))
                : "",
            new DocumentDate(local.toLocalDate(), OptionalInt.of(local.getHour())).toString());
    NamespaceRecord namespace = request.appliedTo(stored);
    long epoch = view.cluster().epoch();
    Outcome.Rejected restricted = DetailRules.restrictedSeries(namespace, details.series(), epoch);
    if (restricted != null) {
      throw ProblemException.of(restricted);
    }
    LineKey key = Lines.key(view, namespace, details.series(), span.label());
    LineRecord line = key == null ? null : view.table(LineRecord.TABLE).get(key);
    long value =
        line != null
            ? line.highWaterMark()
            : Lines.firstValue(view, namespace, span.label(), span.proposed());
    long count =
        Math.min(
            PreviewService.PREVIEW_IDS,
            sequence.bounded(details.series(), epoch).remainingFrom(value));
    LongFunction<String> print =
        each ->
            printing
                .ids(namespace, span.label(), new IdRange(each, each + 1, 1), epoch, details)
                .getFirst();
    List<String> warnings = new ArrayList<>();
    if (line == null || count == 0) {
      explainSkipped(view, sequence, stored, line, value).ifPresent(warnings::add);
    }
    try {
      warnings.addAll(StorageAdvice.of(rule, print.apply(sequence.start())));
    } catch (IllegalArgumentException e) {
      throw ProblemException.refused(
          Problem.Code.RULE_INVALID,
          "the template of %s can't print this series or date: %s".formatted(name, e.getMessage()));
    }
    warnings.addAll(ruleWarnings);
    List<String> examples =
        LongStream.range(0, count).mapToObj(i -> print.apply(value + i * sequence.step())).toList();
    return new Preview(Optional.ofNullable(span.period()).map(Period::label), examples, warnings);
  }

  private static String exampleSeries(SequenceRule rule) {
    Numbering numbering = rule.numbering();
    return numbering.allowedSeries().stream()
        .findFirst()
        .orElse(numbering.maxLength() == 0 ? EXAMPLE_SERIES : SHORT_EXAMPLE_SERIES);
  }

  /** Adds the reason to an exhaustion problem if the sequence ran out early. */
  Problem explained(View view, @Nullable NamespaceRecord namespace, Problem ended) {
    SequenceRule rule = namespace == null ? null : namespace.rule().sequence();
    Optional<PeriodSpan> span = rule == null ? Optional.empty() : present(view, rule);
    if (namespace == null
        || rule == null
        || span.isEmpty()
        || rule.hasSeriesLines()
        || rule.hasUnprintedSeries()) {
      return ended;
    }
    LineRecord line = view.table(LineRecord.TABLE).get(key(namespace, span.get().label()));
    long mark =
        line == null
            ? Lines.firstValue(view, namespace, span.get().label(), span.get().proposed())
            : line.highWaterMark();
    return explainSkipped(view, rule, namespace, line, mark)
        .map(why ->
            new Problem(
                ended.code(),
                ended.detail() + "; " + why,
                ended.effect(),
                ended.retryable(),
                ended.retryAfterSeconds(),
                ended.faults()))
        .orElse(ended);
  }

  /**
   * Explains why values of a line will never be issued, with a remedy.
   *
   * @param line null if the line has not started
   * @param mark the first value that was never reserved
   * @return empty if no values were skipped
   */
  private static Optional<String> explainSkipped(
      View view,
      SequenceRule rule,
      @Nullable NamespaceRecord stored,
      @Nullable LineRecord line,
      long mark) {
    EpochFloor floor = view.cluster().floor();
    long reserved = line == null ? 0 : line.reservedTotal();
    long passed = (mark - rule.start()) / rule.step() - reserved;
    if (passed <= 0) {
      return Optional.empty();
    }
    if (floor.values() == 0) {
      return Optional.of("%d values were passed over when its mark was raised".formatted(passed));
    }
    String remedy =
        !floor.exact()
            ? "widen the template so that it prints larger numbers"
            : stored == null || !stored.pastUse().reserved()
                ? "if that cluster never had a namespace of this name, put the rule with"
                    + " \"never_issued\": true"
                : "widen the template or raise max; to begin at the start, put a namespace whose"
                    + " name and ID text that cluster never had, with \"never_issued\": true";
    return Optional.of(
        "%d values were passed over, because the cluster that this one was restored from may have issued them; %s%s"
            .formatted(
                passed,
                !rule.resets() ? "" : "periods that it could not have opened begin at the start; ",
                remedy));
  }

  private Optional<PeriodSpan> present(View view, SequenceRule rule) {
    return PeriodCalendar.of(rule).map(calendar -> calendar.at(LineForecast.nowMillis(view, wall)));
  }

  private static ProblemException withoutSecret(NamespaceName name) {
    return ProblemException.refused(
        Problem.Code.RULE_INVALID,
        "the IDs of %s can't be shown: this cluster has no secret yet".formatted(name),
        List.of(new FieldFault("template", "{opaque} needs the cluster's secret")));
  }

  private static LineKey key(NamespaceRecord namespace, PeriodLabel label) {
    return new LineKey(namespace.tenant(), namespace.number(), label);
  }
}
