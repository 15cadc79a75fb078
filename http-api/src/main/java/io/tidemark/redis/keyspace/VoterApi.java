package io.tidemark.redis.keyspace;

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
import io.tidemark.http.api.ProblemDetails;
import io.tidemark.http.edge.Credentials;
import io.tidemark.http.forward.ForwardedRequest;
import io.tidemark.http.forward.Forwarder;
import io.tidemark.http.forward.ResponseSink;
import io.tidemark.http.json.ApiJson;
import io.tidemark.http.json.ApiNames;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.redis.keyspace.Keyspace.Client;
import java.io.ByteArrayOutputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/**
 * A voter's HTTP API as one connection of an issuer reaches it, with that client's credential and
 * address. Thread-safe; the methods block, and throw the voter's {@link ProblemException}.
 */
public record VoterApi(Forwarder forwarder, Channel connection) {

  /** Longer than all of the forwarder's attempts. */
  private static final long WAIT_SECONDS_MAX = 20;

  /** A password may have any bytes, but a valid credential has only these. */
  private static final Pattern HEADER_TEXT = Pattern.compile("[!-~]+");

  private static final Problem NO_RESPONSE =
      Problem.unknown(Problem.Code.NO_QUORUM, "this issuer got no response from a voter", true);

  <T> T get(Client client, String uri, Class<T> type) {
    return call(client, head(HttpMethod.GET, uri), new byte[0], type);
  }

  <T> T post(Client client, String uri, Object body, Class<T> type) {
    return call(client, head(HttpMethod.POST, uri), ApiJson.write(body), type);
  }

  <T> T putIfAbsent(Client client, String uri, Object body, Class<T> type) {
    HttpRequest head = head(HttpMethod.PUT, uri);
    head.headers().set(HttpHeaderNames.IF_NONE_MATCH, "*");
    return call(client, head, ApiJson.write(body), type);
  }

  private static HttpRequest head(HttpMethod method, String uri) {
    return new DefaultHttpRequest(HttpVersion.HTTP_1_1, method, uri);
  }

  private <T> T call(Client client, HttpRequest head, byte[] body, Class<T> type) {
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
        return read(json, type);
      }
      throw new ProblemException(problem(read(json, ProblemDetails.class)));
    } catch (ExecutionException | TimeoutException e) {
      request.cancel();
      throw new ProblemException(NO_RESPONSE);
    } catch (InterruptedException e) {
      request.cancel();
      Thread.currentThread().interrupt();
      throw ProblemException.unknown(Problem.Code.DRAINING, "this node is stopping", true);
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
