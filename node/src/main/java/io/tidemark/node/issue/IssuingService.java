package io.tidemark.node.issue;

import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.issue.support.Issuer;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IdIssuing.BlockingRunner;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssueRequest.Source;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Routes each request to its issuer. Before it reports an unknown namespace, it performs a
 * linearizable read, because the namespace may have just been created through another node.
 */
public final class IssuingService implements IdIssuing {

  private final NodeLimits limits;
  private final LeaderTracker leaderTracker;
  private final QuorumRead quorumRead;
  private final Semaphore waiters;

  /** Ordered by deadline, because all requests have the same timeout. */
  private final ConcurrentLinkedQueue<Joined> joined = new ConcurrentLinkedQueue<>();

  private volatile @Nullable Issuers issuers;
  private volatile @Nullable Problem closed =
      Problem.unavailable(Problem.Code.NOT_READY, "the node is starting");

  /** An asynchronous request that waits for a reservation. */
  private record Joined(CompletableFuture<@Nullable Consumer<IdText>> ids, long deadlineNanos) {}

  /** Creates the service in the closed state, because the process is not registered yet. */
  public IssuingService(NodeLimits limits, LeaderTracker leaderTracker, ReplicatedLog log) {
    this.limits = limits;
    this.leaderTracker = leaderTracker;
    this.quorumRead = new QuorumRead(log, leaderTracker);
    this.waiters = new Semaphore(limits.waitersMax());
  }

  /** Starts accepting requests, once the process is registered. */
  public void open(Issuers registered) {
    issuers = registered;
    closed = null;
  }

  /** Rejects all further requests with the given problem. */
  public void close(Problem why) {
    closed = why;
  }

  /**
   * Waits until no request is waiting. While the service is closed, no new request starts to wait.
   *
   * @return false on timeout
   */
  public boolean awaitIdle(long millis) throws InterruptedException {
    boolean idle = waiters.tryAcquire(limits.waitersMax(), millis, TimeUnit.MILLISECONDS);
    if (idle) {
      waiters.release(limits.waitersMax());
    }
    return idle;
  }

  /** Returns how many requests are waiting. */
  int waiting() {
    return limits.waitersMax() - waiters.availablePermits();
  }

  @Override
  public @Nullable Result<IdText> tryIssue(IssueRequest request, IdText text) {
    Problem why = closed;
    Issuers open = issuers;
    if (why != null || open == null) {
      return Result.failure(why != null ? why : notReady());
    }
    Issuer issuer = request.isPlain() ? issuerOf(open, request) : null;
    return issuer == null ? null : issuer.tryIssue(request.count(), text);
  }

  @Override
  public CompletableFuture<Result<IssuedIds>> issue(IssueRequest request, BlockingRunner blocking) {
    Issuers open = issuers;
    if (closed != null || open == null || !waiters.tryAcquire()) {
      Problem why = closed;
      return CompletableFuture.completedFuture(Result.failure(why != null ? why : overloaded()));
    }
    CompletableFuture<Result<IssuedIds>> issued = null;
    try {
      issued = start(open, request, blocking);
      return issued.whenComplete((_, _) -> waiters.release());
    } finally {
      if (issued == null) {
        waiters.release();
      }
    }
  }

  private CompletableFuture<Result<IssuedIds>> start(
      Issuers open, IssueRequest request, BlockingRunner blocking) {
    if (request.idempotency() != null) {
      return new IdempotentRequest(
              request,
              open.idempotent(),
              quorumRead,
              () ->
                  issueBlocking(open, request.withIdempotency(null), leaderTracker.deadlineNanos()),
              () -> fromMemory(open, request),
              () -> unresolved(open, request))
          .start(blocking);
    }
    if (!request.isPlain() && request.source() instanceof Source.OfNamespace(NamespaceName name)) {
      NamespaceKey key = new NamespaceKey(request.tenant(), name);
      return blocking.run(() -> IssuedIds.from(issueDated(open, request, key)));
    }
    if (!request.series().isEmpty()) {
      return CompletableFuture.completedFuture(
          Result.failure(IdempotentIssuer.needsNamespace("a series")));
    }
    long deadline = leaderTracker.deadlineNanos();
    Supplier<Result<IssuedIds>> onThread =
        () -> IssuedIds.from(issueBlocking(open, request, deadline));
    Issuer issuer = issuerOf(open, request);
    CompletableFuture<@Nullable Consumer<IdText>> ids =
        issuer == null ? null : issuer.join(request.count());
    if (ids == null) {
      return blocking.run(onThread);
    }
    // If the reservation fails, for example without a leader or after a rule change, the request
    // continues on a thread of its own.
    joined.add(new Joined(ids, deadline));
    return ids.thenCompose(
        writer ->
            writer != null
                ? CompletableFuture.completedFuture(Result.of(IssuedIds.of(writer)))
                : CompletableFuture.supplyAsync(onThread, Thread::startVirtualThread));
  }

  /**
   * Returns the request's IDs if they are in memory, as if it were not idempotent; or else null.
   */
  private static @Nullable List<String> fromMemory(Issuers open, IssueRequest request) {
    Issuer issuer = issuerOf(open, request);
    return issuer != null
            && issuer.tryIssue(request.count(), new IdText())
                instanceof Result.Success<IdText>(IdText text)
        ? text.ids()
        : null;
  }

  /**
   * Times out asynchronous requests. Call it at short intervals, from one thread at a time. A timer
   * per request would wake a thread for each.
   */
  public void expireWaits() {
    for (Joined first = joined.peek();
        first != null
            && (first.ids().isDone() || leaderTracker.millisUntil(first.deadlineNanos()) <= 0);
        first = joined.peek()) {
      first.ids().complete(null); // It falls back to the blocking path, which reports why.
      joined.remove();
    }
  }

  /**
   * Calls the issuer, and retries with its replacement as long as the issuer turns out to be
   * dropped or stale. Every iteration except the last has waited for a reservation or a read.
   */
  private Result<List<String>> issueBlocking(Issuers open, IssueRequest request, long deadline) {
    boolean confirmed = false;
    while (true) {
      Issuer issuer = issuerOf(open, request);
      Problem why = closed;
      if (why != null) {
        return Result.failure(why);
      }
      if (issuer == null && confirmed) {
        return Result.failure(notFound(request));
      }
      if (issuer != null) {
        Result<List<String>> result = issuer.issue(request.count(), deadline);
        boolean retry =
            result instanceof Result.Failure
                && (issuer.isStale() || issuer.isDropped())
                && leaderTracker.millisUntil(deadline) > 0;
        if (!retry) {
          return result;
        }
        if (issuer.isDropped()) {
          continue; // It has left the map, so the next issuer uses the currently applied rule.
        }
      }
      Problem unconfirmed = quorumRead.confirm(deadline);
      if (unconfirmed != null) {
        return Result.failure(unconfirmed);
      }
      confirmed = true;
      if (issuer != null && request.source() instanceof Source.OfNamespace(NamespaceName name)) {
        open.replaceStale(new NamespaceKey(request.tenant(), name), issuer);
      }
    }
  }

  /** Issues for a date or a series. A failure is retried once this node has the latest rule. */
  private Result<List<String>> issueDated(Issuers open, IssueRequest request, NamespaceKey key) {
    long deadline = leaderTracker.deadlineNanos();
    DatedNumbers dated = open.dated();
    Result<List<String>> result =
        dated.issue(
            key,
            request.date(),
            request.series(),
            request.count(),
            () -> issueBlocking(open, request, leaderTracker.deadlineNanos()));
    if (result instanceof Result.Success
        || (result != null && leaderTracker.millisUntil(deadline) <= 0)) {
      return result;
    }
    Problem unconfirmed = quorumRead.confirm(deadline);
    if (unconfirmed != null) {
      return Result.failure(unconfirmed);
    }
    result =
        dated.issue(
            key,
            request.date(),
            request.series(),
            request.count(),
            () -> issueBlocking(open, request, leaderTracker.deadlineNanos()));
    return result != null ? result : Result.failure(unresolved(open, request));
  }

  /** Returns the problem for a rule that is missing or stale even after a linearizable read. */
  private static Problem unresolved(Issuers open, IssueRequest request) {
    return issuerOf(open, request) == null
        ? notFound(request)
        : Problem.unavailable(
            Problem.Code.NO_QUORUM, "the namespace's rule was changed twice; retry the request");
  }

  private static @Nullable Issuer issuerOf(Issuers open, IssueRequest request) {
    return switch (request.source()) {
      case Source.OfKind(var kind) -> open.ofKind(kind);
      case Source.OfNamespace(NamespaceName name) ->
          open.ofNamespace(new NamespaceKey(request.tenant(), name));
    };
  }

  private static Problem notFound(IssueRequest request) {
    return switch (request.source()) {
      case Source.OfNamespace(NamespaceName name) -> unknown(request.tenant(), name);
      case Source.OfKind(var kind) ->
          throw new IllegalStateException("no issuer for the built-in kind " + kind);
    };
  }

  /** Returns the problem for a namespace that does not exist. */
  public static Problem unknown(TenantId tenant, NamespaceName name) {
    return Problem.refused(
        Problem.Code.NAMESPACE_NOT_FOUND,
        "namespace %s does not exist in tenant %s; create it with PUT /v1/namespaces/%s"
            .formatted(name, tenant, name));
  }

  private Problem overloaded() {
    return Problem.unavailable(
        Problem.Code.OVERLOADED,
        "%d requests are already waiting on this node".formatted(limits.waitersMax()));
  }

  private static Problem notReady() {
    return Problem.unavailable(Problem.Code.NOT_READY, "the node is starting");
  }
}
