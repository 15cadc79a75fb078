package io.tidemark.node.issue;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.IdempotencyRecord;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.issue.support.IssuingContext;
import io.tidemark.node.issue.support.ReservationResult;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.TenantShares;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.IdempotentIds;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import io.tidemark.period.Reset;
import io.tidemark.template.Template;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Issues the IDs of idempotent requests.
 *
 * <ol>
 *   <li>IDs are returned only if the replicated state has recorded them. Sequence values are
 *       reserved by the command that records them; other IDs are returned only if their command
 *       won.
 *   <li>A command whose result was lost can therefore be proposed again, by any node, any number of
 *       times.
 *   <li>IDs are formatted from the stored record, identically on every node.
 * </ol>
 *
 * <p>Thread-safe.
 */
public final class IdempotentIssuer {

  private static final long RETRY_NANOS = 20_000_000;

  /** Formatting more IDs takes too long for the threads that deliver the log's results. */
  private static final int ASYNC_COUNT_MAX = 10;

  /** The suggested wait at the record limit, after which some records have probably expired. */
  private static final int RETRY_AFTER_SECONDS = 3_600;

  /** The result when a request has its number, but this node must catch up to format it. */
  static final Result<IdempotentIds> UNPRINTABLE =
      Result.failure(
          Problem.unknown(
              Problem.Code.NO_QUORUM,
              "the number was issued under a rule that this node does not know yet; retry the"
                  + " request",
              true));

  private final Fingerprints fingerprints = new Fingerprints();
  private final IssuingContext context;
  private final Function<NamespaceKey, @Nullable NamespaceRecord> rules;

  IdempotentIssuer(
      IssuingContext context, Function<NamespaceKey, @Nullable NamespaceRecord> rules) {
    this.context = context;
    this.rules = rules;
  }

  /**
   * The progress of a request.
   *
   * @param proposed whether it was already proposed, so that it may have taken effect or still may
   * @param caughtUp whether this node has applied everything committed before the request arrived
   */
  record Attempt(long deadlineNanos, boolean proposed, boolean caughtUp) {}

  /**
   * Issues IDs, or replays those issued before. Blocks.
   *
   * @param usual issues as if the request were not idempotent
   * @return the result or {@link #UNPRINTABLE}; null if this node must catch up first, because it
   *     lacks the namespace, its latest rule, or possibly an earlier record of the request
   */
  @Nullable Result<IdempotentIds> issue(
      IssueRequest request, Attempt attempt, Supplier<Result<List<String>>> usual) {
    NamespaceRecord namespace = null;
    if (request.source() instanceof IssueRequest.Source.OfNamespace(NamespaceName name)) {
      namespace = rules.apply(new NamespaceKey(request.tenant(), name));
      if (namespace == null) {
        return null;
      }
    }
    SequenceRule rule = namespace == null ? null : namespace.rule().sequence();
    if (namespace != null && rule != null) {
      return ofSequence(request, namespace, rule, attempt);
    }
    if (request.idempotency() instanceof Idempotency.ByRef || request.date() != null) {
      return Result.failure(
          Problem.refused(
              Problem.Code.WRONG_KIND,
              "only the numbers of a sequence belong to a document; use an Idempotency-Key"));
    }
    boolean stored = namespace != null && !IssuingRules.isImplicit(namespace);
    return ofGenerated(request, stored ? namespace : null, attempt, usual);
  }

  private @Nullable Result<IdempotentIds> ofSequence(
      IssueRequest request, NamespaceRecord namespace, SequenceRule rule, Attempt attempt) {
    Optional<PeriodCalendar> calendar = PeriodCalendar.of(rule);
    if (calendar.isEmpty()) {
      return Result.failure(PeriodCalendar.unknownZone(namespace.name(), rule));
    }
    PeriodSpan span;
    DocumentDate date = request.date();
    if (date == null) {
      span = calendar.get().at(context.periodClock().replicatedMillis());
    } else if (rule.reset() == Reset.NONE) {
      return Result.failure(DatedNumbers.withoutPeriods(namespace.name()));
    } else {
      span = calendar.get().spanOf(rule.recurrence().periodOf(date.day(), date.hour().orElse(0)));
    }
    Command command = command(request, namespace, rule, span);
    return switch (decide(command, request, span, attempt)) {
      case null -> null;
      case Result.Failure<IdempotentOutcome>(Problem problem) -> Result.failure(problem);
      case Result.Success<IdempotentOutcome>(IdempotentOutcome outcome) ->
          isPrintable(outcome, namespace)
              ? Result.of(idsOf(outcome, namespace, rule))
              : UNPRINTABLE;
    };
  }

  /**
   * Returns whether this node has the rule that the numbers were issued under. A replay succeeds
   * regardless of the rule, but once a rule has issued numbers, its format never changes.
   */
  private static boolean isPrintable(IdempotentOutcome outcome, NamespaceRecord namespace) {
    boolean isReplay =
        switch (outcome) {
          case IdempotentOutcome.Executed(IdempotencyRecord answer, boolean replayed, _) ->
              replayed && !(answer.outcome() instanceof IdempotentOutcome.IdsKept);
          case IdempotentOutcome.RefBound bound -> bound.replayed();
          case IdempotentOutcome.IdsKept _ -> false;
        };
    return !isReplay || namespace.isFrozen();
  }

  private Command command(
      IssueRequest request, NamespaceRecord namespace, SequenceRule rule, PeriodSpan span) {
    LineCommand.ReserveRange reservation =
        new LineCommand.ReserveRange(
            namespace.name(),
            namespace.generation(),
            span.label(),
            request.count(),
            request.count(),
            span.proposed(),
            request.date() != null && rule.lateMillis() > 0);
    return request.idempotency() instanceof Idempotency.ByRef(String ref)
        ? new IdempotentCommand.BindRef(ref, reservation)
        : once(request, reservation);
  }

  /**
   * Issues numbers of the current period like {@link #issue}, but without blocking.
   *
   * @return a future that completes with null if the caller must fall back to {@link #issue},
   *     marking the request as proposed; null if the caller must use it right away
   */
  @Nullable CompletableFuture<@Nullable Result<IdempotentIds>> issueAsync(IssueRequest request) {
    if (request.date() != null
        || request.count() > ASYNC_COUNT_MAX
        || !(request.source() instanceof IssueRequest.Source.OfNamespace(NamespaceName name))) {
      return null;
    }
    NamespaceRecord namespace = rules.apply(new NamespaceKey(request.tenant(), name));
    SequenceRule rule = namespace == null ? null : namespace.rule().sequence();
    PeriodCalendar calendar = rule == null ? null : PeriodCalendar.of(rule).orElse(null);
    if (namespace == null || rule == null || calendar == null || isSlowlyPrinted(rule)) {
      return null;
    }
    PeriodSpan span = calendar.at(context.periodClock().replicatedMillis());
    Command command = command(request, namespace, rule, span);
    if (!hasRoom(command, request.tenant())) {
      return null;
    }
    return context
        .proposer()
        .proposeAsync(command, request.context())
        .thenApply(
            proposal ->
                switch (proposal) {
                  case Proposal.Decided(_, IdempotentOutcome outcome, _)
                      when isPrintable(outcome, namespace) ->
                      Result.of(idsOf(outcome, namespace, rule));
                  case Proposal.Decided(_, Outcome.Rejected rejected, _)
                      when rejected.reason() == RejectionReason.KEY_REUSED
                          || isFull(command, rejected) ->
                      Result.failure(refusal(command, rejected));
                  default -> null;
                });
  }

  private @Nullable Result<IdempotentIds> ofGenerated(
      IssueRequest request,
      @Nullable NamespaceRecord namespace,
      Attempt attempt,
      Supplier<Result<List<String>>> usual) {
    if (request.count() > IdempotentCommand.KeepIds.IDS_MAX) {
      return Result.failure(
          Problem.refused(
              Problem.Code.NOT_REPEATABLE,
              "with an Idempotency-Key, up to %d IDs of this kind can be requested at once; sequences have no such limit"
                  .formatted(IdempotentCommand.KeepIds.IDS_MAX)));
    }
    return switch (usual.get()) {
      case Result.Failure<List<String>>(Problem problem) -> Result.failure(problem);
      case Result.Success<List<String>>(List<String> ids) -> {
        Command keeping =
            new IdempotentCommand.KeepIds(
                namespace == null ? null : namespace.name(),
                namespace == null ? 0 : namespace.generation(),
                ids);
        yield switch (decide(once(request, keeping), request, PeriodSpan.ENDLESS, attempt)) {
          case null -> null;
          case Result.Failure<IdempotentOutcome>(Problem problem) -> Result.failure(problem);
          case Result.Success<IdempotentOutcome>(
                  IdempotentOutcome.Executed(IdempotencyRecord answer, boolean isReplay, long kept))
              when answer.outcome() instanceof IdempotentOutcome.IdsKept(List<String> first) ->
              Result.of(new IdempotentIds(first, isReplay, until(kept)));
          case Result.Success<IdempotentOutcome>(IdempotentOutcome outcome) ->
              throw new IllegalStateException("IDs were kept as " + outcome);
        };
      }
    };
  }

  private Command once(IssueRequest request, Command command) {
    if (!(request.idempotency() instanceof Idempotency.ByKey(String key))) {
      throw new IllegalStateException("the request has no key");
    }
    return new IdempotentCommand.Execute(
        Fingerprints.ofKey(request.context().principal(), key),
        fingerprints.ofParameters(request),
        command);
  }

  /**
   * Proposes the command until it has an outcome. Returns null if this node must catch up first, as
   * in {@link #issue}.
   *
   * @param span the period of the numbers
   */
  private @Nullable Result<IdempotentOutcome> decide(
      Command command, IssueRequest request, PeriodSpan span, Attempt attempt) {
    boolean unknown = attempt.proposed();
    if (!unknown && !hasRoom(command, request.tenant())) {
      return attempt.caughtUp() ? Result.failure(noRoom(request.tenant())) : null;
    }
    while (true) {
      Proposal proposal = context.proposer().propose(command, request.context()).join();
      if (request.date() == null
          && ReservationResult.isUntimely(proposal, context.periodClock())
          && !attempt.caughtUp()) {
        return null; // The entry itself showed that the period has ended; try the next one.
      }
      if (proposal instanceof Proposal.Decided(_, Outcome outcome, _)) {
        return switch (outcome) {
          case IdempotentOutcome once -> Result.of(once);
          case Outcome.Rejected rejected ->
              rejected.reason() == RejectionReason.STALE_GENERATION
                      || rejected.reason() == RejectionReason.NAMESPACE_NOT_FOUND
                  ? null
                  : Result.failure(
                      request.date() == null || isFull(command, rejected)
                          ? refusal(command, rejected)
                          : DatedNumbers.refusal(proposal, span));
          default ->
              throw new IllegalStateException(
                  "%s had the unexpected outcome %s".formatted(command, outcome));
        };
      }
      unknown |= proposal instanceof Proposal.Unknown;
      if (context.sight().isLost() || context.sight().millisUntil(attempt.deadlineNanos()) <= 0) {
        String detail =
            switch (proposal) {
              case Proposal.Refused(String why) -> why;
              case Proposal.Unknown(String why) -> why;
              case Proposal.Decided decided -> throw new IllegalStateException(decided.toString());
            };
        return Result.failure(
            unknown
                ? Problem.unknown(Problem.Code.NO_QUORUM, detail, true)
                : Problem.unavailable(Problem.Code.NO_QUORUM, detail));
      }
      // The command is idempotent, so it is safe to retry.
      LockSupport.parkNanos(RETRY_NANOS);
    }
  }

  /** Returns whether the rejection is due to the limit on idempotency records, which expire. */
  private static boolean isFull(Command command, Outcome.Rejected rejected) {
    return command instanceof IdempotentCommand.Execute
        && rejected.reason() == RejectionReason.LIMIT_REACHED;
  }

  private static Problem refusal(Command command, Outcome.Rejected rejected) {
    return isFull(command, rejected)
        ? Problem.limited(rejected.detail(), RETRY_AFTER_SECONDS)
        : Problem.of(rejected);
  }

  private boolean hasRoom(Command command, TenantId tenant) {
    if (!(command
        instanceof IdempotentCommand.BindRef(String ref, LineCommand.ReserveRange reservation))) {
      return true;
    }
    NamespaceRecord namespace = rules.apply(new NamespaceKey(tenant, reservation.namespace()));
    return namespace == null
        || context.shares().hasRoom(TenantShares.REFS, RefKey.of(namespace, ref));
  }

  /** Returns whether IDs are encrypted, which is too slow for the threads that deliver results. */
  private static boolean isSlowlyPrinted(SequenceRule rule) {
    Template template = rule.compiled();
    return template != null && template.isOpaque();
  }

  private static Problem noRoom(TenantId tenant) {
    return Problem.refused(
        Problem.Code.LIMIT_REACHED,
        "tenant %s has used up its share of the cluster's capacity for document refs; use an Idempotency-Key"
            .formatted(tenant));
  }

  private IdempotentIds idsOf(
      IdempotentOutcome outcome, NamespaceRecord namespace, SequenceRule rule) {
    return switch (outcome) {
      case IdempotentOutcome.Executed(IdempotencyRecord answer, boolean isReplay, long kept)
          when answer.outcome() instanceof LineOutcome.RangeReserved reserved ->
          new IdempotentIds(
              printed(namespace, rule, reserved.label(), reserved.range(), answer.epoch()),
              isReplay,
              until(kept));
      // Issued by a tenant's implicit default, which this sequence has replaced since.
      case IdempotentOutcome.Executed(IdempotencyRecord answer, boolean isReplay, long kept)
          when answer.outcome() instanceof IdempotentOutcome.IdsKept(List<String> ids) ->
          new IdempotentIds(ids, isReplay, until(kept));
      case IdempotentOutcome.RefBound(long number, RefRecord ref, boolean isReplay) ->
          new IdempotentIds(
              ofRef(context.printing(), namespace, rule, ref), isReplay, Optional.empty());
      default -> throw new IllegalStateException("unexpected outcome for a sequence: " + outcome);
    };
  }

  /** Returns a document's ID as a singleton list. */
  public static List<String> ofRef(
      SequencePrinting printing, NamespaceRecord namespace, SequenceRule rule, RefRecord ref) {
    return printing.ids(
        namespace,
        rule,
        ref.label(),
        new IdRange(ref.value(), ref.value() + rule.step(), rule.step()),
        ref.epoch());
  }

  private Optional<Instant> until(long keptMillis) {
    return Optional.of(context.wall().instant().plusMillis(keptMillis));
  }

  private List<String> printed(
      NamespaceRecord namespace, SequenceRule rule, PeriodLabel label, IdRange range, long epoch) {
    context.metrics().issued(Kind.SEQUENCE, (int) range.count());
    return context.printing().ids(namespace, rule, label, range, epoch);
  }
}
