package io.tidemark.node.outbound;

import io.tidemark.node.config.TlsFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The CAs that outgoing requests trust: the JDK's, and those in {@code outbound_ca_file}. A changed
 * file applies to the next request; an unusable one changes nothing. Thread-safe.
 */
public final class OutboundTrust {

  private static final Logger LOG = LoggerFactory.getLogger(OutboundTrust.class);

  private final @Nullable Path file;
  private List<X509Certificate> added;
  private @Nullable SSLContext context;
  private boolean failing;

  /**
   * @param file null to trust only the JDK's CAs
   */
  public OutboundTrust(@Nullable Path file) {
    this.file = file;
    this.added = List.of();
    reload();
  }

  /** Returns the same instance until the file changes. Reads the file, so it may block. */
  public synchronized SSLContext context() {
    reload();
    if (context == null) {
      try {
        context = added.isEmpty() ? SSLContext.getDefault() : trustingAlso(added);
      } catch (GeneralSecurityException | IOException e) {
        throw new IllegalStateException("the JDK's trust store can't be used", e);
      }
    }
    return context;
  }

  private synchronized void reload() {
    if (file == null) {
      return;
    }
    try {
      List<X509Certificate> found = TlsFiles.certificates(file);
      failing = false;
      if (!found.equals(added)) {
        added = found;
        context = null;
      }
    } catch (IllegalArgumentException e) {
      if (!failing) {
        LOG.warn("outbound_ca_file is not reloaded: {}", e.getMessage());
      }
      failing = true;
    }
  }

  private static SSLContext trustingAlso(List<X509Certificate> added)
      throws GeneralSecurityException, IOException {
    List<X509Certificate> all = new ArrayList<>(added);
    for (TrustManager manager : trustManagers(null)) {
      if (manager instanceof X509TrustManager jdk) {
        all.addAll(List.of(jdk.getAcceptedIssuers()));
      }
    }
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    for (X509Certificate certificate : all) {
      store.setCertificateEntry(String.valueOf(store.size()), certificate);
    }
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trustManagers(store), null);
    return context;
  }

  private static TrustManager[] trustManagers(@Nullable KeyStore store)
      throws GeneralSecurityException {
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    return factory.getTrustManagers();
  }
}
