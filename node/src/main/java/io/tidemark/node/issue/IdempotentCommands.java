package io.tidemark.node.issue;

import io.tidemark.core.command.Command;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.line.DetailRules;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.series.SeriesCommand;
import io.tidemark.core.series.SeriesCounters;
import io.tidemark.core.series.SeriesNames;
import io.tidemark.core.state.IdempotencyRecordKey;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.issue.IdempotentStep.CatchUp;
import io.tidemark.node.issue.IdempotentStep.Finish;
import io.tidemark.node.issue.IdempotentStep.Generate;
import io.tidemark.node.issue.IdempotentStep.Propose;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.issue.period.Placement;
import io.tidemark.node.issue.support.IssuingContext;
import io.tidemark.node.log.TenantShares;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Validates idempotent requests and builds their commands. Thread-safe; never blocks. */
final class IdempotentCommands {

  static final Problem CORRECTS_WITHOUT_DOCUMENT =
      Problem.refused(
          Problem.Code.REQUEST_INVALID,
          "corrects is recorded with a document, and this request creates none; send a ref, or use"
              + " a transaction",
          List.of(
              new FieldFault(
                  "corrects", "needs a ref, or an Idempotency-Key in a gapless sequence")));

  private final Fingerprints fingerprints = new Fingerprints();
  private final IssuingContext context;

  private final Function<NamespaceKey, @Nullable NamespaceRecord> rules;

  IdempotentCommands(
      IssuingContext context, Function<NamespaceKey, @Nullable NamespaceRecord> rules) {
    this.context = context;
    this.rules = rules;
  }

  /** Returns the request's namespace, or null if it names none that this node knows. */
  @Nullable NamespaceRecord namespaceOf(IssueRequest request) {
    return request.source() instanceof IssueRequest.Source.OfNamespace(NamespaceName name)
        ? rules.apply(new NamespaceKey(request.tenant(), name))
        : null;
  }

  /**
   * Returns the step that an attempt starts with.
   *
   * @param namespace from {@link #namespaceOf}
   */
  IdempotentStep firstStep(IssueRequest request, @Nullable NamespaceRecord namespace) {
    if (namespace == null && request.source() instanceof IssueRequest.Source.OfNamespace) {
      return CatchUp.TO_PROPOSE;
    }
    if (namespace != null && (!request.seriesList().isEmpty() || SeriesCounters.areIn(namespace))) {
      return ofUnprinted(request, namespace);
    }
    if (request.corrects() != null && (namespace == null || !isDocument(request, namespace))) {
      return Finish.with(CORRECTS_WITHOUT_DOCUMENT);
    }
    if (namespace != null && namespace.rule().sequence() != null) {
      return ofSequence(request, namespace);
    }
    if (request.date() != null || !request.series().isEmpty()) {
      return Finish.with(
          namespace == null
              ? needsNamespace("a date or a series")
              : DatedNumbers.notASequence(namespace, request.series()));
    }
    return request.idempotency() instanceof Idempotency.ByRef
        ? ofGeneratedByRef(namespace)
        : ofGeneratedByKey(request, namespace);
  }

  private IdempotentStep ofUnprinted(IssueRequest request, NamespaceRecord namespace) {
    if (request.idempotency() instanceof Idempotency.ByRef
        || request.date() != null
        || request.corrects() != null) {
      return Finish.with(
          Problem.of(
              SeriesCounters.areIn(namespace)
                  ? DetailRules.noDocuments(namespace)
                  : SeriesNames.notUnprinted(namespace)));
    }
    List<String> series =
        request.seriesList().isEmpty() ? List.of(request.series()) : request.seriesList();
    if (series.getFirst().isEmpty()) {
      return Finish.with(
          Problem.of(Objects.requireNonNull(DetailRules.seriesRefusal(namespace, ""))));
    }
    Command take =
        new SeriesCommand.Take(namespace.name(), series, request.count() / series.size());
    return new Propose(
        request.idempotency() == null ? take : keyed(request, take), namespace, PeriodSpan.ENDLESS);
  }

  private static boolean isDocument(IssueRequest request, NamespaceRecord namespace) {
    return request.idempotency() instanceof Idempotency.ByRef || namespace.isGapless();
  }

  private boolean isKnownKey(IssueRequest request) {
    return request.idempotency() instanceof Idempotency.ByKey(String key)
        && context
            .shares()
            .exists(
                new IdempotencyRecordKey(
                    request.tenant(), Fingerprints.ofKey(request.context().principal(), key)));
  }

  private boolean isKnownRef(IssueRequest request, NamespaceRecord namespace) {
    return request.idempotency() instanceof Idempotency.ByRef(String ref)
        && context.shares().exists(TenantShares.REFS, RefKey.of(namespace, ref));
  }

  private IdempotentStep ofSequence(IssueRequest request, NamespaceRecord namespace) {
    // A retry keeps its date, even if the template no longer prints one.
    boolean storesDate =
        request.date() != null && (isDocument(request, namespace) || isKnownKey(request));
    return switch (Placement.of(
        namespace,
        request.date(),
        request.series(),
        context.periodClock().replicatedMillis(),
        storesDate)) {
      case Result.Failure<Placement>(Problem problem) -> Finish.with(problem);
      case Result.Success<Placement>(Placement placement) -> {
        Problem mistyped =
            placement.tooFarAhead(namespace, context.periodClock().replicatedMillis());
        if (mistyped != null && !isKnownKey(request) && !isKnownRef(request, namespace)) {
          yield Finish.with(mistyped);
        }
        LineCommand.ReserveRange reservation =
            placement.correcting(request.corrects()).reservation(namespace, request.count());
        Command command =
            request.idempotency() instanceof Idempotency.ByRef(String ref)
                ? new IdempotentCommand.BindRef(ref, reservation)
                : keyed(request, reservation);
        yield new Propose(command, namespace, placement.span());
      }
    };
  }

  private IdempotentStep ofGeneratedByRef(@Nullable NamespaceRecord namespace) {
    if (namespace == null) {
      return Finish.with(needsNamespace("a ref"));
    }
    if (IssuingRules.isImplicit(namespace)) {
      return Finish.with(
          Problem.refused(
              Problem.Code.NAMESPACE_NOT_FOUND,
              "a ref needs a stored namespace; create this one with PUT /v1/namespaces/default and"
                  + " {\"kind\":\"uuid7\"}"));
    }
    return new Generate(namespace);
  }

  private static IdempotentStep ofGeneratedByKey(
      IssueRequest request, @Nullable NamespaceRecord namespace) {
    if (request.count() > IdempotentCommand.KeepIds.IDS_MAX) {
      return Finish.with(
          Problem.refused(
              Problem.Code.NOT_REPEATABLE,
              "with an Idempotency-Key, up to %d IDs of this kind can be requested at once; sequences have no such limit"
                  .formatted(IdempotentCommand.KeepIds.IDS_MAX)));
    }
    boolean stored = namespace != null && !IssuingRules.isImplicit(namespace);
    return new Generate(stored ? namespace : null);
  }

  /** Returns the step that records the IDs which this node has generated. */
  Propose carrying(IssueRequest request, Generate step, List<String> ids) {
    NamespaceRecord namespace = step.namespace();
    Command command;
    if (namespace == null) {
      command = keyed(request, new IdempotentCommand.KeepIds(null, 0, ids));
    } else if (request.idempotency() instanceof Idempotency.ByRef(String ref)) {
      command =
          new IdempotentCommand.BindId(ref, namespace.name(), ids.getFirst(), request.corrects());
    } else {
      command =
          keyed(
              request,
              new IdempotentCommand.KeepIds(namespace.name(), namespace.generation(), ids));
    }
    return new Propose(command, namespace, PeriodSpan.ENDLESS);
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
  @Nullable Problem lackOfRoom(IssueRequest request, Propose step) {
    TenantId tenant = request.tenant();
    Problem diskFull = context.disk().refusal();
    if (step.command() instanceof IdempotentCommand.Execute execute) {
      Problem refusal = diskFull != null ? diskFull : lackOfSeriesRoom(step, execute.command());
      return refusal == null
              || context.shares().exists(new IdempotencyRecordKey(tenant, execute.request()))
          ? null
          : refusal;
    }
    if (step.command() instanceof SeriesCommand) {
      return lackOfSeriesRoom(step, step.command());
    }
    if (diskFull == null && !context.shares().isUsedUp(TenantShares.REFS, tenant)) {
      return null;
    }
    NamespaceRecord namespace = namespaceOf(request);
    if (namespace == null || !(request.idempotency() instanceof Idempotency.ByRef(String ref))) {
      return null;
    }
    if (context.shares().exists(TenantShares.REFS, RefKey.of(namespace, ref))) {
      return null;
    }
    return diskFull != null ? diskFull : shareUsedUp(tenant);
  }

  private @Nullable Problem lackOfSeriesRoom(Propose step, Command command) {
    return command instanceof SeriesCommand.Take take
        ? new SeriesRoom(context.disk(), context.shares())
            .refusal(Objects.requireNonNull(step.namespace()), take.series())
        : null;
  }

  private Problem shareUsedUp(TenantId tenant) {
    return Problem.refused(
        Problem.Code.LIMIT_REACHED,
        "tenant %s has used up its share of the cluster's capacity for document refs; use an Idempotency-Key, or else %s"
            .formatted(tenant, context.shares().advice()));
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
}
