package io.tidemark.encoding;

import io.tidemark.access.NamePattern;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.document.DocumentIndex;
import io.tidemark.core.document.DocumentLink;
import io.tidemark.core.document.IdKey;
import io.tidemark.core.document.RegisterEntry;
import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.line.SeriesKey;
import io.tidemark.core.line.SeriesRecord;
import io.tidemark.core.namespace.NamespacePattern;
import io.tidemark.core.namespace.PromisedRecord;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.ResumeRecord;
import io.tidemark.core.namespace.UnusedSequences;
import io.tidemark.core.registry.ImportRow;
import io.tidemark.core.registry.Position;
import io.tidemark.core.registry.RegistryCommand;
import io.tidemark.core.registry.RegistryOutcome;
import io.tidemark.core.registry.RetentionSweep;
import io.tidemark.core.registry.SweepKey;
import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TenantId;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Encodes the commands, outcomes and tables of series, imports, holds and retention. */
final class RegistryEncoding {

  private static final int VERSION = 1;

  static final TableEncoding<SeriesKey, SeriesRecord> SERIES =
      new TableEncoding<>(
          SeriesRecord.TABLE,
          RegistryEncoding::writeSeriesKey,
          RegistryEncoding::readSeriesKey,
          writing(2, (out, series) -> out.text(series.name()).number(series.number())),
          reading(in -> new SeriesRecord(in.text(), in.number())));

  static final TableEncoding<SeriesKey, PromisedRecord> SERIES_PROMISED =
      new TableEncoding<>(
          SeriesRecord.PROMISED,
          RegistryEncoding::writeSeriesKey,
          RegistryEncoding::readSeriesKey,
          writing(1, (out, promised) -> out.number(promised.count())),
          reading(in -> new PromisedRecord(in.number())));

  static final TableEncoding<OneRow, RestoreHistory> RESTORES =
      new TableEncoding<>(
          RestoreHistory.TABLE,
          (out, _) -> out.cluster(),
          IdempotencyEncoding::readOneRow,
          writing(
              4,
              (out, history) ->
                  out.number(history.base().values())
                      .number(history.base().timeMillis())
                      .flag(history.base().exact())
                      .list(history.restores(), RegistryEncoding::writeRestore)),
          reading(
              in ->
                  new RestoreHistory(
                      new EpochFloor(in.number(), in.number(), in.flag()),
                      in.list(RegistryEncoding::readRestore))));

  static final TableEncoding<NamespaceKey, ResumeRecord> RESUMES =
      new TableEncoding<>(
          ResumeRecord.TABLE,
          TableEncoding::writeNameKey,
          TableEncoding::readNameKey,
          writing(1, (out, resumed) -> out.list(resumed.epochs(), CborWriter::number)),
          reading(in -> new ResumeRecord(in.list(CborReader::number))));

  static final TableEncoding<NamespaceKey, Long> UNUSED =
      new TableEncoding<>(
          UnusedSequences.TABLE,
          TableEncoding::writeNameKey,
          TableEncoding::readNameKey,
          writing(1, CborWriter::number),
          reading(CborReader::number));

  static final TableEncoding<RangeKey, DocumentLink> IN_ORDER =
      new TableEncoding<>(
          DocumentIndex.IN_ORDER,
          TableEncoding::writeRangeKey,
          TableEncoding::readRangeKey,
          writing(4, RegistryEncoding::writeLink),
          reading(RegistryEncoding::readLink));

  static final TableEncoding<IdKey, DocumentLink> BY_ID =
      new TableEncoding<>(
          DocumentIndex.BY_ID,
          (out, key) ->
              out.text(key.tenant().value())
                  .text(key.id().hex())
                  .number(key.namespaceNumber(), Long.BYTES),
          in ->
              new IdKey(new TenantId(in.text()), new RequestHash(in.text()), in.number(Long.BYTES)),
          writing(4, RegistryEncoding::writeLink),
          reading(RegistryEncoding::readLink));

  static final TableEncoding<NamespaceKey, Long> SERIALS =
      new TableEncoding<>(
          DocumentIndex.SERIALS,
          TableEncoding::writeNameKey,
          TableEncoding::readNameKey,
          writing(1, CborWriter::number),
          reading(CborReader::number));

  static final TableEncoding<SweepKey, Position> SWEEPS =
      new TableEncoding<>(
          RetentionSweep.QUEUE,
          (out, key) ->
              TableEncoding.writeNameKey(
                  out.cluster().number(key.dueMillis(), Long.BYTES), key.namespace()),
          in -> new SweepKey(in.cluster().number(Long.BYTES), TableEncoding.readNameKey(in)),
          writing(
              2, (out, position) -> out.text(position.label().value()).number(position.value())),
          reading(in -> new Position(CommandEncoding.readLabel(in), in.number())));

  static final TableEncoding<NamespaceKey, OneRow> SWEPT =
      new TableEncoding<>(
          RetentionSweep.QUEUED,
          TableEncoding::writeNameKey,
          TableEncoding::readNameKey,
          writing(0, (_, _) -> {}),
          reading(_ -> OneRow.KEY));

  private RegistryEncoding() {}

  /** Wraps the fields of a record in an array that starts with the version. */
  private static <V> BiConsumer<CborWriter, V> writing(
      int fields, BiConsumer<CborWriter, V> content) {
    return (out, record) -> out.array(1 + fields).number(VERSION).item(record, content).end();
  }

  private static <V> Function<CborReader, V> reading(Function<CborReader, V> content) {
    return in -> {
      in.open().version(VERSION);
      V record = content.apply(in);
      in.close();
      return record;
    };
  }

  private static <V> V tuple(CborReader in, Supplier<V> content) {
    in.open();
    V value = content.get();
    in.close();
    return value;
  }

  /** Begins the command's array and writes its items. */
  static void writeCommand(CborWriter out, RegistryCommand command) {
    switch (command) {
      case RegistryCommand.Import c ->
          out.array(4)
              .text("import")
              .text(c.namespace().value())
              .number(c.generation())
              .list(c.rows(), RegistryEncoding::writeRow);
      case RegistryCommand.Resume c ->
          out.array(4)
              .text("resume")
              .text(c.namespace().value())
              .number(c.generation())
              .list(c.marks(), RegistryEncoding::writeValue);
    }
  }

  /** Reads the fields of a command of the given type. */
  static Command readCommand(String type, CborReader in) {
    NamespaceName namespace = new NamespaceName(in.text());
    return type.equals("import")
        ? new RegistryCommand.Import(namespace, in.number(), in.list(RegistryEncoding::readRow))
        : new RegistryCommand.Resume(namespace, in.number(), in.list(RegistryEncoding::readValue));
  }

  /** Begins the outcome's array and writes its items. */
  static void writeOutcome(CborWriter out, RegistryOutcome outcome) {
    switch (outcome) {
      case RegistryOutcome.Imported o ->
          out.array(3).text("imported").number(o.imported()).number(o.unchanged());
      case RegistryOutcome.Resumed o -> out.array(2).text("resumed").flag(o.wasHeld());
    }
  }

  /** Reads the fields of an outcome of the given type. */
  static Outcome readOutcome(String type, CborReader in) {
    return type.equals("imported")
        ? new RegistryOutcome.Imported(in.smallNumber(), in.smallNumber())
        : new RegistryOutcome.Resumed(in.flag());
  }

  static void writeEntry(CborWriter out, RegisterEntry entry) {
    String reason = entry.cancelReason();
    out.array(6)
        .number(entry.count())
        .text(entry.id())
        .text(entry.transaction())
        .text(entry.by())
        .number(entry.serial());
    (reason == null ? out.nullValue() : out.text(reason)).end();
  }

  static RegisterEntry readEntry(CborReader in) {
    return tuple(
        in,
        () ->
            new RegisterEntry(
                in.smallNumber(),
                in.text(),
                in.text(),
                in.text(),
                in.number(),
                in.optional(CborReader::text)));
  }

  private static void writeRow(CborWriter out, ImportRow row) {
    out.array(5)
        .item(row.number(), RegistryEncoding::writeValue)
        .number(row.epoch())
        .text(row.ref())
        .text(row.transaction())
        .item(row.state(), EnumEncoding.IMPORT_STATE::write)
        .end();
  }

  private static ImportRow readRow(CborReader in) {
    return tuple(
        in,
        () ->
            new ImportRow(
                readValue(in),
                in.number(),
                in.text(),
                in.text(),
                EnumEncoding.IMPORT_STATE.read(in)));
  }

  private static void writeValue(CborWriter out, ForeignValue value) {
    out.array(4)
        .text(value.label().value())
        .item(value.period(), ValueEncoding::writeWindow)
        .number(value.value())
        .item(value.details(), ValueEncoding::writeDetails)
        .end();
  }

  private static ForeignValue readValue(CborReader in) {
    return tuple(
        in,
        () ->
            new ForeignValue(
                CommandEncoding.readLabel(in),
                ValueEncoding.readWindow(in),
                in.number(),
                ValueEncoding.readDetails(in)));
  }

  private static void writeLink(CborWriter out, DocumentLink link) {
    RequestHash ref = link.ref();
    out.text(link.namespace().value());
    (ref == null ? out.nullValue() : out.text(ref.hex()))
        .text(link.transaction())
        .number(link.item());
  }

  private static DocumentLink readLink(CborReader in) {
    return new DocumentLink(
        new NamespaceName(in.text()),
        in.optional(ref -> new RequestHash(ref.text())),
        in.text(),
        in.smallNumber());
  }

  private static void writeRestore(CborWriter out, RestoreHistory.Restore restore) {
    out.array(7)
        .number(restore.epoch())
        .number(restore.values())
        .number(restore.floorMillis())
        .number(restore.nextNamespaceNumber())
        .number(restore.earlyMillisMax())
        .list(
            restore.bounds(),
            (item, bound) ->
                item.array(2)
                    .item(bound.pattern(), RegistryEncoding::writePattern)
                    .number(bound.values())
                    .end())
        .list(restore.holds(), RegistryEncoding::writePattern)
        .end();
  }

  private static RestoreHistory.Restore readRestore(CborReader in) {
    return tuple(
        in,
        () ->
            new RestoreHistory.Restore(
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.list(
                    item ->
                        tuple(
                            item,
                            () -> new RestoreHistory.Bound(readPattern(item), item.number()))),
                in.list(RegistryEncoding::readPattern)));
  }

  private static void writePattern(CborWriter out, NamespacePattern pattern) {
    out.array(2).text(pattern.tenant().text()).text(pattern.name().text()).end();
  }

  private static NamespacePattern readPattern(CborReader in) {
    return tuple(
        in, () -> new NamespacePattern(new NamePattern(in.text()), new NamePattern(in.text())));
  }

  private static void writeSeriesKey(KeyWriter out, SeriesKey key) {
    out.text(key.tenant().value())
        .number(key.namespaceNumber(), Long.BYTES)
        .text(key.series().hex());
  }

  private static SeriesKey readSeriesKey(KeyReader in) {
    return new SeriesKey(
        new TenantId(in.text()), in.number(Long.BYTES), new RequestHash(in.text()));
  }
}
