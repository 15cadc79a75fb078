package io.tidemark.core.line;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.IncarnationNumber;

/**
 * The latest range of a {@code monotonic} line, which has no {@link RangeRecord}.
 *
 * @param end exclusive
 * @param reservedMillis the replicated time of the reservation
 * @param leaderTerm the term of its log entry if the leader has reserved it ahead; otherwise 0
 * @param nonce that of a direct increment, to recognize its retry; otherwise 0
 */
public record LastRange(
    long first,
    long end,
    IncarnationNumber incarnation,
    long reservedMillis,
    long leaderTerm,
    long nonce) {

  /** The range of a line that has none. */
  public static final LastRange NONE = new LastRange(0, 0, IncarnationNumber.NONE, 0, 0, 0);

  static LastRange of(
      Transition transition, Envelope envelope, LineCommand.Route route, IdRange range) {
    return new LastRange(
        range.first(),
        range.end(),
        envelope.incarnation(),
        transition.replicatedTimeMillis(),
        route == LineCommand.Route.LEADER ? transition.position().term() : 0,
        route == LineCommand.Route.DIRECT ? envelope.nonce() : 0);
  }

  /** Returns whether this is a range, and not {@link #NONE}. */
  public boolean exists() {
    return first < end;
  }

  boolean isRetriedBy(Envelope envelope) {
    return nonce != 0 && nonce == envelope.nonce() && incarnation.equals(envelope.incarnation());
  }
}
