package io.tidemark.encoding;

import static io.tidemark.encoding.Codec.NUMBER;
import static io.tidemark.encoding.Codec.TEXT;
import static io.tidemark.encoding.Codec.array;
import static io.tidemark.encoding.Codec.inline;
import static io.tidemark.encoding.Codec.versioned;
import static io.tidemark.encoding.ValueEncoding.DETAILS;
import static io.tidemark.encoding.ValueEncoding.HASH;
import static io.tidemark.encoding.ValueEncoding.LABEL;
import static io.tidemark.encoding.ValueEncoding.NAME;
import static io.tidemark.encoding.ValueEncoding.TENANT;
import static io.tidemark.encoding.ValueEncoding.WINDOW;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.document.Cancellation;
import io.tidemark.core.document.IdempotentCommand.BindId;
import io.tidemark.core.document.IdempotentCommand.BindRef;
import io.tidemark.core.document.IdempotentCommand.CancelRef;
import io.tidemark.core.document.IdempotentCommand.EraseRef;
import io.tidemark.core.document.IdempotentCommand.Execute;
import io.tidemark.core.document.IdempotentCommand.KeepIds;
import io.tidemark.core.document.IdempotentOutcome.Executed;
import io.tidemark.core.document.IdempotentOutcome.IdsKept;
import io.tidemark.core.document.IdempotentOutcome.RefBound;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefOfValue;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.document.RegisterEntry;
import io.tidemark.core.line.LineCommand.ReserveRange;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.IdempotencyBatch;
import io.tidemark.core.state.IdempotencyCount;
import io.tidemark.core.state.IdempotencyIndex;
import io.tidemark.core.state.IdempotencyRecord;
import io.tidemark.core.state.IdempotencyRecordKey;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.value.DocumentDetails;
import java.util.List;

/** Encodes the commands, outcomes and records of idempotent requests and refs. */
final class IdempotencyEncoding {

  private static final Codec<IdempotencyRecordKey> REQUEST =
      inline(f ->
          new IdempotencyRecordKey(
              f.field(TENANT, IdempotencyRecordKey::tenant),
              f.field(HASH, IdempotencyRecordKey::request)));

  private static final Codec<IdempotencyBatch.Item> ITEM =
      array(f ->
          new IdempotencyBatch.Item(
              f.field(REQUEST, IdempotencyBatch.Item::key),
              f.field(HASH, IdempotencyBatch.Item::fingerprint),
              f.field(OutcomeEncoding.OUTCOME, IdempotencyBatch.Item::outcome)));

  private static final Codec<IdempotencyRecord> RECORD =
      versioned(f ->
          new IdempotencyRecord(
              f.field(HASH, IdempotencyRecord::fingerprint),
              f.number(IdempotencyRecord::endMillis),
              f.number(IdempotencyRecord::epoch),
              f.field(OutcomeEncoding.OUTCOME, IdempotencyRecord::outcome)));

  private static final Codec<Cancellation> CANCELLATION =
      inline(f ->
          new Cancellation(
              f.number(Cancellation::millis),
              f.text(Cancellation::by),
              f.optional(Codec.FLAG, Cancellation::confirmed, false)));

  private static final Codec<RegisterEntry> ENTRY =
      array(f ->
          new RegisterEntry(
              f.integer(RegisterEntry::count),
              f.text(RegisterEntry::id),
              f.text(RegisterEntry::transaction),
              f.text(RegisterEntry::by),
              f.number(RegisterEntry::serial),
              f.nullable(TEXT, RegisterEntry::cancelReason),
              f.ifPresent(CANCELLATION, RegisterEntry::cancellation)));

  private static final Codec<RefRecord> REF =
      versioned(f ->
          new RefRecord(
              f.text(RefRecord::ref),
              f.field(LABEL, RefRecord::label),
              f.field(WINDOW, RefRecord::period),
              f.number(RefRecord::value),
              f.number(RefRecord::boundMillis),
              f.number(RefRecord::epoch),
              f.optional(DETAILS, RefRecord::details, DocumentDetails.NONE),
              f.withPrevious(ENTRY, RefRecord::entry, RegisterEntry.NONE)));

  static final TableEncoding<Long, IdempotencyBatch> IDEMPOTENCY_BATCHES =
      new TableEncoding<>(
          IdempotencyBatch.TABLE,
          RowKeys.CLUSTER_NUMBER,
          versioned(f ->
              new IdempotencyBatch(
                  f.number(IdempotencyBatch::epoch), f.list(ITEM, IdempotencyBatch::items))));

  static final TableEncoding<OneRow, IdempotencyCount> IDEMPOTENCY_COUNT =
      new TableEncoding<>(
          IdempotencyCount.TABLE,
          RowKeys.ONE_ROW,
          versioned(f -> new IdempotencyCount(f.number(IdempotencyCount::requests))));

  static final TableEncoding<RefKey, RefRecord> REFS =
      new TableEncoding<>(RefRecord.TABLE, RowKeys.REF, REF);

  static final TableEncoding<RangeKey, RefOfValue> REFS_BY_VALUE =
      new TableEncoding<>(
          RefOfValue.TABLE,
          RowKeys.RANGE,
          versioned(f -> new RefOfValue(f.field(HASH, RefOfValue::document))));

  static final TableEncoding<OneRow, AgeRecord> AGE =
      new TableEncoding<>(
          AgeRecord.TABLE,
          RowKeys.ONE_ROW,
          versioned(f -> new AgeRecord(f.number(AgeRecord::lostMillis))));

  /** The derived tables of the {@link IdempotencyIndex}. */
  static final List<TableEncoding<?, ?>> INDEX =
      List.of(
          new TableEncoding<>(IdempotencyIndex.REQUESTS, RowKeys.REQUEST, NUMBER),
          new TableEncoding<>(IdempotencyIndex.TENANTS, RowKeys.TENANT, NUMBER),
          new TableEncoding<>(IdempotencyIndex.FIRST, RowKeys.ONE_ROW, NUMBER),
          new TableEncoding<>(IdempotencyIndex.LAST, RowKeys.ONE_ROW, NUMBER));

  private IdempotencyEncoding() {}

  static void addCommands(Union<Command> union) {
    union.add(
        "once",
        Execute.class,
        f ->
            new Execute(
                f.field(HASH, Execute::request),
                f.field(HASH, Execute::fingerprint),
                f.field(CommandEncoding.COMMAND, Execute::command)));
    union.add(
        "keep_ids",
        KeepIds.class,
        f ->
            new KeepIds(
                f.nullable(NAME, KeepIds::namespace),
                f.number(KeepIds::generation),
                f.list(TEXT, KeepIds::ids)));
    union.add(
        "bind_ref",
        BindRef.class,
        f ->
            new BindRef(
                f.text(BindRef::ref),
                asReservation(f.field(CommandEncoding.COMMAND, BindRef::reservation))));
    union.add(
        "bind_id",
        BindId.class,
        f ->
            new BindId(
                f.text(BindId::ref),
                f.field(NAME, BindId::namespace),
                f.text(BindId::id),
                f.ifPresent(ValueEncoding.DOCUMENT_ID, BindId::corrects)));
    union.add(
        "cancel_ref",
        CancelRef.class,
        f ->
            new CancelRef(
                f.field(NAME, CancelRef::namespace),
                f.field(HASH, CancelRef::ref),
                f.text(CancelRef::reason)));
    union.add(
        "erase_ref",
        EraseRef.class,
        f -> new EraseRef(f.field(NAME, EraseRef::namespace), f.field(HASH, EraseRef::ref)));
  }

  static void addOutcomes(Union<Outcome> union) {
    union.add(
        "answered",
        Executed.class,
        f ->
            new Executed(
                f.field(RECORD, Executed::stored),
                f.flag(Executed::replayed),
                f.number(Executed::keptMillis)));
    union.add("ids_kept", IdsKept.class, f -> new IdsKept(f.list(TEXT, IdsKept::ids)));
    union.add(
        "ref_bound",
        RefBound.class,
        f ->
            new RefBound(
                f.number(RefBound::namespaceNumber),
                f.field(REF, RefBound::ref),
                f.flag(RefBound::replayed)));
  }

  private static ReserveRange asReservation(Command command) {
    if (command instanceof ReserveRange reservation) {
      return reservation;
    }
    throw new IllegalArgumentException("a document gets its number by a reservation");
  }
}
