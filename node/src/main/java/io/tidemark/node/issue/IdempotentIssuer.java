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
import io.tidemark.core.state.IdempotencyRecordKey;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.issue.period.Placement;
import io.tidemark.node.issue.support.IssuingContext;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.TenantShares;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import io.tidemark.template.Template;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds the commands of idempotent requests, and turns their outcomes into IDs.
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

  /** Formatting more IDs takes too long for the threads that deliver the log's results. */
  private static final int ASYNC_COUNT_MAX = 10;

  /** The suggested wait at the record limit, after which some records have probably expired. */
  private static final int RETRY_AFTER_SECONDS = 3_600;

  /** The result when a request has its number, but this node must catch up to format it. */
  static final Result<IssuedIds> UNPRINTABLE =
      Result.failure(
          Problem.unknown(
              Problem.Code.NO_QUORUM,
              "the number was issued under a rule that this node does not know yet; retry the"
                  + " request",
              true));

  private final Fingerprints fingerprints = new Fingerprints();
  private final IssuingContext context;

  /** Caches that the cluster has reached feature level 6, which it never leaves. */
  private volatile boolean registry;

  private final Function<NamespaceKey, @Nullable NamespaceRecord> rules;

  IdempotentIssuer(
      IssuingContext context, Function<NamespaceKey, @Nullable NamespaceRecord> rules) {
    this.context = context;
    this.rules = rules;
  }

  IssuingContext context() {
    return context;
  }

  /**
   * A request's command, ready to be proposed.
   *
   * @param span the period of the numbers
   * @param format returns the IDs of an outcome, or {@link #UNPRINTABLE}
   */
  record Submission(
      IssueRequest request,
      Command command,
      PeriodSpan span,
      Function<IdempotentOutcome, Result<IssuedIds>> format) {

    /** Returns whether neither a newer rule nor a later period could change the outcome. */
    boolean isSettledBy(Proposal.Decided decided) {
      return !(decided.outcome() instanceof Outcome.Rejected rejected)
          || rejected.reason() == RejectionReason.KEY_REUSED
          || isFull(rejected);
    }

    /** Returns the request's result, or null if this node's rule is stale. */
    @Nullable Result<IssuedIds> resultOf(Proposal.Decided decided) {
      return switch (decided.outcome()) {
        case IdempotentOutcome outcome -> format.apply(outcome);
        case Outcome.Rejected rejected
            when rejected.reason() == RejectionReason.STALE_GENERATION
                || rejected.reason() == RejectionReason.NAMESPACE_NOT_FOUND ->
            null;
        case Outcome.Rejected rejected when isFull(rejected) ->
            Result.failure(Problem.limited(rejected.detail(), RETRY_AFTER_SECONDS));
        case Outcome.Rejected rejected ->
            Result.failure(
                request.date() == null
                    ? Problem.of(rejected)
                    : DatedNumbers.refusal(decided, span));
        default ->
            throw new IllegalStateException(
                "%s had the unexpected outcome %s".formatted(command, decided.outcome()));
      };
    }

    /** Returns whether the rejection is due to the limit on idempotency records, which expire. */
    private boolean isFull(Outcome.Rejected rejected) {
      return command instanceof IdempotentCommand.Execute
          && rejected.reason() == RejectionReason.LIMIT_REACHED;
    }
  }

  /**
   * Prepares a request that needs no thread of its own: an ID from memory for a ref, or a few
   * numbers of the current period, which the threads that deliver the log's results can format.
   * Returns null for any other request.
   */
  @Nullable Submission prepareWithoutBlocking(
      IssueRequest request, Supplier<@Nullable List<String>> fromMemory) {
    NamespaceRecord namespace =
        request.date() == null && request.count() <= ASYNC_COUNT_MAX ? namespaceOf(request) : null;
    if (namespace == null) {
      return null;
    }
    SequenceRule rule = namespace.rule().sequence();
    Result<Submission> prepared = null;
    if (rule != null && !isSlowlyPrinted(rule)) {
      prepared = ofSequence(request, namespace);
    } else if (rule == null
        && request.idempotency() instanceof Idempotency.ByRef(String ref)
        && request.series().isEmpty()) {
      List<String> ids = fromMemory.get();
      prepared = ids == null ? null : ofGeneratedRef(request, namespace, ref, () -> Result.of(ids));
    }
    return prepared instanceof Result.Success<Submission>(Submission submission)
            && lackOfRoom(submission) == null
        ? submission
        : null;
  }

  /**
   * Prepares any request. May block.
   *
   * @param plain issues as if the request were not idempotent
   * @return null if this node lacks the namespace
   */
  @Nullable Result<Submission> prepare(IssueRequest request, Supplier<Result<List<String>>> plain) {
    NamespaceRecord namespace = namespaceOf(request);
    if (namespace == null && request.source() instanceof IssueRequest.Source.OfNamespace) {
      return null;
    }
    SequenceRule rule = namespace == null ? null : namespace.rule().sequence();
    if (namespace != null && rule != null) {
      return ofSequence(request, namespace);
    }
    if (request.date() != null || !request.series().isEmpty()) {
      return Result.failure(
          namespace == null
              ? needsNamespace("a date or a series")
              : DatedNumbers.notASequence(namespace, request.series()));
    }
    if (request.idempotency() instanceof Idempotency.ByRef(String ref)) {
      return namespace == null
          ? Result.failure(needsNamespace("a ref"))
          : ofGeneratedRef(request, namespace, ref, plain);
    }
    boolean stored = namespace != null && !IssuingRules.isImplicit(namespace);
    return ofGenerated(request, stored ? namespace : null, plain);
  }

  private @Nullable NamespaceRecord namespaceOf(IssueRequest request) {
    return request.source() instanceof IssueRequest.Source.OfNamespace(NamespaceName name)
        ? rules.apply(new NamespaceKey(request.tenant(), name))
        : null;
  }

  /**
   * Returns the problem for a request by format that has something which only a namespace can keep.
   */
  static Problem needsNamespace(String what) {
    return Problem.refused(
        Problem.Code.WRONG_KIND,
        "%s needs a namespace instead of a format; create one with PUT /v1/namespaces/{name}"
            .formatted(what));
  }

  private Result<Submission> ofSequence(IssueRequest request, NamespaceRecord namespace) {
    boolean isDocument =
        request.idempotency() instanceof Idempotency.ByRef || namespace.isGapless();
    boolean storesDate = request.date() != null && isDocument && hasRegistry();
    return switch (Placement.of(
        namespace,
        request.date(),
        request.series(),
        context.periodClock().replicatedMillis(),
        storesDate)) {
      case Result.Failure<Placement>(Problem problem) -> Result.failure(problem);
      case Result.Success<Placement>(Placement placement) -> {
        LineCommand.ReserveRange reservation = placement.reservation(namespace, request.count());
        Command command =
            request.idempotency() instanceof Idempotency.ByRef(String ref)
                ? new IdempotentCommand.BindRef(ref, reservation)
                : keyed(request, reservation);
        yield Result.of(
            new Submission(
                request,
                command,
                placement.span(),
                outcome ->
                    isPrintable(outcome, namespace)
                        ? Result.of(idsOf(outcome, namespace))
                        : UNPRINTABLE));
      }
    };
  }

  private Result<Submission> ofGeneratedRef(
      IssueRequest request,
      NamespaceRecord namespace,
      String ref,
      Supplier<Result<List<String>>> plain) {
    if (!hasRegistry()) {
      return Result.failure(
          Problem.refused(
              Problem.Code.UNKNOWN_FEATURE,
              "below feature level 6 only sequences have refs; use an Idempotency-Key, or upgrade"
                  + " every member and finish the upgrade first"));
    }
    if (IssuingRules.isImplicit(namespace)) {
      return Result.failure(
          Problem.refused(
              Problem.Code.NAMESPACE_NOT_FOUND,
              "a ref needs a stored namespace; create this one with PUT /v1/namespaces/default and"
                  + " {\"kind\":\"uuid7\"}"));
    }
    return switch (plain.get()) {
      case Result.Failure<List<String>>(Problem problem) -> Result.failure(problem);
      case Result.Success<List<String>>(List<String> ids) ->
          Result.of(
              new Submission(
                  request,
                  new IdempotentCommand.BindId(ref, namespace.name(), ids.getFirst()),
                  PeriodSpan.ENDLESS,
                  outcome -> Result.of(idsOf(outcome, namespace))));
    };
  }

  private boolean hasRegistry() {
    if (!registry) {
      registry = context.applied().featureLevel() >= FeatureLevel.REGISTRY;
    }
    return registry;
  }

  /**
   * Returns whether this node has the rule that the numbers were issued under. A replay succeeds
   * regardless of the rule, but a namespace that has issued numbers keeps all its templates.
   */
  private static boolean isPrintable(IdempotentOutcome outcome, NamespaceRecord namespace) {
    DocumentDetails replayed =
        switch (outcome) {
          case IdempotentOutcome.Executed o
              when o.replayed()
                  && o.stored().outcome() instanceof LineOutcome.RangeReserved reserved ->
              reserved.details();
          case IdempotentOutcome.RefBound o when o.replayed() -> o.ref().details();
          default -> null;
        };
    return replayed == null
        || (namespace.isFrozen() && replayed.templateVersion() <= namespace.templateVersion());
  }

  private Result<Submission> ofGenerated(
      IssueRequest request,
      @Nullable NamespaceRecord namespace,
      Supplier<Result<List<String>>> plain) {
    if (request.count() > IdempotentCommand.KeepIds.IDS_MAX) {
      return Result.failure(
          Problem.refused(
              Problem.Code.NOT_REPEATABLE,
              "with an Idempotency-Key, up to %d IDs of this kind can be requested at once; sequences have no such limit"
                  .formatted(IdempotentCommand.KeepIds.IDS_MAX)));
    }
    return switch (plain.get()) {
      case Result.Failure<List<String>>(Problem problem) -> Result.failure(problem);
      case Result.Success<List<String>>(List<String> ids) -> {
        Command keeping =
            new IdempotentCommand.KeepIds(
                namespace == null ? null : namespace.name(),
                namespace == null ? 0 : namespace.generation(),
                ids);
        yield Result.of(
            new Submission(request, keyed(request, keeping), PeriodSpan.ENDLESS, this::keptIds));
      }
    };
  }

  private Result<IssuedIds> keptIds(IdempotentOutcome outcome) {
    if (outcome
            instanceof
            IdempotentOutcome.Executed(IdempotencyRecord stored, boolean replayed, long kept)
        && stored.outcome() instanceof IdempotentOutcome.IdsKept(List<String> ids)) {
      return Result.of(IssuedIds.of(ids, replayed, until(kept)));
    }
    throw new IllegalStateException("IDs were kept as " + outcome);
  }

  private Command keyed(IssueRequest request, Command command) {
    if (!(request.idempotency() instanceof Idempotency.ByKey(String key))) {
      throw new IllegalStateException("the request has no key");
    }
    return new IdempotentCommand.Execute(
        Fingerprints.ofKey(request.context().principal(), key),
        fingerprints.ofParameters(request),
        command);
  }

  /**
   * Returns why there is no room for the request's record, or null if there is or this node already
   * has the record.
   */
  @Nullable Problem lackOfRoom(Submission submission) {
    TenantId tenant = submission.request().tenant();
    Problem diskFull = context.disk().refusal();
    if (submission.command() instanceof IdempotentCommand.Execute execute) {
      return diskFull == null
              || context.shares().exists(new IdempotencyRecordKey(tenant, execute.request()))
          ? null
          : diskFull;
    }
    NamespaceRecord namespace = namespaceOf(submission.request());
    if (namespace == null
        || !(submission.request().idempotency() instanceof Idempotency.ByRef(String ref))) {
      return null;
    }
    RefKey key = RefKey.of(namespace, ref);
    if (diskFull != null) {
      return context.shares().exists(TenantShares.REFS, key) ? null : diskFull;
    }
    return context.shares().hasRoom(TenantShares.REFS, key) ? null : shareUsedUp(tenant);
  }

  /** Returns whether IDs are encrypted, which is too slow for the threads that deliver results. */
  private static boolean isSlowlyPrinted(SequenceRule rule) {
    Template template = rule.compiled();
    return template != null && template.isOpaque();
  }

  private Problem shareUsedUp(TenantId tenant) {
    return Problem.refused(
        Problem.Code.LIMIT_REACHED,
        "tenant %s has used up its share of the cluster's capacity for document refs; use an Idempotency-Key, or else %s"
            .formatted(tenant, context.shares().advice()));
  }

  private IssuedIds idsOf(IdempotentOutcome outcome, NamespaceRecord namespace) {
    return switch (outcome) {
      case IdempotentOutcome.Executed(IdempotencyRecord stored, boolean isReplay, long kept)
          when stored.outcome() instanceof LineOutcome.RangeReserved reserved -> {
        context.metrics().issued(Kind.SEQUENCE, (int) reserved.range().count());
        yield IssuedIds.of(
            context
                .printing()
                .ids(
                    namespace,
                    reserved.label(),
                    reserved.range(),
                    stored.epoch(),
                    reserved.details()),
            isReplay,
            until(kept));
      }
      // Issued by a tenant's implicit default, which this sequence has replaced since.
      case IdempotentOutcome.Executed(IdempotencyRecord stored, boolean isReplay, long kept)
          when stored.outcome() instanceof IdempotentOutcome.IdsKept(List<String> ids) ->
          IssuedIds.of(ids, isReplay, until(kept));
      case IdempotentOutcome.RefBound(_, RefRecord ref, boolean isReplay) -> {
        SequenceRule rule = namespace.rule().sequence();
        if (rule != null && !isReplay) {
          context.metrics().issued(Kind.SEQUENCE, 1); // Other kinds are counted when generated.
        }
        List<String> ids =
            rule == null
                ? List.of(ref.entry().id())
                : context
                    .printing()
                    .ids(namespace, ref.label(), ref.range(rule), ref.epoch(), ref.details());
        yield new IssuedIds(
            text -> text.addAll(ids), isReplay, Optional.empty(), ref.isCancelled());
      }
      default -> throw new IllegalStateException("unexpected outcome: " + outcome);
    };
  }

  private Optional<Instant> until(long keptMillis) {
    return Optional.of(context.wall().instant().plusMillis(keptMillis));
  }
}
