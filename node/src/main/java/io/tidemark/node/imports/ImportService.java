package io.tidemark.node.imports;

import io.tidemark.access.Permission;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.ImportCheck;
import io.tidemark.core.register.ImportRow;
import io.tidemark.core.register.RegisterCommand;
import io.tidemark.core.register.RegisterOutcome;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionItem;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.issue.StoredNamespaces;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.log.DiskGuard;
import io.tidemark.node.log.TenantShares;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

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
      RequestContext context, NamespaceName name, List<Row> rows, boolean dryRun) {
    state.requireFeatureLevel(
        FeatureLevel.REGISTER,
        _ ->
            "importing needs feature level %d; upgrade every member and finish the upgrade first"
                .formatted(FeatureLevel.REGISTER));
    NamespaceRecord namespace =
        state.read(view -> StoredNamespaces.require(view, context.tenant(), name));
    Outcome.Rejected refusal = ImportCheck.refusal(namespace);
    if (refusal != null) {
      throw ProblemException.of(refusal);
    }
    SequenceRule rule = namespace.sequenceAt(namespace.templateVersion());
    PeriodCalendar calendar = PeriodCalendar.require(name, rule);
    return importRows(
        context, namespace, new RowReader(namespace, calendar, printing), rows, dryRun);
  }

  private Imported importRows(
      RequestContext context,
      NamespaceRecord namespace,
      RowReader reader,
      List<Row> rows,
      boolean dryRun) {
    List<ImportRow> parsed = new ArrayList<>();
    List<Place> places = new ArrayList<>();
    List<FieldFault> faults = new ArrayList<>();
    for (int i = 0; i < rows.size(); i++) {
      try {
        Row row = rows.get(i);
        RowReader.Reading reading = reader.read(row);
        places.add(reading.place());
        parsed.add(
            new ImportRow(
                reading.value(), reading.epoch(), row.ref(), row.transaction(), row.state()));
      } catch (InvalidRowException e) {
        faults.add(e.faultOf(i));
      }
    }
    if (!faults.isEmpty()) {
      throw refused(Problem.Code.ID_INVALID, faults);
    }
    Optional<String> foreign =
        state.readLocal(view -> foreignTransaction(view, context, namespace, rows));
    if (foreign.isPresent()) {
      throw ProblemException.refused(
          Problem.Code.NOT_ALLOWED,
          "importing would end transaction %s, which was open in the backup; use a key that may issue in all of its namespaces"
              .formatted(foreign.get()));
    }
    try {
      requireRoom(namespace, rows);
    } catch (ProblemException noRoom) {
      // Without room, documents that are already recorded can still be confirmed.
      Imported checked = check(namespace, parsed, places);
      if (checked.imported() > 0) {
        throw noRoom;
      }
      return checked;
    }
    if (dryRun) {
      return check(namespace, parsed, places);
    }
    var command = new RegisterCommand.Import(namespace.name(), namespace.generation(), parsed);
    var committed = commands.untilDecided(context, command, RegisterOutcome.Imported.class);
    return new Imported(committed.outcome().imported(), places);
  }

  /**
   * Returns an undecided transaction of the rows that the caller could not commit. Only a restore
   * makes a transaction undecided, so none can appear between this check and the import.
   */
  private static Optional<String> foreignTransaction(
      View view, RequestContext context, NamespaceRecord namespace, List<Row> rows) {
    return rows.stream()
        .map(Row::transaction)
        .filter(TransactionKey::isId)
        .map(
            id ->
                view.table(TransactionRecord.TABLE).get(new TransactionKey(namespace.tenant(), id)))
        .filter(Objects::nonNull)
        .filter(known -> known.state() == TransactionState.UNKNOWN)
        .filter(
            known ->
                known.items().stream()
                    .map(TransactionItem::namespace)
                    .filter(name -> !name.equals(namespace.name()))
                    .anyMatch(name -> !context.caller().may(Permission.ISSUE, name)))
        .map(TransactionRecord::id)
        .findFirst();
  }

  private Imported check(NamespaceRecord namespace, List<ImportRow> rows, List<Place> places) {
    ImportCheck.Findings findings =
        state.readLocal(view -> ImportCheck.faults(view, namespace, rows));
    List<FieldFault> faults =
        findings.faults().isEmpty() ? contradictions(rows, places) : findings.faults();
    if (!faults.isEmpty()) {
      throw refused(Problem.Code.IMPORT_CONFLICT, faults);
    }
    List<ImportRow> distinct = rows.stream().distinct().toList();
    int unchanged =
        distinct.size() == rows.size()
            ? findings.unchanged()
            : state.readLocal(view -> ImportCheck.faults(view, namespace, distinct)).unchanged();
    return new Imported(distinct.size() - unchanged, places);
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

  private void requireRoom(NamespaceRecord namespace, List<Row> rows) {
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

  /** A document. A text that is not given is empty. */
  public record Row(
      String id, String ref, String date, ImportRow.State state, String transaction) {}

  /**
   * The number that a row's ID stands for.
   *
   * @param id as the template prints it
   * @param line distinguishes the counters of a namespace
   */
  public record Place(String id, String line, long value) {}

  /**
   * The result of an import.
   *
   * @param imported the number of rows that were not recorded before
   * @param places one for each row, in the same order
   */
  public record Imported(int imported, List<Place> places) {}
}
