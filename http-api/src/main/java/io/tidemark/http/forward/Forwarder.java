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
import io.tidemark.http.capacity.ClientConnection;
import io.tidemark.http.capacity.WaitingRequests;
import io.tidemark.http.capacity.WaitingRequests.Claim;
import io.tidemark.http.capacity.WaitingRequests.Kind;
import io.tidemark.http.edge.CorsPolicy;
import io.tidemark.http.edge.Credentials;
import io.tidemark.http.edge.ForeignPages;
import io.tidemark.http.edge.ForwardedClient;
import io.tidemark.http.edge.LeaderHeader;
import io.tidemark.http.edge.LongPolls;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.edge.TrustedProxies;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.Forwarding;
import io.tidemark.node.service.Forwarding.Target;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.LoadControl.Place;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Shares;
import java.net.InetAddress;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to voters on behalf of an issuer's clients. The HTTP port and the Redis port each
 * have one, so that neither can exhaust the other's limits. Thread-safe; never blocks.
 */
public final class Forwarder {
  /** The routes that may use the reserve for operators. */
  private static final Pattern OPERATIONS = Pattern.compile("/v1/(keys|cluster|tenants|access)\\b");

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
  private final Admission admission;
  private final WaitingRequests waiting;
  private final TrustedProxies proxies;
  private final Shares bodyBytes = new Shares(BODY_BYTES_MAX);

  /**
   * By client address. A share is most of the whole, because the address may be a load balancer's.
   */
  private final Shares arrivingBytes = new Shares(16 << 20, 12 << 20);

  /** By credential, so that one of a tenant's applications leaves some to the others. */
  private final Shares longPolls = new Shares(Integer.MAX_VALUE, 1_024);

  private final FastThreadLocal<VoterConnections> connections =
      new FastThreadLocal<>() {
        @Override
        protected VoterConnections initialValue() {
          return new VoterConnections();
        }
      };

  /** Creates the instance for the issuer with the given name. */
  public Forwarder(
      NodeName self,
      Forwarding voters,
      CorsPolicy crossOrigin,
      Admission admission,
      WaitingRequests waiting,
      TrustedProxies proxies) {
    this.proxies = proxies;
    this.admission = admission;
    this.waiting = waiting;
    this.voters = voters;
    this.crossOrigin = crossOrigin;
    this.via = "1.1 " + self;
  }

  /** Forwards a request. Call it on the client's event loop; the sink is called later. */
  public ForwardedRequest send(
      Channel client, HttpRequest head, String requestId, byte[] body, ResponseSink sink) {
    boolean polls = LongPolls.matches(head);
    ForwardedRequest request =
        new ForwardedRequest(
            this,
            client,
            head.method(),
            () -> tryEnter(client, head, polls, body.length),
            polls,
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
    ForeignPages.passVerdictOn(head, crossOrigin, headers);
    ForwardedClient.sign(request, address(client, head), target.key());
    return request;
  }

  InetAddress address(Channel client, HttpRequest head) {
    return proxies.client(VoterConnections.socketOf(client).remoteAddress(), head.headers());
  }

  private Caller caller(HttpRequest head, InetAddress address) {
    Credential credential = new Credential(Credentials.text(head.headers()), address);
    Caller known = admission.authenticateCached(credential);
    return known == null ? Caller.pending(credential) : known;
  }

  /** An invented credential gains nothing, because the voter refuses it at once. */
  private Object poller(Channel client, HttpRequest head) {
    String credential = Credentials.text(head.headers());
    return credential != null ? credential : address(client, head);
  }

  /** Takes memory for more of a body that is arriving, or counts a refusal and returns false. */
  boolean tryReserveArriving(HttpRequest head, InetAddress address, int bytes) {
    if (arrivingBytes.tryAcquire(address, bytes)) {
      return true;
    }
    waiting.refuse(caller(head, address), Kind.FORWARDED, OVERLOADED);
    return false;
  }

  void releaseArriving(InetAddress address, int bytes) {
    arrivingBytes.release(address, bytes);
  }

  /** Takes what a request needs until its response ends, or returns null if a limit is reached. */
  private @Nullable Place tryEnter(Channel client, HttpRequest head, boolean polls, int bytes) {
    Caller caller = caller(head, address(client, head));
    ClientConnection.identify(client, caller);
    Kind kind = polls ? Kind.LONG_POLL : Kind.FORWARDED;
    boolean operates = OPERATIONS.matcher(head.uri()).lookingAt();
    Place place = waiting.tryEnter(new Claim(caller, kind, operates, bytes), bodyBytes);
    if (place == null || !polls) {
      return place;
    }
    Object poller = poller(client, head);
    if (!longPolls.tryAcquire(poller, 1)) {
      place.release();
      waiting.refuse(caller, kind, OVERLOADED);
      return null;
    }
    return () -> {
      place.release();
      longPolls.release(poller, 1);
    };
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
}
