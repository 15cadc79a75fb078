package io.tidemark.redis.keyspace;

import io.tidemark.core.line.GapRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.api.namespace.CounterHome;
import io.tidemark.http.api.namespace.CounterStatus;
import io.tidemark.http.api.namespace.DeletedCounter;
import io.tidemark.http.api.namespace.Namespace;
import io.tidemark.http.api.namespace.RaisedMark;
import io.tidemark.http.json.ApiNames;
import io.tidemark.node.namespace.Consistency;
import io.tidemark.node.namespace.RedisKeyService;
import io.tidemark.node.service.request.Result;
import io.tidemark.redis.keyspace.Keyspace.Client;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Gatherers;

/** The keyspace of an issuer, which it reaches through a voter's HTTP API. */
public record ForwardedKeyspace(VoterApi voter) implements Keyspace {

  /** Each needs a connection to a voter. */
  private static final int READS_AT_ONCE = 16;

  @Override
  public RedisKeyService.Known peek(TenantId tenant, RedisKey key) {
    return new RedisKeyService.Known.Other();
  }

  @Override
  public <T> List<T> readEach(
      Client client, List<RedisKey> keys, BiFunction<Client, RedisKey, T> read) {
    return keys.stream()
        .gather(Gatherers.mapConcurrent(READS_AT_ONCE, key -> read.apply(client, key)))
        .toList();
  }

  @Override
  public Result<CounterHome> home(Client client, RedisKey key, Consistency consistency) {
    if (key.spelling().isEmpty()) {
      return Result.of(new CounterHome(key.name().value(), false));
    }
    String uri =
        "/v1/namespaces/%s/counter/home?spelling=%s&consistency=%s"
            .formatted(key.name(), key.spelling(), ApiNames.of(consistency));
    return Result.attempt(() -> voter.get(client, uri, CounterHome.class));
  }

  @Override
  public Result<CounterStatus> createNew(Client client, RedisKey key, NamespaceRule rule) {
    String uri = "/v1/namespaces/%s?spelling=%s".formatted(key.name(), key.spelling());
    return Result.attempt(() -> {
      voter.putIfAbsent(client, uri, fieldsOf(rule), Namespace.class);
      return get(client, key.name(), Consistency.LINEARIZABLE).orThrow();
    });
  }

  @Override
  public Result<CounterStatus> get(Client client, NamespaceName name, Consistency consistency) {
    String uri =
        "/v1/namespaces/%s/counter?consistency=%s".formatted(name, ApiNames.of(consistency));
    return Result.attempt(() -> voter.get(client, uri, CounterStatus.class));
  }

  @Override
  public Result<DeletedCounter> getDeleted(Client client, NamespaceName name) {
    String uri = "/v1/namespaces/%s/counter/deleted".formatted(name);
    return Result.attempt(() -> voter.get(client, uri, DeletedCounter.class));
  }

  @Override
  public Result<Created> create(Client client, NamespaceName name, NamespaceRule rule) {
    String uri = "/v1/namespaces/" + name;
    return Result.attempt(() ->
        new Created(voter.putIfAbsent(client, uri, fieldsOf(rule), Namespace.class).frozen()));
  }

  private static Map<String, String> fieldsOf(NamespaceRule plain) {
    SequenceRule sequence = Objects.requireNonNull(plain.sequence());
    Map<String, String> fields =
        new HashMap<>(
            Map.of(
                "kind",
                ApiNames.of(plain.kind()),
                "mode",
                ApiNames.of(sequence.mode()),
                "description",
                plain.description(),
                "start",
                Long.toString(sequence.start())));
    if (sequence.hasUnprintedSeries()) {
      fields.put("series_counter", ApiNames.of(SeriesCounter.UNPRINTED));
    }
    return fields;
  }

  @Override
  public Result<List<String>> raise(Client client, NamespaceName name, long next, boolean dryRun) {
    String uri = "/v1/namespaces/%s/raise".formatted(name);
    Map<String, Object> body =
        Map.of("to", Long.toString(next), "reason", GapRecord.REDIS_SET_REASON, "dry_run", dryRun);
    return Result.attempt(() ->
        Objects.requireNonNullElse(
            voter.post(client, uri, body, RaisedMark.class).warnings(), List.of()));
  }

  @Override
  public Hashes hashes() {
    return new ForwardedHashes(voter);
  }
}
