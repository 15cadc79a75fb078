package io.tidemark.core;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.document.EventFacts;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.event.EventChain;
import io.tidemark.core.event.EventChain.Actor;
import io.tidemark.core.event.EventRules;
import io.tidemark.core.event.EventText;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.PendingSummary;
import io.tidemark.core.line.ReservedKey;
import io.tidemark.core.line.ReservedRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.series.SeriesCommand;
import io.tidemark.core.series.SeriesOutcome;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Derives the audit events of IDs and documents; see {@link CommandEvents}. */
final class IdEvents {

  private static final long MINUTE_MILLIS = 60_000;

  /** How many summaries one reservation may emit, so that deletion outpaces growth. */
  private static final int MINUTES_BY_COMMAND_MAX = 2;

  /** How many summaries a clock report may emit. */
  static final int MINUTES_BY_CLOCK_MAX = 100;

  /** From this many summaries on, they are emitted in batches. */
  private static final int MANY_SUMMARIES = 1_000;

  private static final int COMMANDS_PER_BATCH = 16;

  private IdEvents() {}

  /**
   * Emits a batch of summaries if there are many and it is this command's turn. Each series has a
   * summary, and finding the oldest one costs as much as emitting it.
   */
  static void endMinutesOccasionally(Transition transition, Envelope envelope) {
    if (envelope.nonce() % COMMANDS_PER_BATCH == 0 && hasManySummaries(transition)) {
      endMinutes(transition, COMMANDS_PER_BATCH * MINUTES_BY_COMMAND_MAX);
    }
  }

  private static boolean hasManySummaries(Transition transition) {
    return transition.featureLevel() >= FeatureLevel.BATCHED_SUMMARIES
        && transition.view().table(ReservedRecord.TABLE).rows() >= MANY_SUMMARIES;
  }

  /** Emits one event for each reservation summary whose minute has passed. */
  static void endMinutes(Transition transition, int countMax) {
    if (transition.featureLevel() < ReservedRecord.TABLE.featureLevel()) {
      return;
    }
    long minute = transition.replicatedTimeMillis() / MINUTE_MILLIS;
    List<ReservedKey> over = new ArrayList<>();
    transition
        .view()
        .table(ReservedRecord.TABLE)
        .scanAll((key, row) -> key.minute() < minute && over.add(key) && over.size() < countMax);
    for (ReservedKey key : over) {
      ReservedRecord stored = transition.view().table(ReservedRecord.TABLE).get(key);
      if (stored != null) {
        transition.delete(ReservedRecord.TABLE, key, stored);
        ReservedRecord reserved = withPending(transition, key, stored);
        EventChain.add(
            transition,
            key.by().isEmpty()
                ? EventRules.ofCluster(transition, key.line().tenant())
                : new Actor(key.line().tenant(), key.by(), "", transition.replicatedTimeMillis()),
            key.by().isEmpty() ? "ids.reserved" : "ids.issued",
            reserved.namespace().value(),
            reserved.first() == ReservedRecord.NO_VALUE
                ? new EventText().put("count", reserved.count())
                : EventFacts.values(
                    reserved.series(),
                    key.line().label(),
                    reserved.first(),
                    reserved.last(),
                    reserved.count()));
      }
    }
  }

  /** Adds what the summary's line has counted itself. */
  private static ReservedRecord withPending(
      Transition transition, ReservedKey key, ReservedRecord summary) {
    LineRecord line =
        key.by().isEmpty() ? transition.view().table(LineRecord.TABLE).get(key.line()) : null;
    return line != null && line.summary().minute() == key.minute()
        ? line.summary().addedTo(summary)
        : summary;
  }

  /** Summarizes a node's reservation. A counter's later ones in a minute change only its line. */
  static void reservedByNode(
      Transition transition,
      TenantId tenant,
      NamespaceName namespace,
      LineOutcome.RangeReserved outcome) {
    LineRecord line = lineOf(transition, tenant, outcome);
    IdRange range = outcome.range();
    if (line.lastRange().end() != range.end()) {
      reserved(transition, "", tenant, namespace, outcome);
      return;
    }
    LineKey key = new LineKey(tenant, outcome.namespaceNumber(), outcome.label());
    long minute = transition.replicatedTimeMillis() / MINUTE_MILLIS;
    PendingSummary pending = line.summary();
    if (pending.minute() == minute && minute > 0) {
      PendingSummary more =
          new PendingSummary(minute, range.end() - range.step(), pending.count() + range.count());
      transition.put(LineRecord.TABLE, key, line.withSummary(more));
      return;
    }
    ReservedKey earlier = new ReservedKey(pending.minute(), key, "");
    ReservedRecord unsent =
        pending.count() == 0 ? null : transition.view().table(ReservedRecord.TABLE).get(earlier);
    if (unsent != null) {
      transition.put(ReservedRecord.TABLE, earlier, pending.addedTo(unsent));
    }
    transition.put(LineRecord.TABLE, key, line.withSummary(new PendingSummary(minute, 0, 0)));
    reserved(transition, "", tenant, namespace, outcome);
  }

  static LineRecord lineOf(
      Transition transition, TenantId tenant, LineOutcome.RangeReserved outcome) {
    LineKey key = new LineKey(tenant, outcome.namespaceNumber(), outcome.label());
    return Objects.requireNonNull(transition.view().table(LineRecord.TABLE).get(key));
  }

  /**
   * Adds a reservation to the summary of the current minute.
   *
   * @param by the caller; empty if a node reserved the values to issue them from memory
   */
  static void reserved(
      Transition transition,
      String by,
      TenantId tenant,
      NamespaceName namespace,
      LineOutcome.RangeReserved outcome) {
    IdRange range = outcome.range();
    // Series that share a counter share a summary too.
    NamespaceRecord record = NamespaceRules.live(transition, tenant, namespace);
    String series =
        record == null || record.number() == outcome.namespaceNumber()
            ? ""
            : outcome.details().series();
    summarize(
        transition,
        by,
        new LineKey(tenant, outcome.namespaceNumber(), outcome.label()),
        new ReservedRecord(
            namespace, range.first(), range.end() - range.step(), range.count(), series));
  }

  private static void summarize(
      Transition transition, String by, LineKey line, ReservedRecord added) {
    if (transition.featureLevel() < ReservedRecord.TABLE.featureLevel()) {
      return;
    }
    if (!hasManySummaries(transition)) {
      endMinutes(transition, MINUTES_BY_COMMAND_MAX);
    }
    addToSummary(transition, by, line, added);
  }

  /** Returns whether the summary is a new one. */
  private static boolean addToSummary(
      Transition transition, String by, LineKey line, ReservedRecord added) {
    ReservedKey key = new ReservedKey(transition.replicatedTimeMillis() / MINUTE_MILLIS, line, by);
    ReservedRecord known = transition.view().table(ReservedRecord.TABLE).get(key);
    transition.put(
        ReservedRecord.TABLE,
        key,
        known == null
            ? added
            : new ReservedRecord(
                added.namespace(),
                known.first(),
                added.last(),
                known.count() + added.count(),
                added.series()));
    return known == null;
  }

  /**
   * Records a command on unprinted series, without their names. New numbers share one event a
   * minute.
   */
  static void series(
      Transition transition, Actor actor, SeriesCommand command, SeriesOutcome outcome) {
    NamespaceName namespace = command.namespace();
    switch (outcome) {
      case SeriesOutcome.Taken o -> {
        LineKey line = new LineKey(actor.tenant(), o.namespaceNumber(), PeriodLabel.NONE);
        long count = (long) o.firsts().size() * o.count();
        if (addToSummary(
            transition,
            "",
            line,
            new ReservedRecord(
                namespace, ReservedRecord.NO_VALUE, ReservedRecord.NO_VALUE, count, ""))) {
          endMinutes(transition, MINUTES_BY_COMMAND_MAX);
        }
      }
      case SeriesOutcome.Seeded o ->
          changedSeries(transition, actor, "series.raised", namespace, o.raised());
      case SeriesOutcome.Deleted o ->
          changedSeries(transition, actor, "series.deleted", namespace, o.count());
    }
  }

  private static void changedSeries(
      Transition transition, Actor actor, String action, NamespaceName namespace, int count) {
    if (count > 0) {
      EventChain.add(
          transition, actor, action, namespace.value(), new EventText().put("count", count));
    }
  }

  static void raised(
      Transition transition,
      Actor actor,
      Command command,
      LineOutcome.HighWaterMarkRaised outcome) {
    if (command instanceof LineCommand.RaiseHighWaterMark raise) {
      EventText facts =
          new EventText()
              .putIfAny("period", raise.label().value())
              .put("from", outcome.from())
              .put("to", outcome.to());
      EventChain.add(transition, actor, "sequence.raised", raise.namespace().value(), facts);
    } else if (command instanceof SeriesCommand.Raise raise) {
      changedSeries(transition, actor, "series.raised", raise.namespace(), 1);
    } else if (command instanceof LineCommand.SkipValues skip && outcome.from() < outcome.to()) {
      EventText facts =
          new EventText()
              .putIfAny("series", skip.series())
              .putIfAny("period", skip.label().value())
              .put("from", outcome.from())
              .put("to", outcome.to());
      String action =
          skip.cause() == GapRecord.Cause.EXTERNAL ? "sequence.continued" : "sequence.raised";
      EventChain.add(transition, actor, action, skip.namespace().value(), facts);
    }
  }

  static void idempotent(Transition transition, Actor actor, Command command, Outcome outcome) {
    if (!(command instanceof IdempotentCommand.Execute execute)) {
      return;
    }
    switch (outcome) {
      case LineOutcome.HighWaterMarkRaised o -> raised(transition, actor, execute.command(), o);
      case SeriesOutcome o when execute.command() instanceof SeriesCommand c ->
          series(transition, actor, c, o);
      case LineOutcome.RangeReserved o
          when execute.command() instanceof LineCommand.ReserveRange c ->
          reserved(transition, actor.principal(), actor.tenant(), c.namespace(), o);
      default -> {}
    }
  }

  static void bound(
      Transition transition, Actor actor, Envelope envelope, IdempotentOutcome.RefBound outcome) {
    RefRecord ref = outcome.ref();
    switch (envelope.command()) {
      case IdempotentCommand.BindRef c ->
          reserved(
              transition,
              actor.principal(),
              actor.tenant(),
              c.reservation().namespace(),
              new LineOutcome.RangeReserved(
                  outcome.namespaceNumber(),
                  ref.label(),
                  new IdRange(ref.value(), ref.value() + 1, 1),
                  0,
                  ref.period(),
                  ref.details()));
      case IdempotentCommand.BindId c ->
          summarize(
              transition,
              actor.principal(),
              new LineKey(actor.tenant(), outcome.namespaceNumber(), PeriodLabel.NONE),
              new ReservedRecord(
                  c.namespace(), ReservedRecord.NO_VALUE, ReservedRecord.NO_VALUE, 1, ""));
      case IdempotentCommand.CancelRef c ->
          EventChain.add(
              transition,
              actor,
              "document.cancelled",
              c.namespace().value(),
              EventFacts.document(ref));
      case IdempotentCommand.EraseRef c ->
          EventChain.add(
              transition, actor, "ref.erased", c.namespace().value(), EventFacts.document(ref));
      default -> {}
    }
  }
}
