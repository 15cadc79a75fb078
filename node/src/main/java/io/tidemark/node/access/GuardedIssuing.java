package io.tidemark.node.access;

import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IdempotentIds;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.IdQuota;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Enforces permissions and quotas on ID requests, for every protocol. It checks the same request
 * object that is then executed.
 */
public final class GuardedIssuing implements IdIssuing {

  private final IdIssuing issuing;
  private final Admission authorizer;

  /** Issues without blocking a thread; returns null if that is not possible. */
  @FunctionalInterface
  private interface Later<T> {

    @Nullable CompletableFuture<Result<T>> apply(IssueRequest request);
  }

  /** Wraps an issuer that does not check permissions itself. */
  public GuardedIssuing(IdIssuing issuing, Admission authorizer) {
    this.issuing = issuing;
    this.authorizer = authorizer;
  }

  @Override
  public @Nullable Result<IdText> tryIssue(IssueRequest request, IdText text) {
    Caller caller = request.context().caller();
    if (caller.pending() != null || !authorizer.isInForce(Permission.ISSUE)) {
      return null;
    }
    Problem refusal = refusal(caller, request);
    if (refusal != null) {
      return Result.failure(refusal);
    }
    IdQuota allowance = caller.quota();
    return switch (allowance.tryTake(request.count())) {
      case null -> null;
      case Result.Failure<Long>(Problem problem) -> Result.failure(problem);
      case Result.Success<Long>(Long day) -> {
        Result<IdText> result = issuing.tryIssue(request, text);
        if (!(result instanceof Result.Success<IdText>)) {
          allowance.refund(request.count(), day);
        }
        yield result;
      }
    };
  }

  @Override
  public Result<List<String>> issue(IssueRequest request) {
    return guarded(request, issuing::issue);
  }

  private <T> Result<T> guarded(IssueRequest request, Function<IssueRequest, Result<T>> issue) {
    Credential pending = request.context().caller().pending();
    if (pending != null) {
      return switch (authorizer.authenticate(pending)) {
        case Result.Failure<Caller>(Problem problem) -> Result.failure(problem);
        case Result.Success<Caller>(Caller caller) ->
            guardedFor(caller, pending.tenant(), request, issue);
      };
    }
    Problem stale = confirmed();
    Caller caller = request.context().caller();
    Problem refusal = stale == null ? refusal(caller, request) : stale;
    if (refusal != null) {
      return Result.failure(refusal);
    }
    return switch (caller.quota().take(request.count())) {
      case Result.Failure<Long>(Problem problem) -> Result.failure(problem);
      case Result.Success<Long>(Long day) -> {
        Result<T> result = issue.apply(request);
        if (!(result instanceof Result.Success<T>)) {
          caller.quota().refund(request.count(), day);
        }
        yield result;
      }
    };
  }

  /**
   * Continues with a freshly authenticated caller, in the tenant that the request named, if any.
   */
  private <T> Result<T> guardedFor(
      Caller identified,
      @Nullable TenantId named,
      IssueRequest request,
      Function<IssueRequest, Result<T>> issue) {
    Result<Caller> inTenant =
        named == null ? Result.of(identified) : authorizer.switchTenant(identified, named);
    return switch (inTenant) {
      case Result.Failure<Caller>(Problem problem) -> Result.failure(problem);
      case Result.Success<Caller>(Caller caller) -> guarded(request.by(caller), issue);
    };
  }

  /**
   * Returns null if the caller's authentication is still current, or else a retryable problem. The
   * first thing that a partitioned node learns may be that the key was revoked.
   */
  private @Nullable Problem confirmed() {
    if (authorizer.isInForce(Permission.ISSUE)) {
      return null;
    }
    long generationBefore = authorizer.generation();
    Problem stale = authorizer.confirm(Permission.ISSUE);
    return stale == null && authorizer.generation() != generationBefore
        ? Problem.unavailable(
            Problem.Code.NO_QUORUM,
            "access was changed while this node was cut off; retry the request")
        : stale;
  }

  @Override
  public Result<IdempotentIds> issueIdempotent(IssueRequest request) {
    return guarded(request, issuing::issueIdempotent);
  }

  @Override
  public @Nullable CompletableFuture<Result<Consumer<IdText>>> issueAsync(IssueRequest request) {
    return guardedLater(request, issuing::issueAsync);
  }

  @Override
  public @Nullable CompletableFuture<Result<IdempotentIds>> issueIdempotentAsync(
      IssueRequest request) {
    return guardedLater(request, issuing::issueIdempotentAsync);
  }

  private <T> @Nullable CompletableFuture<Result<T>> guardedLater(
      IssueRequest request, Later<T> issue) {
    Caller caller = request.context().caller();
    if (caller.pending() != null || !authorizer.isInForce(Permission.ISSUE)) {
      return null;
    }
    Problem refusal = refusal(caller, request);
    if (refusal != null) {
      return CompletableFuture.completedFuture(Result.failure(refusal));
    }
    return switch (caller.quota().tryTake(request.count())) {
      case null -> null;
      case Result.Failure<Long>(Problem problem) ->
          CompletableFuture.completedFuture(Result.failure(problem));
      case Result.Success<Long>(Long day) -> allowedLater(request, issue, caller.quota(), day);
    };
  }

  private static <T> @Nullable CompletableFuture<Result<T>> allowedLater(
      IssueRequest request, Later<T> issue, IdQuota allowance, long day) {
    CompletableFuture<Result<T>> later = issue.apply(request);
    if (later == null) {
      allowance.refund(request.count(), day);
      return null;
    }
    return allowance.equals(IdQuota.UNLIMITED)
        ? later
        : later.whenComplete(
            (result, _) -> {
              if (!(result instanceof Result.Success<T>)) {
                allowance.refund(request.count(), day);
              }
            });
  }

  private @Nullable Problem refusal(Caller caller, IssueRequest request) {
    NamespaceName namespace =
        request.source() instanceof IssueRequest.Source.OfNamespace(NamespaceName name)
            ? name
            : null;
    return authorizer.refusal(caller, Permission.ISSUE, namespace);
  }
}
