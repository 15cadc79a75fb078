package io.tidemark.core.transaction;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.compensation.CompensationOutcome;
import io.tidemark.core.compensation.CompensationRecord;
import io.tidemark.core.compensation.CompensationRules;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TenantId;
import java.util.List;

/**
 * Connects transactions to their compensations: registers them, and starts or deletes them when the
 * transaction ends.
 */
public final class TransactionCompensations {

  private TransactionCompensations() {}

  public static Outcome register(
      Transition transition, Envelope envelope, CompensationCommand.Register command) {
    if (!TransactionKey.isId(command.transaction())) {
      return TransactionRules.noId(command.transaction());
    }
    TransactionKey key = new TransactionKey(envelope.tenant(), command.transaction());
    TransactionRecord known = TransactionEnds.current(transition, key);
    if (known == null) {
      return TransactionRules.unknown(key);
    }
    Rejected stale = TransactionAttempts.refusal(known, command.attempt());
    if (stale != null) {
      return stale;
    }
    Rejected denied = new IssueScope(command.scope()).refusal(known, "adding a compensation to");
    if (denied != null) {
      return denied;
    }
    if (known.state() != TransactionState.OPEN) {
      return TransactionRules.ended(known);
    }
    List<Compensation> before =
        CompensationRules.callsOf(transition.view(), key.tenant(), known.saga());
    int step = before.indexOf(command.call()) + 1;
    boolean replayed = step > 0;
    if (!replayed) {
      CompensationSweep.run(transition, CompensationSweep.SAGAS_MAX);
      Rejected refusal =
          CompensationRules.refusal(
              transition, key.tenant(), List.of(command.call()), before.size());
      if (refusal != null) {
        return refusal;
      }
      known = add(transition, key, known, command.call(), before.size() + 1);
      TransactionEnds.put(transition, key, known);
      step = before.size() + 1;
    }
    CompensationKey added = new CompensationKey(key.tenant(), known.saga(), step);
    return new CompensationOutcome.CompensationStored(
        added, CompensationRules.stored(transition, added), replayed);
  }

  /** Adds a validated call. The caller must store the returned transaction. */
  static TransactionRecord add(
      Transition transition,
      TransactionKey key,
      TransactionRecord known,
      Compensation call,
      int step) {
    String saga = known.saga().isEmpty() ? sagaOf(transition, key.tenant(), known) : known.saga();
    transition.put(
        CompensationRecord.TABLE,
        new CompensationKey(key.tenant(), saga, step),
        CompensationRecord.waiting(key.id(), call, transition.replicatedTimeMillis()));
    return known.with(saga);
  }

  /**
   * Derives the saga id of a transaction. A reopened transaction gets a different one, and so does
   * the same transaction id in another cluster restored from the same backup. From level 6 on it
   * depends on the secret, because an encrypted store shows saga ids, and they must not confirm a
   * guessed transaction id.
   */
  private static String sagaOf(
      Transition transition, TenantId tenant, TransactionRecord transaction) {
    ClusterRecord cluster = transition.cluster();
    ClusterSecret secret =
        transition.featureLevel() < FeatureLevel.SECRET_SAGA_IDS ? null : cluster.secret();
    return RequestHash.of(
            List.of(
                cluster.clusterId() + (secret == null ? "" : secret.hex()),
                tenant.value(),
                transaction.id(),
                Long.toString(transaction.opening().millis())))
        .hex()
        .substring(0, CompensationKey.SAGA_LENGTH);
  }

  /** Deletes the compensations of a committed transaction, or starts those of an aborted one. */
  static void transactionEnded(
      Transition transition, TenantId tenant, TransactionRecord known, TransactionState as) {
    if (known.saga().isEmpty() || !known.isUndecided()) {
      return;
    }
    if (as == TransactionState.COMMITTED) {
      CompensationRules.deleteAll(transition, tenant, known.saga());
    } else {
      CompensationRules.start(transition, tenant, known.saga());
    }
  }

  public static Outcome dismiss(
      Transition transition, Envelope envelope, CompensationCommand.Dismiss command) {
    return CompensationRules.dismiss(
        transition,
        envelope,
        command,
        id -> {
          TransactionRecord transaction =
              TransactionEnds.current(transition, new TransactionKey(envelope.tenant(), id));
          return transaction != null && transaction.isUndecided();
        });
  }
}
