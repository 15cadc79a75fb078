package io.tidemark.redis;

import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.api.register.SeriesPage;
import io.tidemark.http.api.register.SeriesValues;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import io.tidemark.redis.keyspace.HashAccess;
import io.tidemark.redis.keyspace.Hashes;
import io.tidemark.redis.keyspace.KeyAccess;
import io.tidemark.redis.keyspace.Keyspace.Client;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs the commands about hashes. Shared by all connections. The results of its stages must run on
 * the connection's event loop.
 */
final class HashCommands {

  private final HashAccess access;
  private final CommandLog commandLog;
  private final ScanCursors cursors = new ScanCursors();

  HashCommands(KeyAccess access, CommandLog commandLog) {
    this.access = new HashAccess(access);
    this.commandLog = commandLog;
  }

  /** Runs the commands of a {@link HashGroup}. */
  CompletionStage<Consumer<RespWriter>> run(Session session, List<HashRequest> requests) {
    if (requests.getFirst().count() > 0) {
      return increments(session, requests);
    }
    return others(session, requests)
        .thenApply(finish ->
            out -> {
              IndexedResponses responses = finish.get();
              for (int i = 0; i < requests.size(); i++) {
                responses.write(i, out);
              }
            });
  }

  /** Runs the commands of a transaction: a single one, or increments of one hash, all or none. */
  CompletionStage<Supplier<IndexedResponses>> runAtomically(
      Session session, List<HashRequest> requests) {
    HashRequest first = requests.getFirst();
    if (first.count() == 0) {
      return others(session, requests);
    }
    if (requests.size() == 1) {
      return take(session, requests, known(session, first), first.fields(), first.count());
    }
    List<String> fields = new ArrayList<>();
    requests.forEach(request ->
        fields.addAll(Collections.nCopies(request.count(), request.fields().getFirst())));
    return take(session, requests, known(session, first), fields, 1);
  }

  /** The increments of one field, which get their numbers as one block and in order. */
  private static final class Lane {
    final List<HashRequest> requests = new ArrayList<>();
    @Nullable IndexedResponses responses;
    int written;
  }

  private CompletionStage<Consumer<RespWriter>> increments(
      Session session, List<HashRequest> requests) {
    Map<List<String>, Lane> lanes = new LinkedHashMap<>();
    List<Lane> order = new ArrayList<>(requests.size());
    for (HashRequest request : requests) {
      Lane lane = lanes.computeIfAbsent(request.lane(), _ -> new Lane());
      lane.requests.add(request);
      order.add(lane);
    }
    Map<String, Optional<NamespaceName>> homes = new HashMap<>();
    List<CompletableFuture<Runnable>> waits = new ArrayList<>();
    for (Lane lane : lanes.values()) {
      HashRequest first = lane.requests.getFirst();
      NamespaceName home =
          homes
              .computeIfAbsent(
                  first.key().identity(), _ -> Optional.ofNullable(known(session, first)))
              .orElse(null);
      int count = lane.requests.stream().mapToInt(HashRequest::count).sum();
      waits.add(
          take(session, lane.requests, home, first.fields(), count)
              .<Runnable>thenApply(finish -> () -> lane.responses = finish.get())
              .toCompletableFuture());
    }
    return CompletableFuture.allOf(waits.toArray(CompletableFuture<?>[]::new))
        .thenApply(_ ->
            out -> {
              waits.forEach(wait -> wait.join().run());
              order.forEach(
                  lane -> Objects.requireNonNull(lane.responses).write(lane.written++, out));
            });
  }

  private @Nullable NamespaceName known(Session session, HashRequest request) {
    return access.known(session.context().caller(), session.login(), request.key());
  }

  /** Takes the numbers of all requests. Each gets the last of its share. */
  private CompletionStage<Supplier<IndexedResponses>> take(
      Session session,
      List<HashRequest> requests,
      @Nullable NamespaceName home,
      List<String> fields,
      int countEach) {
    return logged(
        session,
        requests,
        context ->
            access.take(
                context, session.login(), requests.getFirst().key(), home, fields, countEach),
        ids -> {
          int[] ends = ends(requests, HashRequest::count);
          return (index, out) -> out.number(Long.parseLong(ids.get(ends[index] - 1)));
        });
  }

  private CompletionStage<Supplier<IndexedResponses>> others(
      Session session, List<HashRequest> requests) {
    HashRequest first = requests.getFirst();
    Hashes hashes = session.login().keyspace().hashes();
    return switch (first.action()) {
      case HashRequest.Simple.READ -> read(session, requests);
      case HashRequest.Simple.DELETE ->
          number(
              session,
              first,
              Permission.MANAGE,
              0L,
              (client, hash) -> (long) hashes.delete(client, hash, first.fields()));
      case HashRequest.Seed(var values) ->
          number(
              session,
              first,
              Permission.CREATE,
              null,
              (client, hash) ->
                  (long) hashes.seed(client, hash, values, first.verb() == Verb.HSETNX));
      case HashRequest.Increment _ ->
          number(
              session,
              first,
              Permission.READ,
              null,
              (client, hash) -> access.incrementByZero(client, hash, first.fields().getFirst()));
      case HashRequest.Scan scan -> scan(session, first, scan);
    };
  }

  private CompletionStage<Supplier<IndexedResponses>> number(
      Session session,
      HashRequest request,
      Permission permission,
      @Nullable Long ifMissing,
      BiFunction<Client, NamespaceName, Long> action) {
    return logged(
        session,
        List.of(request),
        context ->
            access.run(
                session.login(), context.requestId(), permission, request.key(), ifMissing, action),
        number -> (_, out) -> out.number(number));
  }

  private CompletionStage<Supplier<IndexedResponses>> read(
      Session session, List<HashRequest> requests) {
    List<String> fields = requests.stream().flatMap(request -> request.fields().stream()).toList();
    SeriesValues missing =
        SeriesValues.of(fields, Collections.nCopies(fields.size(), OptionalLong.empty()));
    int[] ends = ends(requests, request -> request.fields().size());
    return logged(
        session,
        requests,
        context ->
            access.run(
                session.login(),
                context.requestId(),
                Permission.READ,
                requests.getFirst().key(),
                missing,
                (client, hash) -> client.login().keyspace().hashes().read(client, hash, fields)),
        values ->
            (index, out) -> {
              HashRequest request = requests.get(index);
              write(
                  request.verb(),
                  values.series().subList(ends[index] - request.fields().size(), ends[index]),
                  out);
            });
  }

  private static void write(Verb verb, List<SeriesValues.SeriesValue> values, RespWriter out) {
    if (verb == Verb.HMGET) {
      out.array(values.size());
    }
    for (SeriesValues.SeriesValue value : values) {
      Long last = value.last();
      if (verb == Verb.HEXISTS) {
        out.number(last == null ? 0 : 1);
      } else if (last == null) {
        out.nil();
      } else {
        out.text(last.toString());
      }
    }
  }

  private record Scanned(long cursor, List<SeriesPage.ListedSeries> fields) {}

  private CompletionStage<Supplier<IndexedResponses>> scan(
      Session session, HashRequest request, HashRequest.Scan scan) {
    return logged(
        session,
        List.of(request),
        context ->
            access.run(
                session.login(),
                context.requestId(),
                Permission.READ,
                request.key(),
                new Scanned(0, List.of()),
                (client, hash) -> {
                  NamespaceKey key = new NamespaceKey(client.context().tenant(), hash);
                  Hashes hashes = client.login().keyspace().hashes();
                  SeriesPage page =
                      hashes.list(client, hash, scan.count(), cursors.token(key, scan.cursor()));
                  return new Scanned(
                      cursors.next(key, scan.cursor(), page.nextPageToken()),
                      page.series().stream().filter(field -> field.lastId() != null).toList());
                }),
        page ->
            (_, out) -> {
              out.array(2);
              out.text(Long.toString(page.cursor()));
              out.array(2 * page.fields().size());
              for (SeriesPage.ListedSeries field : page.fields()) {
                out.text(field.series());
                out.text(Objects.requireNonNull(field.lastId()));
              }
            });
  }

  /** Returns where each request's share of a common result ends. */
  private static int[] ends(List<HashRequest> requests, ToIntFunction<HashRequest> share) {
    int[] ends = requests.stream().mapToInt(share).toArray();
    for (int i = 1; i < ends.length; i++) {
      ends[i] += ends[i - 1];
    }
    return ends;
  }

  /** Runs commands under one request id. The supplier records their outcome, on the event loop. */
  private <T> CompletionStage<Supplier<IndexedResponses>> logged(
      Session session,
      List<HashRequest> requests,
      Function<RequestContext, CompletionStage<Result<T>>> action,
      Function<T, IndexedResponses> onSuccess) {
    HashRequest first = requests.getFirst();
    CommandLog.Entry entry = commandLog.begin(session, first.verb().name(), first.key().name());
    return action
        .apply(entry.context(session))
        .handle((result, failure) ->
            () -> {
              if (failure != null) {
                return failed(commandLog.failed(entry, failure));
              }
              if (result instanceof Result.Failure<T>(Problem problem)) {
                return failed(commandLog.refused(entry, session, requests.size(), problem));
              }
              if (first.count() > 0) {
                commandLog.issued(entry, session, requests.size());
              } else {
                commandLog.succeeded(entry, session, requests.size());
              }
              return onSuccess.apply(result.orThrow());
            });
  }

  private static IndexedResponses failed(String error) {
    return (_, out) -> out.error(error);
  }
}
