package io.tidemark.node.register.imports;

import io.tidemark.access.Permission;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.register.ImportCheck;
import io.tidemark.core.register.ImportRow;
import io.tidemark.core.register.RegisterCommand;
import io.tidemark.core.register.RegisterOutcome;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.issue.StoredNamespaces;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.log.DiskGuard;
import io.tidemark.node.log.TenantShares;
import io.tidemark.node.register.transaction.ScopeCheck;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads imported IDs with a namespace's templates, and proposes or checks the import. */
public final class ImportService {

  private final ClientCommands commands;
  private final ClusterState state;
  private final TenantShares shares;
  private final DiskGuard disk;
  private final SequencePrinting printing;

  public ImportService(
      ClientCommands commands,
      ClusterState state,
      TenantShares shares,
      DiskGuard disk,
      SequencePrinting printing) {
    this.commands = commands;
    this.state = state;
    this.shares = shares;
    this.disk = disk;
    this.printing = printing;
  }

  /**
   * Imports all rows or none. A refusal names faulty rows with fields such as {@code
   * documents[3].id}.
   *
   * @param dryRun whether to only check the rows
   */
  public Imported importDocuments(
      RequestContext context, NamespaceName name, List<Row> rows, boolean dryRun, Mode mode) {
    Batch batch = state.during(context).read(view -> read(view, context, name, rows, mode));
    RegisterOutcome.Imported counts = run(context, batch, dryRun);
    List<Line> lines =
        state
            .ungated()
            .readLocal(view ->
                batch.moves().stream()
                    .map(move -> move.report(view, batch.namespace(), printing))
                    .toList());
    return new Imported(
        counts.imported(),
        counts.updated(),
        counts.updatable(),
        batch.places(),
        lines,
        batch.warnings());
  }

  /** What an import may do to the documents that are already recorded. */
  public enum Mode {
    /** Nothing. */
    ADD,
    /** Cancel them, and fill in what they lack. */
    UPDATE,
    /** Also replace their dates and reasons, and reverse imported cancellations. */
    OVERWRITE
  }

  /** An import whose rows have been read. */
  private record Batch(
      NamespaceRecord namespace,
      RegisterCommand.Import command,
      List<Place> places,
      List<LineMove> moves,
      List<String> warnings) {}

  private Batch read(
      View view, RequestContext context, NamespaceName name, List<Row> rows, Mode mode) {
    NamespaceRecord namespace = StoredNamespaces.require(view, context.tenant(), name);
    Outcome.Rejected refusal = ImportCheck.refusal(view, namespace);
    if (refusal != null) {
      throw ProblemException.of(refusal);
    }
    requirePermissions(view, context, namespace, rows);
    RowReader reader = new RowReader(view, namespace, printing, rows, mode == Mode.OVERWRITE);
    List<RowReader.Reading> readings = new ArrayList<>();
    List<FieldFault> faults = new ArrayList<>();
    for (int i = 0; i < rows.size(); i++) {
      try {
        readings.add(reader.read(rows.get(i)));
      } catch (InvalidRowException e) {
        faults.add(e.faultOf(i));
      }
    }
    if (!faults.isEmpty()) {
      throw refused(Problem.Code.ID_INVALID, faults);
    }
    IssueScope scope = ScopeCheck.scopeOf(context.caller());
    List<ImportRow> parsed = readings.stream().map(RowReader.Reading::row).toList();
    return new Batch(
        namespace,
        new RegisterCommand.Import(
            name, namespace.generation(), parsed, mode != Mode.ADD, scope, mode == Mode.OVERWRITE),
        readings.stream().map(RowReader.Reading::place).toList(),
        LineMove.of(view, namespace, readings),
        reader.warnings());
  }

  private RegisterOutcome.Imported run(RequestContext context, Batch batch, boolean dryRun) {
    try {
      requireRoom(batch.namespace(), batch.command().rows());
    } catch (ProblemException noRoom) {
      // Without room, documents that are already recorded can still be confirmed and updated.
      RegisterOutcome.Imported checked = check(batch);
      if (checked.imported() > 0) {
        throw noRoom;
      }
      if (checked.updated() == 0) {
        return checked;
      }
    }
    if (batch.command().overwrite()) {
      var _ = check(batch); // The rules would let the last of two rows for one number win.
      if (dryRun) {
        // Whether a date is in order also depends on the rows before it.
        return state.gated(
            () -> commands.dryRun(context, batch.command(), RegisterOutcome.Imported.class));
      }
    }
    return dryRun
        ? check(batch)
        : commands.untilDecided(context, batch.command(), RegisterOutcome.Imported.class).outcome();
  }

  /** Checks the other namespaces that the rows affect. */
  private static void requirePermissions(
      View view, RequestContext context, NamespaceRecord namespace, List<Row> rows) {
    for (Row row : rows) {
      NamespaceName other = row.correctsNamespace();
      if (other != null && !context.caller().mayReadOrIssue(other)) {
        throw ProblemException.refused(
            Problem.Code.NOT_ALLOWED,
            "correcting a document of namespace %s needs the permission read or issue there"
                .formatted(other));
      }
    }
    Optional<TransactionRecord> foreign = foreignTransaction(view, context, namespace, rows);
    if (foreign.isPresent()) {
      throw ProblemException.refused(
          Problem.Code.NOT_ALLOWED,
          "importing would end transaction %s, which has expired or was open in a backup; use a key that may issue in %s"
              .formatted(foreign.get().id(), foreign.get().scope().describe()));
    }
  }

  /** Returns a transaction outside the caller's scope that the rows would commit or replace. */
  private static Optional<TransactionRecord> foreignTransaction(
      View view, RequestContext context, NamespaceRecord namespace, List<Row> rows) {
    return rows.stream()
        .map(Row::transaction)
        .filter(TransactionKey::isId)
        .map(id ->
            view.table(TransactionRecord.TABLE).get(new TransactionKey(namespace.tenant(), id)))
        .filter(Objects::nonNull)
        .filter(known -> isReplaceable(known.stateAt(AgeRecord.servedMillis(view))))
        .filter(known -> !context.caller().mayReach(known.scope(), Permission.ISSUE))
        .findFirst();
  }

  private static boolean isReplaceable(TransactionState state) {
    return state == TransactionState.UNKNOWN || state == TransactionState.EXPIRED;
  }

  private RegisterOutcome.Imported check(Batch batch) {
    List<ImportRow> rows = batch.command().rows();
    ImportCheck.Findings findings = findings(batch, rows);
    List<FieldFault> faults =
        findings.faults().isEmpty() ? contradictions(rows, batch.places()) : findings.faults();
    if (!faults.isEmpty()) {
      throw refused(
          findings.closed() ? Problem.Code.BOOKS_CLOSED : Problem.Code.IMPORT_CONFLICT, faults);
    }
    List<ImportRow> distinct = rows.stream().distinct().toList();
    ImportCheck.Findings once =
        distinct.size() == rows.size() ? findings : findings(batch, distinct);
    int imported = distinct.size() - once.unchanged() - once.updated();
    return new RegisterOutcome.Imported(
        imported, rows.size() - imported - once.updated(), once.updated(), findings.updatable());
  }

  private ImportCheck.Findings findings(Batch batch, List<ImportRow> rows) {
    RegisterCommand.Import all = batch.command();
    var command =
        new RegisterCommand.Import(
            all.namespace(), all.generation(), rows, all.update(), all.scope(), all.overwrite());
    return state.readLocal(view -> ImportCheck.faults(view, batch.namespace(), command));
  }

  /** Finds the rows that differ from an earlier one with the same number or ref. */
  private static List<FieldFault> contradictions(List<ImportRow> rows, List<Place> places) {
    List<FieldFault> faults = new ArrayList<>();
    Map<Map.Entry<String, Long>, Integer> numbers = new HashMap<>();
    Map<String, Integer> refs = new HashMap<>();
    for (int i = 0; i < rows.size(); i++) {
      ImportRow row = rows.get(i);
      Integer sameNumber =
          numbers.putIfAbsent(Map.entry(places.get(i).line(), places.get(i).value()), i);
      Integer sameRef = row.ref().isEmpty() ? null : refs.putIfAbsent(row.ref(), i);
      Integer earlier = sameNumber != null ? sameNumber : sameRef;
      if (earlier != null && !rows.get(earlier).equals(row)) {
        faults.add(
            new FieldFault(
                "documents[%d].%s".formatted(i, sameNumber != null ? "id" : "ref"),
                "%s documents[%d]; correct or remove one"
                    .formatted(
                        sameNumber != null ? "has the same number as" : "is also in", earlier)));
      }
    }
    return faults;
  }

  private void requireRoom(NamespaceRecord namespace, List<ImportRow> rows) {
    disk.requireRoom();
    boolean usedUp =
        shares.isUsedUp(TenantShares.REFS, namespace.tenant())
            || (rows.stream().anyMatch(row -> !row.transaction().isEmpty())
                && shares.isUsedUp(TenantShares.TRANSACTIONS, namespace.tenant()));
    if (usedUp) {
      throw ProblemException.refused(
          Problem.Code.LIMIT_REACHED,
          "tenant %s has used up its share of the cluster's capacity for documents; %s"
              .formatted(namespace.tenant(), shares.advice()));
    }
  }

  private static ProblemException refused(Problem.Code code, List<FieldFault> faults) {
    FieldFault first = faults.getFirst();
    return ProblemException.refused(
        code, "nothing was imported: %s %s".formatted(first.field(), first.detail()), faults);
  }

  /**
   * A document. A text that is not given is empty.
   *
   * @param correctsNamespace null for the namespace of the import
   */
  public record Row(
      String id,
      String ref,
      String date,
      ImportRow.State state,
      String transaction,
      String reason,
      String corrects,
      @Nullable NamespaceName correctsNamespace) {}

  /**
   * The number that a row's ID stands for.
   *
   * @param id as the template prints it
   * @param line distinguishes the counters of a namespace
   */
  public record Place(String id, String line, long value) {}

  /**
   * A line of the rows, with its high-water mark before and after the import.
   *
   * @param name as in {@link Place#line}
   * @param nextId null if the line is exhausted
   * @param continued whether continuing after an ID had set the mark
   */
  public record Line(
      String name,
      String series,
      String period,
      long step,
      long from,
      long to,
      @Nullable String nextId,
      boolean continued) {}

  /**
   * The result of an import.
   *
   * @param imported the number of rows that were not recorded before
   * @param updated the number of rows that changed a recorded document
   * @param updatable the number of rows that would do so with an update
   * @param places one for each row, in the same order
   */
  public record Imported(
      int imported,
      int updated,
      int updatable,
      List<Place> places,
      List<Line> lines,
      List<String> warnings) {}
}
