package io.tidemark.simulation;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Reply;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.line.LineCommand;

/** Checks {@link Invariant#DATE_NOT_ENDED}, and provides a core that breaks it. */
final class DateEnds {

  /** Takes every date for the caller's. */
  static final Decider IGNORED =
      (tables, position, entry) ->
          Decider.REAL.apply(
              tables,
              position,
              new Entry(
                  entry.envelopes().stream().map(DateEnds::withoutEnd).toList(),
                  entry.clockMillis(),
                  entry.leadMillis()));

  private DateEnds() {}

  static void check(Command command, Reply reply) {
    if (command instanceof IdempotentCommand.BindRef(_, var reservation)
        && reservation.dateEndMillis() != LineCommand.NO_DATE_END
        && reservation.dateEndMillis() <= reply.replicatedTimeMillis()
        && reply.outcome() instanceof IdempotentOutcome.RefBound bound
        && !bound.replayed()) {
      throw new InvariantViolation(Invariant.DATE_NOT_ENDED, command + " got " + reply);
    }
  }

  private static Envelope withoutEnd(Envelope envelope) {
    if (!(envelope.command() instanceof IdempotentCommand.BindRef(String ref, var asked))) {
      return envelope;
    }
    var endless =
        new LineCommand.ReserveRange(
            asked.namespace(),
            asked.generation(),
            asked.label(),
            asked.countMin(),
            asked.countWanted(),
            asked.period(),
            asked.late(),
            asked.details());
    return new Envelope(
        envelope.proposer(),
        envelope.incarnation(),
        envelope.clockMillis(),
        envelope.nonce(),
        envelope.tenant(),
        envelope.principal(),
        envelope.requestId(),
        envelope.featureLevel(),
        new IdempotentCommand.BindRef(ref, endless));
  }
}
