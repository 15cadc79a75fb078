package io.tidemark.simulation;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Reply;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.compensation.CompensationOutcome;
import io.tidemark.core.compensation.CompensationRecord;
import io.tidemark.core.compensation.CompensationState;
import io.tidemark.core.compensation.CompensationTurn;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionOutcome;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks the invariants of compensations. */
final class CompensationLedger {

  /** The limit on how far a proposer's clock may count as ahead of replicated time. */
  private static final long AHEAD_MILLIS_MAX = 60_000;

  /** The compensations of one transaction. */
  private static final class Saga {
    final String name;
    final String transaction;
    final List<Compensation> calls = new ArrayList<>();
    final Set<Integer> over = new HashSet<>();
    boolean committed;
    int calledLast;
    int attemptLast;
    long answerUntilMillis;

    Saga(String name, String transaction) {
      this.name = name;
      this.transaction = transaction;
    }

    boolean isOver() {
      return committed || over.size() == calls.size();
    }
  }

  private final Coverage coverage;
  private final Map<String, Saga> sagas = new HashMap<>();

  CompensationLedger(Coverage coverage) {
    this.coverage = coverage;
  }

  void decided(Envelope envelope, TransactionOutcome.TransactionStored stored) {
    TransactionRecord now = stored.transaction();
    if (envelope.command() instanceof TransactionCommand.Reserve reserve
        && !stored.replayed()
        && !reserve.compensations().isEmpty()) {
      Saga saga = new Saga(now.saga(), now.id());
      saga.calls.addAll(reserve.compensations());
      sagas.put(now.saga(), saga);
    }
    if (now.state() == TransactionState.COMMITTED) {
      for (Saga saga : sagas.values()) {
        // The compensations of earlier attempts finished before it was reopened.
        saga.committed |= saga.transaction.equals(now.id());
      }
    }
  }

  void decided(
      Envelope envelope,
      Reply reply,
      CompensationOutcome.CompensationStored stored,
      SimulatedStore after) {
    CompensationKey key = stored.key();
    long now =
        Math.clamp(
            envelope.clockMillis(),
            reply.replicatedTimeMillis(),
            reply.replicatedTimeMillis() + AHEAD_MILLIS_MAX);
    Saga saga =
        sagas.computeIfAbsent(
            key.saga(), name -> new Saga(name, stored.compensation().transaction()));
    switch (envelope.command()) {
      case CompensationCommand.Register register when !stored.replayed() ->
          saga.calls.add(register.call());
      case CompensationCommand.BeginCall begin
          when !stored.replayed() && stored.compensation().state() == CompensationState.PENDING -> {
        checkTurn(saga, key, now, after);
        saga.calledLast = key.step();
        saga.attemptLast = begin.attempt();
        saga.answerUntilMillis = now + CompensationRecord.RESPONSE_MILLIS_MAX;
        coverage.saw(Happening.COMPENSATION_CALLED);
      }
      case CompensationCommand.EndCall end -> {
        if (end.status() == 200 && saga.over.add(key.step())) {
          coverage.saw(Happening.COMPENSATION_DONE);
        }
        if (saga.calledLast == key.step() && saga.attemptLast == end.attempt()) {
          saga.answerUntilMillis = 0;
        }
      }
      case CompensationCommand.Dismiss ignored -> saga.over.add(key.step());
      default -> {}
    }
  }

  private static void checkTurn(Saga saga, CompensationKey key, long now, SimulatedStore after) {
    TransactionState transaction = stateOf(saga, after);
    boolean inOrder = true;
    for (int later = key.step() + 1; later <= saga.calls.size(); later++) {
      inOrder &= saga.over.contains(later);
    }
    if (!inOrder
        || now < saga.answerUntilMillis
        || saga.committed
        || (transaction != TransactionState.VOIDED && transaction != TransactionState.EXPIRED)) {
      throw new InvariantViolation(
          Invariant.COMPENSATION_IN_TURN,
          "%s was called out of turn: transaction %s is %s, finished are %s of %d, a response may arrive until %d, and the time is %d"
              .formatted(
                  key,
                  saga.transaction,
                  transaction,
                  saga.over,
                  saga.calls.size(),
                  saga.answerUntilMillis,
                  now));
    }
  }

  private static TransactionState stateOf(Saga saga, SimulatedStore after) {
    TransactionRecord stored =
        after
            .table(TransactionRecord.TABLE)
            .get(new TransactionKey(TenantId.DEFAULT, saga.transaction));
    if (stored == null) {
      return TransactionState.UNKNOWN;
    }
    // A new attempt of the transaction can only begin after this one has expired.
    return stored.state() == TransactionState.OPEN && !stored.saga().equals(saga.name)
        ? TransactionState.EXPIRED
        : stored.state();
  }

  /**
   * Checks that every pending compensation is stored, and that exactly one step of each saga is
   * next.
   */
  void checkRows(SimulatedStore after) {
    for (Map.Entry<String, Saga> entry : sagas.entrySet()) {
      Saga saga = entry.getValue();
      if (saga.isOver()) {
        continue;
      }
      int next = 0;
      for (int step = 1; step <= saga.calls.size(); step++) {
        CompensationKey key = new CompensationKey(TenantId.DEFAULT, entry.getKey(), step);
        CompensationRecord row = after.table(CompensationRecord.TABLE).get(key);
        if (row == null
            || !row.call().equals(saga.calls.get(step - 1))
            || row.state().isOver() != saga.over.contains(step)) {
          throw lost(key, row == null ? "it is gone" : row.toString());
        }
        if (row.state() == CompensationState.DEAD
            || after
                    .table(CompensationTurn.TABLE)
                    .get(new CompensationTurn(row.schedule().dueMillis(), key))
                != null) {
          next++;
        }
      }
      int wanted = stateOf(saga, after) == TransactionState.OPEN ? 0 : 1;
      if (next != wanted) {
        throw lost(
            new CompensationKey(TenantId.DEFAULT, entry.getKey(), 1),
            "%d steps of its saga are next, not %d".formatted(next, wanted));
      }
    }
  }

  private static InvariantViolation lost(CompensationKey key, String what) {
    return new InvariantViolation(
        Invariant.COMPENSATION_KEPT, "compensation %s: %s".formatted(key, what));
  }
}
