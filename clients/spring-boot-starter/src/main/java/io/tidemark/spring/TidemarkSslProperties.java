package io.tidemark.spring;

import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;

/**
 * Which CAs the client trusts instead of the JDK's. Set at most one of the two.
 *
 * @param bundle the name of an SSL bundle
 * @param caCertificate the location of a PEM file with CA certificates: a path, or classpath:...
 */
@ConfigurationProperties("tidemark.ssl")
public record TidemarkSslProperties(
    @DefaultValue("") String bundle, @DefaultValue("") String caCertificate) {

  public TidemarkSslProperties {
    if (!bundle.isEmpty() && !caCertificate.isEmpty()) {
      throw new IllegalArgumentException(
          "tidemark.ssl.bundle and tidemark.ssl.ca-certificate are both set; remove one of them");
    }
  }

  /** Returns the TLS context; empty if the JDK's default applies. */
  Optional<SSLContext> sslContext(Supplier<SslBundles> bundles) {
    if (!bundle.isEmpty()) {
      return Optional.of(bundles.get().getBundle(bundle).createSslContext());
    }
    if (caCertificate.isEmpty()) {
      return Optional.empty();
    }
    try {
      PemSslStoreDetails trusted = PemSslStoreDetails.forCertificate(caCertificate);
      return Optional.of(SslBundle.of(new PemSslStoreBundle(null, trusted)).createSslContext());
    } catch (RuntimeException e) {
      throw new IllegalStateException(
          "tidemark.ssl.ca-certificate: %s can't be read as certificates in PEM: %s"
              .formatted(caCertificate, e.getMessage()),
          e);
    }
  }
}
