package io.tidemark.core.line;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.namespace.PromisedRecord;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.period.Reset;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides every reservation. No other rule moves a high-water mark. */
public final class LineRules {

  /** What values are reserved for. */
  private enum Purpose {
    /** For a node that issues them from memory. The range is recorded in the line's history. */
    HOLDING,
    /** For a single request, whose own record stores them. */
    REQUEST,
    /**
     * For a transaction that they were promised to. This must succeed even if the state is full.
     */
    PROMISE
  }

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

  /** Reserves promised values. The caller has already subtracted them from the promised count. */
  public static Outcome reservePromised(
      Transition transition, Envelope envelope, LineCommand.ReserveRange command) {
    return reserve(transition, envelope, command, Purpose.PROMISE);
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

  /**
   * Returns how many values can still be promised. The commit may fall in a later period, from
   * which nodes may already be reserving, so this is the minimum over this line and all later ones.
   */
  public static long promisable(
      Transition transition, NamespaceRecord namespace, PeriodLabel label, TimeWindow period) {
    long[] least = {left(transition, namespace, label, period)};
    SequenceRule rule = namespace.rule().sequence();
    if (rule == null || label.equals(PeriodLabel.NONE)) {
      return least[0];
    }
    long promised = PromisedRecord.count(transition.view(), namespace.key());
    LineKey present = new LineKey(namespace.tenant(), namespace.number(), label);
    transition
        .view()
        .table(LineRecord.TABLE)
        .scanGroup(
            present,
            key ->
                key.tenant().equals(present.tenant())
                    && key.namespaceNumber() == present.namespaceNumber(),
            (key, line) -> {
              long left = rule.bounded().remainingFrom(line.highWaterMark()) - promised;
              least[0] = Math.min(least[0], left);
              return true;
            });
    return least[0];
  }

  /** Returns how many values of a period can still be reserved or promised. */
  private static long left(
      Transition transition, NamespaceRecord namespace, PeriodLabel label, TimeWindow period) {
    SequenceRule rule = namespace.rule().sequence();
    if (rule == null) {
      return 0;
    }
    LineRecord line =
        stored(transition, new LineKey(namespace.tenant(), namespace.number(), label), namespace);
    long mark =
        line == null
            ? namespace.firstValueOf(transition.cluster().floor(), rule, label, period)
            : line.highWaterMark();
    return rule.bounded().remainingFrom(mark)
        - PromisedRecord.count(transition.view(), namespace.key());
  }

  private static Outcome reserve(
      Transition transition, Envelope envelope, LineCommand.ReserveRange command, Purpose purpose) {
    NamespaceRecord namespace =
        NamespaceRules.live(transition, envelope.tenant(), command.namespace());
    if (namespace == null) {
      return NamespaceRules.notFound(command.namespace());
    }
    if (namespace.generation() != command.generation()) {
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
    LineKey key = new LineKey(namespace.tenant(), namespace.number(), command.label());
    LineRecord stored = stored(transition, key, namespace);
    Rejected untimely =
        PeriodRules.refusal(transition, key, namespace, command.period(), command.late(), stored);
    if (untimely != null) {
      return untimely;
    }
    LineRecord line =
        stored == null && purpose == Purpose.PROMISE
            ? fresh(transition, key, namespace, rule, command.period())
            : orFresh(transition, key, stored, namespace, rule, command.period());
    return line == null
        ? full()
        : reserve(transition, envelope, command, purpose, key, line, namespace, rule.bounded());
  }

  private static Outcome reserve(
      Transition transition,
      Envelope envelope,
      LineCommand.ReserveRange command,
      Purpose purpose,
      LineKey key,
      LineRecord line,
      NamespaceRecord namespace,
      SequenceRule rule) {
    long first = line.highWaterMark();
    long promised = PromisedRecord.count(transition.view(), namespace.key());
    long remaining = Math.max(0, rule.remainingFrom(first) - promised);
    if (remaining < command.countMin()) {
      return Rejected.of(
          RejectionReason.SEQUENCE_EXHAUSTED,
          rule.shortage(namespace.name(), remaining, promised, command.countMin()));
    }
    long count = Math.min(remaining, command.countWanted());
    RangeHistory.requireNothingFrom(transition.view(), key, first);
    IdRange range = new IdRange(first, first + count * rule.step(), rule.step());
    // The first range of a line is always recorded, as evidence that the line was started.
    int kept =
        purpose == Purpose.HOLDING || line.reservedTotal() == 0
            ? RangeHistory.record(transition, envelope, key, line, range)
            : line.rangesKept();
    LineRecord raised =
        new LineRecord(
            range.end(),
            line.reservedTotal() + count,
            kept,
            line.raiseNonce(),
            line.raiseIncarnation(),
            line.period());
    raiseMark(transition, key, line, raised, rule);
    NamespaceRules.markReserved(transition, namespace);
    PeriodRules.shrinkClosedBefore(transition, key, rule);
    return new LineOutcome.RangeReserved(
        namespace.number(), command.label(), range, namespace.generation(), line.period());
  }

  public static Outcome raise(
      Transition transition, Envelope envelope, LineCommand.RaiseHighWaterMark command) {
    NamespaceRecord namespace =
        NamespaceRules.live(transition, envelope.tenant(), command.namespace());
    if (namespace == null) {
      return NamespaceRules.notFound(command.namespace());
    }
    SequenceRule unbounded = namespace.rule().sequence();
    if (unbounded == null) {
      return wrongKind(namespace);
    }
    LineKey key = new LineKey(namespace.tenant(), namespace.number(), command.label());
    LineRecord stored = stored(transition, key, namespace);
    Rejected untimely =
        PeriodRules.refusal(transition, key, namespace, command.period(), true, stored);
    if (untimely != null) {
      return new Rejected(
          RejectionReason.RULE_INVALID,
          untimely.detail(),
          List.of(new FieldFault("period", untimely.detail())));
    }
    SequenceRule rule = unbounded.bounded();
    if (command.to() < 0 || command.to() > rule.max()) {
      return new Rejected(
          RejectionReason.RULE_INVALID,
          "a mark can't be raised to %d; it must be within 0..%d, the namespace's max"
              .formatted(command.to(), rule.max()),
          List.of(
              new FieldFault("to", "%d is not within 0..%d".formatted(command.to(), rule.max()))));
    }
    LineRecord line = orFresh(transition, key, stored, namespace, rule, command.period());
    if (line == null) {
      return full();
    }
    long to = rule.alignUp(command.to());
    if (line.raiseNonce() == envelope.nonce()
        && line.raiseIncarnation().equals(envelope.incarnation())) {
      return new LineOutcome.HighWaterMarkRaised(line.highWaterMark(), line.highWaterMark());
    }
    if (to <= line.highWaterMark()) {
      return Rejected.of(
          RejectionReason.MARK_NOT_RAISED,
          "the high-water mark of %s stands at %d and only moves forward, not to %d"
              .formatted(namespace.name(), line.highWaterMark(), command.to()));
    }
    long promised = PromisedRecord.count(transition.view(), namespace.key());
    if (rule.remainingFrom(to) < promised) {
      return Rejected.of(
          RejectionReason.NUMBERS_PROMISED,
          "a mark at %d would leave %d values, and open transactions need %d; commit or void them first"
              .formatted(command.to(), rule.remainingFrom(to), promised));
    }
    passOver(
        transition, key, line.highWaterMark(), to, GapRecord.Cause.RAISED, envelope.principal());
    raiseMark(
        transition,
        key,
        line,
        new LineRecord(
            to,
            line.reservedTotal(),
            line.rangesKept(),
            envelope.nonce(),
            envelope.incarnation(),
            line.period()),
        rule);
    NamespaceRules.markReserved(transition, namespace);
    return new LineOutcome.HighWaterMarkRaised(line.highWaterMark(), to);
  }

  /** Stores a higher mark. Every command that moves a mark goes through this method. */
  private static void raiseMark(
      Transition transition, LineKey key, LineRecord from, LineRecord to, SequenceRule rule) {
    if (to.highWaterMark() <= from.highWaterMark()) {
      throw new BrokenInvariantException(
          "the high-water mark of %s would not rise: %d to %d"
              .formatted(key, from.highWaterMark(), to.highWaterMark()));
    }
    if (transition.view().table(LineRecord.TABLE).get(key) == null) {
      passOver(transition, key, rule.start(), from.highWaterMark(), GapRecord.Cause.RESTORED, "");
      if (transition.isNearlyFull()) {
        PeriodRules.deleteOldest(transition, key, rule);
      }
    }
    transition.put(LineRecord.TABLE, key, to);
  }

  /**
   * Returns the stored line, or null if it has not started. A used line whose mark is missing is a
   * fault, because restarting it would issue duplicates.
   */
  static @Nullable LineRecord stored(
      Transition transition, LineKey key, NamespaceRecord namespace) {
    LineRecord line = transition.view().table(LineRecord.TABLE).get(key);
    boolean begun =
        namespace.reserved() && key.label().equals(PeriodLabel.NONE) && !hasPeriods(namespace);
    if (line == null && (begun || RangeHistory.isKept(transition.view(), key))) {
      throw new BrokenInvariantException(
          "%s has issued values, but its high-water mark is missing".formatted(key));
    }
    return line;
  }

  private static boolean hasPeriods(NamespaceRecord namespace) {
    SequenceRule rule = namespace.rule().sequence();
    return rule != null && rule.reset() != Reset.NONE;
  }

  /** Returns the stored line or a new one, or null if there is no room for a new one. */
  private static @Nullable LineRecord orFresh(
      Transition transition,
      LineKey key,
      @Nullable LineRecord stored,
      NamespaceRecord namespace,
      SequenceRule rule,
      TimeWindow period) {
    if (stored != null) {
      return stored;
    }
    // When the state is nearly full, a new period's line must replace one that can be deleted.
    return transition.isNearlyFull() && PeriodRules.deletable(transition, key, rule) == null
        ? null
        : fresh(transition, key, namespace, rule, period);
  }

  private static LineRecord fresh(
      Transition transition,
      LineKey key,
      NamespaceRecord namespace,
      SequenceRule rule,
      TimeWindow period) {
    return new LineRecord(
        namespace.firstValueOf(transition.cluster().floor(), rule, key.label(), period),
        0,
        0,
        0,
        IncarnationNumber.NONE,
        period);
  }

  public static Rejected wrongKind(NamespaceRecord namespace) {
    return Rejected.of(
        RejectionReason.WRONG_KIND,
        "namespace %s is of kind %s and has no number line"
            .formatted(namespace.name(), NamespaceRules.textOf(namespace.rule().kind())));
  }

  private static Rejected full() {
    return NamespaceRules.full();
  }

  /** Returns how many values the fullest open line would have left under a new rule. */
  public static long leftUnder(Transition transition, NamespaceRecord stored, NamespaceRule next) {
    SequenceRule rule = next.sequence();
    if (rule == null) {
      return 0;
    }
    SequenceRule bounded = rule.bounded();
    if (rule.reset() == Reset.NONE) {
      LineKey only = new LineKey(stored.tenant(), stored.number(), PeriodLabel.NONE);
      LineRecord line = stored(transition, only, stored);
      return bounded.remainingFrom(
          line == null
              ? stored.firstValueOf(
                  transition.cluster().floor(), rule, PeriodLabel.NONE, TimeWindow.EMPTY)
              : line.highWaterMark());
    }
    long[] least = {bounded.remainingFrom(rule.start())};
    transition
        .view()
        .table(LineRecord.TABLE)
        .scanGroup(
            new LineKey(stored.tenant(), stored.number(), PeriodLabel.NONE),
            key -> key.tenant().equals(stored.tenant()) && key.namespaceNumber() == stored.number(),
            (key, line) -> {
              if (line.period().endMillis() > transition.replicatedTimeMillis()) {
                least[0] = Math.min(least[0], bounded.remainingFrom(line.highWaterMark()));
              }
              return true;
            });
    return least[0];
  }

  /**
   * Records a gap for the values that a high-water mark skips, if any.
   *
   * @param by the principal that caused it; empty for the cluster itself
   */
  private static void passOver(
      Transition transition, LineKey line, long from, long to, GapRecord.Cause cause, String by) {
    if (from < to && transition.featureLevel() >= GapRecord.TABLE.featureLevel()) {
      transition.put(
          GapRecord.TABLE,
          new RangeKey(line, from),
          new GapRecord(to, cause, "", transition.replicatedTimeMillis(), by, ""));
    }
  }
}
