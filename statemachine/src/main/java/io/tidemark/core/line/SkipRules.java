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
import io.tidemark.core.value.SkipCause;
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
    // The leader keeps its range over a change of text, so its skip stands and needs its record.
    boolean stands =
        command.byLeader() != null && namespace != null && namespace.issuesAs(command.generation());
    if (outdated != null && !stands) {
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
    LineCommand.LeaderSkip byLeader = command.byLeader();
    if (byLeader != null) {
      return recordSkip(transition, envelope, namespace, command, byLeader, key, line);
    }
    // The leader may not have issued the values below the mark, and only it can skip them.
    boolean inRange = to <= from && line.showsRangeOf(transition.position().term());
    if (isRepeated(envelope, command, rule, line) && (!inRange || isRetry(envelope, line))) {
      if (stored == null && transition.featureLevel() >= FeatureLevel.CONSISTENT_RULES) {
        // Only the rule's start covers the skipped values, so it must not change any more.
        LineRules.begin(transition, key, line, namespace);
        NamespaceRules.markReserved(transition, namespace);
      }
      return new LineOutcome.HighWaterMarkRaised(from, from);
    }
    boolean full =
        transition.featureLevel() >= FeatureLevel.LIMITED_SET_GAPS
            && command.isRedisSet()
            && GapLimit.hasTooManyGaps(transition);
    if (to <= from && !(inRange && full)) {
      return Rejected.of(
          RejectionReason.MARK_NOT_RAISED,
          command.cause() == GapRecord.Cause.RAISED
              ? "the high-water mark of %s stands at %d and only moves forward, not to %d"
                  .formatted(namespace.name(), from, command.to())
              : "namespace %s is already past that ID and never goes back: its next value is %d, not %d; check the ID, and compare the numbers issued since with your books"
                  .formatted(namespace.name(), from, to));
    }
    // Applications may send SET in a loop. An operator must always be able to move a mark.
    if (full) {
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
        transition, key, from, gap(transition, envelope, namespace, command, series, to));
    LineRules.raiseMark(transition, key, line, line.raisedBy(envelope, to), namespace);
    noteRaise(transition, command, (to - from) / rule.step());
    NamespaceRules.markReserved(transition, namespace);
    return new LineOutcome.HighWaterMarkRaised(from, to);
  }

  /** Records the values that the leader has skipped. The mark stays, and so does its range. */
  private static Outcome recordSkip(
      Transition transition,
      Envelope envelope,
      NamespaceRecord namespace,
      LineCommand.SkipValues command,
      LineCommand.LeaderSkip skip,
      LineKey key,
      LineRecord line) {
    SequenceRule rule = namespace.sequenceAt(namespace.templateVersion());
    long from = skip.from();
    long to = rule.alignUp(command.to());
    if (from < rule.start()
        || from >= to
        || from != rule.alignUp(from)
        || to > line.highWaterMark()
        || !line.lastRange().exists()) {
      return notHeld(from, to);
    }
    if (transition.view().table(GapRecord.TABLE).get(new RangeKey(key, from)) != null) {
      return new LineOutcome.HighWaterMarkRaised(from, to); // A retry.
    }
    if (skip.term() != transition.position().term()) {
      return Rejected.of(
          RejectionReason.MARK_NOT_RAISED,
          "the leader has changed meanwhile, so %s continues at %d or above"
              .formatted(namespace.name(), line.highWaterMark()));
    }
    if (SkippedSpans.overlaps(transition.view(), key, from, to)) {
      return notHeld(from, to);
    }
    LineRules.passOver(
        transition, key, from, gap(transition, envelope, namespace, command, "", to));
    long total = line.reservedTotal() - (to - from) / rule.step();
    transition.put(LineRecord.TABLE, key, line.withMark(line.highWaterMark(), total));
    noteRaise(transition, command, (to - from) / rule.step());
    return new LineOutcome.HighWaterMarkRaised(from, to);
  }

  /** The values of the other causes may have been issued elsewhere. */
  private static void noteRaise(
      Transition transition, LineCommand.SkipValues command, long values) {
    if (command.cause() == GapRecord.Cause.RAISED) {
      transition.noteSkip(SkipCause.RAISE, values);
    }
  }

  private static Rejected notHeld(long from, long to) {
    return Rejected.of(
        RejectionReason.BAD_COMMAND, "the leader can't have skipped %d to %d".formatted(from, to));
  }

  private static GapRecord gap(
      Transition transition,
      Envelope envelope,
      NamespaceRecord namespace,
      LineCommand.SkipValues command,
      String series,
      long end) {
    return new GapRecord(
        end,
        command.cause(),
        command.reason(),
        transition.replicatedTimeMillis(),
        envelope.principal(),
        "",
        new DocumentDetails(series, "", namespace.templateVersion()));
  }

  /** Returns whether the command has already had its effect. */
  private static boolean isRepeated(
      Envelope envelope, LineCommand.SkipValues command, SequenceRule rule, LineRecord line) {
    long from = line.highWaterMark();
    long to = rule.alignUp(Math.clamp(command.to(), 0, SequenceRule.VALUE_MAX));
    boolean isRetry = isRetry(envelope, line);
    return command.cause() == GapRecord.Cause.RAISED
        ? isRetry
        : to == from || (isRetry && to < from);
  }

  private static boolean isRetry(Envelope envelope, LineRecord line) {
    return line.raiseNonce() == envelope.nonce()
        && line.raiseIncarnation().equals(envelope.incarnation());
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
