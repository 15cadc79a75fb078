package io.tidemark.node.tls;

import io.tidemark.core.NodeName;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.NodeUri;
import io.tidemark.node.config.PeerTls;
import io.tidemark.node.config.PeerTlsMode;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.thirdparty.io.grpc.Attributes;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcSslContexts;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ClientAuth;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContextBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.jspecify.annotations.Nullable;

/**
 * How this node takes calls on the Raft port, and how it calls its peers there: in clear text, or
 * by TLS with a certificate on both sides. Safe for use by many threads.
 */
public final class PeerTransport {

  private static final String PROTOCOL = "TLSv1.3";

  /**
   * Whoever connects again proves itself again: a session that is taken up needs no certificate,
   * and might outlive the one that it began with. Zero would be no bound.
   */
  private static final long SESSION_SECONDS_MAX = 1;

  private final PeerTlsMode mode;
  private final Whereabouts whereabouts = new Whereabouts();
  private final @Nullable Secure secure;

  /** What there is only with TLS. */
  private record Secure(
      KeyMaterial keyMaterial,
      OwnKey key,
      PeerTrust trust,
      SslContext taking,
      SslContext calling,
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
    this.secure = mode.takesTls() ? secure(settings, wall, mismatchCounter) : null;
  }

  /** In clear text. */
  public static PeerTransport clear() {
    return new PeerTransport(PeerTls.OFF, InstantSource.system());
  }

  private Secure secure(PeerTls settings, InstantSource wall, Runnable mismatchCounter) {
    KeyMaterial keyMaterial = new KeyMaterial(settings);
    OwnKey key = new OwnKey(keyMaterial);
    RefusedConnections log = new RefusedConnections(wall);
    PeerTrust trust = new PeerTrust(keyMaterial, whereabouts, wall, log, mismatchCounter);
    return new Secure(
        keyMaterial,
        key,
        trust,
        context(SslContextBuilder.forServer(key).clientAuth(ClientAuth.REQUIRE), trust),
        context(SslContextBuilder.forClient().keyManager(key), trust),
        log);
  }

  /** Java's own TLS: Netty's other one unpacks a library at each start. */
  private static SslContext context(SslContextBuilder builder, PeerTrust trust) {
    try {
      return GrpcSslContexts.configure(builder, SslProvider.JDK)
          .trustManager(trust)
          .protocols(PROTOCOL)
          .sessionTimeout(SESSION_SECONDS_MAX)
          .build();
    } catch (SSLException e) {
      throw new IllegalStateException("this Java offers no " + PROTOCOL, e);
    }
  }

  public PeerTlsMode mode() {
    return mode;
  }

  /** Has a server take calls as this node's mode says. */
  public NettyServerBuilder take(NettyServerBuilder server) {
    if (secure == null) {
      return server;
    }
    return server.protocolNegotiator(
        new FirstBytes(secure.taking(), mode.takesClear(), secure.log()));
  }

  /** Has a channel call as this node's mode says. */
  public NettyChannelBuilder call(NettyChannelBuilder channel) {
    return secure == null || !mode.callsByTls()
        ? channel.usePlaintext()
        : channel.sslContext(secure.calling());
  }

  /**
   * Has Ratis call as this node's mode says. It sets up its server by the same, which {@link #take}
   * then replaces.
   */
  public void call(Parameters raft) {
    if (secure != null && mode.callsByTls()) {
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

  /** From now on only this node, or another that was expected, is believed to be at the address. */
  public void expect(NodeName node, HostPort address) {
    whereabouts.expect(node, address);
  }

  /** The members whose address this is or was; empty if there is none. */
  public Set<NodeName> expectedAt(HostPort address) {
    return whereabouts.at(address);
  }

  /** Who is at the other end of a connection; empty in clear text. */
  public static Optional<NodeName> callerOf(Attributes connection) {
    SSLSession session = connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
    if (session == null) {
      return Optional.empty();
    }
    try {
      return NodeUri.in((X509Certificate) session.getPeerCertificates()[0]);
    } catch (SSLPeerUnverifiedException e) {
      throw new IllegalStateException("a caller by TLS without a certificate", e);
    }
  }

  /** When this node's certificate ends, as the file is now; empty in clear text. */
  public Optional<Instant> certificateEnd() {
    return Optional.ofNullable(secure)
        .map(with -> with.keyMaterial().now().chain().getFirst().getNotAfter().toInstant());
  }
}
