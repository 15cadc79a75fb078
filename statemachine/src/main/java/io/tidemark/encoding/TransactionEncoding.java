package io.tidemark.encoding;

import static io.tidemark.encoding.Codec.FLAG;
import static io.tidemark.encoding.Codec.NUMBER;
import static io.tidemark.encoding.Codec.TEXT;
import static io.tidemark.encoding.Codec.array;
import static io.tidemark.encoding.Codec.inline;
import static io.tidemark.encoding.Codec.versioned;
import static io.tidemark.encoding.ValueEncoding.CALL;
import static io.tidemark.encoding.ValueEncoding.DETAILS;
import static io.tidemark.encoding.ValueEncoding.ID_RANGE;
import static io.tidemark.encoding.ValueEncoding.LABEL;
import static io.tidemark.encoding.ValueEncoding.NAME;
import static io.tidemark.encoding.ValueEncoding.NO_FIELDS;
import static io.tidemark.encoding.ValueEncoding.PATTERN;
import static io.tidemark.encoding.ValueEncoding.TEXTS;
import static io.tidemark.encoding.ValueEncoding.WINDOW;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.document.DocumentIndex;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.ReservedCapacityRecord;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.transaction.TransactionCommand.Cancel;
import io.tidemark.core.transaction.TransactionCommand.Commit;
import io.tidemark.core.transaction.TransactionCommand.Place;
import io.tidemark.core.transaction.TransactionCommand.Reserve;
import io.tidemark.core.transaction.TransactionCommand.VoidTransaction;
import io.tidemark.core.transaction.TransactionCommand.Wanted;
import io.tidemark.core.transaction.TransactionDeadline;
import io.tidemark.core.transaction.TransactionItem;
import io.tidemark.core.transaction.TransactionItem.Numbers;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionOfValues;
import io.tidemark.core.transaction.TransactionOutcome.TransactionStored;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionRecord.Ending;
import io.tidemark.core.transaction.TransactionRecord.Opening;
import io.tidemark.core.transaction.TransactionRecord.Origin;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.NamespaceKey;
import java.util.List;

/** Encodes the commands, outcomes and records of transactions. */
final class TransactionEncoding {

  static final Codec<IssueScope> SCOPE = PATTERN.list().map(IssueScope::new, IssueScope::patterns);

  private static final Codec<Place> PLACE =
      array(f ->
          new Place(
              f.field(LABEL, Place::label),
              f.field(WINDOW, Place::window),
              f.optional(DETAILS, Place::details, DocumentDetails.NONE),
              f.withPrevious(FLAG, Place::dated, false),
              f.withPrevious(TEXTS, Place::ids, List.of()),
              f.optional(NUMBER, Place::dateEndMillis, LineCommand.NO_DATE_END)));

  private static final Codec<Wanted> WANTED =
      array(f ->
          new Wanted(
              f.field(NAME, Wanted::namespace),
              f.integer(Wanted::count),
              f.flag(Wanted::early),
              f.field(PLACE, Wanted::place)));

  private static final Codec<Numbers> NUMBERS =
      inline(f ->
          new Numbers(
              f.field(LABEL, Numbers::label),
              f.field(WINDOW, Numbers::period),
              f.field(ID_RANGE, Numbers::range),
              f.number(Numbers::epoch),
              f.optional(DETAILS, Numbers::details, DocumentDetails.NONE)));

  private static final Codec<TransactionItem> ITEM =
      array(f ->
          new TransactionItem(
              f.field(NAME, TransactionItem::namespace),
              f.number(TransactionItem::namespaceNumber),
              f.integer(TransactionItem::count),
              f.flag(TransactionItem::early),
              f.field(NUMBERS, TransactionItem::numbers),
              f.withPrevious(TEXTS, TransactionItem::ids, List.of()),
              f.withPrevious(NUMBER, TransactionItem::serial, DocumentIndex.NO_SERIAL)));

  private static final Codec<TransactionRecord.Commit> COMMIT =
      inline(f ->
          new TransactionRecord.Commit(
              f.number(TransactionRecord.Commit::millis), f.text(TransactionRecord.Commit::by)));

  private static final Codec<TransactionRecord> TRANSACTION =
      versioned(TransactionEncoding::transaction);

  static final Codec<ReservedCapacityRecord> RESERVED_CAPACITY_RECORD =
      versioned(f -> new ReservedCapacityRecord(f.number(ReservedCapacityRecord::count)));

  static final TableEncoding<TransactionKey, TransactionRecord> TRANSACTIONS =
      new TableEncoding<>(TransactionRecord.TABLE, RowKeys.TRANSACTION, TRANSACTION);

  static final TableEncoding<TransactionDeadline, OneRow> DEADLINES =
      new TableEncoding<>(TransactionDeadline.TABLE, RowKeys.DEADLINE, NO_FIELDS);

  static final TableEncoding<RangeKey, GapRecord> GAPS =
      new TableEncoding<>(
          GapRecord.TABLE,
          RowKeys.RANGE,
          versioned(f ->
              new GapRecord(
                  f.number(GapRecord::end),
                  f.field(EnumEncoding.GAP, GapRecord::cause),
                  f.text(GapRecord::reason),
                  f.number(GapRecord::timeMillis),
                  f.text(GapRecord::by),
                  f.text(GapRecord::transaction),
                  f.optional(DETAILS, GapRecord::details, DocumentDetails.NONE))));

  static final TableEncoding<NamespaceKey, ReservedCapacityRecord> RESERVED_CAPACITY =
      new TableEncoding<>(
          ReservedCapacityRecord.TABLE, RowKeys.NAMESPACE, RESERVED_CAPACITY_RECORD);

  static final TableEncoding<RangeKey, TransactionOfValues> BY_VALUE =
      new TableEncoding<>(
          TransactionOfValues.TABLE,
          RowKeys.RANGE,
          versioned(f ->
              new TransactionOfValues(
                  f.number(TransactionOfValues::first), f.text(TransactionOfValues::transaction))));

  private TransactionEncoding() {}

  static void addCommands(Union<Command> union) {
    union.add(
        "tx_reserve",
        Reserve.class,
        f ->
            new Reserve(
                f.text(Reserve::id),
                f.list(WANTED, Reserve::wanted),
                f.text(Reserve::ref),
                f.number(Reserve::ttlMillis),
                f.optional(CALL.list(), Reserve::compensations, List.of()),
                f.optional(SCOPE, Reserve::scope, IssueScope.UNSTATED),
                f.optional(SCOPE, Reserve::owner, IssueScope.UNSTATED)));
    union.add(
        "tx_commit",
        Commit.class,
        f ->
            new Commit(
                f.text(Commit::id),
                f.list(PLACE, Commit::places),
                f.optional(NUMBER, Commit::attempt, TransactionAttempts.NONE),
                f.optional(SCOPE, Commit::scope, IssueScope.UNSTATED)));
    union.add(
        "tx_void",
        VoidTransaction.class,
        f ->
            new VoidTransaction(
                f.text(VoidTransaction::id),
                f.text(VoidTransaction::reason),
                f.optional(NUMBER, VoidTransaction::attempt, TransactionAttempts.NONE),
                f.withPrevious(SCOPE, VoidTransaction::scope, IssueScope.UNSTATED),
                f.optional(FLAG, VoidTransaction::unlessShared, false)));
    union.add(
        "tx_cancel",
        Cancel.class,
        f ->
            new Cancel(
                f.text(Cancel::id),
                f.text(Cancel::reason),
                f.optional(SCOPE, Cancel::scope, IssueScope.UNSTATED)));
  }

  static void addOutcomes(Union<Outcome> union) {
    union.add(
        "tx_stands",
        TransactionStored.class,
        f ->
            new TransactionStored(
                f.field(TRANSACTION, TransactionStored::transaction),
                f.flag(TransactionStored::replayed)));
  }

  private static TransactionRecord transaction(Fields<TransactionRecord> f) {
    String id = f.text(TransactionRecord::id);
    TransactionState state = f.field(EnumEncoding.TRANSACTION, TransactionRecord::state);
    List<TransactionItem> items = f.list(ITEM, TransactionRecord::items);
    String ref = f.text(row -> row.opening().ref());
    long openedMillis = f.number(row -> row.opening().millis());
    long endMillis = f.number(TransactionRecord::endMillis);
    long endedMillis = f.number(row -> row.ending().millis());
    String reason = f.text(row -> row.ending().reason());
    String by = f.text(row -> row.ending().by());
    String saga = f.optional(TEXT, TransactionRecord::saga, "");
    List<IssueScope> scopes = f.optional(SCOPE.list(), TransactionRecord::voidScopes, List.of());
    Origin origin =
        f.optional(EnumEncoding.ORIGIN, row -> row.opening().origin(), Origin.impliedBy(items));
    TransactionRecord.Commit commit =
        f.has(TransactionEncoding::hasFieldsAfterOrigin)
            ? f.nullable(COMMIT, row -> row.ending().commit())
            : null;
    boolean confirmed = f.optional(FLAG, row -> row.ending().confirmed(), false);
    IssueScope owner = f.optional(SCOPE, row -> row.opening().owner(), IssueScope.UNSTATED);
    boolean reopened = f.optional(FLAG, row -> row.opening().reopened(), false);
    Opening opening = new Opening(ref, openedMillis, origin, owner, reopened);
    Ending ending = new Ending(endedMillis, reason, by, commit, confirmed);
    return new TransactionRecord(id, state, items, opening, endMillis, ending, saga, scopes);
  }

  private static boolean hasFieldsAfterOrigin(TransactionRecord row) {
    return row.ending().commit() != null
        || row.opening().owner().isStated()
        || row.opening().reopened();
  }
}
