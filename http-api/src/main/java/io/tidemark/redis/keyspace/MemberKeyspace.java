package io.tidemark.redis.keyspace;

import io.tidemark.core.line.GapRecord;
import io.tidemark.core.namespace.KeySpelling;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.api.namespace.CounterHome;
import io.tidemark.http.api.namespace.CounterStatus;
import io.tidemark.http.api.namespace.DeletedCounter;
import io.tidemark.node.NodeServices;
import io.tidemark.node.namespace.Consistency;
import io.tidemark.node.namespace.NamespaceService.Options;
import io.tidemark.node.namespace.RedisKeyService;
import io.tidemark.node.namespace.Safeguard;
import io.tidemark.node.namespace.mark.MarkService;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.Result;
import io.tidemark.redis.keyspace.Keyspace.Client;
import io.tidemark.redis.keyspace.Keyspace.Login;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The keyspace of a member, which has the replicated state.
 *
 * @param current whether that state has been confirmed since the command began
 */
public record MemberKeyspace(NodeServices node, boolean current) implements Keyspace {

  public MemberKeyspace(NodeServices node) {
    this(node, false);
  }

  @Override
  public RedisKeyService.Known peek(TenantId tenant, RedisKey key) {
    try {
      return node.serving().redisKeys().peek(tenant, key.name(), spellingOf(key));
    } catch (ProblemException _) {
      return new RedisKeyService.Known.Other(); // The node isn't serving, as the next step reports.
    }
  }

  @Override
  public <T> List<T> readEach(
      Client client, List<RedisKey> keys, BiFunction<Client, RedisKey, T> read) {
    node.serving().redisKeys().catchUp(client.context());
    Login login =
        new Login(
            client.login().credential(),
            new MemberKeyspace(node, true),
            client.login().requester());
    Client reader = new Client(client.context(), login);
    return keys.stream().map(key -> read.apply(reader, key)).toList();
  }

  @Override
  public Result<CounterHome> home(Client client, RedisKey key, Consistency consistency) {
    return Result.attempt(() ->
        CounterHome.read(
            node.serving(), client.context(), key.name(), spellingOf(key), needed(consistency)));
  }

  @Override
  public Hashes hashes() {
    return new MemberHashes(node);
  }

  private static @Nullable KeySpelling spellingOf(RedisKey key) {
    return key.spelling().isEmpty() ? null : new KeySpelling(key.spelling());
  }

  private Consistency needed(Consistency wanted) {
    return current ? Consistency.LOCAL : wanted;
  }

  @Override
  public Result<CounterStatus> createNew(Client client, RedisKey key, NamespaceRule rule) {
    return Result.attempt(() -> {
      var created =
          node.serving().redisKeys().createKey(client.context(), key.name(), rule, key.spelling());
      return CounterStatus.of(node.serving(), created, Consistency.LOCAL);
    });
  }

  @Override
  public Result<CounterStatus> get(Client client, NamespaceName name, Consistency consistency) {
    return Result.attempt(() ->
        CounterStatus.of(
            node.serving(),
            node.serving().namespaceReads().get(client.context(), name, needed(consistency)),
            consistency));
  }

  @Override
  public Result<DeletedCounter> getDeleted(Client client, NamespaceName name) {
    return Result.attempt(() -> DeletedCounter.read(node.serving(), client.context(), name));
  }

  @Override
  public Result<Created> create(Client client, NamespaceName name, NamespaceRule rule) {
    var options = new Options(false, false, EnumSet.complementOf(EnumSet.of(Safeguard.START)));
    return Result.attempt(() -> {
      var put =
          node.serving()
              .namespaces()
              .put(client.context(), name, rule, new Precondition.Absent(), false, options);
      return new Created(put.namespace().isFrozen());
    });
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
