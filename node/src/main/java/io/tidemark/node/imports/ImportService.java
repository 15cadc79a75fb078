package io.tidemark.node.imports;

import io.tidemark.access.Permission;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.registry.ImportCheck;
import io.tidemark.core.registry.ImportRow;
import io.tidemark.core.registry.RegistryCommand;
import io.tidemark.core.registry.RegistryOutcome;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionItem;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.issue.IssuingService;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.DiskGuard;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.log.TenantShares;
import io.tidemark.node.service.Imports;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads imported IDs with a namespace's templates, and proposes or checks the import. */
public final class ImportService implements Imports {

  private final ClientCommands commands;
  private final StateReader state;
  private final QuorumRead quorumRead;
  private final LeaderTracker leaderTracker;
  private final TenantShares shares;
  private final DiskGuard disk;
  private final SequencePrinting printing;

  public ImportService(
      ClientCommands commands,
      StateReader state,
      QuorumRead quorumRead,
      LeaderTracker leaderTracker,
      TenantShares shares,
      DiskGuard disk,
      SequencePrinting printing) {
    this.commands = commands;
    this.state = state;
    this.quorumRead = quorumRead;
    this.leaderTracker = leaderTracker;
    this.shares = shares;
    this.disk = disk;
    this.printing = printing;
  }

  @Override
  public Result<Imported> importDocuments(
      RequestContext context, NamespaceName name, List<Row> rows, boolean dryRun) {
    Problem unconfirmed = quorumRead.confirm(leaderTracker.deadlineNanos());
    if (unconfirmed != null) {
      return Result.failure(unconfirmed);
    }
    if (state.read(view -> view.cluster().featureLevel() < FeatureLevel.REGISTRY)) {
      return refused(
          Problem.Code.UNKNOWN_FEATURE,
          "importing needs feature level %d; upgrade every member and finish the upgrade first"
              .formatted(FeatureLevel.REGISTRY));
    }
    NamespaceKey key = new NamespaceKey(context.tenant(), name);
    NamespaceRecord namespace =
        state
            .read(view -> Optional.ofNullable(view.table(NamespaceRecord.TABLE).get(key)))
            .orElse(null);
    if (namespace == null || namespace.deleted()) {
      return Result.failure(IssuingService.unknown(context.tenant(), name));
    }
    Outcome.Rejected refusal = ImportCheck.refusal(namespace);
    if (refusal != null) {
      return Result.failure(Problem.of(refusal));
    }
    SequenceRule rule = namespace.sequenceAt(namespace.templateVersion());
    PeriodCalendar calendar = PeriodCalendar.of(rule).orElse(null);
    return calendar == null
        ? Result.failure(PeriodCalendar.unknownZone(name, rule))
        : importRows(
            context, namespace, new RowReader(namespace, calendar, printing), rows, dryRun);
  }

  private Result<Imported> importRows(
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
      return refused(Problem.Code.ID_INVALID, faults);
    }
    Optional<String> foreign =
        state.read(view -> foreignTransaction(view, context, namespace, rows));
    if (foreign.isPresent()) {
      return refused(
          Problem.Code.NOT_ALLOWED,
          "importing would end transaction %s, which was open in the backup; use a key that may issue in all of its namespaces"
              .formatted(foreign.get()));
    }
    Problem noRoom = lackOfRoom(namespace, rows);
    if (dryRun || noRoom != null) {
      Result<Imported> checked = check(namespace, parsed, places);
      // Without room, documents that are already recorded can still be confirmed.
      return noRoom != null
              && checked instanceof Result.Success<Imported>(Imported result)
              && result.imported() > 0
          ? Result.failure(noRoom)
          : checked;
    }
    return commands.untilDecided(
        context,
        new RegistryCommand.Import(namespace.name(), namespace.generation(), parsed),
        (outcome, _) ->
            outcome instanceof RegistryOutcome.Imported(int imported, _)
                ? new Imported(imported, places)
                : null);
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

  private Result<Imported> check(
      NamespaceRecord namespace, List<ImportRow> rows, List<Place> places) {
    ImportCheck.Findings findings = state.read(view -> ImportCheck.faults(view, namespace, rows));
    List<FieldFault> faults =
        findings.faults().isEmpty() ? contradictions(rows, places) : findings.faults();
    if (!faults.isEmpty()) {
      return refused(Problem.Code.IMPORT_CONFLICT, faults);
    }
    List<ImportRow> distinct = rows.stream().distinct().toList();
    int unchanged =
        distinct.size() == rows.size()
            ? findings.unchanged()
            : state.read(view -> ImportCheck.faults(view, namespace, distinct)).unchanged();
    return Result.of(new Imported(distinct.size() - unchanged, places));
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

  /** Returns why the tenant can't add documents, or null if it can. */
  private @Nullable Problem lackOfRoom(NamespaceRecord namespace, List<Row> rows) {
    Problem diskFull = disk.refusal();
    if (diskFull != null) {
      return diskFull;
    }
    boolean usedUp =
        shares.isUsedUp(TenantShares.REFS, namespace.tenant())
            || (rows.stream().anyMatch(row -> !row.transaction().isEmpty())
                && shares.isUsedUp(TenantShares.TRANSACTIONS, namespace.tenant()));
    return usedUp
        ? Problem.refused(
            Problem.Code.LIMIT_REACHED,
            "tenant %s has used up its share of the cluster's capacity for documents; %s"
                .formatted(namespace.tenant(), shares.advice()))
        : null;
  }

  private static Result<Imported> refused(Problem.Code code, String detail) {
    return Result.failure(Problem.refused(code, detail));
  }

  private static Result<Imported> refused(Problem.Code code, List<FieldFault> faults) {
    FieldFault first = faults.getFirst();
    return Result.failure(
        Problem.refused(
            code, "nothing was imported: %s %s".formatted(first.field(), first.detail()), faults));
  }
}
