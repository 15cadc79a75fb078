package io.tidemark.http;

import static java.util.Map.entry;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.micronaut.context.ApplicationContext;
import io.micronaut.context.env.PropertySource;
import io.micronaut.http.server.exceptions.ServerStartupException;
import io.micronaut.http.server.netty.NettyEmbeddedServer;
import io.micronaut.http.server.netty.ssl.NettyServerSslFactory;
import io.micronaut.http.ssl.CertificateProvider;
import io.micronaut.inject.qualifiers.Qualifiers;
import io.micronaut.web.router.Router;
import io.tidemark.clock.Ticker;
import io.tidemark.findings.HttpsCertificate;
import io.tidemark.http.capacity.ClientLimits;
import io.tidemark.http.capacity.HttpConnections;
import io.tidemark.http.capacity.WaitingRequests;
import io.tidemark.http.console.ConsoleConfig;
import io.tidemark.http.edge.CorsPolicy;
import io.tidemark.http.edge.Http2Connections;
import io.tidemark.http.edge.ProxyUpgradeGuard;
import io.tidemark.http.edge.RequestContexts;
import io.tidemark.http.edge.RequestIds;
import io.tidemark.http.edge.RouteTemplates;
import io.tidemark.http.edge.TrustedProxies;
import io.tidemark.http.forward.Forwarder;
import io.tidemark.http.generate.GenerateRoute;
import io.tidemark.http.generate.GenerateService;
import io.tidemark.http.generate.RequestMeters;
import io.tidemark.http.problem.ServerLimits;
import io.tidemark.http.resource.cluster.Diagnostics;
import io.tidemark.http.resource.cluster.Release;
import io.tidemark.http.tls.HttpsContexts;
import io.tidemark.http.tls.ServedCertificate;
import io.tidemark.node.NodeServices;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.operate.meter.CertificateMeters;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.Forwarding;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.support.certificate.TlsFiles;
import java.io.IOException;
import java.net.SocketException;
import java.nio.channels.UnresolvedAddressException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves a node over HTTP. Call {@link #start} and {@link #stop} from one thread. */
public final class HttpServer {

  private static final Logger LOG = LoggerFactory.getLogger(HttpServer.class);

  /** How long to wait for the responses of interrupted requests to be sent. */
  private static final long CUT_OFF_MILLIS_MAX = 500;

  /** Netty transports in order of preference. The last one is available everywhere. */
  private static final List<String> TRANSPORTS = List.of("epoll", "nio");

  private final ApplicationContext context;
  private final NettyEmbeddedServer server;
  private final Http2Connections http2;
  private final WaitingRequests waiting;

  private HttpServer(
      ApplicationContext context,
      NettyEmbeddedServer server,
      Http2Connections http2,
      WaitingRequests waiting) {
    this.waiting = waiting;
    this.context = context;
    this.server = server;
    this.http2 = http2;
  }

  /** Returns the certificate that it presents. */
  public HttpsCertificate certificate() {
    return context.getBean(HttpsCertificate.class);
  }

  /**
   * The server's dependencies.
   *
   * @param registry scraped by {@code GET /metrics}
   * @param random generates the prefix of request ids
   * @param wall the clock for the {@code Date} header
   * @param ticker the clock for durations in the access log
   * @param limits what the clients may hold
   */
  public record Dependencies(
      NodeServices node,
      PrometheusMeterRegistry registry,
      Release release,
      Diagnostics diagnostics,
      RandomGenerator random,
      InstantSource wall,
      Ticker ticker,
      ClientLimits limits,
      TrustedProxies proxies) {}

  /**
   * Starts the server, which accepts requests once this returns.
   *
   * @param tls the server's certificate and key; null to serve without TLS
   * @throws IOException if the port is taken, the host is not an address of this machine, or the
   *     TLS files are unusable
   */
  public static HttpServer start(
      Dependencies content,
      HostPort address,
      @Nullable TlsFiles tls,
      CorsPolicy crossOrigin,
      ConsoleConfig console)
      throws IOException {
    return start(content, address.host(), address.port(), tls, crossOrigin, console);
  }

  /**
   * Starts the server.
   *
   * @param port 0 for any free port
   */
  static HttpServer start(
      Dependencies content,
      String host,
      int port,
      @Nullable TlsFiles tls,
      CorsPolicy crossOrigin,
      ConsoleConfig console)
      throws IOException {
    ServedCertificate certificate = tls == null ? null : certificate(tls);
    ApplicationContext context =
        ApplicationContext.builder()
            .banner(false)
            .deduceEnvironment(false)
            .deduceCloudEnvironment(false)
            .bootstrapEnvironment(false)
            // A node has one source of configuration. Micronaut's own environment variables, system
            // properties and files must not override it.
            .enableDefaultPropertySources(false)
            .environmentPropertySource(false)
            .propertySources(PropertySource.of("tidemark", properties(host, port, tls != null)))
            .build();
    context.registerSingleton(NodeServices.class, content.node());
    context.registerSingleton(Admission.class, content.node().admission());
    context.registerSingleton(PrometheusMeterRegistry.class, content.registry());
    context.registerSingleton(Release.class, content.release());
    context.registerSingleton(Diagnostics.class, content.diagnostics());
    context.registerSingleton(RandomGenerator.class, content.random());
    context.registerSingleton(Ticker.class, content.ticker());
    context.registerSingleton(InstantSource.class, content.wall());
    WaitingRequests waiting =
        new WaitingRequests(
            content.node().load(),
            content.limits().blockingMax(),
            content.limits().longPollsMax(),
            content.limits().bodyBytesMax());
    waiting.bindTo(content.registry(), "http", WaitingRequests.Kind.values());
    context.registerSingleton(LoadControl.class, content.node().load());
    context.registerSingleton(WaitingRequests.class, waiting);
    context.registerSingleton(TrustedProxies.class, content.proxies());
    context.registerSingleton(CorsPolicy.class, crossOrigin);
    context.registerSingleton(ConsoleConfig.class, console);
    HttpsCertificate served = () -> Optional.ofNullable(certificate).map(ServedCertificate::end);
    context.registerSingleton(HttpsCertificate.class, served);
    CertificateMeters.register(content.registry(), "https", served::end, content.wall());
    if (certificate != null) {
      context.registerSingleton(NettyServerSslFactory.class, new HttpsContexts());
      context.registerSingleton(
          CertificateProvider.class, certificate, Qualifiers.byName(ServedCertificate.NAME));
    }
    boolean started = false;
    try {
      context.start();
      NettyEmbeddedServer server = context.getBean(NettyEmbeddedServer.class);
      server.register(new HttpConnections(content.limits(), content.registry()));
      Forwarding voters = content.node().forwarding();
      server.register(
          new GenerateRoute(
              new GenerateService(
                  content.node(),
                  content.node()::isLeader,
                  context.getBean(RequestContexts.class),
                  context.getBean(RequestIds.class),
                  waiting,
                  crossOrigin,
                  new RequestMeters(content.registry()),
                  voters == null
                      ? null
                      : new Forwarder(
                          content.node().self(),
                          voters,
                          crossOrigin,
                          content.node().admission(),
                          waiting,
                          content.proxies())),
              content.wall(),
              content.ticker()));
      server.register(new ProxyUpgradeGuard(content.proxies()));
      Http2Connections http2 = new Http2Connections();
      server.register(http2);
      RouteTemplates.use(context.getBean(Router.class));
      server.start();
      started = true;
      return new HttpServer(context, server, http2, waiting);
    } catch (ServerStartupException e) {
      throw bindFailure(host, port, e);
    } finally {
      if (!started) {
        context.close();
      }
    }
  }

  /** Returns the port that the server listens on. */
  public int port() {
    return server.getPort();
  }

  /**
   * Stops accepting connections, completes the running requests, and shuts down.
   *
   * @param drainMillisMax how long to wait for requests; those still blocked then are interrupted
   */
  public void stop(long drainMillisMax) {
    Future<?> drained = server.shutdownGracefully().toCompletableFuture();
    http2.close();
    try {
      if (!awaitDrained(drained, drainMillisMax)) {
        LOG.warn("interrupting requests that did not finish within {} ms", drainMillisMax);
        waiting.interrupt();
        awaitDrained(drained, CUT_OFF_MILLIS_MAX);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      waiting.interrupt();
      context.close();
    }
  }

  private static boolean awaitDrained(Future<?> drained, long millisMax)
      throws InterruptedException {
    try {
      drained.get(millisMax, TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException e) {
      return false;
    } catch (ExecutionException e) {
      LOG.warn("could not close connections gracefully", e.getCause());
      return true;
    }
  }

  private static ServedCertificate certificate(TlsFiles tls) throws IOException {
    try {
      return new ServedCertificate("HTTPS", tls);
    } catch (IllegalArgumentException e) {
      throw new IOException("can't serve HTTPS: " + e.getMessage(), e);
    }
  }

  private static Map<String, Object> properties(String host, int port, boolean encrypted) {
    int boundPort = port == 0 ? -1 : port;
    String tls = "micronaut.server.ssl.";
    String netty = "micronaut.server.netty.";
    String loops = "micronaut.netty.event-loops.";
    return Map.ofEntries(
        entry("micronaut.server.host", host),
        entry("micronaut.server.port", boundPort),
        // ForeignPages decides which web pages may call, on every address.
        entry("micronaut.server.cors.localhost-pass-through", true),
        // ReboundPages checks the Host of browsers. Programs and proxies may use any name.
        entry("micronaut.server.loopback-host-check", false),
        entry(tls + "enabled", encrypted),
        entry(tls + "port", boundPort),
        entry(tls + "key-name", ServedCertificate.NAME),
        // RequestRunner holds the routes that take no file to the lower limit.
        entry("micronaut.server.max-request-size", ServerLimits.UPLOAD_BYTES_MAX),
        // Higher, so that a body that is too large always fails on the limit above.
        entry("micronaut.server.max-request-buffer-size", 2 * ServerLimits.UPLOAD_BYTES_MAX),
        entry("micronaut.server.idle-timeout", ServerLimits.IDLE_MILLIS_MAX + "ms"),
        entry(loops + "default.transport", TRANSPORTS),
        // The default is twice as many, and one committed entry would wake them all.
        entry(loops + "default.num-threads", Runtime.getRuntime().availableProcessors()),
        entry(loops + "parent.transport", TRANSPORTS),
        entry(loops + "parent.num-threads", 1),
        // HTTP/1.1 keeps working on the same port.
        entry("micronaut.server.http-version", "2.0"),
        entry(netty + "http2.max-concurrent-streams", ServerLimits.STREAMS_MAX),
        entry(netty + "http2.max-header-list-size", ServerLimits.HEADERS_BYTES_MAX),
        // An h2c upgrade request has the same body limit as any other.
        entry(netty + "max-h2c-upgrade-request-size", ServerLimits.BODY_BYTES_MAX),
        // Gives each HTTP/2 stream its own pipeline, which GenerateRoute needs.
        entry(netty + "legacy-multiplex-handlers", true),
        entry(netty + "max-initial-line-length", ServerLimits.REQUEST_LINE_BYTES_MAX),
        entry(netty + "max-header-size", ServerLimits.HEADERS_BYTES_MAX),
        // A 5xx response is routine here, and the connection stays usable.
        entry(netty + "keep-alive-on-server-error", true),
        // Netty treats a truncated compressed body as complete, or even as empty, and an empty body
        // is a valid request here. Requests are small anyway.
        entry(netty + "request-decompression-enabled", false),
        entry(netty + "compression-threshold", -1),
        // RouteInvoker reads and writes the bodies. The router would still introspect all their
        // types.
        entry("jackson.serialization-features.EAGER_SERIALIZER_FETCH", false),
        entry("jackson.deserialization-features.EAGER_DESERIALIZER_FETCH", false));
  }

  private static IOException bindFailure(String host, int port, ServerStartupException e) {
    Throwable cause = e.getCause() == null ? e : e.getCause();
    String reason =
        switch (cause) {
          case SocketException socket -> String.valueOf(socket.getMessage());
          case UnresolvedAddressException ignored -> "the host name is not known";
          default -> String.valueOf(cause);
        };
    return new IOException(
        "can't serve HTTP on %s: %s; stop what uses it, or choose another address with --http"
            .formatted(
                host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port, reason),
        e);
  }
}
