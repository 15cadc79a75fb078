package io.tidemark.tools.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Detects a request that failed because it used {@code http} on an HTTPS port, or the reverse. The
 * exception doesn't reveal this, so the node is probed once with the other scheme.
 */
final class WrongScheme {

  private static final int PROBE_MILLIS_MAX = 1_000;

  private WrongScheme() {}

  /**
   * Returns the endpoint's URI with the correct scheme.
   *
   * @param failure the exception from a request to the endpoint
   * @return null if the scheme did not cause the failure
   */
  static @Nullable URI corrected(Endpoint endpoint, IOException failure) {
    if (failure instanceof ConnectException
        || failure instanceof UnknownHostException
        || failure.getCause() instanceof CertificateException) {
      return null;
    }
    URI base = endpoint.base();
    boolean encrypted = "https".equals(base.getScheme());
    return (encrypted ? speaksClearText(base) : speaksTls(base))
        ? URI.create((encrypted ? "http://" : "https://") + base.getRawAuthority())
        : null;
  }

  private static boolean speaksClearText(URI base) {
    try {
      HttpURLConnection connection =
          (HttpURLConnection)
              URI.create("http://" + base.getRawAuthority() + "/health/liveness")
                  .toURL()
                  .openConnection();
      connection.setConnectTimeout(PROBE_MILLIS_MAX);
      connection.setReadTimeout(PROBE_MILLIS_MAX);
      connection.setInstanceFollowRedirects(false);
      try {
        return connection.getResponseCode() > 0;
      } finally {
        connection.disconnect();
      }
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns whether the server presents a certificate, trusted or not. */
  private static boolean speaksTls(URI base) {
    int port = base.getPort() < 0 ? 80 : base.getPort();
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(base.getHost(), port), PROBE_MILLIS_MAX);
      socket.setSoTimeout(PROBE_MILLIS_MAX);
      SSLSocketFactory factory = (SSLSocketFactory) SSLSocketFactory.getDefault();
      try (SSLSocket tls = (SSLSocket) factory.createSocket(socket, base.getHost(), port, true)) {
        tls.startHandshake();
        return true;
      }
    } catch (IOException e) {
      return e.getCause() instanceof CertificateException;
    }
  }
}
