package io.tidemark.http;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.restore.Restoration.NamespaceBounds;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.InMemoryMember;
import io.tidemark.node.InMemoryNode;
import io.tidemark.node.NodeServices;
import io.tidemark.node.ServiceSet;
import io.tidemark.node.cluster.peer.NodeTraffic;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.operate.ClusterObservation.Health;
import io.tidemark.node.operate.ClusterObservation.Overview;
import io.tidemark.node.operate.StateReport;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.IdIssuing.BlockingRunner;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Decorates an {@link InMemoryNode}, so that a test can record, delay or fail the calls to it. */
public final class ObservedNode implements NodeServices, AutoCloseable {

  public final NamedKeys keys = new NamedKeys(this::real);

  /** The requests for IDs that reached the node. */
  public final Queue<IssueRequest> issued = new ConcurrentLinkedQueue<>();

  final Queue<Thread> issuingThreads = new ConcurrentLinkedQueue<>();

  /** If set, every call fails with it. */
  public volatile @Nullable Problem problem;

  /** If set, every call throws it. */
  volatile @Nullable RuntimeException fault;

  /** If set, requests for IDs are not served from memory, and run this while they wait. */
  volatile @Nullable Runnable waiting;

  /** Selects the requests that {@link #waiting} applies to, by their count. */
  volatile IntPredicate waits = _ -> true;

  /** For each of the next requests, how many IDs another client takes after its first one. */
  public final Queue<Integer> gaps = new ConcurrentLinkedQueue<>();

  // If set, these replace the node's own reports.
  volatile @Nullable Health health;
  volatile @Nullable Health issuingHealth;
  volatile @Nullable Overview overview;
  volatile @Nullable StateReport stateReport;
  volatile List<NodeTraffic> traffic = List.of();

  private volatile InMemoryNode real = new InMemoryNode();

  /** Outlasts a reset, as the server does. */
  private final LoadControl load = new LoadControl(NodeLimits.DEFAULT, System::nanoTime);

  public InMemoryNode real() {
    return real;
  }

  public InMemoryMember member() {
    return real.member();
  }

  /** Continues with a new node of a new cluster. */
  void reset() {
    reset(new InMemoryNode());
  }

  /** Continues with the node of another cluster, and closes the current one. */
  public void reset(InMemoryNode next) {
    try (InMemoryNode _ = real) {
      real = next;
      keys.reset();
      issued.clear();
      issuingThreads.clear();
      gaps.clear();
      problem = null;
      fault = null;
      waiting = null;
      waits = _ -> true;
      health = null;
      issuingHealth = null;
      overview = null;
      stateReport = null;
      traffic = List.of();
    }
  }

  /** Restores as the command does by default, which holds every namespace. */
  void restoreWithHolds() {
    real = real.restore(1_000, new NamespaceBounds(List.of(), List.of(), List.of(), 0));
    keys.reset();
  }

  /** See {@link InMemoryNode#restore}. */
  void restore(long skippedValues) {
    real = real.restore(skippedValues);
    keys.reset();
  }

  /** Stores a rule, as another client would. */
  public void put(String name, NamespaceRule rule) {
    real.commit(
        RequestContext.ofNode(),
        new NamespaceCommand.PutNamespace(
            new NamespaceName(name), rule, Precondition.none(), false, false));
  }

  /** Deletes a namespace, as another client would. */
  public void delete(String name) {
    real.commit(
        RequestContext.ofNode(),
        new NamespaceCommand.DeleteNamespace(new NamespaceName(name), Precondition.none()));
  }

  public NamespaceRule rule(String name) {
    NamespaceKey key = new NamespaceKey(TenantId.DEFAULT, new NamespaceName(name));
    return member()
        .read(view -> Objects.requireNonNull(view.table(NamespaceRecord.TABLE).get(key)).rule());
  }

  /** Returns the commands that the node submitted on behalf of requests. */
  List<Envelope> changes() {
    return member().log.submitted().stream()
        .flatMap(entry -> entry.envelopes().stream())
        .filter(envelope -> !envelope.requestId().isEmpty())
        .toList();
  }

  @Override
  public NodeName self() {
    return real.self();
  }

  @Override
  public LoadControl load() {
    return load;
  }

  @Override
  public Admission admission() {
    return keys;
  }

  @Override
  public ServiceSet serving() {
    Problem failure = failure();
    if (failure != null) {
      throw new ProblemException(failure);
    }
    return real.serving();
  }

  @Override
  public @Nullable Result<IdText> tryIssue(IssueRequest request, IdText text) {
    Problem failure = failure();
    if (failure != null) {
      return Result.failure(failure);
    }
    if (!gaps.isEmpty() || (waiting != null && waits.test(request.count()))) {
      return null;
    }
    Result<IdText> result = real.tryIssue(request, text);
    if (result != null) {
      record(request);
    }
    return result;
  }

  @Override
  public CompletableFuture<Result<IssuedIds>> issue(IssueRequest request, BlockingRunner blocking) {
    Problem failure = failure();
    if (failure != null) {
      return CompletableFuture.completedFuture(Result.failure(failure));
    }
    Runnable wait = waiting;
    if (wait != null && waits.test(request.count())) {
      return blocking.run(() -> {
        wait.run();
        record(request);
        return real.issue(request, BlockingRunner.CALLING_THREAD).join();
      });
    }
    record(request);
    Integer gap = gaps.poll();
    return gap == null
        ? real.issue(request, blocking)
        : blocking.run(() -> issueWithGap(request, gap));
  }

  private Result<IssuedIds> issueWithGap(IssueRequest request, int gap) {
    IssueRequest larger =
        new IssueRequest(request.context(), request.source(), request.count() + gap);
    Result<IssuedIds> result = real.issue(larger, BlockingRunner.CALLING_THREAD).join();
    if (!(result instanceof Result.Success<IssuedIds>(IssuedIds all))) {
      return result;
    }
    List<String> ids = new ArrayList<>(all.ids());
    ids.subList(1, 1 + gap).clear();
    return Result.of(IssuedIds.of(ids, false, Optional.empty()));
  }

  private void record(IssueRequest request) {
    issued.add(request);
    issuingThreads.add(Thread.currentThread());
  }

  private @Nullable Problem failure() {
    RuntimeException thrown = fault;
    if (thrown != null) {
      throw thrown;
    }
    return problem;
  }

  @Override
  public Overview overview() {
    return Objects.requireNonNullElse(overview, real.overview());
  }

  @Override
  public Optional<StateReport> stateReport() {
    return Optional.ofNullable(stateReport);
  }

  @Override
  public List<NodeTraffic> traffic() {
    return traffic;
  }

  @Override
  public Health health() {
    return Objects.requireNonNullElse(health, real.health());
  }

  @Override
  public Health issuingHealth() {
    return Objects.requireNonNullElse(issuingHealth, real.issuingHealth());
  }

  @Override
  public void close() {
    real.close();
  }
}
