package io.tidemark.encoding;

import static io.tidemark.encoding.Codec.array;
import static io.tidemark.encoding.Codec.versioned;
import static io.tidemark.encoding.EnumEncoding.ARCHIVE_MODE;
import static io.tidemark.encoding.EnumEncoding.RESTORE_MARK;

import io.tidemark.core.archive.ArchiveChain;
import io.tidemark.core.archive.ArchiveChain.Writer;
import io.tidemark.core.archive.ArchiveCommand.Claim;
import io.tidemark.core.archive.ArchiveCommand.Enable;
import io.tidemark.core.archive.ArchiveCommand.FinishChange;
import io.tidemark.core.archive.ArchiveCommand.Halt;
import io.tidemark.core.archive.ArchiveCommand.RecordLocations;
import io.tidemark.core.archive.ArchiveCommand.SetMode;
import io.tidemark.core.archive.ArchiveConflict;
import io.tidemark.core.archive.ArchiveOutcome.ArchiveSet;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.archive.ArchiveRecord.Pending;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.state.OneRow;
import java.util.List;

/** Encodes the archive setting, and its commands and outcomes. */
final class ArchiveEncoding {

  private static final Codec<Pending> PENDING =
      array(f -> new Pending(f.field(ARCHIVE_MODE, Pending::mode), f.number(Pending::index)));

  private static final Codec<Writer> WRITER =
      array(f -> new Writer(f.number(Writer::token), f.number(Writer::lastIndex)));

  private static final Codec<ArchiveChain> CHAIN =
      array(f ->
          new ArchiveChain(
              f.number(ArchiveChain::fence),
              f.number(ArchiveChain::lastSegment),
              f.list(WRITER, ArchiveChain::writers),
              f.optional(Codec.TEXT.list(), ArchiveChain::locations, List.of())));

  private static final Codec<ArchiveConflict> CONFLICT =
      array(f ->
          new ArchiveConflict(f.flag(ArchiveConflict::fenced), f.number(ArchiveConflict::segment)));

  private static final Codec<ArchiveRecord> RECORD =
      versioned(f ->
          new ArchiveRecord(
              f.text(ArchiveRecord::id),
              f.field(ARCHIVE_MODE, ArchiveRecord::mode),
              f.nullable(PENDING, ArchiveRecord::pending),
              f.flag(ArchiveRecord::forced),
              f.field(CHAIN, ArchiveRecord::chain),
              f.nullable(CONFLICT, ArchiveRecord::conflict),
              f.field(RESTORE_MARK, ArchiveRecord::restoreMark)));

  static final TableEncoding<OneRow, ArchiveRecord> ARCHIVE =
      new TableEncoding<>(ArchiveRecord.TABLE, RowKeys.ONE_ROW, RECORD);

  private ArchiveEncoding() {}

  static void addCommands(Union<Command> union) {
    union.add("archive_enable", Enable.class, f -> new Enable(f.text(Enable::archiveId)));
    union.add(
        "archive_mode",
        SetMode.class,
        f -> new SetMode(f.field(ARCHIVE_MODE, SetMode::mode), f.flag(SetMode::force)));
    union.add(
        "archive_finish", FinishChange.class, f -> new FinishChange(f.number(FinishChange::index)));
    union.add(
        "archive_claim",
        Claim.class,
        f ->
            new Claim(
                f.text(Claim::archiveId),
                f.number(Claim::token),
                f.number(Claim::term),
                f.number(Claim::tailToken),
                f.number(Claim::tailNumber)));
    union.add(
        "archive_halt",
        Halt.class,
        f -> new Halt(f.number(Halt::term), f.field(CONFLICT, Halt::conflict)));
    union.add(
        "archive_locations",
        RecordLocations.class,
        f ->
            new RecordLocations(
                f.text(RecordLocations::archiveId),
                f.number(RecordLocations::term),
                f.list(Codec.TEXT, RecordLocations::locations)));
  }

  static void addOutcomes(Union<Outcome> union) {
    union.add(
        "archive",
        ArchiveSet.class,
        f -> new ArchiveSet(f.field(RECORD, ArchiveSet::archive), f.number(ArchiveSet::index)));
  }
}
