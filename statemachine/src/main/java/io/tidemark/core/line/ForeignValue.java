package io.tidemark.core.line;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A value of a sequence that another system, or the cluster before a restore, has issued. It can be
 * recorded only if this cluster never issued it and never will: if it is at or above the mark,
 * which then rises past it, or in a span that the mark skipped, which is then split.
 *
 * @param period the period's start and end according to the proposer's time zone data
 */
public record ForeignValue(
    PeriodLabel label, TimeWindow period, long value, DocumentDetails details) {

  /** Returns why the namespace has no such value, or null if it has. */
  public @Nullable String invalidIn(NamespaceRecord namespace, long nowMillis) {
    if (details.templateVersion() < 0 || details.templateVersion() > namespace.templateVersion()) {
      return "the namespace has no template of version " + details.templateVersion();
    }
    SequenceRule rule = namespace.sequenceAt(details.templateVersion()).printable();
    Rejected refusal = DetailRules.seriesRefusal(namespace, details.series());
    if (refusal == null) {
      refusal = PeriodRules.refusalOfGapless(rule, label, period, nowMillis);
    }
    if (refusal == null) {
      refusal = DetailRules.dateRefusal(rule, label, details, rule.printsDocumentDate());
    }
    if (refusal != null) {
      return refusal.detail();
    }
    return isOutsideValues(rule)
        ? "%d is not among the values from %d to %d in steps of %d"
            .formatted(value, rule.start(), rule.max(), rule.step())
        : null;
  }

  /** Returns whether the sequence never counts to this value, or doesn't allow its series. */
  public boolean isOutside(NamespaceRecord namespace) {
    int version = Math.clamp(details.templateVersion(), 0, namespace.templateVersion());
    SequenceRule current = namespace.sequenceAt(namespace.templateVersion());
    return isOutsideValues(namespace.sequenceAt(version).printable())
        || (!details.series().isEmpty() && !current.numbering().allows(details.series()));
  }

  private boolean isOutsideValues(SequenceRule rule) {
    return value < rule.start() || value > rule.max() || (value - rule.start()) % rule.step() != 0;
  }

  /** Returns why the rule's allowed series or maximum length exclude a valid value, or null. */
  public @Nullable String restrictedIn(NamespaceRecord namespace, long epoch) {
    Rejected refusal = DetailRules.restrictedSeries(namespace, details.series(), epoch);
    if (refusal != null) {
      return refusal.detail();
    }
    SequenceRule rule = namespace.sequenceAt(details.templateVersion());
    return value > rule.bounded(details.series(), epoch).max()
        ? "is longer than the namespace's max_length of %d characters"
            .formatted(rule.numbering().maxLength())
        : null;
  }

  /** Returns whether this cluster has given the value to no document and to no transaction. */
  public boolean isFree(View view, NamespaceRecord namespace) {
    LineKey key = Lines.key(view, namespace, details.series(), label);
    LineRecord line = key == null ? null : LineRules.stored(view, key, namespace);
    return key == null
        || line == null
        || value >= line.highWaterMark()
        || SkippedSpans.containing(view, key, value) != null;
  }

  /**
   * Returns whether the value's line is missing and may have been deleted. Starting it again could
   * reopen its period without its mark.
   */
  public boolean mayHaveLostItsLine(View view, NamespaceRecord namespace, long nowMillis) {
    SequenceRule rule = namespace.sequenceAt(namespace.templateVersion());
    if (namespace.isGapless() || !rule.resets()) {
      return false;
    }
    LineKey key = Lines.key(view, namespace, details.series(), label);
    long deletableMillis =
        nowMillis - rule.periods().lateMillis() - NamespaceRules.DELETABLE_AFTER_MILLIS;
    return (key == null || view.table(LineRecord.TABLE).get(key) == null)
        && period.endMillis() <= Math.max(deletableMillis, namespace.pastUse().closedMillis());
  }

  /** Returns whether recording the value would leave too few for the open transactions. */
  public boolean takesReservedCapacity(View view, NamespaceRecord namespace) {
    SequenceRule rule =
        namespace
            .sequenceAt(namespace.templateVersion())
            .bounded(
                PromisedLengths.longest(view, namespace, details.series()), view.cluster().epoch());
    return rule.remainingFrom(value + rule.step())
        < Lines.reservedCapacity(view, namespace, details.series());
  }

  /**
   * Records that a {@linkplain #isFree free} value is taken. Returns its line, or null if the state
   * is full.
   */
  public @Nullable LineKey take(
      Transition transition, Envelope envelope, NamespaceRecord namespace) {
    SequenceRule rule = namespace.sequenceAt(namespace.templateVersion());
    if (Lines.noRoomForSeries(transition, namespace, details.series()) != null) {
      return null;
    }
    LineKey key = Lines.open(transition, namespace, details.series(), label);
    LineRecord line =
        LineRules.orFresh(
            transition, key, LineRules.stored(transition, key, namespace), namespace, rule, period);
    if (line == null) {
      return null;
    }
    LineRules.begin(transition, key, line, namespace);
    long end = value + rule.step();
    LineRecord taken =
        line.withMark(Math.max(end, line.highWaterMark()), line.reservedTotal() + 1)
            .withLastDay(DetailRules.lastDay(rule, line, details));
    if (value >= line.highWaterMark()) {
      DocumentDetails ofSpan =
          new DocumentDetails(
              rule.hasSeriesLines() ? details.series() : "", "", details.templateVersion());
      LineRules.passOver(
          transition,
          key,
          line.highWaterMark(),
          new GapRecord(
              value,
              GapRecord.Cause.NOT_IMPORTED,
              "",
              transition.replicatedTimeMillis(),
              envelope.principal(),
              "",
              ofSpan));
      LineRules.raiseMark(transition, key, line, taken, namespace);
    } else {
      split(transition, key, end);
      transition.put(LineRecord.TABLE, key, taken);
    }
    NamespaceRules.markReserved(transition, namespace);
    return key;
  }

  private void split(Transition transition, LineKey line, long end) {
    Map.Entry<RangeKey, GapRecord> span = SkippedSpans.containing(transition.view(), line, value);
    if (span == null) {
      throw new BrokenInvariantException("value %d of %s is not free".formatted(value, line));
    }
    transition.delete(GapRecord.TABLE, span.getKey(), span.getValue());
    LineRules.passOver(transition, line, span.getKey().first(), span.getValue().withEnd(value));
    LineRules.passOver(transition, line, end, span.getValue());
  }
}
