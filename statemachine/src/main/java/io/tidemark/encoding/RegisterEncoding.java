package io.tidemark.encoding;

import static io.tidemark.encoding.Codec.FLAG;
import static io.tidemark.encoding.Codec.INTEGER;
import static io.tidemark.encoding.Codec.NUMBER;
import static io.tidemark.encoding.Codec.TEXT;
import static io.tidemark.encoding.Codec.array;
import static io.tidemark.encoding.Codec.versioned;
import static io.tidemark.encoding.ValueEncoding.DETAILS;
import static io.tidemark.encoding.ValueEncoding.HASH;
import static io.tidemark.encoding.ValueEncoding.LABEL;
import static io.tidemark.encoding.ValueEncoding.NAME;
import static io.tidemark.encoding.ValueEncoding.NO_FIELDS;
import static io.tidemark.encoding.ValueEncoding.WINDOW;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.document.Corrections;
import io.tidemark.core.document.DocumentIndex;
import io.tidemark.core.document.DocumentLink;
import io.tidemark.core.document.IdKey;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.line.SeriesKey;
import io.tidemark.core.line.SeriesRecord;
import io.tidemark.core.namespace.ReservedCapacityRecord;
import io.tidemark.core.namespace.ResumeRecord;
import io.tidemark.core.namespace.UnusedSequences;
import io.tidemark.core.register.ImportRow;
import io.tidemark.core.register.Position;
import io.tidemark.core.register.RegisterCommand.CancelId;
import io.tidemark.core.register.RegisterCommand.CancelValue;
import io.tidemark.core.register.RegisterCommand.ExplainGap;
import io.tidemark.core.register.RegisterCommand.Import;
import io.tidemark.core.register.RegisterCommand.Resume;
import io.tidemark.core.register.RegisterOutcome.Amended;
import io.tidemark.core.register.RegisterOutcome.Imported;
import io.tidemark.core.register.RegisterOutcome.Resumed;
import io.tidemark.core.register.RetentionSweep;
import io.tidemark.core.register.SweepKey;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.transaction.OpenDateKey;
import io.tidemark.core.transaction.OpenDates;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.NamespaceKey;

/**
 * Encodes the commands, outcomes and tables of series, imports, corrections, holds and retention.
 */
final class RegisterEncoding {

  private static final Codec<ForeignValue> FOREIGN =
      array(f ->
          new ForeignValue(
              f.field(LABEL, ForeignValue::label),
              f.field(WINDOW, ForeignValue::period),
              f.number(ForeignValue::value),
              f.withPrevious(DETAILS, ForeignValue::details, DocumentDetails.NONE)));

  private static final Codec<ImportRow> ROW =
      array(f ->
          new ImportRow(
              f.field(FOREIGN, ImportRow::number),
              f.number(ImportRow::epoch),
              f.text(ImportRow::ref),
              f.text(ImportRow::transaction),
              f.field(EnumEncoding.IMPORT_STATE, ImportRow::state),
              f.optional(TEXT, ImportRow::reason, "")));

  private static final Codec<DocumentLink> LINK =
      versioned(f ->
          new DocumentLink(
              f.field(NAME, DocumentLink::namespace),
              f.nullable(HASH, DocumentLink::ref),
              f.text(DocumentLink::transaction),
              f.integer(DocumentLink::item)));

  private static final Codec<Corrections.Item> CORRECTION =
      array(f ->
          new Corrections.Item(
              f.field(LINK, Corrections.Item::document), f.integer(Corrections.Item::count)));

  private static final Codec<Long> ONE_NUMBER = versioned(f -> f.number(Long::longValue));

  static final TableEncoding<SeriesKey, SeriesRecord> SERIES =
      new TableEncoding<>(
          SeriesRecord.TABLE,
          RowKeys.SERIES,
          versioned(
              f -> new SeriesRecord(f.text(SeriesRecord::name), f.number(SeriesRecord::number))));

  static final TableEncoding<SeriesKey, ReservedCapacityRecord> SERIES_RESERVED_CAPACITY =
      new TableEncoding<>(
          SeriesRecord.RESERVED_CAPACITY,
          RowKeys.SERIES,
          TransactionEncoding.RESERVED_CAPACITY_RECORD);

  static final TableEncoding<NamespaceKey, ResumeRecord> RESUMES =
      new TableEncoding<>(
          ResumeRecord.TABLE,
          RowKeys.NAMESPACE,
          versioned(f -> new ResumeRecord(f.list(NUMBER, ResumeRecord::epochs))));

  static final TableEncoding<NamespaceKey, Long> UNUSED =
      new TableEncoding<>(UnusedSequences.TABLE, RowKeys.NAMESPACE, ONE_NUMBER);

  static final TableEncoding<RangeKey, DocumentLink> IN_ORDER =
      new TableEncoding<>(DocumentIndex.IN_ORDER, RowKeys.RANGE, LINK);

  static final TableEncoding<IdKey, DocumentLink> BY_ID =
      new TableEncoding<>(DocumentIndex.BY_ID, RowKeys.ID, LINK);

  static final TableEncoding<NamespaceKey, Long> SERIALS =
      new TableEncoding<>(DocumentIndex.SERIALS, RowKeys.NAMESPACE, ONE_NUMBER);

  static final TableEncoding<SweepKey, Position> SWEEPS =
      new TableEncoding<>(
          RetentionSweep.QUEUE,
          RowKeys.SWEEP,
          versioned(f -> new Position(f.field(LABEL, Position::label), f.number(Position::value))));

  static final TableEncoding<NamespaceKey, OneRow> SWEPT =
      new TableEncoding<>(RetentionSweep.QUEUED, RowKeys.NAMESPACE, NO_FIELDS);

  static final TableEncoding<RefKey, Corrections> CORRECTIONS =
      new TableEncoding<>(
          Corrections.TABLE,
          RowKeys.REF,
          versioned(f -> new Corrections(f.list(CORRECTION, Corrections::items))));

  static final TableEncoding<OpenDateKey, Long> OPEN_DATES =
      new TableEncoding<>(OpenDates.TABLE, RowKeys.OPEN_DATE, ONE_NUMBER);

  private RegisterEncoding() {}

  static void addCommands(Union<Command> union) {
    union.add(
        "import",
        Import.class,
        f ->
            new Import(
                f.field(NAME, Import::namespace),
                f.number(Import::generation),
                f.list(ROW, Import::rows),
                f.optional(FLAG, Import::update, false),
                f.optional(TransactionEncoding.SCOPE, Import::scope, IssueScope.UNSTATED),
                f.optional(FLAG, Import::overwrite, false)));
    union.add(
        "resume",
        Resume.class,
        f ->
            new Resume(
                f.field(NAME, Resume::namespace),
                f.number(Resume::generation),
                f.list(FOREIGN, Resume::marks)));
    union.add(
        "cancel_value",
        CancelValue.class,
        f ->
            new CancelValue(
                f.field(NAME, CancelValue::namespace),
                f.text(CancelValue::series),
                f.field(LABEL, CancelValue::label),
                f.number(CancelValue::value),
                f.text(CancelValue::reason)));
    union.add(
        "cancel_id",
        CancelId.class,
        f ->
            new CancelId(
                f.field(NAME, CancelId::namespace),
                f.text(CancelId::id),
                f.text(CancelId::reason)));
    union.add(
        "explain_gap",
        ExplainGap.class,
        f ->
            new ExplainGap(
                f.field(NAME, ExplainGap::namespace),
                f.text(ExplainGap::series),
                f.field(LABEL, ExplainGap::label),
                f.number(ExplainGap::first),
                f.number(ExplainGap::last),
                f.text(ExplainGap::reason),
                f.optional(Codec.FLAG, ExplainGap::keepsReasons, false)));
  }

  static void addOutcomes(Union<Outcome> union) {
    union.add(
        "imported",
        Imported.class,
        f ->
            new Imported(
                f.integer(Imported::imported),
                f.integer(Imported::unchanged),
                f.optional(INTEGER, Imported::updated, 0),
                f.optional(INTEGER, Imported::updatable, 0)));
    union.add("resumed", Resumed.class, f -> new Resumed(f.flag(Resumed::wasHeld)));
    union.add("amended", Amended.class, f -> new Amended(f.flag(Amended::replayed)));
  }
}
