package io.tidemark.node.cluster.tls;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.config.NodeUri;
import io.tidemark.node.config.PeerTls;
import io.tidemark.node.support.certificate.ReloadRequests;
import io.tidemark.node.support.certificate.TlsFiles;
import io.tidemark.node.support.certificate.TrustedCas;
import io.tidemark.node.support.schedule.BackgroundRead;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's peer certificate, private key and trusted CAs. Changed files are reloaded in the
 * background, because handshakes run on the event loops that carry Raft; if they are unusable or
 * hang, the previous material stays in use. Thread-safe.
 */
final class TlsKeyMaterial {

  private static final Logger LOG = LoggerFactory.getLogger(TlsKeyMaterial.class);

  private final TlsFiles own;
  private final Path caFile;
  private final BackgroundRead<Loaded> files;
  private List<Object> seen; // Accessed by one read at a time.
  private volatile Loaded loaded;

  /**
   * The material from one load.
   *
   * @param chain starts with the node's own certificate
   * @param expiry when the first of the chain and its CA expires
   */
  record Loaded(
      PrivateKey key, List<X509Certificate> chain, TrustedCas authorities, Instant expiry) {}

  /**
   * @param settings must enable TLS
   * @throws IllegalArgumentException if the files can't be used
   */
  TlsKeyMaterial(PeerTls settings) {
    this.own = Objects.requireNonNull(settings.own());
    this.caFile = Objects.requireNonNull(settings.authority());
    this.seen = fingerprints();
    this.loaded = read();
    this.files =
        new BackgroundRead<>(
            "the peer certificate " + own.certificate(),
            loaded,
            Duration.ZERO,
            this::reloadIfChanged);
  }

  /**
   * Returns the material without waiting. It also starts a refresh, because no timer does while a
   * member waits for its peers at startup.
   */
  Loaded current() {
    Loaded known = loaded;
    var _ = refresh();
    return known;
  }

  /** Starts to look for changed files, unless that is under way, and returns the end of it. */
  CompletableFuture<Void> refresh() {
    return files.refresh();
  }

  private Loaded reloadIfChanged() {
    List<Object> fingerprints = fingerprints();
    if (!fingerprints.equals(seen)) {
      seen = fingerprints;
      reload();
    }
    return loaded;
  }

  private void reload() {
    try {
      Loaded found = read();
      requireSameNode(found);
      if (!found.equals(loaded)) {
        loaded = found;
        LOG.info(
            "new connections to peers get the new certificate in {}, valid until {}, and trust {}"
                + " CAs",
            own.certificate(),
            found.expiry(),
            found.authorities().certificates().size());
      }
    } catch (RuntimeException e) {
      // The certificate and the key may be replaced one after the other.
      LOG.warn("the peer certificate was not reloaded: {}", e.getMessage());
    }
  }

  /** Peers would refuse another node's certificate, or one for HTTPS. */
  private void requireSameNode(Loaded found) {
    if (NodeUri.isIssuer(loaded.chain().getFirst())
        && !NodeUri.isIssuer(found.chain().getFirst())) {
      throw new IllegalArgumentException(
          "%s is not an issuer's certificate; create one: tidemark certs issue --issuer"
              .formatted(own.certificate()));
    }
    Optional<NodeName> node = NodeUri.in(loaded.chain().getFirst());
    if (node.isPresent() && !node.equals(NodeUri.in(found.chain().getFirst()))) {
      throw new IllegalArgumentException(
          "%s is not a peer certificate of node %s; give each node its own"
              .formatted(own.certificate(), node.get()));
    }
  }

  private Loaded read() {
    TlsFiles.Identity identity = own.identity();
    TrustedCas authorities = TrustedCas.read(caFile);
    return new Loaded(
        identity.key(), identity.chain(), authorities, authorities.expiryOf(identity.chain()));
  }

  /** Returns values that change when a file is replaced or deleted, or a reload is requested. */
  private List<Object> fingerprints() {
    return List.of(
        fingerprint(own.certificate()),
        fingerprint(own.key()),
        fingerprint(caFile),
        ReloadRequests.PROCESS.count());
  }

  private static Object fingerprint(Path file) {
    try {
      BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
      // Repairing the owner or the permissions changes none of the other attributes.
      return Arrays.asList(
          found.fileKey(), found.lastModifiedTime(), found.size(), Files.isReadable(file));
    } catch (IOException e) {
      return "gone";
    }
  }
}
