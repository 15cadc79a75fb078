package io.tidemark.http.edge;

import io.micronaut.http.server.netty.NettyHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.util.AsciiString;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.NodeServices;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.ForwardingKey;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.net.InetAddress;
import java.net.SocketAddress;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the caller, from memory, for requests that are handled before Micronaut's router.
 * Thread-safe.
 */
@Singleton
public final class RequestContexts {

  /** The context of an anonymous request while access is open. */
  public static final RequestContext ANYONE = new RequestContext(Caller.ANYONE, "");

  private final Admission admission;

  private final Supplier<@Nullable ForwardingKey> forwardingKey;
  private final TrustedProxies proxies;
  private final CorsPolicy crossOrigin;

  /**
   * Creates an instance that identifies callers through {@code admission}, and accepts no forwarded
   * requests.
   */
  public RequestContexts(Admission admission) {
    this.admission = admission;
    this.forwardingKey = () -> null;
    this.proxies = TrustedProxies.NONE;
    this.crossOrigin = CorsPolicy.NONE;
  }

  @Inject
  RequestContexts(NodeServices node, TrustedProxies proxies, CorsPolicy crossOrigin) {
    this.admission = node.admission();
    this.forwardingKey = node::forwardingKey;
    this.proxies = proxies;
    this.crossOrigin = crossOrigin;
  }

  /**
   * Returns a counter that increases whenever an access decision may have changed. A cached
   * decision is valid only for the generation that was read before making it.
   */
  public long generation() {
    return admission.generation() + proxies.generation();
  }

  /** Returns the context for acting on another tenant, if the caller may. */
  public RequestContext forTenant(RequestContext context, TenantId tenant) {
    Caller caller = context.caller();
    if (caller.pending() != null) {
      return new RequestContext(caller.in(tenant), context.requestId());
    }
    return new RequestContext(
        admission.switchTenant(caller, tenant).orThrow(), context.requestId());
  }

  /** Returns the credential of a routed request, with the address of its client. */
  public Credential credential(Exchange exchange) {
    if (!(exchange.request() instanceof NettyHttpRequest<?> netty)) {
      return new Credential(null, Credential.UNKNOWN_ADDRESS);
    }
    HttpRequest head = netty.getNativeRequest();
    return credential(
        head, clientAddress(head, netty.getChannelHandlerContext().channel().remoteAddress()));
  }

  private Credential credential(HttpRequest head, InetAddress client) {
    Credential credential = new Credential(Credentials.text(head.headers()), client);
    return ForeignPages.sent(head, crossOrigin) ? credential.required() : credential;
  }

  /** Returns the address that an issuer or a trusted proxy vouches for, or else the socket's. */
  private InetAddress clientAddress(HttpRequest head, SocketAddress from) {
    InetAddress forwarded = ForwardedClient.verify(head, forwardingKey);
    return forwarded != null ? forwarded : proxies.client(from, head.headers());
  }

  /** Returns a new cache for one connection. */
  public ConnectionCache connection() {
    return new ConnectionCache();
  }

  /**
   * Caches the caller of one connection. Most connections present the same credential every time,
   * and then get the same context instance. Not thread-safe.
   */
  public final class ConnectionCache {

    /** Unlike a String, this is hashed only once. */
    private static final AsciiString API_KEY = AsciiString.cached(Credentials.API_KEY);

    private static final long NEVER = Long.MIN_VALUE;
    private static final RequestContext UNVERIFIED =
        new RequestContext(Caller.unknown(false, "", ""), "");

    private @Nullable InetAddress address;
    private @Nullable Problem refusal;
    private @Nullable String authorization;
    private @Nullable String apiKey;
    private boolean fromForeignPage;
    private long generation = NEVER;
    private RequestContext last = ANYONE;

    private ConnectionCache() {}

    /** Returns the caller's context, without a request id. */
    public RequestContext of(HttpRequest head, SocketAddress from) {
      HttpHeaders headers = head.headers();
      String presented = headers.get(HttpHeaderNames.AUTHORIZATION);
      String presentedKey = headers.get(API_KEY);
      boolean foreign = ForeignPages.sent(head, crossOrigin);
      long now = admission.generation();
      InetAddress client;
      try {
        client = clientAddress(head, from);
        refusal = null;
      } catch (ProblemException e) {
        refusal = e.problem();
        return UNVERIFIED;
      }
      if (generation != now
          || foreign != fromForeignPage
          || !client.equals(address)
          || !Objects.equals(presented, authorization)
          || !Objects.equals(presentedKey, apiKey)) {
        Credential credential = credential(head, client);
        address = client;
        Caller caller = admission.authenticateCached(credential);
        last = new RequestContext(caller == null ? Caller.pending(credential) : caller, "");
        authorization = presented;
        apiKey = presentedKey;
        fromForeignPage = foreign;
        generation = caller == null ? NEVER : now;
      }
      return last;
    }

    /** Returns whether callers without a credential may be served. */
    public boolean isOpen() {
      Caller anonymous =
          admission.authenticateCached(new Credential(null, Credential.UNKNOWN_ADDRESS));
      return anonymous == null || anonymous.open();
    }

    /** Returns why the request last given to {@link #of} must be rejected unread, or null. */
    public @Nullable Problem refusal() {
      return refusal;
    }

    /**
     * Returns whether the last result of {@link #of} is still valid; a body can take long to
     * arrive.
     */
    public boolean isCurrent() {
      return generation == admission.generation();
    }
  }
}
