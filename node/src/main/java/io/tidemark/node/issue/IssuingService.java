package io.tidemark.node.issue;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.series.SeriesCounters;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.issue.support.IdGenerator;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.log.Undecided;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IdIssuing.BlockingRunner;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssueRequest.Source;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestProgress.Wait;
import io.tidemark.node.service.request.Result;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Accepts ID requests while the node is serving, limits how many of them wait, and chooses how each
 * one waits. Thread-safe.
 */
public final class IssuingService implements IdIssuing {

  private final LeaderTracker leaderTracker;
  private final QuorumRead quorumRead;
  private final LoadControl.Pool waiters;

  /** Ordered by deadline, because all requests have the same timeout. */
  private final ConcurrentLinkedQueue<Joined> joined = new ConcurrentLinkedQueue<>();

  private volatile State state =
      new Closed(Problem.unavailable(Problem.Code.NOT_READY, "the node is starting"));

  private sealed interface State {}

  private record Open(FreshIds freshIds) implements State {}

  private record Closed(Problem why) implements State {}

  /** An asynchronous request that waits for a reservation. */
  private record Joined(CompletableFuture<@Nullable Consumer<IdText>> ids, long deadlineNanos) {}

  /** Creates the service in the closed state, because the process is not registered yet. */
  public IssuingService(LoadControl load, LeaderTracker leaderTracker, ReplicatedLog log) {
    this.leaderTracker = leaderTracker;
    this.quorumRead = new QuorumRead(log, leaderTracker);
    this.waiters = load.ids();
  }

  /** Starts accepting requests, once the process is registered. */
  public void open(IdGenerators registered) {
    state = new Open(new FreshIds(registered, leaderTracker, quorumRead, this::refusal));
  }

  /** Rejects all further requests with the given problem. */
  public void close(Problem why) {
    state = new Closed(why);
  }

  /**
   * Waits until no request is waiting. While the service is closed, no new request starts to wait.
   *
   * @return false on timeout
   */
  public boolean awaitIdle(long millis) throws InterruptedException {
    return waiters.awaitEmpty(millis);
  }

  /** Returns how many requests are waiting. */
  int waiting() {
    return waiters.waiting();
  }

  @Override
  public @Nullable Result<IdText> tryIssue(IssueRequest request, IdText text) {
    return switch (state) {
      case Open(var freshIds) -> request.isPlain() ? freshIds.fromMemory(request, text) : null;
      case Closed(var why) -> Result.failure(why);
    };
  }

  @Override
  public CompletableFuture<Result<IssuedIds>> issue(IssueRequest request, BlockingRunner blocking) {
    return switch (state) {
      case Open(var freshIds) -> admit(freshIds, request, blocking);
      case Closed(var why) -> failed(why);
    };
  }

  private CompletableFuture<Result<IssuedIds>> admit(
      FreshIds freshIds, IssueRequest request, BlockingRunner blocking) {
    LoadControl.Place place = waiters.tryEnter(request.tenant());
    if (place == null) {
      return failed(waiters.refuse(request.context().caller(), waiters.full()));
    }
    CompletableFuture<Result<IssuedIds>> issued = null;
    try {
      issued = route(freshIds, request, blocking);
      return issued.whenComplete((result, _) -> {
        place.release();
        request.waitFor(Wait.QUEUE);
        if (result instanceof Result.Failure<IssuedIds>(Problem problem)
            && Undecided.isOverload(problem)) {
          waiters.refuse(request.context().caller(), problem);
        }
      });
    } finally {
      if (issued == null) {
        place.release();
      }
    }
  }

  private CompletableFuture<Result<IssuedIds>> route(
      FreshIds freshIds, IssueRequest request, BlockingRunner runner) {
    request.waitFor(Wait.QUEUE);
    boolean slow = freshIds.isSlow(request);
    // The turn comes first, so that the rule and the period are those of that moment.
    BlockingRunner blocking =
        slow
            ? task ->
                runner.run(() -> request.context().running().issueInTurn(request.tenant(), task))
            : runner;
    if (request.idempotency() != null || !request.seriesList().isEmpty()) {
      return new IdempotentRequest(request, freshIds).start(blocking);
    }
    if (!request.series().isEmpty() && request.source() instanceof Source.OfNamespace) {
      NamespaceRecord namespace = freshIds.namespaceOf(request);
      if (namespace == null) {
        return blocking.run(() -> routeAfterRead(freshIds, request));
      }
      if (SeriesCounters.areIn(namespace)) {
        return new IdempotentRequest(request, freshIds).start(blocking);
      }
    }
    if (request.corrects() != null) {
      return failed(IdempotentCommands.CORRECTS_WITHOUT_DOCUMENT);
    }
    if (!request.isPlain() && request.source() instanceof Source.OfNamespace(NamespaceName name)) {
      NamespaceKey key = new NamespaceKey(request.tenant(), name);
      return blocking.run(() -> IssuedIds.from(freshIds.generateDated(request, key)));
    }
    if (!request.series().isEmpty()) {
      return failed(IdempotentCommands.needsNamespace("a series"));
    }
    return slow
        ? blocking.run(() -> IssuedIds.from(freshIds.generate(request)))
        : afterReservation(freshIds, request, blocking);
  }

  /** Routes a request whose namespace may just have been created through another node. Blocks. */
  private Result<IssuedIds> routeAfterRead(FreshIds freshIds, IssueRequest request) {
    request.waitFor(Wait.LOOKUP);
    Problem unconfirmed = quorumRead.confirm(leaderTracker.deadlineNanos());
    if (unconfirmed != null) {
      return Result.failure(unconfirmed);
    }
    return freshIds.namespaceOf(request) == null
        ? Result.failure(freshIds.unresolved(request))
        : route(freshIds, request, BlockingRunner.CALLING_THREAD).join();
  }

  /** Waits for a reservation, without a thread if possible. */
  private CompletableFuture<Result<IssuedIds>> afterReservation(
      FreshIds freshIds, IssueRequest request, BlockingRunner blocking) {
    long deadline = leaderTracker.deadlineNanos();
    IdGenerator generator = freshIds.generatorOf(request);
    request.waitFor(generator == null ? Wait.QUEUE : generator.waitsFor());
    var ids = generator == null ? null : generator.join(request.count());
    if (ids == null) {
      request.waitFor(Wait.QUEUE);
      return blocking.run(() -> IssuedIds.from(freshIds.generate(request, deadline)));
    }
    // If the reservation fails, for example without a leader or after a rule change, the request
    // continues on a thread of its own.
    joined.add(new Joined(ids, deadline));
    return ids.thenCompose(writer ->
        writer != null
            ? CompletableFuture.completedFuture(Result.of(IssuedIds.of(writer)))
            : CompletableFuture.supplyAsync(
                () -> IssuedIds.from(freshIds.generate(request, generator, deadline)),
                Thread::startVirtualThread));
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

  /** Returns the problem for a namespace that does not exist. */
  public static Problem unknown(TenantId tenant, NamespaceName name) {
    return Problem.refused(
        Problem.Code.NAMESPACE_NOT_FOUND,
        "namespace %s does not exist in tenant %s; create it with PUT /v1/namespaces/%s"
            .formatted(name, tenant, name));
  }

  private @Nullable Problem refusal() {
    return state instanceof Closed(var why) ? why : null;
  }

  private static CompletableFuture<Result<IssuedIds>> failed(Problem problem) {
    return CompletableFuture.completedFuture(Result.failure(problem));
  }
}
