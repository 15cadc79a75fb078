package io.tidemark.http.tls;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslSessionContext;
import io.netty.handler.ssl.OpenSslX509KeyManagerFactory;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.netty.util.ReferenceCountUtil;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.function.Consumer;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the TLS contexts of the client ports. They use BoringSSL, whose handshakes are several
 * times cheaper, or the JDK's TLS if that library can't load or can't use the certificate.
 */
final class ServerContexts {
  private static final Logger LOG = LoggerFactory.getLogger(ServerContexts.class);

  private static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");

  /** Sessions occupy native memory. Only TLS 1.2 clients without tickets need them. */
  private static final int CACHED_SESSIONS_MAX = 1_024;

  private static final int HANDSHAKE_ROUND_TRIPS_MAX = 4;

  private ServerContexts() {}

  /**
   * Returns a context that the caller must release. Each connection holds its own reference.
   *
   * @param port names the port in log messages
   * @param settings adds what the port's protocol needs
   * @throws IllegalArgumentException if the JDK can't use the certificate
   */
  static SslContext create(String port, KeyStore store, Consumer<SslContextBuilder> settings) {
    SslContextBuilder builder;
    SslContext jdk;
    try {
      KeyManagerFactory keys =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(store, null);
      builder = SslContextBuilder.forServer(keys).protocols(PROTOCOLS);
      settings.accept(builder);
      jdk = builder.sslProvider(SslProvider.JDK).build();
    } catch (GeneralSecurityException | SSLException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    if (!OpenSsl.isAvailable()) {
      logFallback(port, "is not available", OpenSsl.unavailabilityCause());
      return jdk;
    }
    try {
      // Netty's defaults for BoringSSL include suites without forward secrecy, which Java disables.
      builder.ciphers(jdk.cipherSuites(), SupportedCipherSuiteFilter.INSTANCE);
      SslContext context = boringSsl(builder, store);
      LOG.info("the {} port uses BoringSSL", port);
      return context;
    } catch (GeneralSecurityException | SSLException | RuntimeException e) {
      logFallback(port, "can't use the certificate", e);
      return jdk;
    }
  }

  private static void logFallback(String port, String reason, Throwable cause) {
    LOG.info(
        "the {} port uses Java's slower TLS, because BoringSSL {}: {}",
        port,
        reason,
        cause.getMessage());
  }

  private static SslContext boringSsl(SslContextBuilder builder, KeyStore store)
      throws GeneralSecurityException, SSLException {
    // Other factories convert the key for every handshake.
    KeyManagerFactory keys = new OpenSslX509KeyManagerFactory();
    keys.init(store, null);
    SslContext context =
        builder
            .keyManager(keys)
            .sslProvider(SslProvider.OPENSSL_REFCNT)
            .sessionCacheSize(CACHED_SESSIONS_MAX)
            .build();
    try {
      // Enables session tickets, with keys that BoringSSL generates and rotates.
      ((OpenSslSessionContext) context.sessionContext()).setTicketKeys();
      for (String protocol : PROTOCOLS) {
        checkHandshake(context, protocol);
      }
      return context;
    } catch (SSLException | RuntimeException e) {
      ReferenceCountUtil.release(context);
      throw e;
    }
  }

  /** Runs a handshake in memory, because Netty reports an unusable key no earlier than that. */
  private static void checkHandshake(SslContext context, String protocol) throws SSLException {
    SslContext clientContext =
        SslContextBuilder.forClient()
            .sslProvider(SslProvider.OPENSSL_REFCNT)
            .protocols(protocol)
            .endpointIdentificationAlgorithm(null)
            .trustManager(InsecureTrustManagerFactory.INSTANCE)
            .build();
    EmbeddedChannel server = new EmbeddedChannel();
    EmbeddedChannel client = new EmbeddedChannel();
    try {
      SslHandler handler = context.newHandler(server.alloc());
      server.pipeline().addLast(handler);
      client.pipeline().addLast(clientContext.newHandler(client.alloc()));
      for (int i = 0; i < HANDSHAKE_ROUND_TRIPS_MAX; i++) {
        deliver(client, server);
        deliver(server, client);
      }
      if (!handler.handshakeFuture().isSuccess()) {
        throw new SSLException("a handshake with " + protocol + " did not complete");
      }
    } finally {
      discard(server);
      discard(client);
      ReferenceCountUtil.release(clientContext);
    }
  }

  private static void deliver(EmbeddedChannel from, EmbeddedChannel to) {
    for (Object bytes = from.readOutbound(); bytes != null; bytes = from.readOutbound()) {
      to.writeInbound(bytes);
    }
  }

  /** Unlike {@code finishAndReleaseAll}, doesn't throw the channel's pending exception. */
  private static void discard(EmbeddedChannel channel) {
    var _ = channel.close();
    channel.releaseOutbound();
  }
}
