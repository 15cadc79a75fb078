package io.tidemark.simulation;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionOutcome;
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
