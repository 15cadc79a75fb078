package io.tidemark.http.tls;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.tls.CertificateAuthority;
import io.tidemark.node.cluster.tls.PemText;
import io.tidemark.node.support.certificate.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;

/** Creates certificates that Java clients accept for {@code localhost}, valid for a day. */
public final class LocalCertificate {

  private LocalCertificate() {}

  /**
   * Writes {@code node.crt} and {@code node.key}.
   *
   * @param key an algorithm, or a curve such as {@code secp256r1}
   */
  public static TlsFiles write(Path directory, String key)
      throws IOException, GeneralSecurityException {
    boolean curve = key.startsWith("secp");
    KeyPairGenerator generator = KeyPairGenerator.getInstance(curve ? "EC" : key);
    if (curve) {
      generator.initialize(new ECGenParameterSpec(key));
    } else if (key.equals("RSA")) {
      generator.initialize(2_048);
    }
    KeyPair pair = generator.generateKeyPair();
    Instant now = Instant.now();
    Duration life = Duration.ofDays(1);
    X509Certificate certificate =
        CertificateAuthority.create(now, life)
            .issue(new NodeName("localhost"), pair.getPublic(), now, life);
    return new TlsFiles(
        Files.writeString(directory.resolve("node.crt"), PemText.of(certificate)),
        Files.writeString(directory.resolve("node.key"), PemText.of(pair.getPrivate())));
  }
}
