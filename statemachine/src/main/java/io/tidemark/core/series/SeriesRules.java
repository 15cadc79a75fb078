package io.tidemark.core.series;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.ProposalId;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.line.SeriesKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.SkipCause;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides the commands on unprinted series.
 *
 * <ol>
 *   <li>A series' mark only increases, and outlasts its deletion.
 *   <li>Nothing is reserved ahead, so its values are dense.
 *   <li>The first series freezes the namespace's rule.
 * </ol>
 */
public final class SeriesRules {

  private static final String FULL = "the cluster has reached its limit of unprinted series";

  private final Transition transition;
  private final Envelope envelope;
  private final SeriesCounters counters;
  private final SequenceRule rule;

  private SeriesRules(Transition transition, Envelope envelope, NamespaceRecord namespace) {
    this.transition = transition;
    this.envelope = envelope;
    this.counters = SeriesCounters.of(transition.view(), namespace);
    this.rule = counters.rule();
  }

  public static Outcome decide(Transition transition, Envelope envelope, SeriesCommand command) {
    NamespaceRecord namespace =
        transition
            .view()
            .table(NamespaceRecord.TABLE)
            .get(new NamespaceKey(envelope.tenant(), command.namespace()));
    // Names can be erased in a deleted namespace too.
    if (namespace == null || (namespace.deleted() && !(command instanceof SeriesCommand.Delete))) {
      return NamespaceRules.notFound(command.namespace());
    }
    if (!SeriesCounters.areIn(namespace)) {
      return SeriesNames.notUnprinted(namespace);
    }
    Rejected invalid = SeriesNames.refusal(command);
    if (invalid != null) {
      return invalid;
    }
    SeriesRules rules = new SeriesRules(transition, envelope, namespace);
    return switch (command) {
      case SeriesCommand.Take c -> rules.take(c);
      case SeriesCommand.Seed c -> rules.seed(c);
      case SeriesCommand.Raise c -> rules.raise(c);
      case SeriesCommand.Delete c -> rules.delete(c);
    };
  }

  /** Returns whether a command was rejected at the limit of series, which no waiting lifts. */
  public static boolean isFull(Rejected rejected) {
    return rejected.reason() == RejectionReason.LIMIT_REACHED && rejected.detail().startsWith(FULL);
  }

  private Outcome take(SeriesCommand.Take command) {
    if (command.count() < 1 || command.count() > SequenceRule.RANGE_SIZE_MAX) {
      return Rejected.of(
          RejectionReason.BAD_COMMAND,
          "count %d is not within 1..%d".formatted(command.count(), SequenceRule.RANGE_SIZE_MAX));
    }
    Map<String, Taking> byName = new LinkedHashMap<>();
    for (String name : command.series()) {
      byName.computeIfAbsent(name, this::taking).count += command.count();
    }
    // A command with an idempotency key has its own record of retries.
    boolean retryable = envelope.command() instanceof SeriesCommand;
    boolean retry = retryable && byName.values().stream().allMatch(this::hasTaken);
    for (Map.Entry<String, Taking> each : byName.entrySet()) {
      Taking taking = each.getValue();
      if (retry) {
        taking.next -= taking.count * rule.step();
        continue;
      }
      long left = rule.remainingFrom(taking.next);
      Rejected refusal =
          left < taking.count
              ? exhausted(command.series().indexOf(each.getKey()), left, taking.count)
              : store(
                  taking.key,
                  taking.stored,
                  each.getKey(),
                  taking.next + taking.count * rule.step(),
                  false,
                  retryable ? ProposalId.of(envelope) : ProposalId.NONE);
      if (refusal != null) {
        return refusal;
      }
    }
    List<Long> firsts = new ArrayList<>(command.series().size());
    for (String name : command.series()) {
      Taking taking = Objects.requireNonNull(byName.get(name));
      firsts.add(taking.next);
      taking.next += command.count() * rule.step();
    }
    return new SeriesOutcome.Taken(
        counters.namespace().number(), firsts, command.count(), rule.step());
  }

  /** What a command takes from one series. */
  private static final class Taking {
    final SeriesKey key;
    final @Nullable UnprintedSeries stored;
    long next;
    long count;

    Taking(SeriesKey key, @Nullable UnprintedSeries stored, long next) {
      this.key = key;
      this.stored = stored;
      this.next = next;
    }
  }

  private Taking taking(String name) {
    SeriesKey key = counters.keyOf(name);
    UnprintedSeries stored = counters.get(key);
    return new Taking(key, stored, counters.mark(stored));
  }

  private boolean hasTaken(Taking taking) {
    return taking.stored != null
        && isRetry(taking.stored)
        && !taking.stored.isDeleted()
        && !taking.stored.raised();
  }

  private boolean isRetry(UnprintedSeries stored) {
    return stored.lastChange().isRetriedBy(envelope);
  }

  private Rejected exhausted(int index, long left, long wanted) {
    return Rejected.of(
        RejectionReason.SEQUENCE_EXHAUSTED,
        "series %d of the request has %d values left up to the max %d of namespace %s, and %d were asked for"
            .formatted(index + 1, left, rule.max(), counters.namespace().name(), wanted));
  }

  private Outcome seed(SeriesCommand.Seed command) {
    int created = 0;
    int raised = 0;
    for (int i = 0; i < command.series().size(); i++) {
      SeriesCommand.Last last = command.series().get(i);
      if (last.value() < 0 || last.value() >= rule.max()) {
        return beyondMax(last.value(), rule.max() - 1);
      }
      SeriesKey key = counters.keyOf(last.name());
      UnprintedSeries stored = counters.get(key);
      long mark = counters.mark(stored);
      long to = rule.alignUp(last.value() + 1);
      Rejected refusal = null;
      if (stored == null || stored.isDeleted()) {
        // Whoever creates a series may take its value as their own number, so that must be new.
        boolean isNew = to > mark || to == rule.start();
        boolean keeps = command.ifPresent() == SeriesCommand.IfPresent.KEEP;
        boolean counted = to >= mark && (isNew || !keeps);
        refusal =
            to < mark && !keeps
                ? notRaised(i, mark)
                : store(
                    key,
                    stored,
                    last.name(),
                    Math.max(to, mark),
                    false,
                    counted ? ProposalId.of(envelope) : ProposalId.NONE);
        created += counted ? 1 : 0;
      } else if (isRetry(stored)) {
        created += stored.raised() ? 0 : 1;
      } else if (command.ifPresent() != SeriesCommand.IfPresent.KEEP) {
        refusal = raiseExisting(command, i, key, stored, to);
        raised += to > mark ? 1 : 0;
      }
      if (refusal != null) {
        return refusal;
      }
    }
    return new SeriesOutcome.Seeded(created, raised);
  }

  /**
   * Two callers who raise a series to the same value may each take the skipped numbers as theirs.
   */
  private @Nullable Rejected raiseExisting(
      SeriesCommand.Seed command, int index, SeriesKey key, UnprintedSeries stored, long to) {
    long mark = counters.mark(stored);
    if (to <= mark) {
      return to < mark || stored.raised() ? notRaised(index, mark) : null;
    }
    transition.noteSkip(SkipCause.RAISE, (to - mark) / rule.step());
    return command.ifPresent() == SeriesCommand.IfPresent.RAISE
        ? store(key, stored, stored.name(), to, true, ProposalId.of(envelope))
        : Rejected.of(
            RejectionReason.PRECONDITION_FAILED,
            "series %d of the request exists, and is lower".formatted(index + 1));
  }

  private Outcome raise(SeriesCommand.Raise command) {
    if (command.to() < 0 || command.to() > rule.max()) {
      return beyondMax(command.to(), rule.max());
    }
    SeriesKey key = counters.keyOf(command.series());
    UnprintedSeries stored = counters.get(key);
    long from = counters.mark(stored);
    long to = rule.alignUp(command.to());
    if (to <= from) {
      return stored != null && isRetry(stored)
          ? new LineOutcome.HighWaterMarkRaised(from, from)
          : notRaised(0, from);
    }
    transition.noteSkip(SkipCause.RAISE, (to - from) / rule.step());
    Rejected refusal = store(key, stored, command.series(), to, true, ProposalId.of(envelope));
    return refusal != null ? refusal : new LineOutcome.HighWaterMarkRaised(from, to);
  }

  private Rejected notRaised(int index, long mark) {
    return Rejected.of(
        RejectionReason.MARK_NOT_RAISED,
        "series %d of the request continues at %d in namespace %s, and only moves forward, also after a deletion or a restore"
            .formatted(index + 1, mark, counters.namespace().name()));
  }

  private Rejected beyondMax(long value, long valueMax) {
    return Rejected.of(
        RejectionReason.RULE_INVALID,
        "%d is not within 0..%d, which the max of namespace %s allows"
            .formatted(value, valueMax, counters.namespace().name()));
  }

  private Outcome delete(SeriesCommand.Delete command) {
    int count = 0;
    for (RequestHash name : new LinkedHashSet<>(command.series())) {
      SeriesKey key = counters.keyOf(name);
      UnprintedSeries stored = counters.get(key);
      if (stored != null && !stored.isDeleted()) {
        transition.put(
            UnprintedSeries.TABLE,
            key,
            new UnprintedSeries(
                "", stored.storedMark(), stored.storedFirst(), false, ProposalId.of(envelope)));
      }
      count += stored != null && (!stored.isDeleted() || isRetry(stored)) ? 1 : 0;
    }
    return new SeriesOutcome.Deleted(count);
  }

  /** Stores a mark, or returns why there is no room for it. Nothing else moves a series' mark. */
  private @Nullable Rejected store(
      SeriesKey key,
      @Nullable UnprintedSeries stored,
      String name,
      long mark,
      boolean raised,
      ProposalId change) {
    if (mark < counters.mark(stored)) {
      throw new BrokenInvariantException(
          "the high-water mark of %s would fall to %d".formatted(key, mark));
    }
    if (stored == null) {
      long limit = transition.limits().documents();
      if (transition.view().table(UnprintedSeries.TABLE).rows() >= limit) {
        return Rejected.of(
            RejectionReason.LIMIT_REACHED,
            "%s, which is that of documents, %d; existing series keep working, and %s"
                .formatted(FULL, limit, HistoryLimits.advice(transition.view())));
      }
      NamespaceRules.markReserved(transition, counters.namespace());
    }
    transition.put(
        UnprintedSeries.TABLE,
        key,
        new UnprintedSeries(name, mark, counters.first(), raised, change));
    return null;
  }
}
