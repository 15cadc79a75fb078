package io.tidemark.node.issue;

import io.tidemark.core.command.Command;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import org.jspecify.annotations.Nullable;

/** What an {@link IdempotentRequest} has to do next. */
sealed interface IdempotentStep {

  /**
   * Generate the IDs, so that a command can carry them. Sequences skip this step.
   *
   * @param namespace null for a format or a tenant's implicit default
   */
  record Generate(@Nullable NamespaceRecord namespace) implements IdempotentStep {}

  /**
   * Propose the command that records the request.
   *
   * @param namespace null for a format or a tenant's implicit default
   * @param span the period of the numbers
   */
  record Propose(Command command, @Nullable NamespaceRecord namespace, PeriodSpan span)
      implements IdempotentStep {}

  /** The end of one attempt. */
  sealed interface Verdict extends IdempotentStep {}

  /** Return the result to the caller. */
  record Finish(Result<IssuedIds> result) implements Verdict {

    static Finish with(IssuedIds ids) {
      return new Finish(Result.of(ids));
    }

    static Finish with(Problem problem) {
      return new Finish(Result.failure(problem));
    }
  }

  /** Catch up with a linearizable read, and start again. */
  enum CatchUp implements Verdict {
    /** This node may lack the namespace, its latest rule or period, or the request's record. */
    TO_PROPOSE,

    /** The request has its numbers, but this node lacks the rule that they were issued under. */
    TO_FORMAT
  }
}
