package io.tidemark.node.issue.support;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.SkipCause;
import io.tidemark.node.config.Limit;
import io.tidemark.node.issue.period.PeriodClock;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.Undecided;
import io.tidemark.node.service.request.Problem;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The result of a reservation. */
public sealed interface ReservationResult {

  /** It is committed and published. */
  record Held() implements ReservationResult {}

  /** The proposal or its response was lost; a retry may succeed. */
  record Failed(Problem problem) implements ReservationResult {}

  /** The state machine rejected it. */
  record Denied(Problem problem) implements ReservationResult {}

  /** Converts a proposal that produced no holding. */
  static ReservationResult without(Proposal proposal) {
    return switch (proposal) {
      case Proposal.Decided(_, Outcome.Rejected rejected, _) -> new Denied(Problem.of(rejected));
      case Proposal.Decided decided ->
          throw new IllegalStateException("not an outcome of a reservation: " + decided.outcome());
      case Proposal.Refused(String detail) ->
          new Failed(Problem.unavailable(Undecided.codeOf(detail), detail));
      case Proposal.Unknown(String detail) ->
          new Failed(Problem.unavailable(Undecided.codeOf(detail), detail));
    };
  }

  /** Returns whether the reservation was rejected because its rule is no longer the stored one. */
  static boolean isStale(Proposal proposal) {
    return isRefusedFor(RejectionReason.STALE_GENERATION, proposal)
        || isRefusedFor(RejectionReason.NAMESPACE_NOT_FOUND, proposal);
  }

  static boolean isRefusedFor(RejectionReason reason, Proposal proposal) {
    return proposal instanceof Proposal.Decided(_, Outcome.Rejected rejected, _)
        && rejected.reason() == reason;
  }

  /**
   * Returns whether a reservation was rejected because its period is not open or its date has
   * ended. If so, passes the replicated time of the rejection to the clock.
   */
  static boolean isOutsidePeriod(Proposal proposal, PeriodClock clock) {
    if (proposal instanceof Proposal.Decided(_, Outcome.Rejected rejected, long replicatedMillis)
        && rejected.reason() == RejectionReason.CLOCK_OUT_OF_BOUNDS) {
      clock.observe(replicatedMillis);
      return true;
    }
    return false;
  }

  /**
   * Returns the problem for a request that has lost its leader or passed its deadline.
   *
   * @param failure why its last reservation failed; null if none has
   */
  static Problem gaveUp(IssuingContext context, @Nullable Problem failure) {
    if (context.leaderTracker().isLost()) {
      return Problem.unavailable(
          Problem.Code.NO_QUORUM,
          "this node has used up what it held, and sees no leader to reserve more; it needs a"
              + " majority of the members");
    }
    return failure != null
        ? failure
        : Problem.unavailable(
            Problem.Code.RANGE_EXHAUSTED,
            "this node has used up what it held, and no more came within %d ms"
                .formatted(context.limits().get(Limit.REQUEST_MILLIS_MAX)));
  }

  /** Returns the problem for a generator that was dropped; its namespace may have a new one. */
  static Problem dropped() {
    return Problem.unavailable(
        Problem.Code.RANGE_EXHAUSTED,
        "what this node held was dropped while the request waited; retry the request");
  }

  /** Returns the problem for a kind whose timestamp bits have permanently run out. */
  static Problem ended(long endMillis) {
    return Problem.refused(
        Problem.Code.LAYOUT_EXHAUSTED,
        "IDs of this form end at %s, because no more time fits in their bits; move to another kind of ID, because another snowflake layout can repeat old IDs"
            .formatted(Instant.ofEpochMilli(endMillis)));
  }

  /** Returns the problem for a sequence with too few values left. */
  static Problem exhausted(NamespaceName namespace, SequenceRule rule, long left, int count) {
    return Problem.refused(
        Problem.Code.SEQUENCE_EXHAUSTED, rule.shortage(namespace, left, 0, count));
  }

  /**
   * Counts the values of a reservation as skipped if its outcome is unknown.
   *
   * @param proposal null if the wait for it was given up
   */
  static void countIfLost(IssuingContext context, @Nullable Proposal proposal, long values) {
    if (proposal == null || proposal instanceof Proposal.Unknown) {
      context.metrics().skipped(SkipCause.LOST_RESPONSE, values);
    }
  }
}
