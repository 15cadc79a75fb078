package io.tidemark.core.line;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.namespace.ClosedBooks;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.FieldFault;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Decides the commands that move a high-water mark past values without issuing them. */
public final class SkipRules {

  private SkipRules() {}

  public static Outcome raise(
      Transition transition, Envelope envelope, LineCommand.RaiseHighWaterMark command) {
    NamespaceRecord namespace =
        NamespaceRules.live(transition, envelope.tenant(), command.namespace());
    return namespace == null
        ? NamespaceRules.notFound(command.namespace())
        : skip(
            transition,
            envelope,
            namespace,
            new LineCommand.SkipValues(
                command.namespace(),
                namespace.generation(),
                "",
                command.label(),
                command.period(),
                command.to(),
                GapRecord.Cause.RAISED,
                ""));
  }

  public static Outcome skip(
      Transition transition, Envelope envelope, LineCommand.SkipValues command) {
    NamespaceRecord namespace =
        NamespaceRules.live(transition, envelope.tenant(), command.namespace());
    Rejected outdated =
        NamespaceRules.outdated(namespace, command.namespace(), command.generation());
    if (outdated != null) {
      return outdated;
    }
    if (!command.cause().isSkip()
        || command.reason().length() > LineCommand.SkipValues.REASON_LENGTH_MAX) {
      return Rejected.of(RejectionReason.BAD_COMMAND, "the cause or the reason is out of bounds");
    }
    return skip(transition, envelope, Objects.requireNonNull(namespace), command);
  }

  private static Outcome skip(
      Transition transition,
      Envelope envelope,
      NamespaceRecord namespace,
      LineCommand.SkipValues command) {
    SequenceRule unbounded = namespace.rule().sequence();
    if (unbounded == null) {
      return LineRules.wrongKind(namespace);
    }
    String series = unbounded.numbering().sharedCounter() ? "" : command.series();
    // The lost cluster may have had a laxer rule, and what it issued must be skipped anyway.
    boolean restores = command.cause() == GapRecord.Cause.RESTORED;
    SequenceRule rule =
        restores ? unbounded.printable() : unbounded.bounded(series, transition.cluster().epoch());
    Rejected refusal =
        rule.numbering().sharedCounter() ? null : DetailRules.seriesRefusal(namespace, series);
    if (refusal == null) {
      refusal =
          restores
              ? Lines.noRoomForSeries(transition, namespace, series)
              : Lines.seriesRefusal(transition, namespace, series);
    }
    if (refusal != null) {
      return refusal;
    }
    LineKey key = Lines.open(transition, namespace, series, command.label());
    LineRecord stored = LineRules.stored(transition, key, namespace);
    if (ClosedBooks.coversPeriod(namespace.rule(), command.label())
        && !RestoreHistory.isHeld(transition.view(), namespace)
        && (stored == null || !isRepeated(envelope, command, rule, stored))) {
      return ClosedBooks.rejection(namespace);
    }
    refusal = outOfBounds(transition, namespace, rule, command, stored);
    if (refusal != null) {
      return refusal;
    }
    LineRecord line = LineRules.orFresh(transition, key, stored, namespace, rule, command.period());
    if (line == null) {
      return NamespaceRules.full();
    }
    long from = line.highWaterMark();
    long to = rule.alignUp(command.to());
    if (isRepeated(envelope, command, rule, line)) {
      if (stored == null && transition.featureLevel() >= FeatureLevel.CONSISTENT_RULES) {
        // Only the rule's start covers the skipped values, so it must not change any more.
        LineRules.begin(transition, key, line, namespace);
        NamespaceRules.markReserved(transition, namespace);
      }
      return new LineOutcome.HighWaterMarkRaised(from, from);
    }
    if (to <= from) {
      return Rejected.of(
          RejectionReason.MARK_NOT_RAISED,
          command.cause() == GapRecord.Cause.RAISED
              ? "the high-water mark of %s stands at %d and only moves forward, not to %d"
                  .formatted(namespace.name(), from, command.to())
              : "namespace %s is already past that ID and never goes back: its next value is %d, not %d; check the ID, and compare the numbers issued since with your books"
                  .formatted(namespace.name(), from, to));
    }
    // Applications may send SET in a loop. An operator must always be able to move a mark.
    if (transition.featureLevel() >= FeatureLevel.LIMITED_SET_GAPS
        && command.isRedisSet()
        && GapLimit.hasTooManyGaps(transition)) {
      return Rejected.of(
          RejectionReason.LIMIT_REACHED,
          "the cluster has reached its limit of gap records; raise %s to %d with tidemark namespace raise, or else %s"
              .formatted(namespace.name(), to, HistoryLimits.advice(transition.view())));
    }
    long reservedCapacity = Lines.reservedCapacity(transition.view(), namespace, series);
    String longest = PromisedLengths.longest(transition.view(), namespace, series);
    long left = rule.bounded(longest, transition.cluster().epoch()).remainingFrom(to);
    if (left < reservedCapacity) {
      return Rejected.of(
          RejectionReason.NUMBERS_PROMISED,
          "a mark at %d would leave %d values, and open transactions need %d; commit or void them first"
              .formatted(command.to(), left, reservedCapacity));
    }
    LineRules.passOver(
        transition,
        key,
        from,
        new GapRecord(
            to,
            command.cause(),
            command.reason(),
            transition.replicatedTimeMillis(),
            envelope.principal(),
            "",
            new DocumentDetails(series, "", namespace.templateVersion())));
    LineRules.raiseMark(
        transition,
        key,
        line,
        new LineRecord(
            to,
            line.reservedTotal(),
            line.rangesKept(),
            envelope.nonce(),
            envelope.incarnation(),
            line.period(),
            line.lastDay(),
            line.samples()),
        namespace);
    NamespaceRules.markReserved(transition, namespace);
    return new LineOutcome.HighWaterMarkRaised(from, to);
  }

  /** Returns whether the command has already had its effect. */
  private static boolean isRepeated(
      Envelope envelope, LineCommand.SkipValues command, SequenceRule rule, LineRecord line) {
    long from = line.highWaterMark();
    long to = rule.alignUp(Math.clamp(command.to(), 0, SequenceRule.VALUE_MAX));
    boolean isRetry =
        line.raiseNonce() == envelope.nonce()
            && line.raiseIncarnation().equals(envelope.incarnation());
    return command.cause() == GapRecord.Cause.RAISED
        ? isRetry
        : to == from || (isRetry && to < from);
  }

  /** Returns a rejection if the period isn't open or the line has no such mark, or null. */
  private static @Nullable Rejected outOfBounds(
      Transition transition,
      NamespaceRecord namespace,
      SequenceRule rule,
      LineCommand.SkipValues command,
      @Nullable LineRecord stored) {
    // The other causes record what was issued elsewhere, possibly up to the end of a past period.
    boolean isRaise = command.cause() == GapRecord.Cause.RAISED;
    Rejected outsidePeriod =
        !isRaise && namespace.isGapless()
            ? PeriodRules.refusalOfGapless(
                rule, command.label(), command.period(), transition.replicatedTimeMillis())
            : PeriodRules.refusal(
                transition, command.label(), namespace, command.period(), true, stored);
    if (outsidePeriod != null) {
      return new Rejected(
          RejectionReason.RULE_INVALID,
          outsidePeriod.detail(),
          List.of(new FieldFault("period", outsidePeriod.detail())));
    }
    long toMax = isRaise ? rule.max() : Math.min(rule.max() + rule.step(), SequenceRule.VALUE_MAX);
    return command.to() >= 0 && command.to() <= toMax
        ? null
        : new Rejected(
            RejectionReason.RULE_INVALID,
            "a mark can't be raised to %d; it must be within 0..%d, the namespace's max"
                .formatted(command.to(), rule.max()),
            List.of(
                new FieldFault(
                    "to", "%d is not within 0..%d".formatted(command.to(), rule.max()))));
  }
}
