package io.tidemark.encoding;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefOfValue;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.document.RegisterEntry;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.IdempotencyBatch;
import io.tidemark.core.state.IdempotencyRecord;
import io.tidemark.core.state.IdempotencyRecordKey;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.RequestHash;
import java.util.List;

/** One sample of each idempotency type. No two fields have the same value. */
final class IdempotencySamples {

  static final RequestHash REQUEST = new RequestHash("0123456789abcdef0123".repeat(2));
  static final RequestHash FINGERPRINT = new RequestHash("fedcba98765432100123".repeat(2));
  static final PeriodLabel LABEL = new PeriodLabel("2026-11-22");
  static final IdempotencyRecordKey RECORD_KEY = new IdempotencyRecordKey(Samples.TENANT, REQUEST);

  static final IdempotencyRecord IDEMPOTENCY_RECORD =
      new IdempotencyRecord(
          FINGERPRINT,
          1_800_086_400_000L,
          2,
          new LineOutcome.RangeReserved(
              12, LABEL, new IdRange(1_000, 1_015, 5), 3, Samples.DAY, DocumentDetails.NONE));

  static final IdempotencyBatch IDEMPOTENCY_BATCH =
      new IdempotencyBatch(
          2,
          List.of(
              new IdempotencyBatch.Item(RECORD_KEY, FINGERPRINT, IDEMPOTENCY_RECORD.outcome())));

  static final RefKey REF_KEY = new RefKey(Samples.TENANT, 12, REQUEST);

  static final RefRecord REF =
      new RefRecord(
          "order-8812 / für",
          LABEL,
          Samples.DAY,
          4_711,
          1_800_000_000_123L,
          2,
          DocumentDetails.NONE,
          RegisterEntry.NONE);

  static final RefOfValue REF_OF_VALUE = new RefOfValue(REQUEST);
  static final AgeRecord AGE = new AgeRecord(259_140_000);

  private static final LineCommand.ReserveRange RESERVATION =
      TestCommands.reserveRange(Samples.ORDERS, 3, LABEL, 1, 1, Samples.DAY);

  private IdempotencySamples() {}

  static List<Command> commands() {
    return List.of(
        new IdempotentCommand.Execute(REQUEST, FINGERPRINT, RESERVATION),
        new IdempotentCommand.KeepIds(Samples.ORDERS, 3, List.of("a", "b")),
        new IdempotentCommand.BindRef("order-8812 / für", RESERVATION),
        new IdempotentCommand.EraseRef(Samples.ORDERS, RequestHash.of(List.of("order-8812"))));
  }

  static List<Outcome> outcomes() {
    return List.of(
        new IdempotentOutcome.Executed(IDEMPOTENCY_RECORD, true, 86_399_000),
        new IdempotentOutcome.IdsKept(List.of("a", "b")),
        new IdempotentOutcome.RefBound(12, REF, true));
  }
}
