package io.tidemark.http.forward;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.util.concurrent.FastThreadLocal;
import io.tidemark.core.value.NodeName;
import io.tidemark.http.edge.CorsPolicy;
import io.tidemark.http.edge.Credentials;
import io.tidemark.http.edge.ForwardedClient;
import io.tidemark.http.edge.LeaderHeader;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.node.service.Forwarding;
import io.tidemark.node.service.Forwarding.Target;
import io.tidemark.node.service.request.Problem;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.concurrent.Semaphore;

/**
 * Sends requests to voters on behalf of an issuer's clients. The HTTP port and the Redis port each
 * have one, so that neither can exhaust the other's limits. Thread-safe; never blocks.
 */
public final class Forwarder {
  /** Also the limit of the connections to voters that are in use. */
  static final int REQUESTS_MAX = 2_048;

  /** Request bodies are kept until their response ends, so that they can be sent again. */
  static final int BODY_BYTES_MAX = 32 << 20;

  static final Problem OVERLOADED =
      Problem.unavailable(
          Problem.Code.OVERLOADED,
          "this issuer is forwarding too many requests; retry, or send the request to another"
              + " node");

  private final Forwarding voters;
  private final CorsPolicy crossOrigin;
  private final String via;
  private final Semaphore requests = new Semaphore(REQUESTS_MAX);
  private final Semaphore bodyBytes = new Semaphore(BODY_BYTES_MAX);

  /**
   * By client address. A share is most of the whole, because the address may be a load balancer's.
   */
  private final Budget arrivingBytes = new Budget(16 << 20, 12 << 20);

  /** By caller. They always leave a quarter of the requests to others. */
  private final Budget longPolls = new Budget(REQUESTS_MAX * 3 / 4, REQUESTS_MAX / 2);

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
            isLongPoll(head) ? caller(client, head) : null,
            target -> request(client, head, requestId, body, target),
            sink);
    client.eventLoop().execute(request::start);
    return request;
  }

  private FullHttpRequest request(
      Channel client, HttpRequest head, String requestId, byte[] body, Target target) {
    FullHttpRequest request =
        new DefaultFullHttpRequest(
            HttpVersion.HTTP_1_1,
            head.method(),
            VerbatimCodec.target(head.uri()),
            Unpooled.wrappedBuffer(body));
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
    ForwardedClient.sign(request, address(client), target.key());
    return request;
  }

  static InetAddress address(Channel client) {
    return VoterConnections.socketOf(client).remoteAddress() instanceof InetSocketAddress socket
        ? socket.getAddress()
        : InetAddress.getLoopbackAddress();
  }

  /** An invented credential gains nothing, because the voter refuses it at once. */
  private static Object caller(Channel client, HttpRequest head) {
    HttpHeaders headers = head.headers();
    InetAddress address = address(client);
    String credential =
        Credentials.of(
                headers.get(HttpHeaderNames.AUTHORIZATION),
                headers.get(Credentials.API_KEY),
                address)
            .text();
    return credential != null ? credential : address;
  }

  /** Returns whether a request asks to wait or for a stream of events. */
  private static boolean isLongPoll(HttpRequest head) {
    try {
      return new QueryStringDecoder(head.uri()).parameters().containsKey("wait")
          || head.headers().getAll(HttpHeaderNames.ACCEPT).stream()
              .anyMatch(type -> type.toLowerCase(Locale.ROOT).contains("text/event-stream"));
    } catch (IllegalArgumentException e) {
      return false; // The voter refuses a malformed query.
    }
  }

  /** Returns the headers of a voter's response as the client gets them. */
  HttpHeaders responseHeaders(HttpHeaders ofVoter) {
    HttpHeaders headers = ForwardedHeaders.endToEnd(ofVoter).set(HttpHeaderNames.VIA, via);
    return headers.contains(LeaderHeader.NAME) ? headers.set(LeaderHeader.NAME, "false") : headers;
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

  Budget arrivingBytes() {
    return arrivingBytes;
  }

  Budget longPolls() {
    return longPolls;
  }
}
