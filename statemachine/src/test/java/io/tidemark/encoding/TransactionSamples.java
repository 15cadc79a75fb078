package io.tidemark.encoding;

import io.tidemark.access.NamePattern;
import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.document.DocumentIndex;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.namespace.ReservedCapacityRecord;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionDeadline;
import io.tidemark.core.transaction.TransactionItem;
import io.tidemark.core.transaction.TransactionItem.Numbers;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionOfValues;
import io.tidemark.core.transaction.TransactionOutcome;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionRecord.Ending;
import io.tidemark.core.transaction.TransactionRecord.Opening;
import io.tidemark.core.transaction.TransactionRecord.Origin;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.IdRange;
import java.util.List;
import java.util.stream.Stream;

/** One sample of each transaction type. No two fields have the same value. */
final class TransactionSamples {

  static final TransactionKey KEY = new TransactionKey(Samples.TENANT, "order-8812.A_1");
  static final TransactionDeadline DEADLINE =
      new TransactionDeadline(true, 1_800_086_400_000L, KEY);
  static final ReservedCapacityRecord RESERVED_CAPACITY = new ReservedCapacityRecord(4_711);
  static final TransactionOfValues OF_VALUES = new TransactionOfValues(1_000, KEY.id());
  static final GapRecord GAP = gap(GapRecord.Cause.VOIDED);

  private static final TransactionCommand.Place PLACE =
      new TransactionCommand.Place(IdempotencySamples.LABEL, Samples.DAY);
  private static final TransactionItem NUMBERED =
      new TransactionItem(
          Samples.ORDERS,
          12,
          3,
          true,
          new Numbers(
              IdempotencySamples.LABEL,
              Samples.DAY,
              new IdRange(1_000, 1_015, 5),
              2,
              DocumentDetails.NONE),
          List.of(),
          DocumentIndex.NO_SERIAL);
  private static final TransactionItem UNNUMBERED =
      new TransactionItem(
          Samples.ORDERS,
          12,
          4,
          false,
          new Numbers(
              IdempotencySamples.LABEL, Samples.DAY, TransactionItem.NONE, 0, DocumentDetails.NONE),
          List.of(),
          DocumentIndex.NO_SERIAL);

  static final TransactionRecord RECORD = record(TransactionState.COMMITTED);

  /** A transaction with compensations. */
  static final TransactionRecord UNDOABLE =
      new TransactionRecord(
          KEY.id(),
          TransactionState.VOIDED,
          List.of(UNNUMBERED),
          new Opening("", 1_800_000_000_123L, Origin.OPENED),
          1_800_086_400_000L,
          new Ending(1_800_000_000_456L, "", "", null),
          CompensationSamples.KEY.saga(),
          List.of());

  private static final long ATTEMPT = 1_800_000_000_123L;
  private static final IssueScope SCOPE =
      new IssueScope(List.of(new NamePattern("orders"), new NamePattern("inv*")));

  /** A transaction that two callers voided before it was opened. */
  static final TransactionRecord VOIDED_EARLY =
      new TransactionRecord(
          KEY.id(),
          TransactionState.VOIDED,
          List.of(),
          new Opening("", 1_800_000_000_123L, TransactionRecord.Origin.EARLY_VOID),
          1_800_086_400_000L,
          new Ending(1_800_000_000_456L, "timed out", "key:cxwk7qccmf3984eq", null),
          "",
          List.of(SCOPE, new IssueScope(List.of(new NamePattern("parcels")))));

  static final TransactionRecord SHARED =
      new TransactionRecord(
          KEY.id(),
          TransactionState.OPEN,
          List.of(UNNUMBERED),
          new Opening("", ATTEMPT, Origin.SHARED),
          1_800_086_400_000L,
          Ending.pending("key:cxwk7qccmf3984eq"),
          "",
          List.of());

  /** A reopened transaction without items, which belongs to its opener's scope. */
  static final TransactionRecord OWNED =
      new TransactionRecord(
          KEY.id(),
          TransactionState.OPEN,
          List.of(),
          new Opening("", ATTEMPT, Origin.OPENED, SCOPE, true),
          1_800_086_400_000L,
          Ending.pending("key:cxwk7qccmf3984eq"),
          "",
          List.of());

  static final Command OPEN_OWNED =
      new TransactionCommand.Reserve(
          KEY.id(), List.of(), "", 900_000, List.of(), SCOPE, IssueScope.ALL);

  static final Command VOID_UNLESS_SHARED =
      new TransactionCommand.VoidTransaction(KEY.id(), "timed out", ATTEMPT, SCOPE, true);

  private TransactionSamples() {}

  /** The commands that name an attempt. */
  static List<Command> withAttempt() {
    return List.of(
        new TransactionCommand.Commit(KEY.id(), List.of(PLACE), ATTEMPT),
        new TransactionCommand.VoidTransaction(KEY.id(), "timed out", ATTEMPT, SCOPE, false),
        new CompensationCommand.Register(KEY.id(), CompensationSamples.CALL, ATTEMPT, List.of()));
  }

  /** The commands that carry a scope from feature level 7 on. */
  static List<Command> withScope() {
    return List.of(
        new TransactionCommand.Commit(KEY.id(), List.of(PLACE), 0, SCOPE),
        new TransactionCommand.Cancel(KEY.id(), "sent back", SCOPE),
        new CompensationCommand.Register(
            KEY.id(), CompensationSamples.CALL, ATTEMPT, SCOPE.patterns()));
  }

  private static TransactionRecord record(TransactionState state) {
    return new TransactionRecord(
        KEY.id(),
        state,
        List.of(NUMBERED, UNNUMBERED),
        new Opening("Bestellung 8812 / für", 1_800_000_000_123L, Origin.OPENED),
        1_800_086_400_000L,
        new Ending(1_800_000_000_456L, "zurückgeschickt", "key:cxwk7qccmf3984eq", null),
        "",
        List.of());
  }

  private static GapRecord gap(GapRecord.Cause cause) {
    return new GapRecord(
        1_015,
        cause,
        "zurückgeschickt",
        1_800_000_000_456L,
        "key:cxwk7qccmf3984eq",
        KEY.id(),
        DocumentDetails.NONE);
  }

  static List<Command> commands() {
    return List.of(
        TestCommands.openTransaction(
            KEY.id(),
            List.of(
                new TransactionCommand.Wanted(Samples.ORDERS, 3, true, PLACE),
                new TransactionCommand.Wanted(Samples.ORDERS, 4, false, PLACE)),
            "Bestellung 8812 / für",
            900_000),
        new TransactionCommand.Commit(KEY.id(), List.of(PLACE, PLACE)),
        TestCommands.voidTransaction(KEY.id(), "zurückgeschickt"),
        TestCommands.cancelTransaction(KEY.id(), "zurückgeschickt"));
  }

  /** Opens a transaction with compensations. */
  static Command withCompensations() {
    return new TransactionCommand.Reserve(
        KEY.id(),
        List.of(new TransactionCommand.Wanted(Samples.ORDERS, 3, true, PLACE)),
        "",
        900_000,
        List.of(CompensationSamples.CALL));
  }

  /** A transaction in every state. */
  static List<Outcome> outcomes() {
    return Stream.of(TransactionState.values())
        .<Outcome>map(state -> new TransactionOutcome.TransactionStored(record(state), true))
        .toList();
  }

  /** A gap for every cause. */
  static List<GapRecord> gaps() {
    return Stream.of(GapRecord.Cause.values()).map(TransactionSamples::gap).toList();
  }
}
