package io.tidemark.redis;

import io.tidemark.core.line.GapRecord;
import io.tidemark.core.namespace.KeySpelling;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Precondition;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.api.namespace.CounterHome;
import io.tidemark.http.api.namespace.CounterStatus;
import io.tidemark.http.api.namespace.DeletedCounter;
import io.tidemark.node.NodeServices;
import io.tidemark.node.namespace.Consistency;
import io.tidemark.node.namespace.NamespaceService.Options;
import io.tidemark.node.namespace.Safeguard;
import io.tidemark.node.namespace.mark.MarkService;
import io.tidemark.node.service.request.Result;
import io.tidemark.redis.Counters.Client;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;

/** The counters of a member, which has the replicated state. */
record MemberCounters(NodeServices node) implements Counters {

  @Override
  public Result<CounterHome> home(Client client, RedisKey key, Consistency consistency) {
    KeySpelling spelling = key.spelling().isEmpty() ? null : new KeySpelling(key.spelling());
    return Result.attempt(() ->
        CounterHome.read(node.serving(), client.context(), key.name(), spelling, consistency));
  }

  @Override
  public Result<CounterStatus> createNew(Client client, RedisKey key, long start) {
    NamespaceRule rule = PlainRule.startingAt(start, key.description());
    return Result.attempt(() -> {
      var created =
          node.serving().redisKeys().createKey(client.context(), key.name(), rule, key.spelling());
      return CounterStatus.of(node.serving(), created, Consistency.LOCAL);
    });
  }

  @Override
  public Result<CounterStatus> get(Client client, NamespaceName name, Consistency consistency) {
    return Result.attempt(
        () -> CounterStatus.read(node.serving(), client.context(), name, consistency));
  }

  @Override
  public Result<DeletedCounter> getDeleted(Client client, NamespaceName name) {
    return Result.attempt(() -> DeletedCounter.read(node.serving(), client.context(), name));
  }

  @Override
  public Result<Boolean> create(Client client, RedisKey key, long start) {
    NamespaceRule rule = PlainRule.startingAt(start, key.description());
    var options = new Options(false, false, EnumSet.complementOf(EnumSet.of(Safeguard.START)));
    return Result.attempt(() ->
        node.serving()
            .namespaces()
            .put(client.context(), key.name(), rule, new Precondition.Absent(), false, options)
            .namespace()
            .isFrozen());
  }

  @Override
  public Result<List<String>> raise(Client client, NamespaceName name, long next, boolean dryRun) {
    var raise = new MarkService.Raise(Optional.empty(), "", next, GapRecord.REDIS_SET_REASON);
    return Result.attempt(() -> {
      MarkService marks = node.serving().marks();
      return (dryRun
              ? marks.previewRaise(client.context(), name, raise)
              : marks.raise(client.context(), name, raise, null))
          .warnings();
    });
  }
}
