package io.tidemark.node.cluster.tls;

import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.Sha256;
import io.tidemark.node.config.NodeUri;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HexFormat;
import org.bouncycastle.asn1.ASN1EncodableVector;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

/**
 * A cluster's private CA, which issues its members' certificates. Only the command line uses it; a
 * node reads certificates and never creates any.
 *
 * @param certificate self-signed
 * @param key the certificate's private key
 */
public record CertificateAuthority(X509Certificate certificate, PrivateKey key) {

  /** Certificates are backdated by this much, for nodes whose clocks are behind. */
  static final Duration BACKDATED = Duration.ofHours(1);

  private static final String CURVE = "secp256r1";
  private static final AlgorithmIdentifier SIGNATURE =
      new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);

  /** Fits the 20 bytes that a serial number may have (RFC 5280, section 4.1.2.2). */
  private static final int SERIAL_BITS = 127;

  private static final int NAME_BYTES = 4;

  /**
   * Creates a CA with a random name, so that two CAs are never confused.
   *
   * @param life how long it is valid
   */
  public static CertificateAuthority create(Instant now, Duration life) {
    KeyPair pair = newKey();
    byte[] mark = new byte[NAME_BYTES];
    new SecureRandom().nextBytes(mark);
    X500Name name = new X500Name("CN=Tidemark authority " + HexFormat.of().formatHex(mark));
    ExtensionsGenerator extensions = new ExtensionsGenerator();
    add(extensions, Extension.basicConstraints, true, new BasicConstraints(0));
    add(extensions, Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign));
    // Strict verifiers, such as Python's since 3.13, require key identifiers.
    add(
        extensions,
        Extension.subjectKeyIdentifier,
        false,
        new SubjectKeyIdentifier(keyIdentifier(pair.getPublic())));
    return new CertificateAuthority(
        signed(name, name, pair.getPublic(), pair.getPrivate(), now, now.plus(life), extensions),
        pair.getPrivate());
  }

  /** Generates an ECDSA P-256 key pair for a node or a CA. */
  public static KeyPair newKey() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec(CURVE));
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JDK can't generate a key on " + CURVE, e);
    }
  }

  /**
   * Issues a peer certificate for a node.
   *
   * @param key the node's public key
   * @param life how long it is valid, but never longer than this CA
   * @throws IllegalArgumentException if this CA has expired
   */
  public X509Certificate issue(NodeName node, PublicKey key, Instant now, Duration life) {
    return issue(
        new X500Name("CN=" + node),
        new GeneralNames(new GeneralName(GeneralName.uniformResourceIdentifier, NodeUri.of(node))),
        new ExtendedKeyUsage(
            new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth}),
        key,
        now,
        life);
  }

  /**
   * Issues the peer certificate that all issuer nodes share. It identifies no member, and is valid
   * only for outgoing connections.
   *
   * @param life how long it is valid, but never longer than this CA
   * @throws IllegalArgumentException if this CA has expired
   */
  public X509Certificate issueForIssuers(PublicKey key, Instant now, Duration life) {
    return issue(
        new X500Name("CN=Tidemark issuer"),
        new GeneralNames(new GeneralName(GeneralName.uniformResourceIdentifier, NodeUri.ISSUER)),
        new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth),
        key,
        now,
        life);
  }

  /**
   * Issues a server certificate for HTTPS and the Redis port. It has no {@link NodeUri}, so peers
   * refuse it.
   *
   * @param life how long it is valid, but never longer than this CA
   * @throws IllegalArgumentException if this CA has expired
   */
  public X509Certificate issueHttps(
      NodeName node, HostNames hosts, PublicKey key, Instant now, Duration life) {
    // Clients may fall back to the common name, so it must not look like a host name.
    return issue(
        new X500Name("OU=" + node + ",CN=Tidemark HTTPS"),
        hosts.alternativeNames(),
        new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth),
        key,
        now,
        life);
  }

  private X509Certificate issue(
      X500Name subject,
      GeneralNames names,
      ExtendedKeyUsage usage,
      PublicKey key,
      Instant now,
      Duration life) {
    Instant last = certificate.getNotAfter().toInstant();
    if (!now.isBefore(last)) {
      throw new IllegalArgumentException("the CA expired at " + last);
    }
    Instant end = now.plus(life);
    ExtensionsGenerator extensions = new ExtensionsGenerator();
    add(extensions, Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
    add(extensions, Extension.extendedKeyUsage, false, usage);
    add(extensions, Extension.subjectAlternativeName, false, names);
    byte[] identifier = certificate.getExtensionValue(Extension.subjectKeyIdentifier.getId());
    if (identifier != null) {
      byte[] octets =
          SubjectKeyIdentifier.getInstance(ASN1OctetString.getInstance(identifier).getOctets())
              .getKeyIdentifier();
      add(extensions, Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(octets));
    }
    return signed(
        X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded()),
        subject,
        key,
        this.key,
        now,
        end.isBefore(last) ? end : last,
        extensions);
  }

  private static byte[] keyIdentifier(PublicKey key) {
    return Sha256.begin().digest(key.getEncoded());
  }

  private static X509Certificate signed(
      X500Name issuer,
      X500Name subject,
      PublicKey published,
      PrivateKey by,
      Instant now,
      Instant end,
      ExtensionsGenerator extensions) {
    V3TBSCertificateGenerator generator = new V3TBSCertificateGenerator();
    generator.setSerialNumber(
        new ASN1Integer(new BigInteger(SERIAL_BITS, new SecureRandom()).add(BigInteger.ONE)));
    generator.setSignature(SIGNATURE);
    generator.setIssuer(issuer);
    generator.setSubject(subject);
    generator.setStartDate(new Time(Date.from(now.minus(BACKDATED))));
    generator.setEndDate(new Time(Date.from(end)));
    generator.setSubjectPublicKeyInfo(SubjectPublicKeyInfo.getInstance(published.getEncoded()));
    generator.setExtensions(extensions.generate());
    TBSCertificate content = generator.generateTBSCertificate();
    try {
      Signature signature = Signature.getInstance("SHA256withECDSA");
      signature.initSign(by);
      signature.update(content.getEncoded());
      ASN1EncodableVector parts = new ASN1EncodableVector();
      parts.add(content);
      parts.add(SIGNATURE);
      parts.add(new DERBitString(signature.sign()));
      return (X509Certificate)
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(new DERSequence(parts).getEncoded()));
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("a certificate can't be created", e);
    }
  }

  private static void add(
      ExtensionsGenerator extensions,
      org.bouncycastle.asn1.ASN1ObjectIdentifier type,
      boolean critical,
      org.bouncycastle.asn1.ASN1Encodable value) {
    try {
      extensions.addExtension(type, critical, value);
    } catch (IOException e) {
      throw new IllegalStateException("an extension can't be encoded", e);
    }
  }
}
