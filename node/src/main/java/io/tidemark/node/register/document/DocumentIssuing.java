package io.tidemark.node.register.document;

import io.tidemark.core.document.IdempotencyRules;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.register.Register;
import io.tidemark.core.state.View;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.issue.Fingerprints;
import io.tidemark.node.issue.StoredNamespaces;
import io.tidemark.node.issue.period.MistypedDates;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.Result;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Adds the checks of ID requests that need the register: it looks up the corrected document, names
 * one that blocks a date, and warns about a mistyped series, date or ref. All other requests pass
 * through. Thread-safe.
 */
public record DocumentIssuing(IdIssuing issuing, ClusterState state, SequencePrinting printing)
    implements IdIssuing {

  private static final long ADVICE_MILLIS_MAX = 2_000;

  @Override
  public @Nullable Result<IdText> tryIssue(IssueRequest request, IdText text) {
    return issuing.tryIssue(request, text);
  }

  @Override
  public CompletableFuture<Result<IssuedIds>> issue(IssueRequest request, BlockingRunner blocking) {
    if (!(request.source() instanceof IssueRequest.Source.OfNamespace(NamespaceName name))) {
      return issuing
          .issue(request, blocking)
          .thenApply(result ->
              result instanceof Result.Success<IssuedIds>(IssuedIds ids)
                  ? Result.of(withRefWarning(request, ids))
                  : result);
    }
    DocumentId corrects = request.corrects();
    CompletableFuture<Result<IssuedIds>> issued =
        corrects == null
            ? issuing.issue(request, blocking)
            : blocking.run(() -> issueCorrection(request, corrects));
    return issued.thenCompose(result -> {
      if (result instanceof Result.Failure<IssuedIds>(Problem problem)
          && problem.code() == Problem.Code.DATE_OUT_OF_ORDER) {
        return withAdvice(result, () -> withBlockingDocument(request, name, problem));
      }
      if (!(result instanceof Result.Success<IssuedIds>(IssuedIds plain))) {
        return issued;
      }
      IssuedIds ids = withRefWarning(request, withDateWarning(request, name, plain));
      return beginsSeries(request, name, ids)
          ? withAdvice(Result.of(ids), () -> withSeriesWarning(request, name, ids))
          : CompletableFuture.completedFuture(Result.of(ids));
    });
  }

  private static IssuedIds withRefWarning(IssueRequest request, IssuedIds ids) {
    if (ids.replayed()) {
      return ids;
    }
    Optional<String> warning =
        switch (request.idempotency()) {
          case null -> Optional.empty();
          case Idempotency.ByRef(String ref) -> MistakenRefs.warning("ref", ref);
          case Idempotency.ByKey(String key) -> MistakenRefs.warning("idempotency key", key);
        };
    return warning.map(ids::withWarning).orElse(ids);
  }

  /** Reads only the rule, so it doesn't block. */
  private IssuedIds withDateWarning(IssueRequest request, NamespaceName name, IssuedIds ids) {
    DocumentDate date = request.date();
    if (date == null || ids.replayed()) {
      return ids;
    }
    return state
        .ungated()
        .findLocal(NamespaceRecord.TABLE, new NamespaceKey(request.tenant(), name))
        .flatMap(namespace -> MistypedDates.warning(namespace, date, state.replicatedMillis()))
        .map(ids::withWarning)
        .orElse(ids);
  }

  /**
   * Advice needs the history, which the threads that deliver the log's results must not wait for.
   * If the disk hangs, the result goes out without it.
   */
  private static CompletableFuture<Result<IssuedIds>> withAdvice(
      Result<IssuedIds> plain, Supplier<Result<IssuedIds>> advised) {
    return CompletableFuture.supplyAsync(advised, Thread::startVirtualThread)
        .completeOnTimeout(plain, ADVICE_MILLIS_MAX, TimeUnit.MILLISECONDS);
  }

  private Result<IssuedIds> withBlockingDocument(
      IssueRequest request, NamespaceName name, Problem problem) {
    return Result.failure(
        new BlockingDocuments(state, printing)
            .named(problem, request.context().caller(), name, request.date(), request.series())
            .orElse(problem));
  }

  private Result<IssuedIds> issueCorrection(IssueRequest request, DocumentId typed) {
    try {
      CorrectsCheck check = new CorrectsCheck(state, printing);
      Predicate<View> isRetry = view -> isRetry(view, request);
      DocumentId target = check.resolve(request.tenant(), typed, isRetry);
      Result<IssuedIds> result =
          issuing.issue(request.correcting(target), BlockingRunner.CALLING_THREAD).join();
      if (result instanceof Result.Failure<IssuedIds>(Problem problem)
          && problem.effect() == Problem.Effect.REFUSED
          && state
              .ungated()
              .readLocal(view ->
                  StoredNamespaces.find(view, request.tenant(), typed.namespace()) == null)) {
        // Issuing has caught up with the deletion, but would blame the request's own namespace.
        var _ = check.resolveCurrent(request.tenant(), typed, isRetry);
      }
      return result;
    } catch (ProblemException e) {
      return Result.failure(e.problem());
    }
  }

  /** Returns whether the cluster has a result for the request's ref or idempotency key. Blocks. */
  public boolean isRetry(IssueRequest request) {
    ClusterState ungated = state.ungated();
    return ungated.readLocal(view -> isRetry(view, request))
        || ungated.read(view -> isRetry(view, request));
  }

  private static boolean isRetry(View view, IssueRequest request) {
    return switch (request.idempotency()) {
      case null -> false;
      case Idempotency.ByRef(String ref) -> {
        NamespaceRecord namespace =
            request.source() instanceof IssueRequest.Source.OfNamespace(NamespaceName name)
                ? StoredNamespaces.find(view, request.tenant(), name)
                : null;
        yield namespace != null && Register.byRef(view, namespace, ref) != null;
      }
      case Idempotency.ByKey(String key) ->
          IdempotencyRules.isKnown(
              view, request.tenant(), Fingerprints.ofKey(request.context().principal(), key));
    };
  }

  /** Reads only the rule, so it doesn't block. */
  private boolean beginsSeries(IssueRequest request, NamespaceName name, IssuedIds ids) {
    return !request.series().isEmpty()
        && state
            .ungated()
            .readLocal(view -> {
              NamespaceRecord namespace = StoredNamespaces.find(view, request.tenant(), name);
              return namespace != null
                  && TwinSeries.arePossible(namespace)
                  && beginsLine(namespace, ids);
            });
  }

  private Result<IssuedIds> withSeriesWarning(
      IssueRequest request, NamespaceName name, IssuedIds ids) {
    Optional<String> warning =
        state
            .ungated()
            .readLocal(view ->
                Optional.ofNullable(StoredNamespaces.find(view, request.tenant(), name))
                    .flatMap(namespace -> TwinSeries.warning(view, namespace, request.series())));
    return Result.of(warning.map(ids::withWarning).orElse(ids));
  }

  /** Judges by the number, so that a retry gets the same warning. */
  private boolean beginsLine(NamespaceRecord namespace, IssuedIds ids) {
    long start = namespace.sequenceAt(namespace.templateVersion()).start();
    return new SequenceIds(namespace, printing)
        .exact(ids.ids().getFirst())
        .filter(match -> match.value() == start)
        .isPresent();
  }
}
