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
import io.tidemark.core.value.NamespaceName;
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
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import io.tidemark.redis.Counters.Client;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The counters of an issuer, as one connection reaches them: through a voter's HTTP API, with that
 * client's credential and address.
 */
record ForwardedCounters(Forwarder forwarder, Channel connection) implements Counters {

  /** Longer than all of the forwarder's attempts. */
  private static final long WAIT_SECONDS_MAX = 20;

  /** A password may have any bytes, but a valid credential has only these. */
  private static final Pattern HEADER_TEXT = Pattern.compile("[!-~]+");

  private static final Problem NO_RESPONSE =
      Problem.unknown(Problem.Code.NO_QUORUM, "this issuer got no response from a voter", true);

  @Override
  public Result<CounterHome> home(Client client, RedisKey key, Consistency consistency) {
    Result<CounterHome> byName = Result.of(new CounterHome(key.name().value(), false));
    if (key.spelling().isEmpty()) {
      return byName;
    }
    String uri =
        "/v1/namespaces/%s/counter/home?spelling=%s&consistency=%s"
            .formatted(key.name(), key.spelling(), ApiNames.of(consistency));
    // A voter of the previous release lacks the route, and its cluster has no spellings.
    return call(
        client,
        head(HttpMethod.GET, uri),
        new byte[0],
        json -> read(json, CounterHome.class),
        byName);
  }

  @Override
  public Result<CounterStatus> createNew(Client client, RedisKey key, long start) {
    return Result.attempt(() -> {
      put(client, key, start, "?spelling=" + key.spelling()).orThrow();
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
    return put(client, key, start, "");
  }

  private Result<Boolean> put(Client client, RedisKey key, long start, String query) {
    HttpRequest head = head(HttpMethod.PUT, "/v1/namespaces/" + key.name() + query);
    head.headers().set(HttpHeaderNames.IF_NONE_MATCH, "*");
    NamespaceRule plain = PlainRule.startingAt(start);
    SequenceRule sequence = Objects.requireNonNull(plain.sequence());
    Map<String, String> rule =
        Map.of(
            "kind",
            ApiNames.of(plain.kind()),
            "mode",
            ApiNames.of(sequence.mode()),
            "description",
            key.description(),
            "start",
            Long.toString(sequence.start()));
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

  private static HttpRequest head(HttpMethod method, String uri) {
    return new DefaultHttpRequest(HttpVersion.HTTP_1_1, method, uri);
  }

  private <T> Result<T> call(
      Client client, HttpRequest head, byte[] body, Function<byte[], T> parse) {
    return call(client, head, body, parse, null);
  }

  private <T> Result<T> call(
      Client client,
      HttpRequest head,
      byte[] body,
      Function<byte[], T> parse,
      @Nullable Result<T> withoutRoute) {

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
      ProblemDetails details = read(json, ProblemDetails.class);
      return withoutRoute != null && details.code().equals(ApiNames.of(Problem.Code.PATH_NOT_FOUND))
          ? withoutRoute
          : Result.failure(problem(details));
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

  /** All requests are safe to repeat: a key is created, or raised to a value, only once. */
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
