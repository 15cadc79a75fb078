package io.tidemark.node.issue;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.series.SeriesCounters;
import io.tidemark.node.issue.IdempotentStep.CatchUp;
import io.tidemark.node.issue.IdempotentStep.Finish;
import io.tidemark.node.issue.IdempotentStep.Generate;
import io.tidemark.node.issue.IdempotentStep.Propose;
import io.tidemark.node.issue.IdempotentStep.Verdict;
import io.tidemark.node.issue.support.IssuingContext;
import io.tidemark.node.issue.support.ReservationResult;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.Undecided;
import io.tidemark.node.log.counter.CounterReason;
import io.tidemark.node.service.IdIssuing.BlockingRunner;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestProgress.Wait;
import io.tidemark.node.service.request.Result;
import io.tidemark.template.Template;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Takes one request with a ref, an idempotency key or unprinted series through its {@linkplain
 * IdempotentStep steps}. {@link IdempotentCommands} builds the command, and {@link
 * IdempotentOutcomes} reads its outcome.
 *
 * <ol>
 *   <li>IDs are returned only if the replicated state has recorded them. Sequence values are
 *       reserved by the command that records them; other IDs are returned only if their command
 *       won.
 *   <li>A command whose result was lost can therefore be proposed again, by any node, any number of
 *       times. Without a key, it skips the numbers of its first attempt if another request has
 *       overtaken that.
 *   <li>IDs are formatted from the stored record, identically on every node.
 * </ol>
 *
 * <p>One thread at a time works on a request.
 */
final class IdempotentRequest {

  private static final long RETRY_NANOS = 20_000_000;

  /** Formatting more IDs takes too long for the threads that deliver the log's results. */
  private static final int ASYNC_COUNT_MAX = 10;

  private final IssueRequest request;
  private final IssuingContext context;
  private final IdempotentCommands commands;
  private final IdempotentOutcomes outcomes;
  private final FreshIds freshIds;
  private final QuorumRead quorumRead;
  private final long deadlineNanos;

  /** The same for all proposals, so that unprinted series recognize a retry without a key. */
  private final long nonce;

  /** Whether an earlier proposal may have taken effect or still may. */
  private boolean mayHaveEffect;

  /** Whether this node has applied everything that was committed before the request arrived. */
  private boolean caughtUp;

  /** Whether the last proposal was for a {@code monotonic} sequence. */
  private boolean ofCounter;

  IdempotentRequest(IssueRequest request, FreshIds freshIds) {
    this.request = request;
    this.context = freshIds.generators().context();
    this.commands = freshIds.generators().idempotentCommands();
    this.outcomes = new IdempotentOutcomes(context, request);
    this.freshIds = freshIds;
    this.quorumRead = freshIds.quorumRead();
    this.deadlineNanos = context.leaderTracker().changeDeadlineNanos();
    this.nonce =
        request.idempotency() == null
            ? context.proposer().unrepeatableNonce(context.ticker().nanos())
            : context.proposer().nextNonce();
  }

  /** Starts the request. In the common case no thread waits, and the first proposal settles it. */
  CompletableFuture<Result<IssuedIds>> start(BlockingRunner blocking) {
    long begun = context.ticker().nanos();
    Optional<Propose> ready = prepareWithoutBlocking();
    CompletableFuture<Result<IssuedIds>> issued =
        ready.isPresent() ? proposeAsync(ready.get()) : blocking.run(this::run);
    return issued.whenComplete((result, _) -> {
      if (ofCounter && result instanceof Result.Success) {
        context
            .metrics()
            .counterServed(
                request.idempotency() == null ? CounterReason.SERIES : CounterReason.IDEMPOTENT, 1);
      }
      if (result instanceof Result.Success<IssuedIds>(IssuedIds ids)) {
        context.metrics().committed(kind(), context.ticker().nanos() - begun, ids.replayed());
      }
    });
  }

  private Kind kind() {
    if (request.source() instanceof IssueRequest.Source.OfKind(Kind kind)) {
      return kind;
    }
    NamespaceRecord namespace = commands.namespaceOf(request);
    return namespace == null ? Kind.SEQUENCE : namespace.rule().kind(); // It was just deleted.
  }

  /** Returns the command to propose, or empty if the request needs a thread. */
  private Optional<Propose> prepareWithoutBlocking() {
    NamespaceRecord namespace = commands.namespaceOf(request);
    if (namespace == null
        || request.date() != null
        || (request.count() > ASYNC_COUNT_MAX && !isCheapList(namespace))
        || isSlowlyPrinted(namespace)) {
      return Optional.empty();
    }
    IdempotentStep step = commands.firstStep(request, namespace);
    if (step instanceof Generate generate
        && request.idempotency() instanceof Idempotency.ByRef
        && freshIds.fromMemory(request, new IdText())
            instanceof Result.Success<IdText>(IdText text)) {
      step = commands.carrying(request, generate, text.ids());
    }
    return step instanceof Propose propose && commands.lackOfRoom(request, propose) == null
        ? Optional.of(propose)
        : Optional.empty();
  }

  /** Unprinted series are formatted later, but each must be looked up if there is no room. */
  private boolean isCheapList(NamespaceRecord namespace) {
    return SeriesCounters.areIn(namespace)
        && !new SeriesRoom(context.disk(), context.shares()).isFull(request.tenant());
  }

  /** Proposes the command once. If that doesn't settle the request, it continues on a thread. */
  private CompletableFuture<Result<IssuedIds>> proposeAsync(Propose step) {
    ofCounter = isCounter(step.namespace());
    mayHaveEffect = true;
    request.waitFor(Wait.LOG);
    return context
        .proposer()
        .propose(step.command(), nonce, request.context())
        .thenCompose(proposal -> {
          if (!ReservationResult.isOutsidePeriod(proposal, context.periodClock())
              && proposal instanceof Proposal.Decided decided
              && IdempotentOutcomes.isFinal(step, decided)
              && outcomes.verdict(step, decided) instanceof Finish(var result)) {
            return CompletableFuture.completedFuture(result);
          }
          if (proposal instanceof Proposal.Unknown(String detail) && isPastDeadline()) {
            return CompletableFuture.completedFuture(Result.failure(undecided(detail)));
          }
          return CompletableFuture.supplyAsync(this::run, Thread::startVirtualThread);
        });
  }

  /**
   * Attempts the request, and once more after a linearizable read if this node is behind. Blocks.
   */
  private Result<IssuedIds> run() {
    Verdict verdict = attempt();
    if (verdict instanceof CatchUp reason) {
      mayHaveEffect |= reason == CatchUp.TO_FORMAT;
      request.waitFor(Wait.LOOKUP);
      Problem unconfirmed = quorumRead.confirm(deadlineNanos);
      if (unconfirmed != null) {
        return Result.failure(withEffect(unconfirmed));
      }
      caughtUp = true;
      verdict = attempt();
    }
    return switch (verdict) {
      case Finish(var result) -> result;
      case CatchUp.TO_PROPOSE -> Result.failure(withEffect(freshIds.unresolved(request)));
      case CatchUp.TO_FORMAT -> Result.failure(issuedUnderUnknownRule());
    };
  }

  private Verdict attempt() {
    return switch (commands.firstStep(request, commands.namespaceOf(request))) {
      case Generate step -> generateAndPropose(step);
      case Propose step -> proposeIfRoom(step);
      case Verdict verdict -> verdict;
    };
  }

  private Verdict generateAndPropose(Generate step) {
    return switch (freshIds.generate(request)) {
      case Result.Success<List<String>>(var ids) ->
          proposeIfRoom(commands.carrying(request, step, ids));
      case Result.Failure<List<String>>(var problem) -> Finish.with(withEffect(problem));
    };
  }

  private Verdict proposeIfRoom(Propose step) {
    Problem noRoom = mayHaveEffect ? null : commands.lackOfRoom(request, step);
    if (noRoom == null) {
      return proposeUntilDecided(step);
    }
    // A replay needs no room, and this node may not have applied the request's record yet.
    return caughtUp ? Finish.with(noRoom) : CatchUp.TO_PROPOSE;
  }

  private Verdict proposeUntilDecided(Propose step) {
    ofCounter = isCounter(step.namespace());
    request.waitFor(Wait.LOG);
    while (true) {
      Proposal proposal =
          context
              .leaderTracker()
              .await(
                  context.proposer().attempt(step.command(), nonce, request.context()),
                  deadlineNanos);
      if (request.date() == null
          && ReservationResult.isOutsidePeriod(proposal, context.periodClock())
          && commands.firstStep(request, step.namespace()) instanceof Propose later
          && !later.command().equals(step.command())) {
        return proposeUntilDecided(later); // The reply showed that the period or date has ended.
      }
      String detail;
      switch (proposal) {
        case Proposal.Decided(_, Outcome.Rejected rejected, _)
            when rejected.reason() == RejectionReason.TIME_HELD -> {
          return Finish.with(withEffect(Problem.of(rejected)));
        }
        case Proposal.Decided decided -> {
          return outcomes.verdict(step, decided);
        }
        case Proposal.Refused(String why) -> detail = why;
        case Proposal.Unknown(String why) -> {
          detail = why;
          mayHaveEffect = true;
        }
      }
      if (context.leaderTracker().isLost() || isPastDeadline()) {
        return Finish.with(undecided(detail));
      }
      // The command is idempotent, so it is safe to retry.
      LockSupport.parkNanos(RETRY_NANOS);
    }
  }

  private static boolean isCounter(@Nullable NamespaceRecord namespace) {
    SequenceRule rule = namespace == null ? null : namespace.rule().sequence();
    return rule != null && rule.mode() == SequenceMode.MONOTONIC;
  }

  private boolean isPastDeadline() {
    return context.leaderTracker().millisUntil(deadlineNanos) <= 0;
  }

  private Problem undecided(String detail) {
    return withEffect(Problem.unavailable(Undecided.codeOf(detail), detail));
  }

  /** A temporary failure doesn't show that an earlier proposal has had no effect. */
  private Problem withEffect(Problem problem) {
    return mayHaveEffect && problem.retryable()
        ? Problem.unknown(problem.code(), problem.detail(), true)
        : problem;
  }

  /** Returns whether IDs are encrypted, which is too slow for the threads that deliver results. */
  static boolean isSlowlyPrinted(NamespaceRecord namespace) {
    SequenceRule rule = namespace.rule().sequence();
    Template template = rule == null ? null : rule.compiled();
    return template != null && template.isOpaque();
  }

  private static Problem issuedUnderUnknownRule() {
    return Problem.unknown(
        Problem.Code.NO_QUORUM,
        "the number was issued under a rule that this node does not know yet; retry the request",
        true);
  }
}
