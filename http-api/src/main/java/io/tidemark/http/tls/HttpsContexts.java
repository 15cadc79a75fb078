package io.tidemark.http.tls;

import io.micronaut.http.netty.NettySslContextBuilder;
import io.micronaut.http.server.netty.ssl.NettyServerSslFactory;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.util.Objects;

/**
 * Gives Micronaut a TLS context for each certificate, which it releases when the next one arrives.
 * Its own factory would use BoringSSL even for a certificate with which every handshake fails.
 */
public final class HttpsContexts extends NettyServerSslFactory {

  @Override
  public NettySslContextBuilder serverBuilder() {
    return new NettySslContextBuilder(/* server= */ true) {
      @Override
      public SslContext buildTcp() {
        return ServerContexts.create(
            "HTTPS", Objects.requireNonNull(keyStore()), HttpsContexts::offerHttp2);
      }
    };
  }

  private static void offerHttp2(SslContextBuilder builder) {
    builder.applicationProtocolConfig(
        new ApplicationProtocolConfig(
            ApplicationProtocolConfig.Protocol.ALPN,
            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
            ApplicationProtocolNames.HTTP_2,
            ApplicationProtocolNames.HTTP_1_1));
  }
}
