package io.tidemark.node.tls;

import io.tidemark.core.NodeName;
import io.tidemark.node.config.Authorities;
import io.tidemark.node.config.NodeUri;
import io.tidemark.node.config.PeerTls;
import io.tidemark.node.config.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a node proves itself by to its peers, and whom it believes, as the files say now. What was
 * replaced is read at the next look; what can't be used leaves all as it was. Safe for use by many
 * threads.
 */
final class KeyMaterial {

  private static final Logger LOG = LoggerFactory.getLogger(KeyMaterial.class);

  private final TlsFiles own;
  private final Path authority;
  private List<Object> seen;
  private volatile Held held;

  /**
   * What was read together.
   *
   * @param chain the node's own certificate first
   */
  record Held(PrivateKey key, List<X509Certificate> chain, Authorities authorities) {}

  /**
   * @param settings with TLS
   * @throws IllegalArgumentException if the files can't be used
   */
  KeyMaterial(PeerTls settings) {
    this.own = Objects.requireNonNull(settings.own());
    this.authority = Objects.requireNonNull(settings.authority());
    this.seen = marks();
    this.held = read();
  }

  /** Looks whether a file was replaced. */
  Held now() {
    List<Object> marks = marks();
    synchronized (this) {
      if (!marks.equals(seen)) {
        seen = marks;
        renew();
      }
    }
    return held;
  }

  private void renew() {
    try {
      Held found = read();
      requireSameNode(found);
      if (!found.equals(held)) {
        held = found;
        LOG.info(
            "new connections to peers get the new certificate in {}, valid until {}, and believe {}"
                + " authorities",
            own.certificate(),
            found.chain().getFirst().getNotAfter().toInstant(),
            found.authorities().certificates().size());
      }
    } catch (RuntimeException e) {
      // One file may come before the other.
      LOG.warn("what peers know this node by stays as it was: {}", e.getMessage());
    }
  }

  /** Peers would refuse another node's certificate, or one for HTTPS. */
  private void requireSameNode(Held found) {
    Optional<NodeName> node = NodeUri.in(held.chain().getFirst());
    if (node.isPresent() && !node.equals(NodeUri.in(found.chain().getFirst()))) {
      throw new IllegalArgumentException(
          "%s is not a peer certificate of node %s; give each node its own"
              .formatted(own.certificate(), node.get()));
    }
  }

  private Held read() {
    TlsFiles.Identity identity = own.identity();
    return new Held(identity.key(), identity.chain(), Authorities.read(authority));
  }

  /** What differs once a file was replaced; a file that is gone has a mark, too. */
  private List<Object> marks() {
    return List.of(mark(own.certificate()), mark(own.key()), mark(authority));
  }

  private static Object mark(Path file) {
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
