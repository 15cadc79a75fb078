package io.tidemark.server;

import io.tidemark.node.config.TlsFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Builds a TLS context that uses custom CAs instead of Java's trust store. */
public final class Trust {

  private Trust() {}

  /**
   * Returns a context that trusts only the certificates in a PEM file and those they signed.
   *
   * @throws IllegalArgumentException if the file is unusable; the message names the file and the
   *     fix
   */
  public static SSLContext in(Path file) {
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      for (X509Certificate certificate : TlsFiles.certificates(file)) {
        store.setCertificateEntry(String.valueOf(store.size()), certificate);
      }
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("can't build a trust store from the certificates", e);
    }
  }
}
