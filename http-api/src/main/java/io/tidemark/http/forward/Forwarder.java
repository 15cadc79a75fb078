package io.tidemark.http.forward;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.concurrent.FastThreadLocal;
import io.tidemark.core.value.NodeName;
import io.tidemark.http.edge.CorsPolicy;
import io.tidemark.http.edge.ForwardedClient;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.problem.ApiError;
import io.tidemark.node.service.Forwarding;
import io.tidemark.node.service.Forwarding.Target;
import io.tidemark.node.service.request.Problem;
import java.net.InetSocketAddress;
import java.util.concurrent.Semaphore;

/** Sends requests to voters on behalf of an issuer's clients. Thread-safe; never blocks. */
public final class Forwarder {
  /** Also the limit of the connections to voters that are in use. */
  static final int REQUESTS_MAX = 2_048;

  /** Request bodies are kept until their response ends, so that they can be sent again. */
  static final int BODY_BYTES_MAX = 32 << 20;

  static final ApiError OVERLOADED =
      ApiError.of(
          Problem.unavailable(
              Problem.Code.OVERLOADED,
              "this issuer is forwarding too many requests; retry, or send the request to another"
                  + " node"));

  private final Forwarding voters;
  private final CorsPolicy crossOrigin;
  private final String via;
  private final Semaphore requests = new Semaphore(REQUESTS_MAX);
  private final Semaphore bodyBytes = new Semaphore(BODY_BYTES_MAX);
  private final FastThreadLocal<VoterConnections> connections =
      new FastThreadLocal<>() {
        @Override
        protected VoterConnections initialValue() {
          return new VoterConnections();
        }
      };

  /** Creates the instance for the issuer with the given name. */
  public Forwarder(NodeName self, Forwarding voters, CorsPolicy crossOrigin) {
    this.voters = voters;
    this.crossOrigin = crossOrigin;
    this.via = "1.1 " + self;
  }

  /** Forwards a request. Call it on the client's event loop; the sink is called later. */
  public ForwardedRequest send(
      Channel client, HttpRequest head, String requestId, byte[] body, ResponseSink sink) {
    ForwardedRequest request =
        new ForwardedRequest(
            this,
            client,
            head.method(),
            body.length,
            target -> request(client, head, requestId, body, target),
            sink);
    client.eventLoop().execute(request::start);
    return request;
  }

  private FullHttpRequest request(
      Channel client, HttpRequest head, String requestId, byte[] body, Target target) {
    FullHttpRequest request =
        new DefaultFullHttpRequest(
            HttpVersion.HTTP_1_1, head.method(), head.uri(), Unpooled.wrappedBuffer(body));
    HttpHeaders headers = request.headers().set(ForwardedHeaders.endToEnd(head.headers()));
    headers
        .setInt(HttpHeaderNames.CONTENT_LENGTH, body.length)
        .set(ResponseFactory.REQUEST_ID, requestId);
    if (!headers.contains(HttpHeaderNames.HOST)) {
      headers.set(HttpHeaderNames.HOST, target.name().value());
    }
    // From the client's Host and any other Origin, the voter recognizes web pages that call
    // localhost.
    if (crossOrigin.allows(headers.get(HttpHeaderNames.ORIGIN, ""))) {
      headers.remove(HttpHeaderNames.ORIGIN);
    }
    ForwardedClient.sign(
        request,
        ((InetSocketAddress) VoterConnections.socketOf(client).remoteAddress()).getAddress(),
        target.key());
    return request;
  }

  /** Returns the headers of a voter's response as the client gets them. */
  HttpHeaders responseHeaders(HttpHeaders ofVoter) {
    return ForwardedHeaders.endToEnd(ofVoter).set(HttpHeaderNames.VIA, via);
  }

  Forwarding voters() {
    return voters;
  }

  CorsPolicy crossOrigin() {
    return crossOrigin;
  }

  VoterConnections connections() {
    return connections.get();
  }

  Semaphore requests() {
    return requests;
  }

  Semaphore bodyBytes() {
    return bodyBytes;
  }
}
