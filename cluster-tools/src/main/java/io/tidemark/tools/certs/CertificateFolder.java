package io.tidemark.tools.certs;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.tls.CertificateAuthority;
import io.tidemark.node.cluster.tls.HostNames;
import io.tidemark.node.cluster.tls.PemText;
import io.tidemark.node.config.NodeUri;
import io.tidemark.node.support.certificate.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A directory with a CA ({@code authority.crt} and {@code authority.key}) and the certificates it
 * issued. Each node has a subdirectory with everything it needs; the file names are the same for
 * all nodes. An HTTPS certificate has a separate subdirectory, {@code https-NAME}. The certificate
 * that all issuer nodes share is in {@code issuer}.
 */
final class CertificateFolder {

  private static final Duration AUTHORITY_LIFE = Duration.ofDays(3_652);

  private static final String AUTHORITY = "authority.crt";
  private static final String AUTHORITY_KEY = "authority.key";
  private static final String NODE = "node.crt";
  private static final String NODE_KEY = "node.key";
  private static final String HTTPS_PREFIX = "https-";
  private static final String HTTPS = "https.crt";
  private static final String HTTPS_KEY = "https.key";

  private static final String ISSUER_FOLDER = "issuer";
  private static final String ISSUER = "issuer.crt";
  private static final String ISSUER_KEY = "issuer.key";

  private final Path folder;

  CertificateFolder(Path folder) {
    this.folder = folder;
  }

  /** A certificate and its file. */
  record Found(Path file, X509Certificate certificate) {

    /** Returns {@code authority}, the node name, {@code issuer}, or {@code https-NAME}. */
    String owner() {
      return isHttps() || isIssuer()
          ? file.getName(file.getNameCount() - 2).toString()
          : NodeUri.in(certificate).map(NodeName::value).orElse("authority");
    }

    boolean isHttps() {
      return file.endsWith(HTTPS);
    }

    boolean isIssuer() {
      return file.endsWith(ISSUER);
    }

    Instant end() {
      return certificate.getNotAfter().toInstant();
    }
  }

  /** Creates the CA. */
  Found init() throws CertificateRefusedException, IOException {
    Path certificate = folder.resolve(AUTHORITY);
    Path key = folder.resolve(AUTHORITY_KEY);
    if (Files.exists(certificate)) {
      throw new CertificateRefusedException(
          CertificateRefusedException.CONFLICT,
          "%s already has a CA; to create a second one, choose another folder with --dir"
              .formatted(folder));
    }
    if (Files.exists(key)) {
      throw new CertificateRefusedException(
          CertificateRefusedException.CONFLICT,
          ("%s has no %s beside it; restore it, or remove the key if it is left over from an"
                  + " interrupted init")
              .formatted(key, AUTHORITY));
    }
    CertificateFiles.makeFolder(folder);
    CertificateAuthority made = CertificateAuthority.create(Instant.now(), AUTHORITY_LIFE);
    CertificateFiles.writeSecret(key, PemText.of(made.key()));
    CertificateFiles.replacePublic(certificate, PemText.of(made.certificate()));
    return new Found(certificate, made.certificate());
  }

  /** Fails if the node already has a directory. */
  void requireNew(NodeName node) throws CertificateRefusedException {
    Path own = folder.resolve(node.value());
    if (Files.exists(own)) {
      throw new CertificateRefusedException(
          CertificateRefusedException.CONFLICT,
          ("%s exists already; 'tidemark certs renew %s' extends the certificate, and for a"
                  + " new key move the folder away first")
              .formatted(own, node));
    }
  }

  /** Creates a node's directory atomically. */
  Found issue(NodeName node, Duration life) throws CertificateRefusedException, IOException {
    requireNew(node);
    CertificateAuthority authority = authority();
    KeyPair pair = CertificateAuthority.newKey();
    X509Certificate certificate =
        signed(() -> authority.issue(node, pair.getPublic(), Instant.now(), life));
    return install(
        folder.resolve(node.value()).resolve(NODE), NODE_KEY, authority, certificate, pair);
  }

  /** Fails if the issuers already have a directory. */
  void requireNewIssuer() throws CertificateRefusedException {
    Path own = folder.resolve(ISSUER_FOLDER);
    if (Files.exists(own)) {
      throw new CertificateRefusedException(
          CertificateRefusedException.CONFLICT,
          "%s exists already; 'tidemark certs renew --issuer' extends the certificate, and for a new key move the folder away first"
              .formatted(own));
    }
  }

  /** Creates the issuers' directory atomically. */
  Found issueIssuer(Duration life) throws CertificateRefusedException, IOException {
    requireNewIssuer();
    CertificateAuthority authority = authority();
    KeyPair pair = CertificateAuthority.newKey();
    X509Certificate certificate =
        signed(() -> authority.issueForIssuers(pair.getPublic(), Instant.now(), life));
    return install(issuerFile(), ISSUER_KEY, authority, certificate, pair);
  }

  /** Atomically creates the directory of {@code file}, with the key and the CA beside it. */
  private Found install(
      Path file,
      String keyName,
      CertificateAuthority authority,
      X509Certificate certificate,
      KeyPair pair)
      throws IOException {
    Path own = Objects.requireNonNull(file.getParent());
    Path staging = Files.createTempDirectory(folder, "." + own.getFileName() + "-");
    CertificateFiles.writePublic(staging.resolve(AUTHORITY), PemText.of(authority.certificate()));
    CertificateFiles.writePublic(staging.resolve(file.getFileName()), PemText.of(certificate));
    CertificateFiles.writeSecret(staging.resolve(keyName), PemText.of(pair.getPrivate()));
    CertificateFiles.move(staging, own);
    return new Found(file, certificate);
  }

  private Path issuerFile() {
    return folder.resolve(ISSUER_FOLDER).resolve(ISSUER);
  }

  boolean hasIssuer() {
    return Files.exists(issuerFile());
  }

  /** Renews the issuers' certificate. The key stays the same. */
  Found renewIssuer(Duration life) throws CertificateRefusedException, IOException {
    CertificateAuthority authority = authority();
    Path file = issuerFile();
    if (!hasIssuer()) {
      throw new CertificateRefusedException(
          CertificateRefusedException.FAILED,
          "there is no %s; make it with 'tidemark certs issue --issuer', or name the folder with --dir"
              .formatted(file));
    }
    X509Certificate old = read(file);
    if (!NodeUri.isIssuer(old)) {
      throw new CertificateRefusedException(
          CertificateRefusedException.FAILED, "%s is not an issuer certificate".formatted(file));
    }
    X509Certificate certificate =
        signed(() -> authority.issueForIssuers(old.getPublicKey(), Instant.now(), life));
    CertificateFiles.replacePublic(file, PemText.of(certificate));
    return new Found(file, certificate);
  }

  /** Creates the folder of an HTTPS certificate atomically. */
  Found issueHttps(NodeName name, HostNames hosts, Duration life)
      throws CertificateRefusedException, IOException {
    Path own = httpsFolder(name);
    if (Files.exists(own)) {
      throw new CertificateRefusedException(
          CertificateRefusedException.CONFLICT,
          "%s exists already; 'tidemark certs renew %s' extends the certificate, and for other hosts or a new key move the folder away first"
              .formatted(own, name));
    }
    CertificateAuthority authority = authority();
    KeyPair pair = CertificateAuthority.newKey();
    X509Certificate certificate =
        signed(() -> authority.issueHttps(name, hosts, pair.getPublic(), Instant.now(), life));
    return install(own.resolve(HTTPS), HTTPS_KEY, authority, certificate, pair);
  }

  private Path httpsFolder(NodeName name) {
    return folder.resolve(HTTPS_PREFIX + name);
  }

  /** Renews the certificates of a name: for peers, for HTTPS, or both. The keys stay the same. */
  List<Found> renew(NodeName name, Duration life) throws CertificateRefusedException, IOException {
    boolean https = Files.exists(httpsFolder(name).resolve(HTTPS));
    List<Found> renewed = new ArrayList<>();
    if (!https || Files.exists(folder.resolve(name.value()).resolve(NODE))) {
      renewed.add(renewPeer(name, life));
    }
    if (https) {
      renewed.add(renewHttps(name, life));
    }
    return renewed;
  }

  private Found renewHttps(NodeName name, Duration life)
      throws CertificateRefusedException, IOException {
    CertificateAuthority authority = authority();
    Path file = httpsFolder(name).resolve(HTTPS);
    X509Certificate old = read(file);
    HostNames hosts = hostsOf(file, old);
    X509Certificate certificate =
        signed(() -> authority.issueHttps(name, hosts, old.getPublicKey(), Instant.now(), life));
    CertificateFiles.replacePublic(file, PemText.of(certificate));
    return new Found(file, certificate);
  }

  private static HostNames hostsOf(Path file, X509Certificate certificate)
      throws CertificateRefusedException {
    try {
      return HostNames.in(certificate);
    } catch (IllegalArgumentException e) {
      throw new CertificateRefusedException(
          CertificateRefusedException.FAILED,
          "%s is not an HTTPS certificate: %s".formatted(file, e.getMessage()));
    }
  }

  private Found renewPeer(NodeName node, Duration life)
      throws CertificateRefusedException, IOException {
    CertificateAuthority authority = authority();
    Path file = folder.resolve(node.value()).resolve(NODE);
    if (!Files.exists(file)) {
      throw new CertificateRefusedException(
          CertificateRefusedException.FAILED,
          "there is no %s; make it with 'tidemark certs issue %s', or name the folder with --dir"
              .formatted(file, node));
    }
    X509Certificate old = read(file);
    if (!NodeUri.in(old).equals(Optional.of(node))) {
      throw new CertificateRefusedException(
          CertificateRefusedException.FAILED,
          "%s is not a certificate of node %s".formatted(file, node));
    }
    X509Certificate certificate =
        signed(() -> authority.issue(node, old.getPublicKey(), Instant.now(), life));
    CertificateFiles.replacePublic(file, PemText.of(certificate));
    return new Found(file, certificate);
  }

  /** Returns the names that have a peer or HTTPS certificate here. */
  List<NodeName> nodes() throws CertificateRefusedException, IOException {
    requireAuthority();
    try (Stream<Path> entries = Files.list(folder)) {
      return entries
          .map(CertificateFolder::nameOf)
          .distinct()
          .filter(NodeName::isValid)
          .map(NodeName::new)
          .sorted()
          .toList();
    }
  }

  /** Returns the name that an entry's certificate belongs to, or an empty string if it has none. */
  private static String nameOf(Path entry) {
    String name = entry.getFileName().toString();
    if (name.startsWith(HTTPS_PREFIX) && Files.exists(entry.resolve(HTTPS))) {
      return name.substring(HTTPS_PREFIX.length());
    }
    return Files.exists(entry.resolve(NODE)) ? name : "";
  }

  /** Returns all certificates, starting with the CA's. */
  List<Found> all() throws CertificateRefusedException, IOException {
    List<Found> found = new ArrayList<>();
    for (NodeName node : nodes()) {
      for (Path file :
          List.of(folder.resolve(node.value()).resolve(NODE), httpsFolder(node).resolve(HTTPS))) {
        if (Files.exists(file)) {
          found.add(new Found(file, read(file)));
        }
      }
    }
    if (hasIssuer()) {
      found.add(new Found(issuerFile(), read(issuerFile())));
    }
    Path authority = folder.resolve(AUTHORITY);
    found.addFirst(new Found(authority, read(authority)));
    return found;
  }

  private static X509Certificate signed(Supplier<X509Certificate> signing)
      throws CertificateRefusedException {
    try {
      return signing.get();
    } catch (IllegalArgumentException e) {
      throw new CertificateRefusedException(
          CertificateRefusedException.FAILED,
          "%s; create a new CA in another folder, and make all nodes trust both first"
              .formatted(e.getMessage()));
    }
  }

  private CertificateAuthority authority() throws CertificateRefusedException {
    requireAuthority();
    TlsFiles files = new TlsFiles(folder.resolve(AUTHORITY), folder.resolve(AUTHORITY_KEY));
    try {
      KeyStore store = files.read();
      String only = store.aliases().nextElement();
      return new CertificateAuthority(
          (X509Certificate) store.getCertificate(only), (PrivateKey) store.getKey(only, null));
    } catch (IllegalArgumentException e) {
      throw new CertificateRefusedException(
          CertificateRefusedException.FAILED, String.valueOf(e.getMessage()));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("a key store in memory can't be read", e);
    }
  }

  private void requireAuthority() throws CertificateRefusedException {
    if (!Files.exists(folder.resolve(AUTHORITY))) {
      throw new CertificateRefusedException(
          CertificateRefusedException.FAILED,
          ("there is no CA in %s; create one with 'tidemark certs init', or name its folder"
                  + " with --dir")
              .formatted(folder));
    }
  }

  private static X509Certificate read(Path file) throws CertificateRefusedException {
    try {
      return TlsFiles.certificates(file).getFirst();
    } catch (IllegalArgumentException e) {
      throw new CertificateRefusedException(
          CertificateRefusedException.FAILED, String.valueOf(e.getMessage()));
    }
  }
}
