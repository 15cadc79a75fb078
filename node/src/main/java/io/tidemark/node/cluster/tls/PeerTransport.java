package io.tidemark.node.cluster.tls;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.NodeUri;
import io.tidemark.node.config.PeerTls;
import io.tidemark.node.config.PeerTlsMode;
import io.tidemark.node.support.schedule.Recurring;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.thirdparty.io.grpc.Attributes;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcSslContexts;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiators;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ClientAuth;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContextBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.jspecify.annotations.Nullable;

/**
 * Configures incoming and outgoing connections on the Raft port, in plaintext or with mutual TLS.
 * Thread-safe.
 */
public final class PeerTransport {

  private static final String PROTOCOL = "TLSv1.3";

  /**
   * Effectively disables session resumption. A resumed session needs no certificate and could
   * outlive the one that it began with. Zero would mean no limit.
   */
  private static final long SESSION_SECONDS_MAX = 1;

  private static final long RELOAD_MILLIS = 1_000;

  private final PeerTlsMode mode;
  private final ExpectedPeers expectedPeers = new ExpectedPeers();
  private final @Nullable Secure secure;

  /** The state that exists only with TLS. */
  private record Secure(
      TlsKeyMaterial keyMaterial,
      ReloadingKeyManager key,
      PeerTrust trust,
      SslContext serverContext,
      SslContext clientContext,
      RefusedConnections log) {}

  /**
   * @throws IllegalArgumentException if the files can't be used
   */
  public PeerTransport(PeerTls settings, InstantSource wall) {
    this(settings, wall, () -> {});
  }

  /**
   * @param mismatchCounter runs when a member's address presents another node's certificate
   * @throws IllegalArgumentException if the files can't be used
   */
  public PeerTransport(PeerTls settings, InstantSource wall, Runnable mismatchCounter) {
    this.mode = settings.mode();
    this.secure = mode.acceptsTls() ? secure(settings, wall, mismatchCounter) : null;
  }

  private Secure secure(PeerTls settings, InstantSource wall, Runnable mismatchCounter) {
    TlsKeyMaterial keyMaterial = new TlsKeyMaterial(settings);
    ReloadingKeyManager key = new ReloadingKeyManager(keyMaterial);
    RefusedConnections log = new RefusedConnections(wall);
    PeerTrust trust = new PeerTrust(keyMaterial, expectedPeers, wall, log, mismatchCounter);
    return new Secure(
        keyMaterial,
        key,
        trust,
        context(SslContextBuilder.forServer(key).clientAuth(ClientAuth.REQUIRE), trust),
        context(SslContextBuilder.forClient().keyManager(key), trust),
        log);
  }

  /**
   * Uses the JDK's TLS. Peers rarely reconnect, and BoringSSL would save only microseconds per
   * message, while it can't use every kind of key.
   */
  private static SslContext context(SslContextBuilder builder, PeerTrust trust) {
    try {
      return GrpcSslContexts.configure(builder, SslProvider.JDK)
          .trustManager(trust)
          .protocols(PROTOCOL)
          .sessionTimeout(SESSION_SECONDS_MAX)
          .build();
    } catch (SSLException e) {
      throw new IllegalStateException("this JDK does not support " + PROTOCOL, e);
    }
  }

  /** Loads changed certificate files until the timer stops. The timer never waits for them. */
  public void watchFiles(ScheduledExecutorService timer) {
    if (secure != null) {
      TlsKeyMaterial material = secure.keyMaterial();
      Recurring.run(
          timer,
          "reload the peer certificate",
          RELOAD_MILLIS,
          () -> {
            var _ = material.refresh();
          });
    }
  }

  public PeerTlsMode mode() {
    return mode;
  }

  /** Returns how a server accepts connections in this node's TLS mode. */
  public ProtocolNegotiator serverNegotiator() {
    return secure == null
        ? InternalProtocolNegotiators.serverPlaintext()
        : new TlsDetectingNegotiator(secure.serverContext(), mode.acceptsPlaintext(), secure.log());
  }

  /** Configures an outgoing channel for this node's TLS mode. */
  public NettyChannelBuilder configureClient(NettyChannelBuilder channel) {
    return secure == null || !mode.connectsWithTls()
        ? channel.usePlaintext()
        : channel.sslContext(secure.clientContext());
  }

  /**
   * Configures Ratis' outgoing connections for this node's TLS mode. Ratis applies the same
   * settings to its server, where {@link #serverNegotiator} then replaces them.
   */
  public void configureClient(Parameters raft) {
    if (secure != null && mode.connectsWithTls()) {
      GrpcTlsConfig.Builder tls =
          GrpcTlsConfig.newBuilder()
              .setKeyManager(secure.key())
              .setTrustManager(secure.trust())
              .setMutualTls(true)
              .setSslProvider(SslProvider.JDK)
              .setProtocols(PROTOCOL);
      GrpcConfigKeys.Server.setTlsConf(raft, tls.build());
    }
  }

  /**
   * Records a node's address. From then on, only nodes recorded for that address are trusted there.
   */
  public void expect(NodeName node, HostPort address) {
    expectedPeers.expect(node, address);
  }

  /** Returns the member at the other end of a connection; empty for plaintext or an issuer. */
  public static Optional<NodeName> callerOf(Attributes connection) {
    return certificateOf(connection).flatMap(NodeUri::in);
  }

  /** Returns whether the other end of a connection has presented an issuer's certificate. */
  public static boolean isFromIssuer(Attributes connection) {
    return certificateOf(connection).filter(NodeUri::isIssuer).isPresent();
  }

  private static Optional<X509Certificate> certificateOf(Attributes connection) {
    SSLSession session = connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
    if (session == null) {
      return Optional.empty();
    }
    try {
      return Optional.of((X509Certificate) session.getPeerCertificates()[0]);
    } catch (SSLPeerUnverifiedException e) {
      throw new IllegalStateException("a TLS client without a certificate", e);
    }
  }

  /** Returns when the current certificate or one of its CAs expires; empty for plaintext. */
  public Optional<Instant> certificateExpiry() {
    return Optional.ofNullable(secure).map(with -> with.keyMaterial().current().expiry());
  }
}
