package io.tidemark.simulation;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Reply;
import io.tidemark.core.document.Cancellation;
import io.tidemark.core.document.Corrections;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.namespace.Closing;
import io.tidemark.core.namespace.FormerRetention;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.ResumeRecord;
import io.tidemark.core.register.RegisterCommand;
import io.tidemark.core.state.Table;
import io.tidemark.core.state.Tables;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Cores that each lack one rule of the register. */
final class BrokenRegister {

  private BrokenRegister() {}

  /** Acknowledges a {@code continue}, but leaves the mark of an existing line where it was. */
  static final Decider FORGETS_CONTINUE =
      (tables, position, entry) -> {
        Map<LineKey, LineRecord> before =
            hasOnly(entry, LineCommand.SkipValues.class) ? lines(tables) : Map.of();
        List<Reply> replies = Decider.REAL.apply(tables, position, entry);
        before.forEach(tables.table(LineRecord.TABLE)::put);
        return replies;
      };

  /** Numbers documents of a held namespace. */
  static final Decider IGNORES_HOLDS =
      (tables, position, entry) -> {
        NamespaceKey bills = new NamespaceKey(TenantId.DEFAULT, RegisterNamespace.BILLS.id());
        Table<NamespaceKey, ResumeRecord> resumes = tables.table(ResumeRecord.TABLE);
        if (!hasOnly(entry, IdempotentCommand.BindRef.class) || resumes.get(bills) != null) {
          return Decider.REAL.apply(tables, position, entry);
        }
        resumes.put(bills, new ResumeRecord(List.of(tables.cluster().epoch())));
        List<Reply> replies = Decider.REAL.apply(tables, position, entry);
        resumes.delete(bills);
        return replies;
      };

  /** Doesn't compare a document's date with that of the last one. */
  static final Decider IGNORES_DATES =
      (tables, position, entry) -> {
        if (hasOnly(entry, IdempotentCommand.BindRef.class)) {
          lines(tables)
              .forEach((key, line) -> tables.table(LineRecord.TABLE).put(key, undated(line)));
        }
        return Decider.REAL.apply(tables, position, entry);
      };

  /** Numbers, cancels and imports documents whatever the closing date. */
  static final Decider IGNORES_CLOSING =
      (tables, position, entry) -> {
        Table<NamespaceKey, NamespaceRecord> namespaces = tables.table(NamespaceRecord.TABLE);
        Map<NamespaceKey, NamespaceRecord> closed = new TreeMap<>();
        if (entry.envelopes().stream()
            .noneMatch(each -> each.command() instanceof NamespaceCommand)) {
          namespaces.scanAll((key, row) ->
              !row.isFrozen() || !row.rule().closing().hasDate() || closed.put(key, row) == null);
        }
        closed.forEach((key, row) ->
            namespaces.put(
                key,
                NamespaceRecord.of(
                    key,
                    row.number(),
                    row.generation(),
                    row.rule().withClosing(Closing.NONE),
                    row.pastUse())));
        List<Reply> replies = Decider.REAL.apply(tables, position, entry);
        closed.forEach(namespaces::put);
        return replies;
      };

  /** Stores nothing when a document that is already cancelled is cancelled again. */
  static final Decider FORGETS_CONFIRMATIONS =
      (tables, position, entry) -> {
        Table<RefKey, RefRecord> refs = tables.table(RefRecord.TABLE);
        Map<RefKey, RefRecord> cancelled = new TreeMap<>();
        if (entry.envelopes().stream()
            .noneMatch(each -> each.command() instanceof RegisterCommand.Import)) {
          refs.scanAll((key, row) -> !row.isCancelled() || cancelled.put(key, row) == null);
        }
        List<Reply> replies = Decider.REAL.apply(tables, position, entry);
        cancelled.forEach((key, before) -> {
          RefRecord after = refs.get(key);
          Cancellation cancellation = after == null ? null : after.entry().cancellation();
          if (cancellation != null && cancellation.confirmed()) {
            refs.put(key, before);
          }
        });
        return replies;
      };

  /** Applies a shorter retention at once. */
  static final Decider SKIPS_RETENTION_WAIT =
      (tables, position, entry) -> {
        List<Reply> replies = Decider.REAL.apply(tables, position, entry);
        Table<NamespaceKey, NamespaceRecord> namespaces = tables.table(NamespaceRecord.TABLE);
        List<NamespaceRecord> waiting = new ArrayList<>();
        namespaces.scanAll(
            (_, row) -> row.formerRetention().equals(FormerRetention.NONE) || waiting.add(row));
        for (NamespaceRecord row : waiting) {
          namespaces.put(
              row.key(),
              NamespaceRecord.of(
                  row.key(), row.number(), row.generation(), row.rule(), row.pastUse()));
        }
        return replies;
      };

  /** Keeps a row of the index of corrections when its last document is deleted. */
  static final Decider KEEPS_CORRECTIONS =
      (tables, position, entry) -> {
        Table<RefKey, Corrections> index = tables.table(Corrections.TABLE);
        Map<RefKey, Corrections> before = new TreeMap<>();
        index.scanAll((key, row) -> before.put(key, row) == null);
        List<Reply> replies = Decider.REAL.apply(tables, position, entry);
        before.keySet().removeIf(key -> index.get(key) != null);
        before.forEach(index::put);
        return replies;
      };

  private static boolean hasOnly(Entry entry, Class<? extends Command> type) {
    return entry.envelopes().stream().allMatch(envelope -> type.isInstance(envelope.command()));
  }

  private static Map<LineKey, LineRecord> lines(Tables tables) {
    Map<LineKey, LineRecord> lines = new TreeMap<>();
    tables.table(LineRecord.TABLE).scanAll((key, line) -> lines.put(key, line) == null);
    return lines;
  }

  private static LineRecord undated(LineRecord line) {
    return new LineRecord(
        line.highWaterMark(),
        line.reservedTotal(),
        line.rangesKept(),
        line.raiseNonce(),
        line.raiseIncarnation(),
        line.period());
  }
}
