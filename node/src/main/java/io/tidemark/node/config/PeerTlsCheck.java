package io.tidemark.node.config;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.support.certificate.TlsFiles;
import io.tidemark.node.support.certificate.TrustedCas;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Parses the peer TLS settings and reports all of their errors. */
final class PeerTlsCheck {
  private static final List<Setting<?>> FILES =
      List.of(Settings.PEER_TLS_CERTIFICATE, Settings.PEER_TLS_KEY, Settings.PEER_TLS_AUTHORITY);

  private final GivenSettings given;

  PeerTlsCheck(GivenSettings given) {
    this.given = given;
  }

  /**
   * @param node the node that the certificate must name; null if unknown
   * @return {@link PeerTls#OFF} if TLS is disabled or a setting is invalid
   */
  PeerTls result(@Nullable NodeName node) {
    return checked((file, certificate) -> {
      if (node != null) {
        requireNamed(file, certificate, node);
      }
    });
  }

  /** Like {@link #result}, but the certificate must be an issuer's. */
  PeerTls resultForIssuer() {
    return checked((file, certificate) -> {
      if (!NodeUri.isIssuer(certificate)) {
        given.error(
            Settings.PEER_TLS_CERTIFICATE,
            "%s is not an issuer's certificate; it needs the subject alternative name URI:%s, and 'tidemark certs issue --issuer' makes one with it"
                .formatted(file, NodeUri.ISSUER));
      }
    });
  }

  private PeerTls checked(BiConsumer<Path, X509Certificate> checkName) {
    int errorsBefore = given.errors.size();
    PeerTlsMode mode = mode();
    Path certificate = given.parse(Settings.PEER_TLS_CERTIFICATE);
    Path key = given.parse(Settings.PEER_TLS_KEY);
    Path authority = given.parse(Settings.PEER_TLS_AUTHORITY);
    if (mode == null || mode == PeerTlsMode.OFF || given.errors.size() > errorsBefore) {
      return PeerTls.OFF;
    }
    if (certificate == null || key == null || authority == null) {
      given.error(
          Settings.PEER_TLS_MODE,
          "%s needs %s, too; 'tidemark certs issue' makes the files"
              .formatted(
                  mode,
                  String.join(
                      " and ",
                      FILES.stream()
                          .filter(file -> !given.isSet(file))
                          .map(missing -> missing.path() + " (" + missing.flag() + ")")
                          .toList())));
      return PeerTls.OFF;
    }
    TlsFiles own = new TlsFiles(certificate, key);
    // Checks all files, so that all errors are reported at once.
    List<X509Certificate> chain = given.read(Settings.PEER_TLS_CERTIFICATE, own::chain);
    boolean hasKey = given.read(Settings.PEER_TLS_KEY, own::privateKey) != null;
    TrustedCas authorities =
        given.read(Settings.PEER_TLS_AUTHORITY, () -> TrustedCas.read(authority));
    TlsFiles.Identity identity =
        chain != null && hasKey ? given.read(Settings.PEER_TLS_KEY, own::identity) : null;
    if (identity != null) {
      chain = identity.chain();
    } else if (chain != null) {
      // Without the key, the node's certificate is recognized by its name.
      chain =
          chain.stream().sorted(Comparator.comparing(one -> NodeUri.in(one).isEmpty())).toList();
    }
    if (chain != null) {
      checkName.accept(certificate, chain.getFirst());
    }
    if (chain != null && authorities != null) {
      requireValidChain(certificate, chain, authority, authorities);
    }
    return given.errors.size() > errorsBefore ? PeerTls.OFF : new PeerTls(mode, own, authority);
  }

  private @Nullable PeerTlsMode mode() {
    if (!given.isSet(Settings.PEER_TLS_MODE)) {
      FILES.stream()
          .filter(given::isSet)
          .findFirst()
          .ifPresent(file ->
              given.error(
                  file,
                  "is set, but %s is not; give 'required' to the nodes of a new cluster, and 'accept' first to those of one that runs in plaintext"
                      .formatted(Settings.PEER_TLS_MODE)));
    }
    return given.parse(Settings.PEER_TLS_MODE);
  }

  private void requireNamed(Path file, X509Certificate certificate, NodeName node) {
    NodeName named = NodeUri.in(certificate).orElse(null);
    if (named == null) {
      given.error(
          Settings.PEER_TLS_CERTIFICATE,
          "%s names no node; it needs the subject alternative name URI:%s, and 'tidemark certs issue %s' makes one with it"
              .formatted(file, NodeUri.of(node), node));
    } else if (!named.equals(node)) {
      given.error(
          Settings.PEER_TLS_CERTIFICATE,
          "%s is the certificate of node %s, and this is node %s; give each node its own"
              .formatted(file, named, node));
    }
  }

  /**
   * A chain that is valid at another time is only a warning, because a corrected clock or a new
   * certificate takes effect without a restart.
   */
  private void requireValidChain(
      Path file, List<X509Certificate> chain, Path authority, TrustedCas authorities) {
    Instant now = Instant.now();
    try {
      Instant valid = authorities.nearestTrustedTime(chain, now);
      if (valid.isBefore(now)) {
        given.warn(
            Settings.PEER_TLS_CERTIFICATE,
            "%s expired at %s, and peers no longer accept it; renew it: tidemark certs renew"
                .formatted(file, valid));
      } else if (valid.isAfter(now)) {
        given.warn(
            Settings.PEER_TLS_CERTIFICATE,
            "%s is not valid before %s, and this machine's clock says %s; the node can't reach its peers until then, so check its time synchronisation"
                .formatted(file, valid, now));
      }
    } catch (CertificateException e) {
      given.error(
          Settings.PEER_TLS_CERTIFICATE,
          "no CA in %s currently validates %s; give the CA that issued it"
              .formatted(authority, file));
    }
  }
}
