package io.tidemark.node.support.certificate;

import java.security.GeneralSecurityException;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Builds the chain that TLS needs from certificates in any order. */
final class CertificateChain {

  private static final byte[] PROBE = {1};

  private CertificateChain() {}

  /**
   * Returns the key's certificate, followed by its issuers. Duplicates and unrelated certificates
   * are left out. Among alternatives, one that is valid now is preferred.
   *
   * @return empty if no certificate matches the key
   */
  static List<X509Certificate> of(PrivateKey key, List<X509Certificate> certificates, Instant now) {
    Comparator<X509Certificate> byValidity = Comparator.comparing(one -> isValid(one, now));
    List<X509Certificate> chain = new ArrayList<>();
    Optional<X509Certificate> next =
        certificates.stream()
            .filter(one -> matches(key, one.getPublicKey()))
            .max(byValidity.thenComparing(X509Certificate::getNotAfter));
    while (next.isPresent()) {
      X509Certificate last = next.get();
      chain.add(last);
      next =
          certificates.stream()
              .filter(one -> !chain.contains(one) && isIssuerOf(one, last))
              .max(byValidity);
    }
    return List.copyOf(chain);
  }

  private static boolean isValid(X509Certificate certificate, Instant now) {
    return !now.isBefore(certificate.getNotBefore().toInstant())
        && !now.isAfter(certificate.getNotAfter().toInstant());
  }

  static boolean isIssuerOf(X509Certificate issuer, X509Certificate certificate) {
    if (!issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
      return false;
    }
    try {
      certificate.verify(issuer.getPublicKey());
      return true;
    } catch (NoSuchAlgorithmException _) {
      return true; // Clients may support an algorithm that this JDK lacks.
    } catch (GeneralSecurityException _) {
      return false; // A CA with the same name and another key.
    }
  }

  /** Returns whether this JDK can sign with a key of this algorithm and curve. */
  static boolean isSupported(PrivateKey key) {
    try {
      var _ = signProbe(key);
      return true;
    } catch (GeneralSecurityException | RuntimeException _) {
      return key.getAlgorithm().equals("RSA"); // Then it is damaged, and matches no certificate.
    }
  }

  private static boolean matches(PrivateKey secret, PublicKey published) {
    try {
      Signature signature = signatureFor(secret);
      signature.initVerify(published);
      signature.update(PROBE);
      return signature.verify(signProbe(secret));
    } catch (GeneralSecurityException | RuntimeException _) {
      return false; // The keys are of different types, or one is damaged.
    }
  }

  private static byte[] signProbe(PrivateKey key) throws GeneralSecurityException {
    Signature signature = signatureFor(key);
    signature.initSign(key);
    signature.update(PROBE);
    return signature.sign();
  }

  private static Signature signatureFor(PrivateKey key) throws NoSuchAlgorithmException {
    return Signature.getInstance(
        switch (key.getAlgorithm()) {
          case "RSA" -> "SHA256withRSA";
          case "EC" -> "SHA256withECDSA";
          default -> key.getAlgorithm();
        });
  }
}
