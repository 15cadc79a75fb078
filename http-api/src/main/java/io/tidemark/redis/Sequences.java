package io.tidemark.redis;

import io.tidemark.access.Permission;
import io.tidemark.core.NamespaceKey;
import io.tidemark.core.NamespaceName;
import io.tidemark.core.Precondition;
import io.tidemark.core.SequenceRule;
import io.tidemark.http.edge.WaitingCalls;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.Answer;
import io.tidemark.node.service.Caller;
import io.tidemark.node.service.Credential;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.Namespaces.Change;
import io.tidemark.node.service.Namespaces.Consistency;
import io.tidemark.node.service.Namespaces.Listed;
import io.tidemark.node.service.NodeServices;
import io.tidemark.node.service.Problem;
import io.tidemark.node.service.RequestContext;
import io.tidemark.node.service.ServingNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What keys stand for: namespaces that count 1, 2, 3, ... Safe for use by many threads.
 *
 * <ol>
 *   <li>A namespace is issued from only once its rule was seen to be {@linkplain PlainRule such a
 *       one}. Once it has issued, that never changes, and is remembered.
 *   <li>What a caller may not do is refused as over HTTP, by the same {@link Admission}: numbers
 *       need {@link Permission#ISSUE}, a look at a key {@link Permission#READ}, and a key that does
 *       not exist yet {@link Permission#MANAGE}.
 * </ol>
 */
final class Sequences {

  /** How many are remembered; all are forgotten when there are more. */
  private static final int KNOWN_MAX = 100_000;

  private final NodeServices node;
  private final WaitingCalls waitingCalls;

  /** Those that are such, and whose rule is frozen. */
  private final Set<NamespaceKey> known = ConcurrentHashMap.newKeySet();

  Sequences(NodeServices node, WaitingCalls waitingCalls) {
    this.node = node;
    this.waitingCalls = waitingCalls;
  }

  /**
   * Issues from memory.
   *
   * @param text begun; where the numbers go
   * @return null if {@link #issue} must be asked
   */
  @Nullable Answer<IdText> tryIssue(
      RequestContext context, NamespaceName name, int count, IdText text) {
    if (!known.contains(new NamespaceKey(context.tenant(), name))) {
      return null;
    }
    Answer<IdText> answer = node.tryIssue(request(context, name, count), text);
    return answer != null && isMissing(answer) ? null : answer;
  }

  /**
   * Issues what has to be waited for, and makes the namespace if there is none.
   *
   * @param context of whoever shows the credential; names the request
   */
  CompletionStage<Answer<Consumer<IdText>>> issue(
      RequestContext context, Credential credential, NamespaceName name, int count) {
    if (known.contains(new NamespaceKey(context.tenant(), name))) {
      CompletableFuture<Answer<Consumer<IdText>>> later =
          node.issueLater(request(context, name, count));
      if (later != null) {
        return later.thenCompose(
            answer ->
                isMissing(answer)
                    ? issueOnThread(context, credential, name, count)
                    : CompletableFuture.completedStage(answer));
      }
    }
    return issueOnThread(context, credential, name, count);
  }

  private CompletionStage<Answer<Consumer<IdText>>> issueOnThread(
      RequestContext context, Credential credential, NamespaceName name, int count) {
    return waitingCalls.run(
        () ->
            IdIssuing.written(
                admitted(
                    credential,
                    context.requestId(),
                    Set.of(Permission.ISSUE),
                    name,
                    admitted -> issueWaited(admitted, name, count))),
        Answer::denied);
  }

  /** Whether the namespace was deleted after it was seen, so that the key is a new one. */
  private static boolean isMissing(Answer<?> answer) {
    return answer instanceof Answer.Denied<?>(Problem problem)
        && problem.code() == Problem.Code.NAMESPACE_NOT_FOUND;
  }

  /**
   * Reads a namespace of any kind; empty if there is none, which a majority has confirmed.
   *
   * @param permissions the caller needs all of them
   */
  CompletionStage<Answer<Optional<Listed>>> find(
      Credential credential,
      String requestId,
      Set<Permission> permissions,
      NamespaceName name,
      Consistency consistency) {
    return waitingCalls.run(
        () ->
            admitted(
                credential,
                requestId,
                permissions,
                name,
                context -> find(context, name, consistency)),
        Answer::denied);
  }

  private Answer<Optional<Listed>> find(
      RequestContext context, NamespaceName name, Consistency consistency) {
    return found(
        context,
        name,
        consistency,
        listed -> Answer.of(Optional.of(listed)),
        () ->
            consistency == Consistency.LINEARIZABLE
                ? Answer.of(Optional.empty())
                : find(context, name, Consistency.LINEARIZABLE));
  }

  /**
   * The outcome of {@code SET}.
   *
   * @param succeeded whether it created the key or, without {@code NX}, found it at that value
   */
  record SetResult(boolean succeeded, Listed stored) {}

  /** Creates a namespace whose first number follows the given one, unless it exists. */
  CompletionStage<Answer<SetResult>> begin(
      Credential credential, String requestId, NamespaceName name, KeyRequest.Create create) {
    return waitingCalls.run(
        () ->
            admitted(
                credential,
                requestId,
                Set.of(Permission.ISSUE),
                name,
                context -> begin(context, name, create)),
        Answer::denied);
  }

  private Answer<SetResult> begin(
      RequestContext context, NamespaceName name, KeyRequest.Create create) {
    Function<Listed, Answer<SetResult>> there =
        listed ->
            Answer.of(
                new SetResult(
                    !create.ifAbsent() && PlainRule.stoodAt(listed, create.last()), listed));
    Function<Function<Listed, Answer<SetResult>>, Answer<SetResult>> readBack =
        then -> found(context, name, Consistency.LINEARIZABLE, then, () -> deletedNow(name));
    return found(
        context,
        name,
        Consistency.LINEARIZABLE,
        there,
        () ->
            switch (make(context, name, create.last() + 1)) {
              case Answer.Granted<Change>(Change change) ->
                  readBack.apply(listed -> begun(change, listed, create));
              case Answer.Denied<Change>(Problem problem) ->
                  isOvertaken(problem) ? readBack.apply(there) : Answer.denied(problem);
            });
  }

  /**
   * A key that was deleted, or is in a restored cluster, may continue higher than requested. That
   * is an error, except for a dated key: in a restored cluster it would fail every day. A new key
   * that another client has already incremented is no error either.
   *
   * <p>A client may take the value of a successful {@code SET key 1} as its own number. So a dated
   * key that continues higher is reported as created only for the value 0.
   */
  private static Answer<SetResult> begun(Change change, Listed made, KeyRequest.Create create) {
    long mark = made.highWaterMark().orElse(0);
    boolean usedSince = !change.namespace().reserved() && made.namespace().reserved();
    boolean higher = mark > create.last();
    if (PlainRule.stoodAt(made, create.last())
        || (higher && (usedSince || (create.expiring() && create.last() == 0)))) {
      return Answer.of(new SetResult(true, made));
    }
    if (higher && create.expiring() && create.ifAbsent()) {
      return Answer.of(new SetResult(false, made));
    }
    return Answer.denied(
        Problem.refused(
            Problem.Code.PRECONDITION_FAILED,
            "namespace %s exists now, but goes on at %d: the numbers before may have been given away"
                .formatted(made.namespace().name(), mark)));
  }

  private Answer<List<String>> issueWaited(RequestContext context, NamespaceName name, int count) {
    Problem unfit = prepare(context, name);
    Answer<List<String>> answer =
        unfit == null ? node.issue(request(context, name, count)) : Answer.denied(unfit);
    if (unfit == null && isMissing(answer)) {
      known.remove(new NamespaceKey(context.tenant(), name));
      unfit = prepare(context, name);
      return unfit == null ? node.issue(request(context, name, count)) : Answer.denied(unfit);
    }
    return answer;
  }

  /** Makes sure that the namespace is there, and counts 1, 2, 3; returns why it does not. */
  private @Nullable Problem prepare(RequestContext context, NamespaceName name) {
    if (known.contains(new NamespaceKey(context.tenant(), name))) {
      return null;
    }
    Answer<Boolean> taken =
        found(
            context,
            name,
            Consistency.LOCAL,
            this::take,
            () -> {
              if (make(context, name, SequenceRule.DEFAULT.start())
                      instanceof Answer.Denied<Change>(Problem problem)
                  && !isOvertaken(problem)) {
                return Answer.denied(problem);
              }
              return found(
                  context, name, Consistency.LINEARIZABLE, this::take, () -> deletedNow(name));
            });
    return taken instanceof Answer.Denied<Boolean>(Problem problem) ? problem : null;
  }

  private static <T> Answer<T> deletedNow(NamespaceName name) {
    return Answer.denied(
        Problem.unavailable(
            Problem.Code.NO_QUORUM, "namespace %s was deleted at this moment".formatted(name)));
  }

  private Answer<Boolean> take(Listed listed) {
    Problem unfit = PlainRule.unfit(listed.namespace());
    if (unfit != null) {
      return Answer.denied(unfit);
    }
    if (listed.namespace().isFrozen()) {
      if (known.size() >= KNOWN_MAX) {
        known.clear();
      }
      known.add(listed.namespace().key());
    }
    return Answer.of(true);
  }

  private Answer<Change> make(RequestContext context, NamespaceName name, long start) {
    NamespaceKey key = new NamespaceKey(context.tenant(), name);
    Problem refusal = node.admission().refusal(context.caller(), Permission.MANAGE, name);
    if (refusal != null) {
      return Answer.denied(
          Problem.refused(
              refusal.code(),
              "namespace %s does not exist, and %s; an administrator can create it with: %s"
                  .formatted(name, refusal.detail(), SetAdvice.create(key, start))));
    }
    Answer<Change> made =
        served(
            serving ->
                serving
                    .namespaces()
                    .put(context, name, PlainRule.startingAt(start), new Precondition.Absent()));
    if (made instanceof Answer.Denied<Change>(Problem problem)
        && problem.code() == Problem.Code.RULE_FROZEN) {
      return Answer.denied(
          Problem.refused(
              problem.code(),
              "namespace %s was deleted, and comes back only by the rule that it had; %s"
                  .formatted(name, SetAdvice.recreate(key, start))));
    }
    return made;
  }

  /** Whether somebody else has just made it. */
  private static boolean isOvertaken(Problem problem) {
    return problem.code() == Problem.Code.PRECONDITION_FAILED;
  }

  /** Does something for a caller who may. Blocks. */
  private <T> Answer<T> admitted(
      Credential credential,
      String requestId,
      Set<Permission> permissions,
      NamespaceName name,
      Function<RequestContext, Answer<T>> call) {
    Admission admission = node.admission();
    for (Permission permission : permissions) {
      Problem stale = admission.confirm(permission);
      if (stale != null) {
        return Answer.denied(stale);
      }
    }
    return switch (admission.identify(credential)) {
      case Answer.Denied<Caller>(Problem problem) -> Answer.denied(problem);
      case Answer.Granted<Caller>(Caller caller) -> {
        for (Permission permission : permissions) {
          Problem refusal = admission.refusal(caller, permission, name);
          if (refusal != null) {
            yield Answer.denied(refusal);
          }
        }
        yield call.apply(new RequestContext(caller, requestId));
      }
    };
  }

  /** Goes by what is stored of a namespace. Blocks. */
  private <T> Answer<T> found(
      RequestContext context,
      NamespaceName name,
      Consistency consistency,
      Function<Listed, Answer<T>> there,
      Supplier<Answer<T>> missing) {
    return switch (served(serving -> serving.namespaces().get(context, name, consistency))) {
      case Answer.Granted<Listed>(Listed listed) -> there.apply(listed);
      case Answer.Denied<Listed>(Problem problem) ->
          problem.code() == Problem.Code.NAMESPACE_NOT_FOUND
              ? missing.get()
              : Answer.denied(problem);
    };
  }

  private <T> Answer<T> served(Function<ServingNode, Answer<T>> call) {
    return switch (node.serving()) {
      case Answer.Granted<ServingNode>(ServingNode serving) -> call.apply(serving);
      case Answer.Denied<ServingNode>(Problem problem) -> Answer.denied(problem);
    };
  }

  private static IssueRequest request(RequestContext context, NamespaceName name, int count) {
    return new IssueRequest(context, new IssueRequest.Source.OfNamespace(name), count);
  }
}
