package io.tidemark.encoding;

import io.tidemark.core.command.Command;
import io.tidemark.core.event.EventCommand;
import io.tidemark.core.event.EventRecord;
import io.tidemark.core.event.LeaderRecord;
import io.tidemark.core.event.PersonRecord;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.ReservedKey;
import io.tidemark.core.line.ReservedRecord;
import io.tidemark.core.state.EventHead;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import java.util.List;

/** One sample of each event type. No two fields have the same value. */
final class EventSamples {

  static final EventRecord EVENT =
      new EventRecord(Samples.TENANT, 1_800_000_000_000L, "{\"id\":\"c-42\",\"prev\":\"00\"}");
  static final EventHead HEAD =
      new EventHead(43, "ab".repeat(32), 7, 1_790_000_000_000L, 12_345, 1_800_000_000_000L);
  static final LeaderRecord LEADER = new LeaderRecord(2, 7, new NodeName("n2"));
  static final ReservedKey RESERVED_KEY =
      new ReservedKey(
          30_000_000, new LineKey(Samples.TENANT, 9, new PeriodLabel("2026-12")), "key:3fa9");
  static final ReservedRecord RESERVED = new ReservedRecord(Samples.ORDERS, 101, 1_299, 1_100, "");
  static final String PERSON_NAME = "person:0123456789abcdef01234567";
  static final PersonRecord PERSON = new PersonRecord("token:corp:müller@example.com", null);

  private EventSamples() {}

  static List<Command> commands() {
    return List.of(
        new EventCommand.RecordBackup(),
        new EventCommand.RecordPlaintextBackup(),
        new EventCommand.RecordLeader(LEADER.node(), 7, "drained"),
        new EventCommand.ErasePerson(PERSON_NAME),
        new EventCommand.RecordDenials(
            List.of(
                new EventCommand.DeniedRequests(
                    Samples.TENANT, "key:3fa9", "manage", "orders", 17))));
  }
}
