package io.tidemark.redis;

import io.tidemark.core.namespace.Precondition;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.api.namespace.CounterStatus;
import io.tidemark.node.service.Namespaces;
import io.tidemark.node.service.Namespaces.Consistency;
import io.tidemark.node.service.NodeServices;
import io.tidemark.node.service.ServingNode;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import io.tidemark.redis.Counters.Client;
import java.util.function.Function;

/** The counters of a member, which has the replicated state. */
record MemberCounters(NodeServices node) implements Counters {

  @Override
  public Result<CounterStatus> get(Client client, NamespaceName name, Consistency consistency) {
    return call(
        namespaces -> namespaces.get(client.context(), name, consistency), CounterStatus::of);
  }

  @Override
  public Result<Boolean> create(Client client, NamespaceName name, long start) {
    return call(
        namespaces ->
            namespaces.put(
                client.context(), name, PlainRule.startingAt(start), new Precondition.Absent()),
        change -> change.namespace().isFrozen());
  }

  private <T, R> Result<R> call(Function<Namespaces, Result<T>> action, Function<T, R> convert) {
    return switch (node.serving()) {
      case Result.Failure<ServingNode>(Problem problem) -> Result.failure(problem);
      case Result.Success<ServingNode>(ServingNode serving) ->
          switch (action.apply(serving.namespaces())) {
            case Result.Failure<T>(Problem problem) -> Result.failure(problem);
            case Result.Success<T>(T value) -> Result.of(convert.apply(value));
          };
    };
  }
}
