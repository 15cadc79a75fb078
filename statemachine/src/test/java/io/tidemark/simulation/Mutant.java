package io.tidemark.simulation;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * A deliberately broken variant, with the invariant that must detect it. It also lists the other
 * invariants that may detect it first in some runs.
 */
// Deciders are stateless, but Error Prone can't be made to see that.
@SuppressWarnings("ImmutableEnumChecker")
enum Mutant {
  /** Nothing is broken. */
  NONE,
  /** Values are issued from a range when it is proposed, before the reply arrives. */
  PUBLISHED_BEFORE_COMMIT(Invariant.VALUE_INSIDE_OWN_RANGE),
  /** Two proposals share a call id, and the echo in the reply isn't checked. */
  CALL_ID_USED_TWICE(
      Invariant.VALUE_ISSUED_ONCE,
      Invariant.VALUE_INSIDE_OWN_RANGE,
      Invariant.STAMP_INSIDE_WINDOW,
      Invariant.SEAL_TELLS_THE_TRUTH),
  /**
   * Like {@link #CALL_ID_USED_TWICE}, but the process checks the echo and halts. Availability
   * suffers, but no ID repeats.
   */
  CALL_ID_USED_TWICE_AND_ECHO_CHECKED,
  /**
   * See {@link BrokenCore#COMPARES_NO_WINDOW_END}. It also grants extensions that predate the
   * current claim, so the holder stamps outside its window.
   */
  WINDOW_END_NOT_COMPARED(
      BrokenCore.COMPARES_NO_WINDOW_END, Invariant.WINDOWS_DISJOINT, Invariant.STAMP_INSIDE_WINDOW),
  /** See {@link BrokenCore#RESTARTS_LINES}. A damaged follower only disagrees with the others. */
  LINE_RESTARTED(BrokenCore.RESTARTS_LINES, Invariant.RANGES_DISJOINT, Invariant.REPLICAS_AGREE),
  /** See {@link BrokenCore#REUSES_INCARNATIONS}. */
  INCARNATION_REUSED(BrokenCore.REUSES_INCARNATIONS, Invariant.INCARNATION_GIVEN_ONCE),
  /** See {@link BrokenCore#HANDS_WORKERS_OVER_EARLY}. */
  WORKER_HANDED_OVER_EARLY(BrokenCore.HANDS_WORKERS_OVER_EARLY, Invariant.WINDOWS_DISJOINT),
  /** See {@link BrokenCore#SERVES_THE_SUPERSEDED}. */
  SUPERSEDED_NOT_FENCED(BrokenCore.SERVES_THE_SUPERSEDED, Invariant.SUPERSEDED_GAINS_NOTHING),
  /**
   * See {@link BrokenCore#SERVES_THE_SUPERSEDED}, but without the check for superseded
   * incarnations. What they are granted is still exclusively theirs, so no ID is issued twice.
   */
  SUPERSEDED_NOT_FENCED_NOR_WATCHED(BrokenCore.SERVES_THE_SUPERSEDED),
  /** See {@link BrokenCore#TRUSTS_ONE_CLOCK}. */
  ONE_CLOCK_BELIEVED(BrokenCore.TRUSTS_ONE_CLOCK, Invariant.REPLICATED_TIME_FOLLOWS_MAJORITY),
  /** See {@link BrokenCore#FOLLOWS_ANY_JUMP}. */
  CLOCK_JUMP_FOLLOWED(
      BrokenCore.FOLLOWS_ANY_JUMP, Invariant.TIME_STEP_WITHIN_LIMIT, Invariant.CLOCK_JUMP_HELD),
  /** See {@link BrokenCore#IGNORES_LEADS}. */
  CLOCK_LEAD_IGNORED(BrokenCore.IGNORES_LEADS, Invariant.CLOCK_JUMP_HELD),
  /** See {@link BrokenCore#ACCEPTS_PROPOSED_PERIODS}. */
  PROPOSED_PERIOD_BELIEVED(BrokenCore.ACCEPTS_PROPOSED_PERIODS, Invariant.PERIOD_KEPT),
  /** See {@link BrokenCore#KEEPS_PERIODS_OPEN}. */
  PERIOD_KEPT_OPEN(BrokenCore.KEEPS_PERIODS_OPEN, Invariant.PERIOD_KEPT),
  /** See {@link BrokenCore#TREATS_ALL_REQUESTS_AS_LATE}. */
  ANYONE_TAKEN_FOR_LATE(BrokenCore.TREATS_ALL_REQUESTS_AS_LATE, Invariant.PERIOD_KEPT),
  /** See {@link BrokenCore#DELETES_CLOSED_LINES}. */
  CLOSED_LINE_FORGOTTEN(
      BrokenCore.DELETES_CLOSED_LINES,
      Invariant.RANGES_DISJOINT,
      Invariant.PERIOD_KEPT,
      Invariant.MARK_ONLY_RISES,
      Invariant.ROWS_COUNTED),
  /** See {@link BrokenCore#TRUSTS_THE_NODE}. */
  ENDED_KEY_TRUSTED(BrokenCore.TRUSTS_THE_NODE, Invariant.ENDED_KEY_CHANGES_NOTHING),
  /**
   * See {@link BrokenCore#SKIPS_ROLLBACK}. The next document passes over a rejected import's rows.
   * A later import finds them unchanged.
   */
  UNDO_FORGOTTEN(
      BrokenCore.SKIPS_ROLLBACK,
      Invariant.REFUSAL_LEAVES_NOTHING,
      Invariant.EVERY_VALUE_ACCOUNTED_FOR,
      Invariant.DOCUMENT_HAS_ONE_NUMBER,
      Invariant.SERIES_DENSE),
  /** See {@link BrokenCore#DELETES_IDEMPOTENCY_RECORDS_EARLY}. */
  ANSWER_FORGOTTEN_EARLY(
      BrokenCore.DELETES_IDEMPOTENCY_RECORDS_EARLY, Invariant.REQUEST_ANSWERED_ALIKE),
  /** See {@link BrokenCore#EXPIRES_BY_ONE_CLOCK}. */
  EXPIRED_BY_ONE_CLOCK(BrokenCore.EXPIRES_BY_ONE_CLOCK, Invariant.TRANSACTION_EXPIRES_IN_TIME),
  /** See {@link BrokenAttempts#ACCEPTS_ANY_ATTEMPT}. Compensation IDs depend on the attempt too. */
  STALE_ATTEMPT_ACCEPTED(
      BrokenAttempts.ACCEPTS_ANY_ATTEMPT,
      Invariant.STALE_ATTEMPT_REFUSED,
      Invariant.COMPENSATION_KEPT),
  /** See {@link BrokenAttempts#FORGETS_REOPENING}. */
  REOPENING_FORGOTTEN(BrokenAttempts.FORGETS_REOPENING, Invariant.STALE_ATTEMPT_REFUSED),
  /** See {@link BrokenAttempts#FORGETS_SHARING}. */
  SHARED_ATTEMPT_VOIDED(BrokenAttempts.FORGETS_SHARING, Invariant.SHARED_ATTEMPT_SPARED),
  /** See {@link BrokenCore#RECORDS_NO_GAP}. */
  GAP_NOT_EXPLAINED(BrokenCore.RECORDS_NO_GAP, Invariant.EVERY_VALUE_ACCOUNTED_FOR),
  /** See {@link BrokenRegister#FORGETS_CONTINUE}. */
  CONTINUE_FORGOTTEN(BrokenRegister.FORGETS_CONTINUE, Invariant.NUMBER_HAS_ONE_DOCUMENT),
  /** See {@link BrokenRegister#IGNORES_HOLDS}. */
  HOLD_IGNORED(BrokenRegister.IGNORES_HOLDS, Invariant.HELD_UNTIL_RESUMED),
  /** See {@link BrokenRegister#IGNORES_DATES}. */
  DATE_IGNORED(BrokenRegister.IGNORES_DATES, Invariant.DATES_IN_ORDER),
  /** See {@link BrokenRegister#FORGETS_CONFIRMATIONS}. */
  CONFIRMATION_FORGOTTEN(BrokenRegister.FORGETS_CONFIRMATIONS, Invariant.CANCELLATION_FINAL),
  /** See {@link DateEnds#IGNORED}. */
  DATE_END_IGNORED(DateEnds.IGNORED, Invariant.DATE_NOT_ENDED),
  /** See {@link BrokenRegister#IGNORES_CLOSING}. */
  CLOSING_IGNORED(BrokenRegister.IGNORES_CLOSING, Invariant.CLOSED_BOOKS_UNCHANGED),
  /** See {@link BrokenRegister#SKIPS_RETENTION_WAIT}. */
  RETENTION_WAIT_SKIPPED(BrokenRegister.SKIPS_RETENTION_WAIT, Invariant.DOCUMENT_HAS_ONE_NUMBER),
  /** See {@link BrokenRegister#KEEPS_CORRECTIONS}. */
  EXPIRED_CORRECTION_KEPT(BrokenRegister.KEEPS_CORRECTIONS, Invariant.CORRECTIONS_LINKED_BOTH_WAYS),
  /** A restore skips one value less than the lost cluster issued after the backup. */
  RESTORE_SKIPS_TOO_FEW(Invariant.NUMBER_HAS_ONE_DOCUMENT),
  /** See {@link BrokenCore#ENDS_LEASES_EARLY}. */
  LEASE_ENDED_EARLY(BrokenCore.ENDS_LEASES_EARLY, Invariant.LEASE_HELD_BY_ONE),
  /** See {@link BrokenCore#REUSES_POOL_NUMBERS}. */
  POOL_NUMBER_REUSED(BrokenCore.REUSES_POOL_NUMBERS, Invariant.POOL_WINDOWS_DISJOINT),
  /** See {@link BrokenCore#DROPS_EVENTS}. */
  CHANGE_NOT_TOLD(BrokenCore.DROPS_EVENTS, Invariant.EVERY_CHANGE_TOLD),
  /** See {@link BrokenCompensations#CALLS_AT_MOST_ONCE}. */
  COMPENSATION_CALLED_AT_MOST_ONCE(
      BrokenCompensations.CALLS_AT_MOST_ONCE, Invariant.COMPENSATION_KEPT),
  /** See {@link BrokenCompensations#AWAITS_NO_RESPONSE}. */
  COMPENSATION_NOT_AWAITED(BrokenCompensations.AWAITS_NO_RESPONSE, Invariant.COMPENSATION_IN_TURN),
  /** See {@link BrokenCompensations#COMPENSATES_COMMITTED}. */
  COMMITTED_UNDONE(BrokenCompensations.COMPENSATES_COMMITTED, Invariant.COMPENSATION_IN_TURN),
  /** Monotonic values come from a range that was reserved before the request arrived. */
  MONOTONIC_PREFETCHED(Invariant.MONOTONIC_IN_ORDER),
  /** See {@link BrokenCounters#IGNORES_NONCES}. */
  RETRY_GETS_ANOTHERS_RANGE(BrokenCounters.IGNORES_NONCES, Invariant.RANGES_DISJOINT),

  /** See {@link BrokenSeries#FORGETS_DELETED}. */
  DELETED_SERIES_FORGOTTEN(BrokenSeries.FORGETS_DELETED, Invariant.SERIES_DENSE),

  /** See {@link BrokenSeries#IGNORES_RESTORES}. */
  RESTORED_SERIES_NOT_RAISED(BrokenSeries.IGNORES_RESTORES, Invariant.SERIES_DENSE),
  /** A restarted process keeps using the ranges of its predecessor. */
  BUFFER_KEPT_OVER_RESTART(Invariant.VALUE_INSIDE_OWN_RANGE),
  /** The exclusive end of a range is treated as its last value. */
  RANGE_END_ISSUED(
      Invariant.VALUE_INSIDE_OWN_RANGE,
      Invariant.VALUE_ISSUED_ONCE,
      Invariant.SEAL_TELLS_THE_TRUTH),
  /** A range is sealed first and dropped when the reply arrives. */
  SEALED_BEFORE_DROPPED(
      Invariant.SEAL_TELLS_THE_TRUTH, Invariant.IN_FORCE_IS_TRUE, Invariant.UNLISTED_HAS_STOPPED),
  /** Stamps go back when the clock does. */
  STAMP_FOLLOWS_CLOCK_BACK(Invariant.STAMP_ISSUED_ONCE, Invariant.SNOWFLAKE_ISSUED_ONCE),
  /** Stamps continue past the end of the window. */
  WINDOW_END_IGNORED(Invariant.STAMP_INSIDE_WINDOW),
  /** The first tick of a window is the one that it starts in. */
  TICK_BEFORE_WINDOW(Invariant.STAMP_INSIDE_WINDOW),
  /** See {@link BrokenCore#ACCEPTS_LATE_RELEASES}. */
  LATE_RELEASE_BELIEVED(
      BrokenCore.ACCEPTS_LATE_RELEASES,
      Invariant.STAMP_INSIDE_WINDOW,
      Invariant.WINDOWS_DISJOINT,
      Invariant.SNOWFLAKE_ISSUED_ONCE),

  /** A replay counts as another document. */
  REPLAY_BILLED(BrokenCore.BILLS_REPLAYS, Invariant.REPLAY_IS_FREE),

  /** The age of a holding is measured by a clock that stops while the machine sleeps. */
  SLEEP_UNNOTICED(Invariant.HOLDING_EXPIRES, Invariant.RULE_ENDS, Invariant.UNLISTED_HAS_STOPPED),

  /**
   * A node treats its rules as confirmed by the leader's read index before it has applied the log
   * up to that index.
   */
  CONFIRMED_BEFORE_APPLIED(Invariant.RULE_ENDS),

  /** An issuer keeps its rules and holdings although its voter doesn't know all changes. */
  HOLDINGS_KEPT_OVER_GAP(
      Invariant.IN_FORCE_IS_TRUE, Invariant.RULE_ENDS, Invariant.SERVES_AFTER_HEALING),

  /** A change is reported to be in force without regard to issuers. */
  IN_FORCE_OMITS_ISSUERS(Invariant.IN_FORCE_IS_TRUE),

  /** A voter confirms an issuer's rules for as long as any of its lease is left. */
  CONFIRMED_WITH_SHORT_LEASE(Invariant.UNLISTED_HAS_STOPPED),

  /** An issuer counts a poll as confirmed, and acknowledges it, before it has applied it. */
  POLL_COUNTED_BEFORE_APPLIED(Invariant.IN_FORCE_IS_TRUE, Invariant.RULE_ENDS);

  private final Decider decider;
  private final Optional<Invariant> noticedBy;
  private final Set<Invariant> allowed;

  Mutant() {
    this(Decider.REAL);
  }

  Mutant(Decider decider) {
    this.decider = decider;
    this.noticedBy = Optional.empty();
    this.allowed = Set.of();
  }

  Mutant(Invariant noticedBy, Invariant... orBy) {
    this(Decider.REAL, noticedBy, orBy);
  }

  Mutant(Decider decider, Invariant noticedBy, Invariant... orBy) {
    this.decider = decider;
    this.noticedBy = Optional.of(noticedBy);
    this.allowed = Set.copyOf(EnumSet.of(noticedBy, orBy));
  }

  /** The core that the replicas run. */
  Decider decider() {
    return decider;
  }

  /**
   * Whether only the core writes to the tables. Most broken cores edit rows themselves, even for
   * rejected commands.
   */
  boolean leavesTablesToTheCore() {
    return Set.of(Decider.REAL, BrokenCore.SKIPS_ROLLBACK).contains(decider);
  }

  /** The invariant that at least one run must violate, or empty if the variant is harmless. */
  Optional<Invariant> noticedBy() {
    return noticedBy;
  }

  /** The invariants that a run may violate. */
  Set<Invariant> allowed() {
    return allowed;
  }
}
