package io.tidemark.encoding;

import io.tidemark.core.command.Command;
import io.tidemark.core.event.EventCommand;
import io.tidemark.core.event.EventRecord;
import io.tidemark.core.event.PersonRecord;
import io.tidemark.core.line.ReservedKey;
import io.tidemark.core.line.ReservedRecord;
import io.tidemark.core.state.EventHead;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;

/** Encodes events and their related commands and records. */
final class EventEncoding {

  private static final int VERSION = 1;

  static final TableEncoding<Long, EventRecord> EVENTS =
      new TableEncoding<>(
          EventRecord.TABLE,
          (out, number) -> out.cluster().number(number, Long.BYTES),
          in -> in.cluster().number(Long.BYTES),
          (out, event) ->
              out.array(4)
                  .number(VERSION)
                  .text(event.tenant().value())
                  .number(event.timeMillis())
                  .text(event.line())
                  .end(),
          in -> {
            in.open().version(VERSION);
            EventRecord event = new EventRecord(new TenantId(in.text()), in.number(), in.text());
            in.close();
            return event;
          });

  static final TableEncoding<OneRow, EventHead> HEAD =
      new TableEncoding<>(
          EventHead.TABLE,
          (out, key) -> out.cluster(),
          in -> {
            in.cluster();
            return OneRow.KEY;
          },
          (out, head) ->
              out.array(7)
                  .number(VERSION)
                  .number(head.next())
                  .text(head.hash())
                  .number(head.first())
                  .number(head.firstMillis())
                  .number(head.characters())
                  .number(head.timeMillis())
                  .end(),
          in -> {
            in.open().version(VERSION);
            EventHead head =
                new EventHead(
                    in.number(), in.text(), in.number(), in.number(), in.number(), in.number());
            in.close();
            return head;
          });

  static final TableEncoding<ReservedKey, ReservedRecord> RESERVED =
      new TableEncoding<>(
          ReservedRecord.TABLE,
          (out, key) -> {
            out.cluster().number(key.minute(), Integer.BYTES);
            TableEncoding.writeLineKey(out, key.line());
            out.text(key.by());
          },
          in ->
              new ReservedKey(
                  in.cluster().number(Integer.BYTES), TableEncoding.readLineKey(in), in.text()),
          (out, reserved) -> {
            out.array(reserved.series().isEmpty() ? 5 : 6)
                .number(VERSION)
                .text(reserved.namespace().value())
                .number(reserved.first())
                .number(reserved.last())
                .number(reserved.count());
            if (!reserved.series().isEmpty()) {
              out.text(reserved.series());
            }
            out.end();
          },
          in -> {
            in.open().version(VERSION);
            ReservedRecord reserved =
                new ReservedRecord(
                    new NamespaceName(in.text()),
                    in.number(),
                    in.number(),
                    in.number(),
                    in.hasMore() ? in.text() : "");
            in.close();
            return reserved;
          });

  static final TableEncoding<String, PersonRecord> PERSONS =
      new TableEncoding<>(
          PersonRecord.TABLE,
          (out, name) -> out.cluster().text(name),
          in -> in.cluster().text(),
          (out, person) -> out.array(2).number(VERSION).text(person.principal()).end(),
          in -> {
            in.open().version(VERSION);
            PersonRecord person = new PersonRecord(in.text());
            in.close();
            return person;
          });

  private EventEncoding() {}

  /** Begins the command's array and writes its items. */
  static void writeCommand(CborWriter out, EventCommand command) {
    switch (command) {
      case EventCommand.RecordBackup ignored -> out.array(1).text("tell_backup");
      case EventCommand.RecordPlaintextBackup ignored -> out.array(1).text("plaintext_backup");
      case EventCommand.ErasePerson c -> out.array(2).text("erase_person").text(c.name());
      case EventCommand.RecordDenials c ->
          out.array(2).text("tell_refusals").list(c.refusals(), EventEncoding::writeRefusal);
    }
  }

  /** Reads the fields of a command of the given type. */
  static Command readCommand(String type, CborReader in) {
    return switch (type) {
      case "tell_backup" -> new EventCommand.RecordBackup();
      case "plaintext_backup" -> new EventCommand.RecordPlaintextBackup();
      case "erase_person" -> new EventCommand.ErasePerson(in.text());
      default -> new EventCommand.RecordDenials(in.list(EventEncoding::readRefusal));
    };
  }

  private static void writeRefusal(CborWriter out, EventCommand.DeniedRequests refusal) {
    out.array(5)
        .text(refusal.tenant().value())
        .text(refusal.principal())
        .text(refusal.permission())
        .text(refusal.namespace())
        .number(refusal.count())
        .end();
  }

  private static EventCommand.DeniedRequests readRefusal(CborReader in) {
    in.open();
    EventCommand.DeniedRequests refusal =
        new EventCommand.DeniedRequests(
            new TenantId(in.text()), in.text(), in.text(), in.text(), in.number());
    in.close();
    return refusal;
  }
}
