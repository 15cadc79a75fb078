package io.tidemark.node.namespace;

import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.line.RangeRecord;
import io.tidemark.core.namespace.LineStarts;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.issue.support.SequencePrinter;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.service.Namespaces;
import io.tidemark.node.service.Namespaces.LineStatus;
import io.tidemark.node.service.Namespaces.Listed;
import io.tidemark.node.service.Namespaces.Preview;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import io.tidemark.period.Period;
import io.tidemark.period.Reset;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Reports the status of sequences, forecasts when they run out, and previews their next IDs. */
public final class SequenceForecast {

  /** Forecasts beyond a thousand years are meaningless. */
  private static final double FORECAST_MILLIS_MAX = 1_000 * 365.25 * 24 * 3_600_000;

  private final SequencePrinting printing;
  private final InstantSource wall;

  /** Creates an instance that formats previews with the given printing. */
  public SequenceForecast(SequencePrinting printing, InstantSource wall) {
    this.printing = printing;
    this.wall = wall;
  }

  /** Returns why this node can't use the rule, or null if it can. */
  static @Nullable Problem refusal(NamespaceName name, NamespaceRule rule) {
    SequenceRule sequence = rule.sequence();
    if (sequence == null || PeriodCalendar.of(sequence).isPresent()) {
      return null;
    }
    FieldFault fault =
        new FieldFault(
            "zone",
            "'%s' is unknown to this node's time zone tables; write an IANA name, such as Europe/Berlin"
                .formatted(sequence.zone()));
    return Problem.refused(
        Problem.Code.RULE_INVALID,
        "the rule of namespace %s is not valid: zone %s".formatted(name, fault.detail()),
        List.of(fault));
  }

  /** Returns a namespace with the status of its current period's line. */
  public Listed listed(View view, NamespaceRecord namespace) {
    SequenceRule rule = namespace.rule().sequence();
    if (rule == null) {
      return new Listed(namespace, OptionalLong.empty());
    }
    Optional<PeriodSpan> span = present(view, rule);
    if (span.isEmpty()) {
      return new Listed(namespace, OptionalLong.empty());
    }
    LineKey key = key(namespace, span.get().label());
    LineRecord line = view.table(LineRecord.TABLE).get(key);
    long mark =
        line == null
            ? namespace.firstValueOf(
                view.cluster().floor(), rule, key.label(), span.get().proposed())
            : line.highWaterMark();
    SequenceRule bounded = rule.bounded();
    long left = bounded.remainingFrom(mark);
    LineStatus status =
        new LineStatus(
            Optional.ofNullable(span.get().period()).map(Period::label),
            left,
            bounded.remainingFrom(rule.start()),
            exhausted(view, key, rule, left)
                .filter(end -> end.toEpochMilli() < span.get().window().endMillis()));
    return new Listed(namespace, OptionalLong.of(mark), Optional.of(status));
  }

  /**
   * Returns example IDs.
   *
   * @param stored the namespace, if it exists
   * @param neverIssued whether the caller asserts that the name is new
   */
  Result<Preview> preview(
      View view,
      TenantId tenant,
      NamespaceName name,
      NamespaceRule rule,
      @Nullable NamespaceRecord stored,
      boolean neverIssued) {
    SequenceRule sequence = rule.sequence();
    if (sequence == null) {
      List<String> examples =
          ExampleIds.of(rule, wall.millis(), Namespaces.PREVIEW_IDS, ThreadLocalRandom.current());
      return Result.of(
          new Preview(Optional.empty(), examples, StorageAdvice.of(rule, examples.getFirst())));
    }
    Optional<PeriodSpan> span = present(view, sequence);
    if (span.isEmpty() || !printing.knowsKeyOf(sequence)) {
      Problem unknown = refusal(name, rule);
      return Result.failure(unknown != null ? unknown : withoutSecret(name));
    }
    LineRecord line =
        stored == null ? null : view.table(LineRecord.TABLE).get(key(stored, span.get().label()));
    SequencePrinter printer = printing.of(tenant, name, sequence);
    SequenceRule bounded = sequence.bounded();
    boolean asserted =
        isNeverIssued(stored) || (neverIssued && (stored == null || !stored.reserved()));
    long value =
        line != null
            ? line.highWaterMark()
            : asserted
                ? sequence.start()
                : LineStarts.firstValueOf(
                    view.cluster().floor(), sequence, span.get().label(), span.get().proposed());
    List<String> warnings = new ArrayList<>();
    if (line == null || bounded.remainingFrom(value) == 0) {
      explainSkipped(view, sequence, stored, line, value).ifPresent(warnings::add);
    }
    warnings.addAll(StorageAdvice.of(rule, printer.print(span.get().period(), sequence.start())));
    List<String> examples = new ArrayList<>();
    while (examples.size() < Namespaces.PREVIEW_IDS && bounded.remainingFrom(value) > 0) {
      examples.add(printer.print(span.get().period(), value));
      value += bounded.step();
    }
    return Result.of(
        new Preview(
            Optional.ofNullable(span.get().period()).map(Period::label), examples, warnings));
  }

  private static boolean isNeverIssued(@Nullable NamespaceRecord stored) {
    return stored != null && stored.neverIssued();
  }

  /** Adds the reason to an exhaustion problem if the sequence ran out early. */
  Problem explained(View view, @Nullable NamespaceRecord namespace, Problem ended) {
    SequenceRule rule = namespace == null ? null : namespace.rule().sequence();
    Optional<PeriodSpan> span = rule == null ? Optional.empty() : present(view, rule);
    if (namespace == null || rule == null || span.isEmpty()) {
      return ended;
    }
    LineRecord line = view.table(LineRecord.TABLE).get(key(namespace, span.get().label()));
    long mark =
        line == null
            ? namespace.firstValueOf(
                view.cluster().floor(), rule, span.get().label(), span.get().proposed())
            : line.highWaterMark();
    return explainSkipped(view, rule, namespace, line, mark)
        .map(
            why ->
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
            ? "a template that prints larger numbers has some left"
            : stored == null || !stored.reserved()
                ? "if that cluster never had a namespace of this name, put the rule with"
                    + " \"never_issued\": true"
                : "to begin at the start, put a namespace whose name that cluster never had, with"
                    + " \"never_issued\": true";
    return Optional.of(
        "%d values were passed over, because the cluster that this one was restored from may have issued them; %s%s"
            .formatted(
                passed,
                rule.reset() == Reset.NONE ? "" : "later periods begin at the start; ",
                remedy));
  }

  private Optional<PeriodSpan> present(View view, SequenceRule rule) {
    long replicated = view.cluster().replicatedTimeMillis();
    long latest = replicated + LineCommand.PERIOD_AHEAD_MILLIS_MAX;
    long now = replicated == 0 ? wall.millis() : Math.clamp(wall.millis(), replicated, latest);
    return PeriodCalendar.of(rule).map(calendar -> calendar.at(now));
  }

  /**
   * Forecasts when a line runs out, at the rate since its oldest recorded range. Returns empty if
   * there are fewer than two ranges to compute a rate from.
   */
  private static Optional<Instant> exhausted(
      View view, LineKey line, SequenceRule rule, long left) {
    long now = view.cluster().replicatedTimeMillis();
    long[] passedAndTaken = {-1, 0};
    view.table(RangeRecord.TABLE)
        .scan(
            new RangeKey(line, 0),
            (key, range) -> {
              if (!key.line().equals(line)) {
                return false;
              }
              if (passedAndTaken[0] < 0) {
                passedAndTaken[0] = now - range.reservedMillis();
              } else {
                // Values that the node burned don't count as demand.
                long end = range.sealedEnd() == RangeRecord.OPEN ? range.end() : range.sealedEnd();
                passedAndTaken[1] += (end - key.first()) / rule.step();
              }
              return true;
            });
    long passed = passedAndTaken[0];
    long taken = passedAndTaken[1];
    double millis = taken <= 0 || passed <= 0 ? Double.MAX_VALUE : (double) left * passed / taken;
    return millis > FORECAST_MILLIS_MAX
        ? Optional.empty()
        : Optional.of(Instant.ofEpochMilli(now + (long) millis));
  }

  private static Problem withoutSecret(NamespaceName name) {
    return Problem.refused(
        Problem.Code.RULE_INVALID,
        "the IDs of %s can't be shown: this cluster has no secret yet".formatted(name),
        List.of(new FieldFault("template", "{opaque} needs the cluster's secret")));
  }

  private static LineKey key(NamespaceRecord namespace, PeriodLabel label) {
    return new LineKey(namespace.tenant(), namespace.number(), label);
  }
}
