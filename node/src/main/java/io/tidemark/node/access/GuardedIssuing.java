package io.tidemark.node.access;

import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.Answer;
import io.tidemark.node.service.Caller;
import io.tidemark.node.service.Credential;
import io.tidemark.node.service.IdAllowance;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.OnceIds;
import io.tidemark.node.service.Problem;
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
  private final Admission gate;

  /** Issues without blocking a thread; returns null if that is not possible. */
  @FunctionalInterface
  private interface Later<T> {

    @Nullable CompletableFuture<Answer<T>> apply(IssueRequest request);
  }

  /** Wraps an issuer that does not check permissions itself. */
  public GuardedIssuing(IdIssuing issuing, Admission gate) {
    this.issuing = issuing;
    this.gate = gate;
  }

  @Override
  public @Nullable Answer<IdText> tryIssue(IssueRequest request, IdText text) {
    Caller caller = request.context().caller();
    if (caller.pending() != null || !gate.isInForce(Permission.ISSUE)) {
      return null;
    }
    Problem refusal = refusal(caller, request);
    if (refusal != null) {
      return Answer.denied(refusal);
    }
    IdAllowance allowance = caller.allowance();
    return switch (allowance.tryTake(request.count())) {
      case null -> null;
      case Answer.Denied<Long>(Problem problem) -> Answer.denied(problem);
      case Answer.Granted<Long>(Long day) -> {
        Answer<IdText> result = issuing.tryIssue(request, text);
        if (!(result instanceof Answer.Granted<IdText>)) {
          allowance.giveBack(request.count(), day);
        }
        yield result;
      }
    };
  }

  @Override
  public Answer<List<String>> issue(IssueRequest request) {
    return guarded(request, issuing::issue);
  }

  private <T> Answer<T> guarded(IssueRequest request, Function<IssueRequest, Answer<T>> issue) {
    Credential pending = request.context().caller().pending();
    if (pending != null) {
      return switch (gate.identify(pending)) {
        case Answer.Denied<Caller>(Problem problem) -> Answer.denied(problem);
        case Answer.Granted<Caller>(Caller caller) ->
            guardedFor(caller, pending.tenant(), request, issue);
      };
    }
    Problem stale = confirmed();
    Caller caller = request.context().caller();
    Problem refusal = stale == null ? refusal(caller, request) : stale;
    if (refusal != null) {
      return Answer.denied(refusal);
    }
    return switch (caller.allowance().take(request.count())) {
      case Answer.Denied<Long>(Problem problem) -> Answer.denied(problem);
      case Answer.Granted<Long>(Long day) -> {
        Answer<T> result = issue.apply(request);
        if (!(result instanceof Answer.Granted<T>)) {
          caller.allowance().giveBack(request.count(), day);
        }
        yield result;
      }
    };
  }

  /**
   * Continues with a freshly authenticated caller, in the tenant that the request named, if any.
   */
  private <T> Answer<T> guardedFor(
      Caller identified,
      @Nullable TenantId named,
      IssueRequest request,
      Function<IssueRequest, Answer<T>> issue) {
    Answer<Caller> inTenant = named == null ? Answer.of(identified) : gate.into(identified, named);
    return switch (inTenant) {
      case Answer.Denied<Caller>(Problem problem) -> Answer.denied(problem);
      case Answer.Granted<Caller>(Caller caller) -> guarded(request.by(caller), issue);
    };
  }

  /**
   * Returns null if the caller's authentication is still current, or else a retryable problem. The
   * first thing that a partitioned node learns may be that the key was revoked.
   */
  private @Nullable Problem confirmed() {
    if (gate.isInForce(Permission.ISSUE)) {
      return null;
    }
    long generationBefore = gate.generation();
    Problem stale = gate.confirm(Permission.ISSUE);
    return stale == null && gate.generation() != generationBefore
        ? Problem.unavailable(
            Problem.Code.NO_QUORUM,
            "access was changed while this node was cut off; retry the request")
        : stale;
  }

  @Override
  public Answer<OnceIds> issueOnce(IssueRequest request) {
    return guarded(request, issuing::issueOnce);
  }

  @Override
  public @Nullable CompletableFuture<Answer<Consumer<IdText>>> issueLater(IssueRequest request) {
    return guardedLater(request, issuing::issueLater);
  }

  @Override
  public @Nullable CompletableFuture<Answer<OnceIds>> issueOnceLater(IssueRequest request) {
    return guardedLater(request, issuing::issueOnceLater);
  }

  private <T> @Nullable CompletableFuture<Answer<T>> guardedLater(
      IssueRequest request, Later<T> issue) {
    Caller caller = request.context().caller();
    if (caller.pending() != null || !gate.isInForce(Permission.ISSUE)) {
      return null;
    }
    Problem refusal = refusal(caller, request);
    if (refusal != null) {
      return CompletableFuture.completedFuture(Answer.denied(refusal));
    }
    return switch (caller.allowance().tryTake(request.count())) {
      case null -> null;
      case Answer.Denied<Long>(Problem problem) ->
          CompletableFuture.completedFuture(Answer.denied(problem));
      case Answer.Granted<Long>(Long day) -> allowedLater(request, issue, caller.allowance(), day);
    };
  }

  private static <T> @Nullable CompletableFuture<Answer<T>> allowedLater(
      IssueRequest request, Later<T> issue, IdAllowance allowance, long day) {
    CompletableFuture<Answer<T>> later = issue.apply(request);
    if (later == null) {
      allowance.giveBack(request.count(), day);
      return null;
    }
    return allowance.equals(IdAllowance.UNLIMITED)
        ? later
        : later.whenComplete(
            (result, _) -> {
              if (!(result instanceof Answer.Granted<T>)) {
                allowance.giveBack(request.count(), day);
              }
            });
  }

  private @Nullable Problem refusal(Caller caller, IssueRequest request) {
    NamespaceName namespace =
        request.source() instanceof IssueRequest.Source.OfNamespace(NamespaceName name)
            ? name
            : null;
    return gate.refusal(caller, Permission.ISSUE, namespace);
  }
}
