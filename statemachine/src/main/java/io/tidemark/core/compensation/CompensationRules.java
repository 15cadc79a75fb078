package io.tidemark.core.compensation;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.compensation.CompensationRecord.CallSchedule;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides when each compensation is called.
 *
 * <ol>
 *   <li>Compensations are called only if their transaction was voided or has expired.
 *   <li>They are called one at a time, in reverse order. A step starts only when all later steps
 *       are done or dismissed, so a dead step blocks the earlier ones.
 *   <li>A call is recorded before it is made, and repeated if no response arrives. Delivery is at
 *       least once.
 *   <li>While any of its compensations is unfinished, a transaction is kept and can't be reopened.
 * </ol>
 */
public final class CompensationRules {

  private CompensationRules() {}

  /** Returns a rejection if these calls can't be added to a transaction, or null. */
  public static @Nullable Rejected refusal(
      Transition transition, TenantId tenant, List<Compensation> calls, int before) {
    if (before + calls.size() > Compensation.COUNT_MAX) {
      return Rejected.of(
          RejectionReason.LIMIT_REACHED,
          "a transaction has up to %d compensations".formatted(Compensation.COUNT_MAX));
    }
    if (!calls.isEmpty() && transition.isNearlyFull(CompensationRecord.TABLE)) {
      return Rejected.of(
          RejectionReason.LIMIT_REACHED,
          "the cluster has reached its limit of compensations; commit or void open transactions,"
              + " and retry or dismiss dead compensations");
    }
    for (Compensation call : calls) {
      if (!call.isWithinBounds()) {
        return Rejected.of(
            RejectionReason.BAD_COMMAND, "a field of the compensation is out of bounds");
      }
      if (DestinationRecord.allowing(transition.view(), tenant, call.url()).isEmpty()) {
        return notAllowed(call);
      }
    }
    return null;
  }

  private static Rejected notAllowed(Compensation call) {
    return Rejected.of(
        RejectionReason.DESTINATION_NOT_ALLOWED,
        "no destination allows calls to %s; a root key adds one with PUT /v1/destinations/NAME"
            .formatted(call.url()));
  }

  /** Returns the calls of a saga in the order of registration. */
  public static List<Compensation> callsOf(View view, TenantId tenant, String saga) {
    List<Compensation> calls = new ArrayList<>();
    if (!saga.isEmpty()) {
      CompensationRecord.scan(
          view,
          tenant,
          saga,
          (key, compensation) -> {
            calls.add(compensation.call());
            return true;
          });
    }
    return calls;
  }

  /** Returns whether any compensation of the saga is unfinished. */
  public static boolean isUnfinished(Transition transition, TenantId tenant, String saga) {
    boolean[] unfinished = new boolean[1];
    if (!saga.isEmpty()) {
      CompensationRecord.scan(
          transition.view(),
          tenant,
          saga,
          (key, compensation) -> {
            unfinished[0] = !compensation.state().isOver();
            return !unfinished[0];
          });
    }
    return unfinished[0];
  }

  /** Deletes the compensations of a saga. */
  public static void deleteAll(Transition transition, TenantId tenant, String saga) {
    int count = callsOf(transition.view(), tenant, saga).size();
    for (int step = 1; step <= count; step++) {
      transition.delete(CompensationRecord.TABLE, new CompensationKey(tenant, saga, step));
    }
  }

  /**
   * Schedules the closest earlier step that is waiting, for a time when no response is outstanding.
   */
  private static void scheduleEarlierStep(
      Transition transition, CompensationKey last, boolean responseOutstanding, long dueMillis) {
    for (int step = last.step() - 1; step > 0; step--) {
      CompensationKey next = last.at(step);
      CompensationRecord waiting = transition.view().table(CompensationRecord.TABLE).get(next);
      if (waiting != null && waiting.state() == CompensationState.WAITING) {
        store(
            transition,
            next,
            waiting,
            waiting.due(responseOutstanding, dueMillis, transition.replicatedTimeMillis()));
        return;
      }
    }
  }

  public static Outcome begin(
      Transition transition, Envelope envelope, CompensationCommand.BeginCall command) {
    CompensationKey key = new CompensationKey(envelope.tenant(), command.saga(), command.step());
    CompensationRecord known = transition.view().table(CompensationRecord.TABLE).get(key);
    long now = transition.recordedMillis(envelope);
    if (known == null) {
      return unknown(key);
    }
    if (known.state() != CompensationState.PENDING
        || known.schedule().attempts() + 1 != command.attempt()
        || known.schedule().dueMillis() > transition.lifetimeStartMillis(envelope)) {
      return Rejected.of(
          RejectionReason.STALE_GENERATION,
          "call %d of compensation %s is not due".formatted(command.attempt(), key));
    }
    // The destination is checked when the call is made, by the node that reads its secret. A
    // missing
    // destination is an ordinary failure, which leaves time to fix it.
    CompensationRecord next =
        known.hasNoAttemptsLeft()
            ? dead(known, known.result().status(), "the last call was not answered", now)
            : known.called(now, transition.lifetimeStartMillis(envelope));
    return update(transition, key, known, next);
  }

  private static CompensationRecord dead(
      CompensationRecord known, int status, String detail, long nowMillis) {
    return known.ended(CompensationState.DEAD, status, detail, nowMillis, known.by());
  }

  public static Outcome end(
      Transition transition, Envelope envelope, CompensationCommand.EndCall command) {
    CompensationKey key = new CompensationKey(envelope.tenant(), command.saga(), command.step());
    CompensationRecord known = transition.view().table(CompensationRecord.TABLE).get(key);
    if (known == null) {
      return unknown(key);
    }
    if (command.detail().length() > CompensationRecord.DETAIL_LENGTH_MAX) {
      return Rejected.of(RejectionReason.BAD_COMMAND, "the detail is too long");
    }
    CallSchedule schedule = known.schedule();
    boolean done = command.status() >= 200 && command.status() < 300;
    boolean latest = schedule.underway() && schedule.attempts() == command.attempt();
    if (known.state().isOver() || command.attempt() > schedule.attempts() || !(done || latest)) {
      return new CompensationOutcome.CompensationStored(key, known, true);
    }
    long now = transition.recordedMillis(envelope);
    if (done) {
      CompensationRecord next =
          known.ended(CompensationState.DONE, command.status(), "", now, known.by());
      Outcome outcome = update(transition, key, known, next);
      // An earlier call may have succeeded while a later one is still in flight.
      boolean another = schedule.underway() && !latest;
      scheduleEarlierStep(transition, key, another, another ? schedule.dueMillis() : now);
      return outcome;
    }
    return update(
        transition,
        key,
        known,
        known.hasNoAttemptsLeft()
            ? dead(known, command.status(), command.detail(), now)
            : known.failed(
                command.status(),
                command.detail(),
                transition.lifetimeStartMillis(envelope)
                    + known.pauseMillis(key, command.retryAfterMillis(), transition.featureLevel()),
                now));
  }

  public static Outcome retry(
      Transition transition, Envelope envelope, CompensationCommand.Retry command) {
    CompensationKey key = new CompensationKey(envelope.tenant(), command.saga(), command.step());
    CompensationRecord known = transition.view().table(CompensationRecord.TABLE).get(key);
    if (known == null) {
      return unknown(key);
    }
    long now = transition.recordedMillis(envelope);
    return switch (known.state()) {
      case DONE -> new CompensationOutcome.CompensationStored(key, known, true);
      case DEAD ->
          update(transition, key, known, known.retriedManually(now, now, envelope.principal()));
      case PENDING ->
          known.schedule().underway() || known.schedule().dueMillis() <= now
              ? new CompensationOutcome.CompensationStored(key, known, true)
              : update(
                  transition, key, known, known.retriedManually(now, now, envelope.principal()));
      case WAITING, DISMISSED -> conflict(key, known);
    };
  }

  /**
   * Dismisses a compensation.
   *
   * @param isUndecided whether the transaction with this id can still be committed; expires it
   *     first if it is due
   */
  public static Outcome dismiss(
      Transition transition,
      Envelope envelope,
      CompensationCommand.Dismiss command,
      Predicate<String> isUndecided) {
    CompensationKey key = new CompensationKey(envelope.tenant(), command.saga(), command.step());
    CompensationRecord stored = transition.view().table(CompensationRecord.TABLE).get(key);
    if (stored == null) {
      return unknown(key);
    }
    boolean undecided = isUndecided.test(stored.transaction());
    CompensationRecord known = stored(transition, key); // Expiry may just have made it pending.
    if (command.reason().length() > CompensationRecord.DETAIL_LENGTH_MAX) {
      return Rejected.of(RejectionReason.BAD_COMMAND, "the reason is too long");
    }
    if (known.state() == CompensationState.DISMISSED) {
      return new CompensationOutcome.CompensationStored(key, known, true);
    }
    if (known.state() == CompensationState.DONE
        || (known.state() == CompensationState.WAITING && undecided)) {
      return conflict(key, known);
    }
    long now = transition.recordedMillis(envelope);
    Outcome outcome =
        update(
            transition,
            key,
            known,
            known.ended(
                CompensationState.DISMISSED,
                known.result().status(),
                command.reason(),
                now,
                envelope.principal()));
    if (known.state() != CompensationState.WAITING) {
      scheduleEarlierStep(
          transition,
          key,
          known.schedule().underway(),
          known.schedule().underway() ? known.schedule().dueMillis() : now);
    }
    return outcome;
  }

  private static Outcome update(
      Transition transition,
      CompensationKey key,
      CompensationRecord known,
      CompensationRecord next) {
    store(transition, key, known, next);
    return new CompensationOutcome.CompensationStored(key, next, false);
  }

  /** Stores the record and updates both indexes. */
  private static void store(
      Transition transition,
      CompensationKey key,
      CompensationRecord known,
      CompensationRecord next) {
    if (known.state() == CompensationState.PENDING) {
      transition.delete(CompensationTurn.TABLE, known.turn(key), OneRow.KEY);
    } else if (known.state() == CompensationState.DEAD) {
      transition.delete(CompensationRecord.DEAD, key, OneRow.KEY);
    }
    transition.put(CompensationRecord.TABLE, key, next);
    if (next.state() == CompensationState.PENDING) {
      transition.put(CompensationTurn.TABLE, next.turn(key), OneRow.KEY);
    } else if (next.state() == CompensationState.DEAD) {
      transition.put(CompensationRecord.DEAD, key, OneRow.KEY);
    }
  }

  public static CompensationRecord stored(Transition transition, CompensationKey key) {
    CompensationRecord stored = transition.view().table(CompensationRecord.TABLE).get(key);
    if (stored == null) {
      throw new BrokenInvariantException("compensation %s is missing".formatted(key));
    }
    return stored;
  }

  private static Rejected unknown(CompensationKey key) {
    return Rejected.of(
        RejectionReason.COMPENSATION_NOT_FOUND,
        "compensation %s does not exist".formatted(key.id()));
  }

  private static Rejected conflict(CompensationKey key, CompensationRecord known) {
    return Rejected.of(
        RejectionReason.COMPENSATION_CONFLICT,
        "compensation %s is %s; it %s"
            .formatted(
                key.id(),
                known.state().name().toLowerCase(Locale.ROOT),
                known.state() == CompensationState.WAITING
                    ? "is called once transaction %s was voided or has expired, and later steps are undone"
                        .formatted(known.transaction())
                    : "can no longer change"));
  }

  /** Makes the last step of a saga due now. */
  public static void start(Transition transition, TenantId tenant, String saga) {
    CompensationKey behind = new CompensationKey(tenant, saga, Compensation.COUNT_MAX + 1);
    scheduleEarlierStep(transition, behind, false, Math.max(1, transition.replicatedTimeMillis()));
  }
}
