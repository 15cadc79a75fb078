package io.tidemark.node.issue.simulation;

import io.tidemark.node.support.SourceEdit;

/** A deliberate bug: one edit of a source file, and the invariant that it must break. */
@SuppressWarnings("ImmutableEnumChecker") // A record of strings.
enum Mutant {
  REPLY_NOT_MATCHED_WITH_ITS_COMMAND(
      Invariant.UNIQUE,
      "log/Proposer",
      "reply == null || !reply.incarnation().equals(as) || reply.nonce() != pending.nonce",
      "reply == null"),

  FIRST_OUTCOME_GIVEN_TO_THE_WHOLE_BATCH(
      Invariant.UNIQUE,
      "log/Proposer",
      "committed.position(), reply.outcome(),",
      "committed.position(), replies.getFirst().outcome(),"),

  RANGE_USED_BEFORE_ITS_COMMIT(
      Invariant.UNIQUE,
      "issue/sequence/RangeGenerator",
      "demand.reserved(nowNanos);",
      "demand.reserved(nowNanos); " + addGuessedRange("wanted")),

  UNKNOWN_OUTCOME_TAKEN_FOR_A_COMMIT(
      Invariant.UNIQUE,
      "issue/sequence/RangeGenerator",
      "stale |= ReservationResult.isStale(proposal);",
      "stale |= ReservationResult.isStale(proposal); if (proposal instanceof Proposal.Unknown) {"
          + addGuessedRange("countMin")
          + "}"),

  END_OF_A_RANGE_INCLUDED(
      Invariant.UNIQUE,
      "issue/support/RangeHolding",
      "this.range = range;",
      "this.range = range = new IdRange(range.first(), range.end() + range.step(), range.step());"),

  BATCH_ACROSS_RANGES_STARTS_AT_THE_FIRST_VALUE(
      Invariant.UNIQUE,
      "issue/support/RangePool",
      "new Block(holding.range(), offset, here)",
      "new Block(holding.range(), 0, here)"),

  SEAL_OMITS_THE_LAST_VALUE(
      Invariant.SEALED,
      "issue/sequence/RangeGenerator",
      "valueAt(taken)",
      "valueAt(Math.max(0, taken - 1))"),

  MEMORY_PATH_SKIPS_THE_CONFIRMATION(
      Invariant.CONFIRMED,
      "issue/sequence/RangeGenerator",
      "!context.confirmation().isLive(now)",
      "false"),

  CONFIRMATION_COUNTED_FROM_THE_END_OF_THE_READ(
      Invariant.CONFIRMED,
      "issue/support/Confirmation",
      "confirmed(startedNanos + holdNanos)",
      "confirmed(ticker.nanos() + holdNanos)"),

  FAILED_READ_CONFIRMS(Invariant.CONFIRMED, "log/QuorumRead", "detail = why;", "return null;"),

  RANGES_KEPT_AFTER_A_RULE_CHANGE(
      Invariant.CURRENT, "issue/IdGenerators", "known.generation < generation", "false"),

  FAILED_RESERVATION_STAYS_IN_FLIGHT(
      Invariant.PROGRESS,
      "issue/support/Replenishment",
      "failure = problem;",
      "failure = problem; inFlight = true;"),

  FAILED_RESERVATION_NOT_RETRIED(
      Invariant.PROGRESS, "issue/support/FailedReservations", "one.mayTrigger()", "false");

  final Invariant breaks;
  final SourceEdit edit;

  Mutant(Invariant breaks, String type, String found, String replacement) {
    this.breaks = breaks;
    this.edit = new SourceEdit(type, found, replacement);
  }

  /** Returns code that assumes a reservation to start at the mark that the node has applied. */
  private static String addGuessedRange(String count) {
    return """
    LineKey key = new LineKey(namespace.tenant(), namespace.number(), line.label());
    long mark = Math.max(rule.start(), context.applied().highWaterMark(key));
    var guess = new io.tidemark.core.value.IdRange(mark, mark + %s * rule.step(), rule.step());
    line.pool().add(new RangeHolding(guess, namespace.number(), line.label()));
    """
        .formatted(count);
  }
}
