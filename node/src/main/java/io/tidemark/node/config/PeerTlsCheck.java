package io.tidemark.node.config;

import io.tidemark.core.value.NodeName;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses the peer TLS settings and reports all of their errors. */
final class PeerTlsCheck {
  private static final List<ConfigKey> FILES =
      List.of(ConfigKey.PEER_TLS_CERTIFICATE, ConfigKey.PEER_TLS_KEY, ConfigKey.PEER_TLS_AUTHORITY);

  private final Map<String, Setting> settings;
  private final Function<String, Path> paths;
  private final BiConsumer<ConfigKey, String> errors;
  private final BiConsumer<ConfigKey, String> warnings;
  private boolean failed;

  /**
   * @param paths parses a path
   */
  PeerTlsCheck(
      Map<String, Setting> settings,
      Function<String, Path> paths,
      BiConsumer<ConfigKey, String> errors,
      BiConsumer<ConfigKey, String> warnings) {
    this.settings = settings;
    this.paths = paths;
    this.errors = errors;
    this.warnings = warnings;
  }

  /**
   * @param node the node that the certificate must name; null if unknown
   * @return {@link PeerTls#OFF} if TLS is disabled or a setting is invalid
   */
  PeerTls result(@Nullable NodeName node) {
    return checked(
        (file, certificate) -> {
          if (node != null) {
            requireNamed(file, certificate, node);
          }
        });
  }

  /** Like {@link #result}, but the certificate must be an issuer's. */
  PeerTls resultForIssuer() {
    return checked(
        (file, certificate) -> {
          if (!NodeUri.isIssuer(certificate)) {
            error(
                ConfigKey.PEER_TLS_CERTIFICATE,
                "%s is not an issuer's certificate; it needs the subject alternative name URI:%s, and 'tidemark certs issue --issuer' makes one with it"
                    .formatted(file, NodeUri.ISSUER));
          }
        });
  }

  private PeerTls checked(BiConsumer<Path, X509Certificate> checkName) {
    PeerTlsMode mode = mode();
    Path certificate = path(ConfigKey.PEER_TLS_CERTIFICATE);
    Path key = path(ConfigKey.PEER_TLS_KEY);
    Path authority = path(ConfigKey.PEER_TLS_AUTHORITY);
    if (mode == null || mode == PeerTlsMode.OFF || failed) {
      return PeerTls.OFF;
    }
    if (certificate == null || key == null || authority == null) {
      error(
          ConfigKey.PEER_TLS_MODE,
          "%s needs %s, too; 'tidemark certs issue' makes the files"
              .formatted(
                  mode,
                  String.join(
                      " and ",
                      absent()
                          .map(missing -> missing.path() + " (" + missing.flag() + ")")
                          .toList())));
      return PeerTls.OFF;
    }
    TlsFiles own = new TlsFiles(certificate, key);
    // Checks all files, so that all errors are reported at once.
    List<X509Certificate> chain = read(ConfigKey.PEER_TLS_CERTIFICATE, own::chain);
    boolean hasKey = read(ConfigKey.PEER_TLS_KEY, own::privateKey) != null;
    TrustedCas authorities = read(ConfigKey.PEER_TLS_AUTHORITY, () -> TrustedCas.read(authority));
    TlsFiles.Identity identity =
        chain != null && hasKey ? read(ConfigKey.PEER_TLS_KEY, own::identity) : null;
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
    return failed ? PeerTls.OFF : new PeerTls(mode, own, authority);
  }

  private @Nullable PeerTlsMode mode() {
    Setting setting = settings.get(ConfigKey.PEER_TLS_MODE.path());
    if (setting == null) {
      FILES.stream()
          .filter(this::isSet)
          .findFirst()
          .ifPresent(
              given ->
                  error(
                      given,
                      "is set, but %s is not; give 'required' to the nodes of a new cluster, and 'accept' first to those of one that runs in plaintext"
                          .formatted(ConfigKey.PEER_TLS_MODE)));
      return null;
    }
    try {
      return PeerTlsMode.parse(setting.value());
    } catch (IllegalArgumentException e) {
      error(ConfigKey.PEER_TLS_MODE, String.valueOf(e.getMessage()));
      return null;
    }
  }

  private void requireNamed(Path file, X509Certificate certificate, NodeName node) {
    NodeName named = NodeUri.in(certificate).orElse(null);
    if (named == null) {
      error(
          ConfigKey.PEER_TLS_CERTIFICATE,
          "%s names no node; it needs the subject alternative name URI:%s, and 'tidemark certs issue %s' makes one with it"
              .formatted(file, NodeUri.of(node), node));
    } else if (!named.equals(node)) {
      error(
          ConfigKey.PEER_TLS_CERTIFICATE,
          "%s is the certificate of node %s, and this is node %s; give each node its own"
              .formatted(file, named, node));
    }
  }

  /**
   * An expired certificate is only a warning, because its replacement is loaded without a restart.
   */
  private void requireValidChain(
      Path file, List<X509Certificate> chain, Path authority, TrustedCas authorities) {
    Instant end = chain.getFirst().getNotAfter().toInstant();
    Instant now = Instant.now();
    try {
      authorities.requireTrusted(chain, end.isBefore(now) ? end : now);
      if (end.isBefore(now)) {
        warnings.accept(
            ConfigKey.PEER_TLS_CERTIFICATE,
            "%s expired at %s, and peers no longer accept it; renew it: tidemark certs renew"
                .formatted(file, end));
      }
    } catch (CertificateException e) {
      error(
          ConfigKey.PEER_TLS_CERTIFICATE,
          "no CA in %s currently validates %s; give the CA that issued it"
              .formatted(authority, file));
    }
  }

  private boolean isSet(ConfigKey key) {
    return settings.containsKey(key.path());
  }

  private Stream<ConfigKey> absent() {
    return FILES.stream().filter(key -> !isSet(key));
  }

  private @Nullable Path path(ConfigKey key) {
    Setting setting = settings.get(key.path());
    return setting == null ? null : read(key, () -> paths.apply(setting.value()));
  }

  private <T> @Nullable T read(ConfigKey key, Supplier<T> reading) {
    try {
      return reading.get();
    } catch (IllegalArgumentException e) {
      error(key, String.valueOf(e.getMessage()));
      return null;
    }
  }

  private void error(ConfigKey key, String what) {
    failed = true;
    errors.accept(key, what);
  }
}
