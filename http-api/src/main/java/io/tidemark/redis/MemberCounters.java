package io.tidemark.redis;

import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Precondition;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.api.namespace.CounterStatus;
import io.tidemark.node.NodeServices;
import io.tidemark.node.namespace.NamespaceService.Consistency;
import io.tidemark.node.service.request.Result;
import io.tidemark.redis.Counters.Client;

/** The counters of a member, which has the replicated state. */
record MemberCounters(NodeServices node) implements Counters {

  @Override
  public Result<CounterStatus> get(Client client, NamespaceName name, Consistency consistency) {
    return Result.attempt(
        () ->
            CounterStatus.of(node.serving().namespaces().get(client.context(), name, consistency)));
  }

  @Override
  public Result<Boolean> create(Client client, NamespaceName name, long start) {
    NamespaceRule rule = PlainRule.startingAt(start);
    return Result.attempt(
        () ->
            node.serving()
                .namespaces()
                .put(client.context(), name, rule, new Precondition.Absent(), false)
                .namespace()
                .isFrozen());
  }
}
