package io.tidemark.http.tls;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslContext;
import io.netty.util.ReferenceCountUtil;
import java.security.KeyStore;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;

/**
 * Encrypts the Redis port's connections with the current certificate. Thread-safe: the lock keeps a
 * context's native memory from being freed before a new connection has its reference.
 */
public final class RedisTls implements AutoCloseable {
  private final Disposable renewals;

  /** Null once closed. */
  private @Nullable SslContext context;

  /**
   * Follows the certificate until it is closed.
   *
   * @throws IllegalArgumentException if the certificate is unusable
   */
  public RedisTls(ServedCertificate certificate) {
    context = contextOf(certificate.first());
    renewals = certificate.renewals(RedisTls::contextOf).subscribe(this::replace);
  }

  private static SslContext contextOf(KeyStore store) {
    return ServerContexts.create("Redis", store, _ -> {});
  }

  /** Adds TLS to a new connection, or closes the connection if the port has stopped. */
  public synchronized void secure(Channel channel) {
    if (context == null) {
      var _ = channel.close();
    } else {
      channel.pipeline().addLast(context.newHandler(channel.alloc()));
    }
  }

  private synchronized void replace(@Nullable SslContext next) {
    if (context == null) {
      ReferenceCountUtil.release(next);
    } else {
      ReferenceCountUtil.release(context);
      context = next;
    }
  }

  @Override
  public void close() {
    renewals.dispose();
    replace(null);
  }
}
