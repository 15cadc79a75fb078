package io.tidemark.core.register;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.document.DocumentIndex;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.document.RefRecords;
import io.tidemark.core.document.RegisterEntry;
import io.tidemark.core.event.EventChain;
import io.tidemark.core.event.EventRules;
import io.tidemark.core.event.EventText;
import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.SkipRules;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.ResumeRecord;
import io.tidemark.core.register.ImportCheck.Verdict;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.state.Transition;
import io.tidemark.core.transaction.ImportedTransactions;
import io.tidemark.core.transaction.TransactionItem;
import io.tidemark.core.transaction.TransactionItem.Numbers;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionLimits;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.IdRange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Decides imports, and the end of a hold. */
public final class RegisterRules {

  private RegisterRules() {}

  public static Outcome decide(Transition transition, Envelope envelope, RegisterCommand command) {
    return switch (command) {
      case RegisterCommand.Import c -> importRows(transition, envelope, c);
      case RegisterCommand.Resume c -> resume(transition, envelope, c);
    };
  }

  private static Outcome importRows(
      Transition transition, Envelope envelope, RegisterCommand.Import command) {
    NamespaceRecord namespace =
        NamespaceRules.live(transition, envelope.tenant(), command.namespace());
    Rejected refusal =
        NamespaceRules.outdated(namespace, command.namespace(), command.generation());
    if (namespace == null || refusal != null) {
      return Objects.requireNonNull(refusal);
    }
    refusal =
        command.rows().size() > RegisterCommand.Import.ROWS_MAX
            ? tooMany()
            : ImportCheck.refusal(namespace);
    if (refusal != null) {
      return refusal;
    }
    List<FieldFault> faults = new ArrayList<>();
    List<ImportRow> imported = new ArrayList<>();
    for (int i = 0; i < command.rows().size(); i++) {
      ImportRow row = command.rows().get(i);
      // The first row freezes the rule, which changes the record.
      namespace =
          Objects.requireNonNull(
              NamespaceRules.live(transition, envelope.tenant(), command.namespace()));
      switch (ImportCheck.verdict(
          transition.view(),
          namespace,
          row,
          transition.replicatedTimeMillis(),
          transition.featureLevel())) {
        case Verdict.Conflict conflict -> faults.add(conflict.at(i));
        case Verdict.Unchanged _ -> {}
        case Verdict.Settles(TransactionRecord unknown) -> {
          ImportedTransactions.settle(
              transition, envelope, new TransactionKey(envelope.tenant(), unknown.id()), unknown);
          imported.add(row);
        }
        case Verdict.New _ -> {
          refusal = add(transition, envelope, namespace, row);
          if (refusal != null) {
            return refusal;
          }
          imported.add(row);
        }
      }
    }
    if (!faults.isEmpty()) {
      return new Rejected(
          RejectionReason.IMPORT_CONFLICT,
          "%d of %d documents can't be imported into namespace %s, so none was"
              .formatted(faults.size(), command.rows().size(), namespace.name()),
          faults);
    }
    recordImport(transition, envelope, namespace, imported);
    return new RegisterOutcome.Imported(imported.size(), command.rows().size() - imported.size());
  }

  private static @Nullable Rejected add(
      Transition transition, Envelope envelope, NamespaceRecord namespace, ImportRow row) {
    Rejected full = RefRecords.noRoom(transition);
    if (full != null) {
      return full;
    }
    if (!row.transaction().isEmpty() && TransactionLimits.isFull(transition)) {
      return Rejected.of(
          RejectionReason.LIMIT_REACHED,
          "the cluster has reached its limit of transactions; "
              + HistoryLimits.advice(transition.view()));
    }
    ForeignValue number = row.number();
    LineKey line = number.take(transition, envelope, namespace);
    if (line == null) {
      return NamespaceRules.full();
    }
    RefKey key =
        row.ref().isEmpty()
            ? RefRecords.keyWithoutRef(namespace, line, number.value())
            : RefKey.of(namespace, row.ref());
    RefRecord record =
        new RefRecord(
            row.ref(),
            number.label(),
            number.period(),
            number.value(),
            transition.replicatedTimeMillis(),
            row.epoch(),
            number.details(),
            RegisterEntry.of(1, "", row.transaction(), envelope.principal()));
    RefRecords.add(transition, namespace, key, record);
    boolean cancelled = row.state() == ImportRow.State.CANCELLED;
    if (cancelled) {
      RefRecords.cancel(transition, namespace, key, "", envelope.principal());
    }
    if (!row.transaction().isEmpty()) {
      IdRange range = record.range(namespace.sequenceAt(namespace.templateVersion()));
      ImportedTransactions.add(
          transition,
          envelope,
          new TransactionKey(namespace.tenant(), row.transaction()),
          new TransactionItem(
              namespace.name(),
              line.namespaceNumber(),
              1,
              false,
              new Numbers(number.label(), number.period(), range, row.epoch(), number.details()),
              List.of(),
              DocumentIndex.NO_SERIAL),
          cancelled);
    }
    return null;
  }

  /** Records one event for each series and period. */
  private static void recordImport(
      Transition transition, Envelope envelope, NamespaceRecord namespace, List<ImportRow> rows) {
    Map<List<String>, LongSummaryStatistics> lines = new LinkedHashMap<>();
    for (ImportRow row : rows) {
      ForeignValue number = row.number();
      lines
          .computeIfAbsent(
              List.of(number.details().series(), number.label().value()),
              _ -> new LongSummaryStatistics())
          .accept(number.value());
    }
    lines.forEach(
        (line, values) ->
            EventChain.add(
                transition,
                EventRules.actor(transition, envelope),
                "documents.imported",
                namespace.name().value(),
                new EventText()
                    .putIfAny("series", line.getFirst())
                    .putIfAny("period", line.getLast())
                    .put("first", values.getMin())
                    .put("last", values.getMax())
                    .put("count", values.getCount())));
  }

  private static Outcome resume(
      Transition transition, Envelope envelope, RegisterCommand.Resume command) {
    NamespaceRecord namespace =
        NamespaceRules.live(transition, envelope.tenant(), command.namespace());
    Rejected refusal =
        NamespaceRules.outdated(namespace, command.namespace(), command.generation());
    if (namespace == null || refusal != null) {
      return Objects.requireNonNull(refusal);
    }
    if (command.marks().size() > RegisterCommand.Resume.MARKS_MAX) {
      return tooMany();
    }
    if (!RestoreHistory.isHeld(transition.view(), namespace)) {
      return new RegisterOutcome.Resumed(false);
    }
    long step = namespace.sequenceAt(namespace.templateVersion()).step();
    for (ForeignValue mark : command.marks()) {
      String invalid = mark.invalidIn(namespace, transition.replicatedTimeMillis());
      if (invalid != null) {
        return new Rejected(
            RejectionReason.RULE_INVALID, invalid, List.of(new FieldFault("after", invalid)));
      }
      Outcome outcome =
          SkipRules.skip(
              transition,
              envelope,
              new LineCommand.SkipValues(
                  namespace.name(),
                  namespace.generation(),
                  mark.details().series(),
                  mark.label(),
                  mark.period(),
                  mark.value() + step,
                  GapRecord.Cause.RESTORED,
                  ""));
      if (outcome instanceof Rejected) {
        return outcome;
      }
    }
    transition.put(
        ResumeRecord.TABLE,
        namespace.key(),
        ResumeRecord.of(transition.view(), namespace.key()).and(transition.cluster().epoch()));
    List<EventText> marks =
        command.marks().stream()
            .map(
                mark ->
                    new EventText()
                        .putIfAny("series", mark.details().series())
                        .putIfAny("period", mark.label().value())
                        .put("after", mark.value()))
            .toList();
    EventChain.add(
        transition,
        EventRules.actor(transition, envelope),
        "namespace.resumed",
        namespace.name().value(),
        new EventText().put("lines", marks));
    return new RegisterOutcome.Resumed(true);
  }

  private static Rejected tooMany() {
    return Rejected.of(RejectionReason.BAD_COMMAND, "the command has too many rows");
  }
}
