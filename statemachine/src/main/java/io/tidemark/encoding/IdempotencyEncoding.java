package io.tidemark.encoding;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefOfValue;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.document.RegisterEntry;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.IdempotencyBatch;
import io.tidemark.core.state.IdempotencyCount;
import io.tidemark.core.state.IdempotencyIndex;
import io.tidemark.core.state.IdempotencyRecord;
import io.tidemark.core.state.IdempotencyRecordKey;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.TableId;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TenantId;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Encodes the commands, outcomes and records of idempotent requests and refs. */
final class IdempotencyEncoding {

  private static final int VERSION = 1;

  static final TableEncoding<Long, IdempotencyBatch> IDEMPOTENCY_BATCHES =
      new TableEncoding<>(
          IdempotencyBatch.TABLE,
          (out, endMillis) -> out.cluster().number(endMillis, Long.BYTES),
          in -> in.cluster().number(Long.BYTES),
          (out, batch) ->
              out.array(3)
                  .number(VERSION)
                  .number(batch.epoch())
                  .list(batch.items(), IdempotencyEncoding::writeItem)
                  .end(),
          in -> {
            in.open().version(VERSION);
            IdempotencyBatch batch =
                new IdempotencyBatch(in.number(), in.list(IdempotencyEncoding::readItem));
            in.close();
            return batch;
          });

  static final TableEncoding<OneRow, IdempotencyCount> IDEMPOTENCY_COUNT =
      new TableEncoding<>(
          IdempotencyCount.TABLE,
          (out, key) -> out.cluster(),
          IdempotencyEncoding::readOneRow,
          (out, count) -> out.array(2).number(VERSION).number(count.requests()).end(),
          in -> {
            in.open().version(VERSION);
            IdempotencyCount count = new IdempotencyCount(in.number());
            in.close();
            return count;
          });

  static final TableEncoding<RefKey, RefRecord> REFS =
      new TableEncoding<>(
          RefRecord.TABLE,
          (out, key) ->
              out.text(key.tenant().value())
                  .number(key.namespaceNumber(), Long.BYTES)
                  .text(key.ref().hex()),
          in ->
              new RefKey(
                  new TenantId(in.text()), in.number(Long.BYTES), new RequestHash(in.text())),
          IdempotencyEncoding::writeRef,
          IdempotencyEncoding::readRef);

  static final TableEncoding<RangeKey, RefOfValue> REFS_BY_VALUE =
      new TableEncoding<>(
          RefOfValue.TABLE,
          TableEncoding::writeRangeKey,
          TableEncoding::readRangeKey,
          (out, ref) -> out.array(2).number(VERSION).text(ref.document().hex()).end(),
          in -> {
            in.open().version(VERSION);
            RefOfValue ref = new RefOfValue(readHash(in));
            in.close();
            return ref;
          });

  static final TableEncoding<OneRow, AgeRecord> AGE =
      new TableEncoding<>(
          AgeRecord.TABLE,
          (out, key) -> out.cluster(),
          IdempotencyEncoding::readOneRow,
          (out, age) -> out.array(2).number(VERSION).number(age.lostMillis()).end(),
          in -> {
            in.open().version(VERSION);
            AgeRecord age = new AgeRecord(in.number());
            in.close();
            return age;
          });

  /** The derived tables of the {@link IdempotencyIndex}. */
  static final List<TableEncoding<?, ?>> INDEX =
      List.of(
          numbers(
              IdempotencyIndex.REQUESTS,
              (out, key) -> out.text(key.tenant().value()).text(key.request().hex()),
              in -> new IdempotencyRecordKey(new TenantId(in.text()), new RequestHash(in.text()))),
          numbers(
              IdempotencyIndex.TENANTS,
              (out, key) -> out.text(key.value()),
              in -> new TenantId(in.text())),
          numbers(
              IdempotencyIndex.FIRST, (out, _) -> out.cluster(), IdempotencyEncoding::readOneRow),
          numbers(
              IdempotencyIndex.LAST, (out, _) -> out.cluster(), IdempotencyEncoding::readOneRow));

  private IdempotencyEncoding() {}

  private static <K extends Comparable<? super K>> TableEncoding<K, Long> numbers(
      TableId<K, Long> id, BiConsumer<KeyWriter, K> keyWriting, Function<KeyReader, K> keyReading) {
    return new TableEncoding<>(id, keyWriting, keyReading, CborWriter::number, CborReader::number);
  }

  static OneRow readOneRow(KeyReader in) {
    in.cluster();
    return OneRow.KEY;
  }

  /** Begins the command's array and writes its items. */
  static void writeCommand(CborWriter out, IdempotentCommand command) {
    switch (command) {
      case IdempotentCommand.Execute c ->
          out.array(4)
              .text("once")
              .text(c.request().hex())
              .text(c.fingerprint().hex())
              .item(c.command(), CommandEncoding::write);
      case IdempotentCommand.KeepIds c -> {
        NamespaceName namespace = c.namespace();
        out.array(4).text("keep_ids");
        (namespace == null ? out.nullValue() : out.text(namespace.value()))
            .number(c.generation())
            .list(c.ids(), CborWriter::text);
      }
      case IdempotentCommand.BindRef c ->
          out.array(3).text("bind_ref").text(c.ref()).item(c.reservation(), CommandEncoding::write);
      case IdempotentCommand.BindId c ->
          out.array(4).text("bind_id").text(c.ref()).text(c.namespace().value()).text(c.id());
      case IdempotentCommand.CancelRef c ->
          out.array(4)
              .text("cancel_ref")
              .text(c.namespace().value())
              .text(c.ref().hex())
              .text(c.reason());
      case IdempotentCommand.EraseRef c ->
          out.array(3).text("erase_ref").text(c.namespace().value()).text(c.ref().hex());
    }
  }

  /** Reads the fields of a command of the given type. */
  static Command readCommand(String type, CborReader in) {
    return switch (type) {
      case "once" ->
          new IdempotentCommand.Execute(readHash(in), readHash(in), CommandEncoding.read(in));
      case "keep_ids" ->
          new IdempotentCommand.KeepIds(
              in.optional(name -> new NamespaceName(name.text())),
              in.number(),
              in.list(CborReader::text));
      case "bind_ref" -> {
        String ref = in.text();
        if (!(CommandEncoding.read(in) instanceof LineCommand.ReserveRange reservation)) {
          throw in.malformed("a document gets its number by a reservation");
        }
        yield new IdempotentCommand.BindRef(ref, reservation);
      }
      case "bind_id" ->
          new IdempotentCommand.BindId(in.text(), new NamespaceName(in.text()), in.text());
      case "cancel_ref" ->
          new IdempotentCommand.CancelRef(new NamespaceName(in.text()), readHash(in), in.text());
      case "erase_ref" ->
          new IdempotentCommand.EraseRef(new NamespaceName(in.text()), readHash(in));
      default -> new Command.Unrecognized(type);
    };
  }

  /** Begins the outcome's array and writes its items. */
  static void writeOutcome(CborWriter out, IdempotentOutcome outcome) {
    switch (outcome) {
      case IdempotentOutcome.Executed o ->
          out.array(4)
              .text("answered")
              .item(o.stored(), IdempotencyEncoding::writeIdempotencyRecord)
              .flag(o.replayed())
              .number(o.keptMillis());
      case IdempotentOutcome.IdsKept o ->
          out.array(2).text("ids_kept").list(o.ids(), CborWriter::text);
      case IdempotentOutcome.RefBound o ->
          out.array(4)
              .text("ref_bound")
              .number(o.namespaceNumber())
              .item(o.ref(), IdempotencyEncoding::writeRef)
              .flag(o.replayed());
    }
  }

  /** Reads the fields of an outcome of the given type. */
  static Outcome readOutcome(String type, CborReader in) {
    return switch (type) {
      case "answered" ->
          new IdempotentOutcome.Executed(readIdempotencyRecord(in), in.flag(), in.number());
      case "ids_kept" -> new IdempotentOutcome.IdsKept(in.list(CborReader::text));
      case "ref_bound" -> new IdempotentOutcome.RefBound(in.number(), readRef(in), in.flag());
      default -> throw UnsupportedVersionException.ofWord("outcome", type);
    };
  }

  static void writeIdempotencyRecord(CborWriter out, IdempotencyRecord record) {
    out.array(5)
        .number(VERSION)
        .text(record.fingerprint().hex())
        .number(record.endMillis())
        .number(record.epoch())
        .item(record.outcome(), OutcomeEncoding::write)
        .end();
  }

  static IdempotencyRecord readIdempotencyRecord(CborReader in) {
    in.open().version(VERSION);
    IdempotencyRecord record =
        new IdempotencyRecord(readHash(in), in.number(), in.number(), OutcomeEncoding.read(in));
    in.close();
    return record;
  }

  static void writeRef(CborWriter out, RefRecord ref) {
    boolean extended =
        !ref.entry().equals(RegisterEntry.NONE) || !ref.details().equals(DocumentDetails.NONE);
    out.array(extended ? 9 : 7)
        .number(VERSION)
        .text(ref.ref())
        .text(ref.label().value())
        .item(ref.period(), ValueEncoding::writeWindow)
        .number(ref.value())
        .number(ref.boundMillis())
        .number(ref.epoch());
    if (extended) {
      out.item(ref.details(), ValueEncoding::writeDetails)
          .item(ref.entry(), RegistryEncoding::writeEntry);
    }
    out.end();
  }

  static RefRecord readRef(CborReader in) {
    in.open().version(VERSION);
    RefRecord ref =
        new RefRecord(
            in.text(),
            CommandEncoding.readLabel(in),
            ValueEncoding.readWindow(in),
            in.number(),
            in.number(),
            in.number(),
            ValueEncoding.readDetails(in),
            in.hasMore() ? RegistryEncoding.readEntry(in) : RegisterEntry.NONE);
    in.close();
    return ref;
  }

  private static void writeItem(CborWriter out, IdempotencyBatch.Item item) {
    out.array(4)
        .text(item.key().tenant().value())
        .text(item.key().request().hex())
        .text(item.fingerprint().hex())
        .item(item.outcome(), OutcomeEncoding::write)
        .end();
  }

  private static IdempotencyBatch.Item readItem(CborReader in) {
    in.open();
    IdempotencyRecordKey key = new IdempotencyRecordKey(new TenantId(in.text()), readHash(in));
    IdempotencyBatch.Item item =
        new IdempotencyBatch.Item(key, readHash(in), OutcomeEncoding.read(in));
    in.close();
    return item;
  }

  private static RequestHash readHash(CborReader in) {
    return new RequestHash(in.text());
  }
}
