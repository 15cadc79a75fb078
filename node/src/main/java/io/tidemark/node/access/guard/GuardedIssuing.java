package io.tidemark.node.access.guard;

import io.tidemark.access.Permission;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.IdQuota;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestProgress.Wait;
import io.tidemark.node.service.request.Result;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Enforces permissions and quotas on ID requests, for every protocol. It checks the same request
 * object that is then executed.
 *
 * <p>A replay issues nothing. It counts only toward rate limits, and is served even if the daily
 * quota is used up or the tenant is suspended.
 */
public final class GuardedIssuing implements IdIssuing {

  private final IdIssuing issuing;
  private final Admission authorizer;
  private final Predicate<IssueRequest> isRetry;

  /**
   * Wraps a service that does not check permissions itself.
   *
   * @param isRetry whether the cluster has a result for an idempotent request; may block, and throw
   *     a {@link ProblemException}
   */
  public GuardedIssuing(IdIssuing issuing, Admission authorizer, Predicate<IssueRequest> isRetry) {
    this.isRetry = isRetry;
    this.issuing = issuing;
    this.authorizer = authorizer;
  }

  @Override
  public @Nullable Result<IdText> tryIssue(IssueRequest request, IdText text) {
    return switch (tryAdmit(request)) {
      case null -> null;
      case Result.Failure<Long>(Problem problem) -> Result.failure(problem);
      case Result.Success<Long>(Long day) -> {
        Result<IdText> result = issuing.tryIssue(request, text);
        refundUnlessIssued(request, day, result);
        yield result;
      }
    };
  }

  @Override
  public CompletableFuture<Result<IssuedIds>> issue(IssueRequest request, BlockingRunner blocking) {
    Result<Long> admission = tryAdmit(request);
    return admission == null
        ? blocking.run(() -> admitAndIssue(request))
        : issueIfAdmitted(request, admission, blocking);
  }

  /**
   * Checks the permission and charges the quota, without blocking.
   *
   * @return the day that was charged, or a failure; null if deciding would block, in which case
   *     nothing was charged
   */
  private @Nullable Result<Long> tryAdmit(IssueRequest request) {
    Caller caller = request.context().caller();
    if (caller.pending() != null || !authorizer.isInForce(Permission.ISSUE)) {
      return null;
    }
    Problem refusal = refusal(caller, request);
    if (refusal != null) {
      return Result.failure(refusal);
    }
    Result<Long> charged = caller.quota().tryTake(request.count());
    boolean mayBeReplay =
        charged instanceof Result.Failure<Long>
            && request.idempotency() != null
            && caller.quota().isWithinRate();
    return mayBeReplay ? null : charged;
  }

  /** Authenticates the caller if necessary, admits the request and waits for its result. Blocks. */
  private Result<IssuedIds> admitAndIssue(IssueRequest request) {
    request.waitFor(Wait.ACCESS);
    Caller caller = request.context().caller();
    Credential pending = caller.pending();
    if (pending != null) {
      return switch (authenticate(pending)) {
        case Result.Failure<Caller>(Problem problem) -> Result.failure(problem);
        case Result.Success<Caller>(Caller identified) -> admitAndIssue(request.by(identified));
      };
    }
    request.context().progress().identify(caller);
    Problem stale = confirmed();
    Problem refusal = stale == null ? refusal(caller, request) : stale;
    if (refusal != null) {
      return Result.failure(refusal);
    }
    try {
      // This comes first, because a share that was reserved for a replay would stay on this node.
      boolean replay = request.idempotency() != null && isRetry.test(request);
      IssueRequest admitted = replay ? request.by(caller.with(caller.quota().rate())) : request;
      Result<Long> admission = admitted.context().caller().quota().take(request.count());
      return issueIfAdmitted(admitted, admission, BlockingRunner.CALLING_THREAD).join();
    } catch (ProblemException e) {
      return Result.failure(e.problem());
    }
  }

  /** Returns the credential's caller, in the tenant that the request named, if any. */
  private Result<Caller> authenticate(Credential credential) {
    Result<Caller> result = authorizer.authenticate(credential);
    TenantId named = credential.tenant();
    return named != null && result instanceof Result.Success<Caller>(Caller caller)
        ? authorizer.switchTenant(caller, named)
        : result;
  }

  private CompletableFuture<Result<IssuedIds>> issueIfAdmitted(
      IssueRequest request, Result<Long> admission, BlockingRunner blocking) {
    return switch (admission) {
      case Result.Failure<Long>(Problem problem) ->
          CompletableFuture.completedFuture(Result.failure(problem));
      case Result.Success<Long>(Long day) ->
          issuing
              .issue(request, blocking)
              .whenComplete((result, _) -> refundUnlessIssued(request, day, result));
    };
  }

  private static void refundUnlessIssued(
      IssueRequest request, long day, @Nullable Result<?> result) {
    IdQuota quota = request.context().caller().quota();
    if (!(result instanceof Result.Success<?>(Object issued))) {
      quota.refund(request.count(), day);
    } else if (issued instanceof IssuedIds ids && ids.replayed()) {
      quota.refund(request.count(), day);
      var _ = quota.rate().tryTake(request.count());
    }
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

  private @Nullable Problem refusal(Caller caller, IssueRequest request) {
    NamespaceName namespace =
        request.source() instanceof IssueRequest.Source.OfNamespace(NamespaceName name)
            ? name
            : null;
    Problem refusal = authorizer.refusal(caller, Permission.ISSUE, namespace);
    if (refusal == null && request.creation() != null) {
      refusal = authorizer.refusal(caller, Permission.CREATE, namespace);
    }
    DocumentId corrects = request.corrects();
    return refusal != null || corrects == null
        ? refusal
        : authorizer.refusal(
            caller, NamespaceGuard.readOrIssue(caller, corrects.namespace()), corrects.namespace());
  }
}
