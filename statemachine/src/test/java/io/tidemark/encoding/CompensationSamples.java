package io.tidemark.encoding;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.compensation.CompensationOutcome;
import io.tidemark.core.compensation.CompensationRecord;
import io.tidemark.core.compensation.CompensationRecord.CallResult;
import io.tidemark.core.compensation.CompensationRecord.CallSchedule;
import io.tidemark.core.compensation.CompensationState;
import io.tidemark.core.compensation.CompensationTurn;
import io.tidemark.core.compensation.DestinationRecord;
import io.tidemark.core.compensation.WebhookSecret;
import io.tidemark.core.value.NamespaceKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** One sample of each compensation type. No two fields have the same value. */
final class CompensationSamples {

  static final CompensationKey KEY =
      new CompensationKey(Samples.TENANT, "00112233445566778899aabb", 16);
  static final CompensationTurn TURN = new CompensationTurn(1_800_000_007_000L, KEY);
  static final NamespaceKey DESTINATION_KEY = new NamespaceKey(Samples.TENANT, Samples.ORDERS);

  static final Compensation CALL =
      new Compensation("https://shop.example/undo/refund?order=8812", "{\"grund\":\"für\"}");

  static final CompensationRecord RECORD = record(CompensationState.PENDING);
  static final DestinationRecord DESTINATION =
      new DestinationRecord(
          "https://shop.example/undo",
          secret(24),
          secret(32),
          1_800_086_400_000L,
          1_800_000_000_123L);

  private CompensationSamples() {}

  private static WebhookSecret secret(int length) {
    byte[] bytes = new byte[length];
    Arrays.fill(bytes, (byte) length);
    return WebhookSecret.of(bytes);
  }

  private static CompensationRecord record(CompensationState state) {
    return new CompensationRecord(
        TransactionSamples.KEY.id(),
        CALL,
        state,
        new CallSchedule(7, 3, true, 1_800_000_007_000L),
        new CallResult(503, "zurückgeschickt"),
        1_800_000_000_456L,
        "key:cxwk7qccmf3984eq");
  }

  static List<Command> commands() {
    return List.of(
        TestCommands.registerCompensation(TransactionSamples.KEY.id(), CALL),
        new CompensationCommand.BeginCall(KEY.saga(), 16, 7),
        TestCommands.endCall(KEY.saga(), 16, 7, 503, "für später"),
        new CompensationCommand.Retry(KEY.saga(), 16),
        new CompensationCommand.Dismiss(KEY.saga(), 16, "von Hand für ihn"),
        new CompensationCommand.PutDestination(
            Samples.ORDERS, "https://shop.example/undo", secret(24), true),
        new CompensationCommand.DeleteDestination(Samples.ORDERS));
  }

  /** A compensation in every state, and the other outcomes. */
  static List<Outcome> outcomes() {
    List<Outcome> outcomes = new ArrayList<>();
    for (CompensationState state : CompensationState.values()) {
      outcomes.add(new CompensationOutcome.CompensationStored(KEY, record(state), true));
    }
    outcomes.add(new CompensationOutcome.DestinationPut(Samples.ORDERS, DESTINATION, true));
    outcomes.add(new CompensationOutcome.DestinationDeleted(Samples.ORDERS));
    return outcomes;
  }
}
