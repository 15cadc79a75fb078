package io.tidemark.core.register;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.document.DocumentIndex;
import io.tidemark.core.document.EventFacts;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.document.RefRecords;
import io.tidemark.core.document.RegisterEntry;
import io.tidemark.core.event.EventChain;
import io.tidemark.core.event.EventRules;
import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.Lines;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.ImportedTransactions;
import io.tidemark.core.transaction.TransactionAmendments;
import io.tidemark.core.transaction.TransactionItem;
import io.tidemark.core.transaction.TransactionItem.Numbers;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionLimits;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.PeriodLabel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides one import. */
final class ImportRules {

  private final Transition transition;
  private final Envelope envelope;
  private final RegisterCommand.Import command;
  private final List<FieldFault> faults = new ArrayList<>();
  private final List<ImportRow> imported = new ArrayList<>();
  private final List<ImportRow> updated = new ArrayList<>();

  /** A row can cancel a whole transaction. The rows of its other documents count as updated too. */
  private final Set<String> cancelledTransactions = new HashSet<>();

  private int updatable;

  /** The first row that would change closed books. */
  private @Nullable FieldFault closed;

  ImportRules(Transition transition, Envelope envelope, RegisterCommand.Import command) {
    this.transition = transition;
    this.envelope = envelope;
    this.command = command;
  }

  Outcome decide() {
    int rows = command.rows().size();
    Rejected refusal =
        NamespaceRules.outdated(namespace(), command.namespace(), command.generation());
    if (refusal == null) {
      refusal =
          rows > RegisterCommand.Import.ROWS_MAX
              ? RegisterRules.tooMany()
              : ImportCheck.refusal(transition.view(), namespace());
    }
    for (int i = 0; refusal == null && i < rows; i++) {
      refusal = importRow(i);
    }
    if (refusal != null) {
      return refusal;
    }
    if (closed != null) {
      return new Rejected(
          RejectionReason.BOOKS_CLOSED,
          "nothing was imported: %s %s".formatted(closed.field(), closed.detail()),
          faults);
    }
    if (!faults.isEmpty()) {
      return new Rejected(
          RejectionReason.IMPORT_CONFLICT,
          "%d of %d documents can't be imported into namespace %s, so none was"
              .formatted(faults.size(), rows, command.namespace()),
          faults);
    }
    recordEvents("documents.imported", imported);
    recordEvents("documents.updated", updated);
    return new RegisterOutcome.Imported(
        imported.size(), rows - imported.size() - updated.size(), updated.size(), updatable);
  }

  /** Reads the record each time, because the first row freezes the rule, which changes it. */
  private NamespaceRecord namespace() {
    return Objects.requireNonNull(
        NamespaceRules.live(transition, envelope.tenant(), command.namespace()));
  }

  private @Nullable Rejected importRow(int index) {
    ImportRow row = command.rows().get(index);
    ImportCheck check =
        new ImportCheck(
            transition.view(),
            namespace(),
            command,
            transition.replicatedTimeMillis(),
            transition.featureLevel());
    return switch (check.verdict(row)) {
      case Verdict.Conflict conflict -> {
        faults.add(conflict.at(index));
        yield null;
      }
      case Verdict.Closed(Verdict.Conflict conflict) -> {
        faults.add(conflict.at(index));
        closed = Objects.requireNonNullElse(closed, faults.getLast());
        yield null;
      }
      case Verdict.Known known -> update(row, known);
      case Verdict.Settles(TransactionRecord unknown) -> {
        imported.add(row);
        settle(row, unknown);
        yield null;
      }
      case Verdict.New _ -> {
        imported.add(row);
        yield add(namespace(), row);
      }
    };
  }

  private void settle(ImportRow row, TransactionRecord unknown) {
    TransactionRecord committed =
        ImportedTransactions.settle(
            transition, envelope, new TransactionKey(envelope.tenant(), unknown.id()), unknown);
    if (row.state() == ImportRow.State.CANCELLED) {
      TransactionAmendments.cancel(transition, envelope, committed, row.reason());
    }
  }

  private @Nullable Rejected update(ImportRow row, Verdict.Known verdict) {
    Document known = verdict.document();
    updatable += verdict.updatable() ? 1 : 0;
    if (verdict.taken().cancels() && known.key() == null) {
      cancelledTransactions.add(known.transaction());
    }
    if (verdict.changes() || cancelledTransactions.contains(known.transaction())) {
      updated.add(row);
    }
    long value = row.number().value();
    if (verdict.overwrites()) {
      Rejected full = CancelRules.noRoomToIsolate(transition, known);
      if (full != null) {
        return full;
      }
      View view = transition.view();
      LineKey line =
          Objects.requireNonNull(
              Lines.key(view, namespace(), known.details().series(), known.label()));
      verdict
          .overwrite()
          .apply(transition, envelope, namespace(), new RangeKey(line, value), known);
      known = Objects.requireNonNull(Register.byValue(view, namespace(), line, value));
    }
    return verdict.amends()
        ? verdict.taken().apply(transition, envelope, namespace(), known, value)
        : null;
  }

  private @Nullable Rejected add(NamespaceRecord namespace, ImportRow row) {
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
    if (cancelled && RestoreHistory.isHeld(transition.view(), namespace)) {
      // The lost cluster cancelled it, which is as final as if this one had.
      RefRecords.cancel(transition, namespace, key, row.reason(), envelope.principal());
    } else if (cancelled) {
      RefRecords.cancelWithImport(transition, namespace, key, row.reason(), envelope.principal());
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
              new Numbers(
                  number.label(),
                  number.period(),
                  range,
                  row.epoch(),
                  number.details().withCorrects(null)),
              List.of(),
              DocumentIndex.NO_SERIAL),
          cancelled);
    }
    return null;
  }

  /** Records one event for each series and period. */
  private void recordEvents(String action, List<ImportRow> rows) {
    Map<List<String>, LongSummaryStatistics> lines = new LinkedHashMap<>();
    for (ImportRow row : rows) {
      ForeignValue number = row.number();
      lines
          .computeIfAbsent(
              List.of(number.details().series(), number.label().value()),
              _ -> new LongSummaryStatistics())
          .accept(number.value());
    }
    lines.forEach((line, values) ->
        EventChain.add(
            transition,
            EventRules.actor(transition, envelope),
            action,
            command.namespace().value(),
            EventFacts.values(
                line.getFirst(),
                new PeriodLabel(line.getLast()),
                values.getMin(),
                values.getMax(),
                values.getCount())));
  }
}
