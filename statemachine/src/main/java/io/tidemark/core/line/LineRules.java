package io.tidemark.core.line;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.namespace.ClosedBooks;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.SkipCause;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import org.jspecify.annotations.Nullable;

/** Decides the reservations of sequences. Only {@link #raiseMark} moves a high-water mark. */
public final class LineRules {

  /** What values are reserved for. */
  private enum Purpose {
    /** For a node that issues them from memory. The range is recorded in the line's history. */
    HOLDING,
    /** For a single request, whose own record stores them. */
    REQUEST,
    /**
     * For a transaction that has reserved capacity for them. This must succeed even if the state is
     * full.
     */
    RESERVED_CAPACITY
  }

  private static final Rejected HELD_BY_LEADER =
      Rejected.of(RejectionReason.HELD_BY_LEADER, "the leader holds the next values");

  private LineRules() {}

  public static Outcome reserve(
      Transition transition, Envelope envelope, LineCommand.ReserveRange command) {
    return reserve(transition, envelope, command, Purpose.HOLDING);
  }

  /** Reserves for a single request. Rejects templates whose IDs can't be reproduced. */
  public static Outcome reserveForOne(
      Transition transition, Envelope envelope, LineCommand.ReserveRange command) {
    Rejected refusal = unprintable(transition, envelope.tenant(), command.namespace());
    return refusal == null ? reserve(transition, envelope, command, Purpose.REQUEST) : refusal;
  }

  /** Reserves values that the caller has already subtracted from the reserved capacity. */
  public static Outcome reserveFromCapacity(
      Transition transition, Envelope envelope, LineCommand.ReserveRange command) {
    Rejected refusal =
        transition.featureLevel() >= FeatureLevel.RULE_CHANGE_CHECKS
            ? unprintable(transition, envelope.tenant(), command.namespace())
            : null;
    return refusal == null
        ? reserve(transition, envelope, command, Purpose.RESERVED_CAPACITY)
        : refusal;
  }

  /** Returns a rejection if the namespace's IDs can't be reproduced for a retry, or null. */
  public static @Nullable Rejected unprintable(
      Transition transition, TenantId tenant, NamespaceName name) {
    NamespaceRecord namespace = NamespaceRules.live(transition, tenant, name);
    SequenceRule rule = namespace == null ? null : namespace.rule().sequence();
    return rule == null || rule.isRepeatable()
        ? null
        : Rejected.of(
            RejectionReason.NOT_REPEATABLE,
            "namespace %s prints {rand} or {node}, so an ID can't be reproduced for a retry; use another template"
                .formatted(name));
  }

  private static Outcome reserve(
      Transition transition, Envelope envelope, LineCommand.ReserveRange command, Purpose purpose) {
    NamespaceRecord namespace =
        NamespaceRules.live(transition, envelope.tenant(), command.namespace());
    if (namespace == null) {
      return NamespaceRules.notFound(command.namespace());
    }
    if (!namespace.issuesAs(command.generation())) {
      return Rejected.of(
          RejectionReason.STALE_GENERATION,
          "namespace %s is at generation %d, not %d"
              .formatted(command.namespace(), namespace.generation(), command.generation()));
    }
    SequenceRule rule = namespace.rule().sequence();
    if (rule == null) {
      return wrongKind(namespace);
    }
    if (purpose == Purpose.HOLDING && rule.mode() == SequenceMode.GAPLESS) {
      return Rejected.of(
          RejectionReason.KEY_REQUIRED,
          "namespace %s is gapless, so requests must be idempotent; send an Idempotency-Key or a ref, or use a transaction"
              .formatted(namespace.name()));
    }
    if (command.countMin() < 1
        || command.countWanted() < command.countMin()
        || command.countWanted() > SequenceRule.RANGE_SIZE_MAX) {
      return Rejected.of(
          RejectionReason.BAD_COMMAND,
          "counts %d to %d are not within 1..%d"
              .formatted(command.countMin(), command.countWanted(), SequenceRule.RANGE_SIZE_MAX));
    }
    // A request has its own record of retries, and must never get the values of the last range.
    if (purpose != Purpose.HOLDING && command.route() != LineCommand.Route.ANY) {
      return Rejected.of(
          RejectionReason.BAD_COMMAND,
          "a reservation with a ref or an idempotency key can't have a route");
    }
    // A node that issues from memory prints the date by its own clock.
    boolean needsDate =
        purpose == Purpose.HOLDING ? rule.numbering().chronological() : rule.needsDate();
    String series = command.details().series();
    Rejected refusal = inadmissible(transition, namespace, rule, command, needsDate);
    if (refusal == null && purpose != Purpose.RESERVED_CAPACITY) {
      refusal = Lines.seriesRefusal(transition, namespace, series);
    }
    if (refusal != null) {
      return refusal;
    }
    LineKey key = Lines.open(transition, namespace, series, command.label());
    LineRecord stored = stored(transition, key, namespace);
    boolean direct = command.route() == LineCommand.Route.DIRECT;
    if (direct && stored != null && stored.lastRange().isRetriedBy(envelope)) {
      IdRange last = new IdRange(stored.lastRange().first(), stored.lastRange().end(), rule.step());
      if (command.countMin() <= last.count() && last.count() <= command.countWanted()) {
        return reserved(command, key, stored, namespace, last);
      }
    }
    if (direct && stored != null && stored.showsRangeOf(transition.position().term())) {
      return HELD_BY_LEADER;
    }
    refusal =
        isLateCommit(transition, namespace, command, purpose, stored)
            ? PeriodRules.invalid(rule, key.label(), command.period())
            : PeriodRules.refusal(
                transition, key.label(), namespace, command.period(), command.late(), stored);
    if (refusal == null) {
      refusal = DetailRules.outOfOrder(namespace, rule, stored, command.details());
    }
    if (refusal != null) {
      return refusal;
    }
    LineRecord line =
        stored == null && purpose == Purpose.RESERVED_CAPACITY
            ? fresh(transition, key, namespace, command.period())
            : orFresh(transition, key, stored, namespace, rule, command.period());
    return line == null
        ? NamespaceRules.full()
        : reserve(transition, envelope, command, purpose, key, line, namespace, rule);
  }

  private static Outcome reserve(
      Transition transition,
      Envelope envelope,
      LineCommand.ReserveRange command,
      Purpose purpose,
      LineKey key,
      LineRecord line,
      NamespaceRecord namespace,
      SequenceRule unbounded) {
    String longest =
        PromisedLengths.longest(transition.view(), namespace, command.details().series());
    long epoch = transition.cluster().epoch();
    SequenceRule rule = unbounded.bounded(longest, epoch);
    long first = line.highWaterMark();
    // Transactions of later periods must not take the room that a late commit was promised.
    long reservedCapacity =
        isLateCommit(transition, namespace, command, purpose, line)
            ? 0
            : Lines.reservedCapacity(transition.view(), namespace, command.details().series());
    long remaining = Math.max(0, rule.remainingFrom(first) - reservedCapacity);
    if (remaining < command.countMin()) {
      return Rejected.of(
          RejectionReason.SEQUENCE_EXHAUSTED,
          rule.shortage(
              namespace.name(), longest, epoch, remaining, reservedCapacity, command.countMin()));
    }
    long count = Math.min(remaining, command.countWanted());
    IdRange range = new IdRange(first, first + count * rule.step(), rule.step());
    boolean sampled = isSampled(transition, rule);
    // There can be millions of series, so their lines have no history of ranges.
    boolean hasRanges = key.namespaceNumber() == namespace.number();
    // The first range of a line is always recorded, as evidence that the line was started.
    boolean recorded = hasRanges && (purpose == Purpose.HOLDING || line.reservedTotal() == 0);
    boolean inLine = sampled && transition.featureLevel() >= FeatureLevel.DIRECT_INCREMENTS;
    boolean usesTable = hasRanges && !(inLine && line.lastRange().exists());
    if (usesTable) {
      RangeHistory.requireNothingFrom(transition.view(), key, first);
    }
    int kept = line.rangesKept();
    if (recorded) {
      kept =
          inLine
              ? RangeHistory.keepLatest(transition, key, kept, 0)
              : RangeHistory.record(transition, envelope, key, line, range, sampled);
    }
    LineRecord raised =
        new LineRecord(
            range.end(),
            line.reservedTotal() + count,
            kept,
            line.raiseNonce(),
            line.raiseIncarnation(),
            line.period(),
            DetailRules.lastDay(rule, line, command.details()),
            sampled
                ? line.samples()
                    .after(transition.replicatedTimeMillis(), line.reservedTotal() + count)
                : line.samples(),
            recorded && inLine
                ? LastRange.of(transition, envelope, command.route(), range)
                : line.lastRange(),
            line.summary());
    raiseMark(transition, key, line, raised, namespace);
    NamespaceRules.markReserved(transition, namespace);
    if (usesTable) {
      PeriodRules.shrinkClosedBefore(transition, key, rule);
    }
    return reserved(command, key, line, namespace, range);
  }

  private static Outcome reserved(
      LineCommand.ReserveRange command,
      LineKey key,
      LineRecord line,
      NamespaceRecord namespace,
      IdRange range) {
    return new LineOutcome.RangeReserved(
        key.namespaceNumber(),
        command.label(),
        range,
        namespace.generation(),
        line.period(),
        command.details().withTemplateVersion(namespace.templateVersion()));
  }

  /** Returns whether a dated transaction commits after the end of its period, and may do so. */
  private static boolean isLateCommit(
      Transition transition,
      NamespaceRecord namespace,
      LineCommand.ReserveRange command,
      Purpose purpose,
      @Nullable LineRecord line) {
    TimeWindow period = line == null ? command.period() : line.period();
    return purpose == Purpose.RESERVED_CAPACITY
        && command.late()
        && ReservedCapacity.outlastsPeriod(namespace, transition.featureLevel())
        && !command.label().equals(PeriodLabel.NONE)
        && period.endMillis() <= transition.replicatedTimeMillis();
  }

  /** Returns a rejection if the namespace is held, or the series or the date doesn't fit it. */
  static @Nullable Rejected inadmissible(
      Transition transition,
      NamespaceRecord namespace,
      SequenceRule rule,
      LineCommand.ReserveRange command,
      boolean needsDate) {
    Rejected refusal = DetailRules.held(transition.view(), namespace);
    if (refusal == null) {
      refusal = DetailRules.seriesRefusal(namespace, command.details().series());
    }
    if (refusal == null) {
      refusal = DetailRules.dateRefusal(rule, command.label(), command.details(), needsDate);
    }
    if (refusal == null) {
      refusal = DetailRules.ended(command, transition.replicatedTimeMillis());
    }
    // A node that is still in a past period by mistake learns that from the period's own rules.
    boolean dated = command.late() || !command.details().documentDate().isEmpty();
    return refusal != null || !dated
        ? refusal
        : ClosedBooks.refusal(
            namespace, command.label(), command.details(), transition.replicatedTimeMillis());
  }

  /** Stores a higher mark. Every command that moves a mark goes through this method. */
  static void raiseMark(
      Transition transition,
      LineKey key,
      LineRecord from,
      LineRecord to,
      NamespaceRecord namespace) {
    if (to.highWaterMark() <= from.highWaterMark()) {
      throw new BrokenInvariantException(
          "the high-water mark of %s would not rise: %d to %d"
              .formatted(key, from.highWaterMark(), to.highWaterMark()));
    }
    begin(transition, key, from, namespace);
    transition.put(LineRecord.TABLE, key, to);
    LastRange last = from.lastRange();
    SequenceRule rule = namespace.rule().sequence();
    if (rule != null
        && last.leaderTerm() != transition.position().term()
        && from.showsRangeOf(last.leaderTerm())) {
      transition.noteSkip(SkipCause.FAILOVER, (last.end() - last.first()) / rule.step());
    }
  }

  /** Stores a line unless it is stored already, and explains the values that a restore skipped. */
  static void begin(
      Transition transition, LineKey key, LineRecord line, NamespaceRecord namespace) {
    if (transition.view().table(LineRecord.TABLE).get(key) == null) {
      SequenceRule rule = namespace.sequenceAt(namespace.templateVersion());
      int version =
          transition.featureLevel() >= FeatureLevel.RESTORED_GAP_TEMPLATES
              ? namespace.templateVersion()
              : 0;
      passOver(
          transition,
          key,
          rule.start(),
          new GapRecord(
              line.highWaterMark(),
              GapRecord.Cause.RESTORED,
              "",
              transition.replicatedTimeMillis(),
              "",
              "",
              DocumentDetails.NONE.withTemplateVersion(version)));
      if (transition.isNearlyFull()) {
        PeriodRules.deleteOldest(transition, key, rule);
      }
      transition.put(LineRecord.TABLE, key, line);
    }
  }

  /**
   * Returns the stored line, or null if it has not started. A used line whose mark is missing is a
   * fault, because restarting it would issue duplicates.
   */
  static @Nullable LineRecord stored(
      Transition transition, LineKey key, NamespaceRecord namespace) {
    return stored(transition.view(), key, namespace);
  }

  static @Nullable LineRecord stored(View view, LineKey key, NamespaceRecord namespace) {
    LineRecord line = view.table(LineRecord.TABLE).get(key);
    SequenceRule rule = namespace.rule().sequence();
    boolean begun =
        namespace.pastUse().reserved()
            && key.label().equals(PeriodLabel.NONE)
            && (rule == null || rule.hasSingleLine());
    if (line == null && (begun || RangeHistory.isKept(view, key))) {
      throw new BrokenInvariantException(
          "%s has issued values, but its high-water mark is missing".formatted(key));
    }
    return line;
  }

  private static boolean isSampled(Transition transition, SequenceRule rule) {
    return rule.mode() == SequenceMode.MONOTONIC
        && transition.featureLevel() >= FeatureLevel.SAMPLED_LINES;
  }

  /** Returns the stored line or a new one, or null if there is no room for a new one. */
  static @Nullable LineRecord orFresh(
      Transition transition,
      LineKey key,
      @Nullable LineRecord stored,
      NamespaceRecord namespace,
      SequenceRule rule,
      TimeWindow period) {
    if (stored != null) {
      return stored;
    }
    // A counter that was seeded before the state filled up must be able to start.
    if (isSampled(transition, rule)
        && !rule.resets()
        && !rule.hasSeriesLines()
        && transition.hasHeadroom()) {
      return fresh(transition, key, namespace, period);
    }
    // When the state is nearly full, a new period's line must replace one that can be deleted.
    return transition.isNearlyFull() && PeriodRules.deletable(transition, key, rule) == null
        ? null
        : fresh(transition, key, namespace, period);
  }

  private static LineRecord fresh(
      Transition transition, LineKey key, NamespaceRecord namespace, TimeWindow period) {
    return new LineRecord(
        Lines.firstValue(transition.view(), namespace, key.label(), period),
        0,
        0,
        0,
        IncarnationNumber.NONE,
        period);
  }

  public static Rejected wrongKind(NamespaceRecord namespace) {
    if (namespace.rule().kind() == Kind.TIMESTAMP) {
      return Rejected.of(
          RejectionReason.WRONG_KIND,
          "namespace %s is of kind timestamp, which only time moves forward; to choose the next number, use a sequence in mode monotonic"
              .formatted(namespace.name()));
    }
    return Rejected.of(
        RejectionReason.WRONG_KIND,
        "namespace %s is of kind %s and has no number line"
            .formatted(namespace.name(), NamespaceRules.textOf(namespace.rule().kind())));
  }

  /** Records a gap for the values that a high-water mark skips, if any. */
  static void passOver(Transition transition, LineKey line, long from, GapRecord gap) {
    if (from < gap.end() && transition.featureLevel() >= GapRecord.TABLE.featureLevel()) {
      transition.put(GapRecord.TABLE, new RangeKey(line, from), gap);
    }
  }
}
