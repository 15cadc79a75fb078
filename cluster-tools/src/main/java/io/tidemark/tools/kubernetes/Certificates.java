package io.tidemark.tools.kubernetes;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.tls.CertificateAuthority;
import io.tidemark.node.cluster.tls.PemText;
import io.tidemark.node.support.certificate.TlsFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The certificates of peer TLS. The CA, the voters and the issuers each have a Secret of their own,
 * so that a pod mounts only what it needs. Keys are never replaced.
 */
final class Certificates {
  private static final Duration AUTHORITY_LIFE = Duration.ofDays(3_652);
  private static final Duration LIFE = Duration.ofDays(365);
  private static final Duration RENEW_BEFORE = Duration.ofDays(120);
  private static final String AUTHORITY = "authority";
  private static final String VOTERS = "voter-tls";
  private static final String ISSUERS = "issuer-tls";
  private static final String ISSUER = "issuer";

  private final Release release;
  private final Instant now;
  private final Consumer<String> log;

  Certificates(Release release, Instant now, Consumer<String> log) {
    this.release = release;
    this.now = now;
    this.log = log;
  }

  /** Creates what is missing, for as many voters as there can ever be. */
  void create() throws IOException, InterruptedException, UnsafeStepException {
    if (release.secret(AUTHORITY).isEmpty()) {
      if (release.secret(VOTERS).isPresent() || release.secret(ISSUERS).isPresent()) {
        throw missingAuthority();
      }
      CertificateAuthority made = CertificateAuthority.create(now, AUTHORITY_LIFE);
      create(
          AUTHORITY,
          Map.of(
              "authority.crt",
              PemText.of(made.certificate()),
              "authority.key",
              PemText.of(made.key())));
    }
    CertificateAuthority authority = authority();
    for (String secret : List.of(VOTERS, ISSUERS)) {
      if (release.secret(secret).isEmpty()) {
        Map<String, String> files = new TreeMap<>();
        files.put("authority.crt", PemText.of(authority.certificate()));
        for (String owner : owners(secret)) {
          KeyPair pair = CertificateAuthority.newKey();
          files.put(owner + ".key", PemText.of(pair.getPrivate()));
          files.put(owner + ".crt", sign(authority, owner, pair.getPublic()));
        }
        create(secret, files);
      }
    }
  }

  private void create(String secret, Map<String, String> files)
      throws IOException, InterruptedException {
    if (release.createSecret(secret, files)) {
      log.accept("created Secret %s-%s".formatted(release.name(), secret));
    }
  }

  /** Extends the certificates that expire soon. Nodes load them without a restart. */
  void renew() throws IOException, InterruptedException, UnsafeStepException {
    CertificateAuthority authority = authority();
    for (String suffix : List.of(VOTERS, ISSUERS)) {
      Release.Secret secret =
          release
              .secret(suffix)
              .orElseThrow(() ->
                  new IOException(
                      "Secret %s-%s is missing; 'helm upgrade' creates it"
                          .formatted(release.name(), suffix)));
      boolean changed = false;
      for (String owner : owners(suffix)) {
        X509Certificate old = certificate(secret, owner);
        if (old.getNotAfter().toInstant().isBefore(now.plus(RENEW_BEFORE))) {
          secret.put(owner + ".crt", sign(authority, owner, old.getPublicKey()));
          changed = true;
        }
      }
      if (changed) {
        release.save(secret);
      }
      log.accept(
          (changed
                  ? "renewed the certificates in Secret %s"
                  : "the certificates in Secret %s need no renewal")
              .formatted(secret.name()));
    }
  }

  private List<String> owners(String secret) {
    return secret.equals(ISSUERS)
        ? List.of(ISSUER)
        : IntStream.range(0, Release.VOTERS_MAX).mapToObj(release::voter).toList();
  }

  private String sign(CertificateAuthority authority, String owner, PublicKey key) {
    return PemText.of(
        owner.equals(ISSUER)
            ? authority.issueForIssuers(key, now, LIFE)
            : authority.issue(new NodeName(owner), key, now, LIFE));
  }

  private CertificateAuthority authority()
      throws IOException, InterruptedException, UnsafeStepException {
    Release.Secret secret = release.secret(AUTHORITY).orElseThrow(this::missingAuthority);
    try {
      byte[] key =
          Base64.getMimeDecoder()
              .decode(secret.get("authority.key").replaceAll("-----.*?-----", ""));
      return new CertificateAuthority(
          certificate(secret, AUTHORITY),
          KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key)));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IOException(
          "authority.key in Secret %s is not an EC key in PKCS #8; restore the Secret"
              .formatted(secret.name()),
          e);
    }
  }

  private UnsafeStepException missingAuthority() {
    return new UnsafeStepException(
        "Secret %1$s-authority is missing, and nodes would reject the certificates of a new CA; restore it, or delete the Secrets %1$s-voter-tls and %1$s-issuer-tls and run 'helm upgrade'"
            .formatted(release.name()));
  }

  static X509Certificate certificate(Release.Secret secret, String owner) throws IOException {
    byte[] pem = secret.get(owner + ".crt").getBytes(StandardCharsets.UTF_8);
    try {
      return TlsFiles.certificates(pem, Path.of(owner + ".crt")).getFirst();
    } catch (IllegalArgumentException e) {
      throw new IOException(
          "%s.crt in Secret %s is not a certificate; restore the Secret"
              .formatted(owner, secret.name()),
          e);
    }
  }
}
