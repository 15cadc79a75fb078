package io.tidemark.encoding;

import static io.tidemark.encoding.Codec.TEXT;
import static io.tidemark.encoding.Codec.array;
import static io.tidemark.encoding.Codec.versioned;
import static io.tidemark.encoding.ValueEncoding.NAME;
import static io.tidemark.encoding.ValueEncoding.TENANT;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.event.EventCommand.DeniedRequests;
import io.tidemark.core.event.EventCommand.ErasePerson;
import io.tidemark.core.event.EventCommand.RecordBackup;
import io.tidemark.core.event.EventCommand.RecordDenials;
import io.tidemark.core.event.EventCommand.RecordLeader;
import io.tidemark.core.event.EventCommand.RecordPlaintextBackup;
import io.tidemark.core.event.EventOutcome.Recorded;
import io.tidemark.core.event.EventRecord;
import io.tidemark.core.event.LeaderRecord;
import io.tidemark.core.event.PersonRecord;
import io.tidemark.core.line.ReservedKey;
import io.tidemark.core.line.ReservedRecord;
import io.tidemark.core.state.EventHead;
import io.tidemark.core.state.OneRow;

/** Encodes events and their related commands and records. */
final class EventEncoding {

  private static final Codec<DeniedRequests> DENIED =
      array(f ->
          new DeniedRequests(
              f.field(TENANT, DeniedRequests::tenant),
              f.text(DeniedRequests::principal),
              f.text(DeniedRequests::permission),
              f.text(DeniedRequests::namespace),
              f.number(DeniedRequests::count)));

  static final TableEncoding<Long, EventRecord> EVENTS =
      new TableEncoding<>(
          EventRecord.TABLE,
          RowKeys.CLUSTER_NUMBER,
          versioned(f ->
              new EventRecord(
                  f.field(TENANT, EventRecord::tenant),
                  f.number(EventRecord::timeMillis),
                  f.text(EventRecord::line))));

  static final TableEncoding<OneRow, EventHead> HEAD =
      new TableEncoding<>(
          EventHead.TABLE,
          RowKeys.ONE_ROW,
          versioned(f ->
              new EventHead(
                  f.number(EventHead::next),
                  f.text(EventHead::hash),
                  f.number(EventHead::first),
                  f.number(EventHead::firstMillis),
                  f.number(EventHead::characters),
                  f.number(EventHead::timeMillis))));

  static final TableEncoding<ReservedKey, ReservedRecord> RESERVED =
      new TableEncoding<>(
          ReservedRecord.TABLE,
          RowKeys.RESERVED,
          versioned(f ->
              new ReservedRecord(
                  f.field(NAME, ReservedRecord::namespace),
                  f.number(ReservedRecord::first),
                  f.number(ReservedRecord::last),
                  f.number(ReservedRecord::count),
                  f.optional(TEXT, ReservedRecord::series, ""))));

  static final TableEncoding<String, PersonRecord> PERSONS =
      new TableEncoding<>(
          PersonRecord.TABLE,
          RowKeys.CLUSTER_NAME,
          versioned(f ->
              new PersonRecord(
                  f.text(PersonRecord::principal),
                  f.ifPresent(ValueEncoding.TENANT, PersonRecord::tenant))));

  static final TableEncoding<OneRow, LeaderRecord> LEADER =
      new TableEncoding<>(
          LeaderRecord.TABLE,
          RowKeys.ONE_ROW,
          versioned(f ->
              new LeaderRecord(
                  f.number(LeaderRecord::epoch),
                  f.number(LeaderRecord::term),
                  f.field(ValueEncoding.NODE, LeaderRecord::node))));

  private EventEncoding() {}

  static void addCommands(Union<Command> union) {
    union.add("tell_backup", RecordBackup.class, _ -> new RecordBackup());
    union.add("plaintext_backup", RecordPlaintextBackup.class, _ -> new RecordPlaintextBackup());
    union.add("erase_person", ErasePerson.class, f -> new ErasePerson(f.text(ErasePerson::name)));
    union.add(
        "tell_refusals",
        RecordDenials.class,
        f -> new RecordDenials(f.list(DENIED, RecordDenials::refusals)));
    union.add(
        "record_leader",
        RecordLeader.class,
        f ->
            new RecordLeader(
                f.field(ValueEncoding.NODE, RecordLeader::leader),
                f.number(RecordLeader::term),
                f.text(RecordLeader::cause)));
  }

  static void addOutcomes(Union<Outcome> union) {
    union.add("told", Recorded.class, _ -> new Recorded());
  }
}
