package io.tidemark.redis;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpVersion;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.api.ProblemDetails;
import io.tidemark.http.api.namespace.CounterHome;
import io.tidemark.http.api.namespace.CounterStatus;
import io.tidemark.http.api.namespace.DeletedCounter;
import io.tidemark.http.api.namespace.Namespace;
import io.tidemark.http.api.namespace.RaisedMark;
import io.tidemark.http.edge.Credentials;
import io.tidemark.http.forward.ForwardedRequest;
import io.tidemark.http.forward.Forwarder;
import io.tidemark.http.forward.ResponseSink;
import io.tidemark.http.json.ApiJson;
import io.tidemark.http.json.ApiNames;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.node.namespace.Consistency;
import io.tidemark.node.namespace.RedisKeyService;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import io.tidemark.redis.Counters.Client;
import java.io.ByteArrayOutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;

/**
 * The counters of an issuer, as one connection reaches them: through a voter's HTTP API, with that
 * client's credential and address.
 */
record ForwardedCounters(Forwarder forwarder, Channel connection) implements Counters {

  /** Longer than all of the forwarder's attempts. */
  private static final long WAIT_SECONDS_MAX = 20;

  /** Each needs a connection to a voter. */
  private static final int READS_AT_ONCE = 16;

  /** A password may have any bytes, but a valid credential has only these. */
  private static final Pattern HEADER_TEXT = Pattern.compile("[!-~]+");

  private static final Problem NO_RESPONSE =
      Problem.unknown(Problem.Code.NO_QUORUM, "this issuer got no response from a voter", true);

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
    return call(
        client, head(HttpMethod.GET, uri), new byte[0], json -> read(json, CounterHome.class));
  }

  @Override
  public Result<CounterStatus> createNew(Client client, RedisKey key, NamespaceRule rule) {
    return Result.attempt(() -> {
      put(client, key, rule, "?spelling=" + key.spelling()).orThrow();
      return get(client, key.name(), Consistency.LINEARIZABLE).orThrow();
    });
  }

  @Override
  public Result<CounterStatus> get(Client client, NamespaceName name, Consistency consistency) {
    String uri =
        "/v1/namespaces/%s/counter?consistency=%s".formatted(name, ApiNames.of(consistency));
    return call(
        client, head(HttpMethod.GET, uri), new byte[0], json -> read(json, CounterStatus.class));
  }

  @Override
  public Result<DeletedCounter> getDeleted(Client client, NamespaceName name) {
    return call(
        client,
        head(HttpMethod.GET, "/v1/namespaces/%s/counter/deleted".formatted(name)),
        new byte[0],
        json -> read(json, DeletedCounter.class));
  }

  @Override
  public Result<Boolean> create(Client client, RedisKey key, long start) {
    return put(client, key, PlainRule.startingAt(start, key.description()), "");
  }

  private Result<Boolean> put(Client client, RedisKey key, NamespaceRule plain, String query) {
    HttpRequest head = head(HttpMethod.PUT, "/v1/namespaces/" + key.name() + query);
    head.headers().set(HttpHeaderNames.IF_NONE_MATCH, "*");

    SequenceRule sequence = Objects.requireNonNull(plain.sequence());
    Map<String, String> rule =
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
      rule.put("series_counter", ApiNames.of(SeriesCounter.UNPRINTED));
    }
    return call(client, head, ApiJson.write(rule), json -> read(json, Namespace.class).frozen());
  }

  @Override
  public Result<List<String>> raise(Client client, NamespaceName name, long next, boolean dryRun) {
    return call(
        client,
        head(HttpMethod.POST, "/v1/namespaces/%s/raise".formatted(name)),
        ApiJson.write(
            Map.of(
                "to",
                Long.toString(next),
                "reason",
                GapRecord.REDIS_SET_REASON,
                "dry_run",
                dryRun)),
        json -> Objects.requireNonNullElse(read(json, RaisedMark.class).warnings(), List.of()));
  }

  @Override
  public Hashes hashes() {
    return new ForwardedHashes(this);
  }

  /** Returns a voter's response, or throws its problem. */
  <T> T call(Client client, HttpMethod method, String uri, byte[] body, Class<T> type) {
    return call(client, head(method, uri), body, json -> read(json, type)).orThrow();
  }

  private static HttpRequest head(HttpMethod method, String uri) {
    return new DefaultHttpRequest(HttpVersion.HTTP_1_1, method, uri);
  }

  private <T> Result<T> call(
      Client client, HttpRequest head, byte[] body, Function<byte[], T> parse) {
    // While access is open, an invalid password is tolerated. The voter has no use for it.
    String secret = client.login().credential().text();
    if (secret != null
        && client.context().caller().fault().isEmpty()
        && HEADER_TEXT.matcher(secret).matches()) {
      head.headers().set(HttpHeaderNames.AUTHORIZATION, Credentials.BEARER + " " + secret);
    }
    Response response = new Response();
    // The forwarder abandons the request without a word if the connection closes.
    ChannelFutureListener closed = _ -> response.failed(NO_RESPONSE);
    var _ = connection.closeFuture().addListener(closed);
    ForwardedRequest request =
        forwarder.send(connection, head, client.context().requestId(), body, response);
    try {
      byte[] json = response.complete.get(WAIT_SECONDS_MAX, TimeUnit.SECONDS);
      if (response.succeeded) {
        return Result.of(parse.apply(json));
      }
      return Result.failure(problem(read(json, ProblemDetails.class)));
    } catch (ExecutionException | TimeoutException e) {
      request.cancel();
      return Result.failure(NO_RESPONSE);
    } catch (InterruptedException e) {
      request.cancel();
      Thread.currentThread().interrupt();
      return Result.failure(Problem.unknown(Problem.Code.DRAINING, "this node is stopping", true));
    } finally {
      var _ = connection.closeFuture().removeListener(closed);
    }
  }

  /** No request repeats a number if it is sent again. */
  private static Problem problem(ProblemDetails details) {
    Problem.Code code =
        ApiNames.find(Problem.Code.class, details.code())
            .filter(found -> !HttpProblems.isOwn(found))
            .orElseThrow(() ->
                new IllegalStateException(
                    "a voter responded with %s: %s".formatted(details.code(), details.detail())));
    if (!details.outcome().equals(ApiNames.of(Problem.Effect.REFUSED))) {
      return Problem.unknown(code, details.detail(), true);
    }
    if (code == Problem.Code.DRAINING || code == Problem.Code.NOT_READY) {
      // The client would take these for the state of this issuer.
      return Problem.unavailable(
          Problem.Code.NO_QUORUM, "no voter is serving: " + details.detail());
    }
    return details.retryable()
        ? Problem.unavailable(code, details.detail())
        : Problem.refused(code, details.detail());
  }

  private static <T> T read(byte[] json, Class<T> type) {
    return ApiJson.MAPPER.readValue(json, type);
  }

  /** Collects a response on the connection's event loop. */
  private static final class Response implements ResponseSink {
    private final CompletableFuture<byte[]> complete = new CompletableFuture<>();
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private volatile boolean succeeded;

    @Override
    public void head(HttpResponse head) {
      succeeded = head.status().codeClass() == HttpStatusClass.SUCCESS;
    }

    @Override
    public void content(ByteBuf part, boolean last) {
      body.writeBytes(ByteBufUtil.getBytes(part));
      part.release();
      if (last) {
        complete.complete(body.toByteArray());
      }
    }

    @Override
    public void failed(Problem error) {
      if (!complete.isDone()) {
        succeeded = false;
        complete.complete(HttpProblems.json(error, "", true));
      }
    }
  }
}
