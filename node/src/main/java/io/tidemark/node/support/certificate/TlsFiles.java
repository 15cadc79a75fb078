package io.tidemark.node.support.certificate;

import io.tidemark.node.support.UnicodeText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.RSAPrivateKey;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;

/**
 * A node's TLS certificate and private key, both in PEM. They may be the same file.
 *
 * @param certificate the node's own certificate and those of its issuers, in any order
 * @param key the private key of the node's own certificate, not encrypted
 */
public record TlsFiles(Path certificate, Path key) {

  /** Far more than a bundle of all public CAs needs. */
  private static final int BYTES_MAX = 16 << 20;

  private static final Set<String> CERTIFICATE_TYPES =
      Set.of(
          "CERTIFICATE", "X509 CERTIFICATE", "X.509 CERTIFICATE", "TRUSTED CERTIFICATE", "PKCS7");

  /**
   * A private key with its certificates.
   *
   * @param chain the key's certificate, followed by its issuers
   */
  public record Identity(PrivateKey key, List<X509Certificate> chain) {

    /** Returns a key store without a password that has this as its only entry. */
    public KeyStore keyStore() {
      try {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("node", key, null, chain.toArray(X509Certificate[]::new));
        return store;
      } catch (GeneralSecurityException | IOException e) {
        throw new IllegalArgumentException(
            "the certificate of %s can't be used: %s; issue a new one"
                .formatted(chain.getFirst().getSubjectX500Principal(), e.getMessage()),
            e);
      }
    }

    /** Omits the key. */
    @Override
    public String toString() {
      return chain.getFirst().getSubjectX500Principal().toString();
    }
  }

  /**
   * Reads both files.
   *
   * @return a key store without a password, with the key and its certificates as the only entry
   * @throws IllegalArgumentException if they can't be used; the message names the file and a fix
   */
  public KeyStore read() {
    return identity().keyStore();
  }

  /**
   * Reads both files, and puts the certificates in order.
   *
   * @throws IllegalArgumentException if they can't be used; the message names the file and a fix
   */
  public Identity identity() {
    List<X509Certificate> certificates = chain();
    PrivateKey secret = privateKey();
    List<X509Certificate> chain = CertificateChain.of(secret, certificates, Instant.now());
    if (chain.isEmpty() && !CertificateChain.isSupported(secret)) {
      throw new IllegalArgumentException(
          "%s has an unsupported type of key, %s; get a certificate for a P-256, P-384 or plain RSA key"
              .formatted(
                  key,
                  secret instanceof ECKey ec
                      ? "EC on the curve " + ec.getParams()
                      : secret.getAlgorithm()));
    }
    if (chain.isEmpty()) {
      throw new IllegalArgumentException(
          "%s is not the key of the first certificate in %s, or of any other there; give the key that the node's certificate was issued for"
              .formatted(key, certificate));
    }
    return new Identity(secret, chain);
  }

  /** Reads only the certificates, in file order. There is at least one. */
  public List<X509Certificate> chain() {
    return certificates(certificate);
  }

  /**
   * Reads the distinct certificates of a PEM or DER file. Keys and other PEM blocks are skipped.
   *
   * @return at least one
   * @throws IllegalArgumentException if there is none; the message names the file and a fix
   */
  public static List<X509Certificate> certificates(Path file) {
    return certificates(bytes(file), file);
  }

  /** Like {@link #certificates(Path)}, for a file that has been read. */
  public static List<X509Certificate> certificates(byte[] content, Path file) {
    Set<X509Certificate> certificates = new LinkedHashSet<>();
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      for (byte[] der : encodedCertificates(content)) {
        factory
            .generateCertificates(new ByteArrayInputStream(der))
            .forEach(one -> certificates.add((X509Certificate) one));
      }
    } catch (CertificateException | IOException | RuntimeException e) {
      throw damaged(file, "certificates", e);
    }
    if (certificates.isEmpty()) {
      throw new IllegalArgumentException(
          "%s has no certificate; give a PEM file with '-----BEGIN CERTIFICATE-----'"
              .formatted(file));
    }
    return List.copyOf(certificates);
  }

  private static List<byte[]> encodedCertificates(byte[] content) throws IOException {
    List<PemObject> blocks = pemBlocks(content);
    return blocks.isEmpty()
        ? List.of(content)
        : blocks.stream()
            .filter(block -> CERTIFICATE_TYPES.contains(block.getType()))
            .map(PemObject::getContent)
            .toList();
  }

  /** Reads only the private key. */
  public PrivateKey privateKey() {
    for (PemObject object : keyObjects()) {
      if (object.getType().equals("ENCRYPTED PRIVATE KEY")
          || !object.getHeaders().isEmpty()) { // The legacy marker of encryption.
        throw new IllegalArgumentException(
            "%s is encrypted, and a node can't prompt for a password; decrypt it with 'openssl pkey -in %s -out FILE' and make the result readable only by this user"
                .formatted(key, key));
      }
      if (object.getType().endsWith("PRIVATE KEY")) {
        try {
          PrivateKeyInfo info = keyInfo(object);
          return KeyFactory.getInstance(info.getPrivateKeyAlgorithm().getAlgorithm().getId())
              .generatePrivate(new PKCS8EncodedKeySpec(info.getEncoded()));
        } catch (GeneralSecurityException | IOException | RuntimeException e) {
          throw damaged(key, "a key", e);
        }
      }
    }
    throw new IllegalArgumentException(
        "%s has no private key; give a PEM file with '-----BEGIN PRIVATE KEY-----'".formatted(key));
  }

  /** Converts the legacy algorithm-specific formats to PKCS #8. */
  private static PrivateKeyInfo keyInfo(PemObject object) throws IOException {
    return switch (object.getType()) {
      case "RSA PRIVATE KEY" ->
          keyInfo(
              PKCSObjectIdentifiers.rsaEncryption,
              DERNull.INSTANCE,
              RSAPrivateKey.getInstance(object.getContent()));
      case "EC PRIVATE KEY" -> {
        ECPrivateKey ec = ECPrivateKey.getInstance(object.getContent());
        yield keyInfo(X9ObjectIdentifiers.id_ecPublicKey, ec.getParametersObject(), ec);
      }
      default -> PrivateKeyInfo.getInstance(object.getContent());
    };
  }

  private static PrivateKeyInfo keyInfo(
      ASN1ObjectIdentifier algorithm, ASN1Encodable parameters, ASN1Encodable key)
      throws IOException {
    return new PrivateKeyInfo(new AlgorithmIdentifier(algorithm, parameters), key);
  }

  private List<PemObject> keyObjects() {
    byte[] content = bytes(key);
    try {
      return pemBlocks(content);
    } catch (IOException | RuntimeException e) {
      throw damaged(key, "a key", e);
    }
  }

  private static List<PemObject> pemBlocks(byte[] content) throws IOException {
    // 'cat' joins files that lack a final newline.
    String text = UnicodeText.decode(content).replace("----------BEGIN ", "-----\n-----BEGIN ");
    List<PemObject> blocks = new ArrayList<>();
    try (PemReader reader = new PemReader(new StringReader(text))) {
      for (PemObject block = reader.readPemObject();
          block != null;
          block = reader.readPemObject()) {
        blocks.add(block);
      }
    }
    return blocks;
  }

  private static byte[] bytes(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] content = in.readNBytes(BYTES_MAX + 1);
      if (content.length > BYTES_MAX) {
        throw new IOException("it is larger than %d MiB".formatted(BYTES_MAX >> 20));
      }
      return content;
    } catch (NoSuchFileException e) {
      throw new IllegalArgumentException(
          "there is no file %s; give the path of one, as this machine sees it".formatted(file), e);
    } catch (AccessDeniedException e) {
      throw new IllegalArgumentException(
          "%s may not be read by the user '%s'; give that user read permission"
              .formatted(file, System.getProperty("user.name")),
          e);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "%s can't be read: %s; give a PEM file".formatted(file, e.getMessage()), e);
    }
  }

  private static IllegalArgumentException damaged(Path file, String content, Exception e) {
    return new IllegalArgumentException(
        "%s can't be read as %s in PEM: %s; get a new copy of it"
            .formatted(file, content, e.getMessage()),
        e);
  }
}
