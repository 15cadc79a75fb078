package io.tidemark.simulation;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.Principal;
import io.tidemark.core.TestCommands;
import io.tidemark.core.access.AccessRecord;
import io.tidemark.core.command.Command;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.compensation.CompensationOutcome;
import io.tidemark.core.compensation.CompensationRecord;
import io.tidemark.core.compensation.CompensationState;
import io.tidemark.core.compensation.CompensationTurn;
import io.tidemark.core.compensation.DestinationRecord;
import io.tidemark.core.compensation.WebhookSecret;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates compensation traffic. Each node makes calls as if it were the leader, receivers fail,
 * responses get lost, and operators intervene.
 */
final class CompensationWorkload {

  private static final String SHOP = "https://shop.example/undo";
  private static final NamespaceName DESTINATION = new NamespaceName("shop");

  private final Chance chance;

  CompensationWorkload(Chance chance) {
    this.chance = chance;
  }

  /** Picks distinct steps from a small set. */
  List<Compensation> compensations() {
    List<Compensation> calls = new ArrayList<>();
    int count = chance.percent(60) ? 0 : chance.between(1, 3);
    for (int step = 1; step <= count; step++) {
      calls.add(new Compensation(SHOP, "step " + step));
    }
    return calls;
  }

  void operate(IssuingProcess process) {
    Replica replica = process.member().replica();
    if (replica == null) {
      return;
    }
    if (replica.store().table(DestinationRecord.TABLE).rows() == 0 || chance.percent(5)) {
      allow(process, AccessRecord.of(replica.store()).roots());
    }
    List<CompensationKey> due = new ArrayList<>();
    replica
        .store()
        .table(CompensationTurn.TABLE)
        .scanAll((turn, row) -> due.add(turn.compensation()) && due.size() < 4);
    for (CompensationKey key : due) {
      CompensationRecord known = replica.store().table(CompensationRecord.TABLE).get(key);
      if (known != null) {
        begin(process, key, known.schedule().attempts() + 1);
      }
    }
    if (chance.percent(30)) {
      interfere(process, replica);
    }
  }

  private void allow(IssuingProcess process, List<AccessKeyId> roots) {
    if (!roots.isEmpty()) {
      Command command =
          chance.percent(85)
              ? new CompensationCommand.PutDestination(
                  DESTINATION, SHOP, WebhookSecret.of(new byte[24]), false)
              : new CompensationCommand.DeleteDestination(DESTINATION);
      process.proposer().proposeAs(Principal.of(chance.oneOf(roots)), TenantId.DEFAULT, command);
    }
  }

  private void begin(IssuingProcess process, CompensationKey key, int attempt) {
    process
        .proposer()
        .propose(
            new CompensationCommand.BeginCall(key.saga(), key.step(), attempt),
            OutcomeCallback.of(outcome -> {
              if (outcome instanceof CompensationOutcome.CompensationStored stored
                  && stored.compensation().state() == CompensationState.PENDING
                  && chance.percent(85)) {
                int status = chance.percent(70) ? 200 : 503;
                propose(process, TestCommands.endCall(key.saga(), key.step(), attempt, status, ""));
              }
            }));
  }

  private void interfere(IssuingProcess process, Replica replica) {
    List<CompensationKey> known = new ArrayList<>();
    replica.store().table(CompensationRecord.TABLE).scanAll((key, row) -> known.add(key));
    CompensationKey key =
        known.isEmpty()
            ? new CompensationKey(TenantId.DEFAULT, "0".repeat(CompensationKey.SAGA_LENGTH), 1)
            : chance.oneOf(known);
    propose(
        process,
        switch (chance.between(0, 3)) {
          case 0 -> new CompensationCommand.Dismiss(key.saga(), key.step(), "by hand");
          case 1 ->
              TestCommands.registerCompensation(
                  "t" + chance.between(1, 12), new Compensation(SHOP, "step " + key.step()));
          default -> new CompensationCommand.Retry(key.saga(), key.step());
        });
  }

  private static void propose(IssuingProcess process, Command command) {
    process.proposer().propose(command, OutcomeCallback.IGNORED);
  }
}
