package io.tidemark.redis;

import io.tidemark.access.Permission;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Precondition;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.api.cluster.Health;
import io.tidemark.http.edge.FakeAdmission;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.ClusterObservation.Overview;
import io.tidemark.node.service.IdIssuing.BlockingRunner;
import io.tidemark.node.service.IdRun;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssueRequest.Source;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.Namespaces;
import io.tidemark.node.service.Namespaces.Change;
import io.tidemark.node.service.Namespaces.Consistency;
import io.tidemark.node.service.Namespaces.Listed;
import io.tidemark.node.service.NodeServices;
import io.tidemark.node.service.ServingNode;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A fake node with namespaces and counters. Only sequences in mode {@code range} are issued from
 * memory.
 */
final class FakeSequences implements NodeServices, Namespaces {

  final FakeAdmission admission = new FakeAdmission();

  /** The gaps in the next requests' numbers, one per request, as if other clients took them. */
  final List<Integer> gaps = new ArrayList<>();

  /** If set, every request fails with this problem. */
  volatile @Nullable Problem closed;

  /** How many numbers other clients take from a namespace as soon as it is created. */
  int takenOnCreation;

  /** How often IDs were issued. */
  int requests;

  private final Map<NamespaceName, NamespaceRecord> rules = new ConcurrentHashMap<>();
  private final Map<NamespaceName, Long> marks = new ConcurrentHashMap<>();

  private final ServingNode serving =
      (ServingNode)
          Proxy.newProxyInstance(
              ServingNode.class.getClassLoader(),
              new Class<?>[] {ServingNode.class},
              (self, method, arguments) -> {
                if (method.getName().equals("namespaces")) {
                  return this;
                }
                throw new UnsupportedOperationException(method.getName());
              });

  void put(String name, NamespaceRule rule) {
    put(RequestContext.ofNode(), new NamespaceName(name), rule, new Precondition.Absent(), false);
  }

  NamespaceRule rule(String name) {
    return rules.get(new NamespaceName(name)).rule();
  }

  void delete(String name) {
    rules.remove(new NamespaceName(name));
  }

  @Override
  public Admission admission() {
    return admission;
  }

  @Override
  public NodeName self() {
    return new NodeName("n1");
  }

  @Override
  public Result<ServingNode> serving() {
    Problem why = closed;
    return why == null ? Result.of(serving) : Result.failure(why);
  }

  @Override
  public @Nullable Result<IdText> tryIssue(IssueRequest request, IdText text) {
    NamespaceRecord stored = rules.get(name(request));
    SequenceRule rule = stored == null ? null : stored.rule().sequence();
    if (closed == null && (rule == null || rule.mode() != SequenceMode.RANGE)) {
      return null;
    }
    return switch (take(request)) {
      case Result.Failure<List<String>>(Problem problem) -> Result.failure(problem);
      case Result.Success<List<String>>(List<String> ids) -> {
        text.addAll(ids);
        yield text.success();
      }
    };
  }

  private synchronized Result<List<String>> take(IssueRequest request) {
    Problem why = closed;
    NamespaceName name = name(request);
    Problem refusal =
        why == null ? admission.refusal(request.context().caller(), Permission.ISSUE, name) : why;
    NamespaceRecord stored = rules.get(name);
    SequenceRule rule = stored == null ? null : stored.rule().sequence();
    if (refusal != null || rule == null) {
      return Result.failure(refusal != null ? refusal : missing(name));
    }
    requests++;
    long first = marks.getOrDefault(name, rule.start());
    int before = gaps.isEmpty() ? 0 : gaps.removeFirst();
    if (first + before + request.count() - 1 > rule.max()) {
      return Result.failure(Problem.refused(Problem.Code.SEQUENCE_EXHAUSTED, "no more"));
    }
    List<String> ids = new ArrayList<>();
    for (int i = 0; i < request.count(); i++) {
      // The gap follows the first number.
      ids.add(Long.toString(first + i + (i > 0 ? before : 0)));
    }
    marks.put(name, first + before + request.count());
    rules.put(name, record(stored.tenant(), name, stored.rule()));
    return Result.of(before == 0 ? new IdRun(ids) : ids);
  }

  @Override
  public CompletableFuture<Result<IssuedIds>> issue(IssueRequest request, BlockingRunner blocking) {
    return blocking.run(() -> IssuedIds.from(take(request)));
  }

  private static NamespaceName name(IssueRequest request) {
    return ((Source.OfNamespace) request.source()).name();
  }

  private NamespaceRecord record(TenantId tenant, NamespaceName name, NamespaceRule rule) {
    boolean reserved = marks.containsKey(name);
    return new NamespaceRecord(
        tenant, name, 7, 1, rule, reserved, false, 0, IncarnationNumber.NONE, 0);
  }

  private static Problem missing(NamespaceName name) {
    return Problem.refused(Problem.Code.NAMESPACE_NOT_FOUND, name + " does not exist");
  }

  @Override
  public synchronized Result<Change> put(
      RequestContext context,
      NamespaceName name,
      NamespaceRule rule,
      Precondition precondition,
      boolean neverIssued) {
    if (rules.containsKey(name)) {
      return Result.failure(Problem.refused(Problem.Code.PRECONDITION_FAILED, "exists"));
    }
    NamespaceRecord created = record(context.tenant(), name, rule);
    rules.put(name, created);
    if (takenOnCreation > 0) {
      var _ = take(new IssueRequest(context, new Source.OfNamespace(name), takenOnCreation));
    }
    return Result.of(new Change(created, true, List.of(self()), List.of(), 0));
  }

  @Override
  public Result<Listed> get(RequestContext context, NamespaceName name, Consistency consistency) {
    NamespaceRecord stored = rules.get(name);
    if (stored == null) {
      return Result.failure(missing(name));
    }
    SequenceRule rule = stored.rule().sequence();
    return Result.of(
        new Listed(
            stored,
            rule == null
                ? OptionalLong.empty()
                : OptionalLong.of(marks.getOrDefault(name, rule.start()))));
  }

  @Override
  public Result<Change> delete(
      RequestContext context, NamespaceName name, Precondition precondition) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Result<Preview> preview(
      RequestContext context,
      NamespaceName name,
      Optional<NamespaceRule> rule,
      boolean neverIssued) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Result<Page> list(
      RequestContext context,
      int limit,
      Optional<String> pageToken,
      Consistency consistency,
      String search) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Overview overview(RequestContext context) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Health health() {
    throw new UnsupportedOperationException();
  }
}
