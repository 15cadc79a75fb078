package io.tidemark.simulation;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionOutcome;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.FeatureLevel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks {@link Invariant#STALE_ATTEMPT_REFUSED} and {@link Invariant#SHARED_ATTEMPT_SPARED}. */
final class AttemptLedger {

  /** The attempts of each transaction id, in the order in which they were opened. */
  private final Map<String, List<Long>> attempts = new HashMap<>();

  /** The ids whose current attempt was opened more than once, and has not been voided. */
  private final Set<String> shared = new HashSet<>();

  /** A restore begins a new epoch, in which the operator needs no attempt. */
  private record Attempt(String id, long number, long epoch) {}

  private final Set<Attempt> reopened = new HashSet<>();

  /** Checks a command that was granted. */
  void decided(Command command, Outcome outcome) {
    switch (command) {
      case TransactionCommand.Reserve reserve -> {
        if (outcome instanceof TransactionOutcome.TransactionStored stored && !stored.replayed()) {
          opened(reserve.id(), stored.transaction().attempt());
        }
      }
      case TransactionCommand other -> granted(command, other.id(), other.attempt());
      case CompensationCommand.Register register ->
          granted(command, register.transaction(), register.attempt());
      default -> {}
    }
  }

  /** Checks that a reopened transaction ends only by a command that names its attempt. */
  void checkReopening(
      Command command, TransactionOutcome.TransactionStored stored, ClusterRecord cluster) {
    TransactionRecord row = stored.transaction();
    Attempt attempt = new Attempt(row.id(), row.attempt(), cluster.epoch());
    switch (command) {
      case TransactionCommand.Reserve _ when !stored.replayed() -> {
        // A row that is older may have been deleted.
        long keptSince = row.attempt() - TransactionRecord.KEPT_MILLIS;
        if (cluster.featureLevel() >= FeatureLevel.REOPENED_TRANSACTIONS
            && attempts.getOrDefault(row.id(), List.of()).stream()
                .anyMatch(earlier -> keptSince < earlier && earlier < row.attempt())) {
          reopened.add(attempt);
        }
      }
      case TransactionCommand.Reserve _, TransactionCommand.Cancel _ -> {}
      case TransactionCommand ending
          when ending.attempt() == TransactionAttempts.NONE && reopened.contains(attempt) ->
          throw new InvariantViolation(
              Invariant.STALE_ATTEMPT_REFUSED,
              "%s was granted after a reopening".formatted(command));
      default -> {}
    }
  }

  /** Tracks repeated openings, and checks the result of a void against them. */
  void checkSharing(Command command, TransactionOutcome.TransactionStored stored, int level) {
    String id = stored.transaction().id();
    TransactionState state = stored.transaction().state();
    if (command instanceof TransactionCommand.VoidTransaction voiding) {
      boolean spared = voiding.unlessShared() && shared.contains(id);
      if (spared == (state == TransactionState.VOIDED)) {
        throw new InvariantViolation(
            Invariant.SHARED_ATTEMPT_SPARED,
            "%s left it %s, and the shared ones are %s".formatted(command, state, shared));
      }
    }
    if (!stored.replayed()) {
      shared.remove(id);
    } else if (command instanceof TransactionCommand.Reserve
        && state == TransactionState.OPEN
        && level >= FeatureLevel.SHARED_ATTEMPTS) {
      shared.add(id);
    }
  }

  private void opened(String id, long attempt) {
    List<Long> earlier = attempts.computeIfAbsent(id, absent -> new ArrayList<>());
    if (earlier.contains(attempt)) {
      throw new InvariantViolation(
          Invariant.STALE_ATTEMPT_REFUSED, "%s is opened as %d again".formatted(id, attempt));
    }
    earlier.add(attempt);
  }

  private void granted(Command command, String id, long attempt) {
    List<Long> known = attempts.getOrDefault(id, List.of());
    if (attempt != TransactionAttempts.NONE && (known.isEmpty() || known.getLast() != attempt)) {
      throw new InvariantViolation(
          Invariant.STALE_ATTEMPT_REFUSED,
          "%s was granted, but the attempts are %s".formatted(command, known));
    }
  }
}
