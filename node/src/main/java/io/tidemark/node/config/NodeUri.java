package io.tidemark.node.config;

import io.tidemark.core.value.NodeName;
import java.net.URI;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** The URI that identifies a node in its certificate: {@code tidemark:node:n1}. */
public final class NodeUri {

  /** The subject alternative name of the certificate that all issuers share. */
  public static final String ISSUER = "tidemark:issuer";

  private static final String URI_PREFIX = "tidemark:node:";

  /** The type of a subject alternative name that is a URI (RFC 5280, section 4.2.1.6). */
  private static final int URI = 6;

  private NodeUri() {}

  /**
   * Returns the subject alternative name of a member's certificate. Host certificates have no such
   * name, so the same CA can safely issue certificates for web servers.
   */
  public static String of(NodeName node) {
    return URI_PREFIX + node;
  }

  /** Returns the member that a certificate identifies; empty unless it names exactly one. */
  public static Optional<NodeName> in(X509Certificate certificate) {
    List<String> names =
        urisOf(certificate).stream()
            .filter(uri -> uri.startsWith(URI_PREFIX))
            .map(uri -> uri.substring(URI_PREFIX.length()))
            .toList();
    return names.size() == 1 && NodeName.isValid(names.getFirst()) && !isIssuer(certificate)
        ? Optional.of(new NodeName(names.getFirst()))
        : Optional.empty();
  }

  /** Returns whether this is an issuer's certificate, which never identifies a member. */
  public static boolean isIssuer(X509Certificate certificate) {
    return urisOf(certificate).contains(ISSUER);
  }

  private static List<String> urisOf(X509Certificate certificate) {
    try {
      return Optional.ofNullable(certificate.getSubjectAlternativeNames()).stream()
          .flatMap(all -> all.stream())
          .filter(name -> name.getFirst().equals(URI))
          .map(name -> String.valueOf(name.get(1)))
          .toList();
    } catch (CertificateParsingException e) {
      return List.of();
    }
  }
}
