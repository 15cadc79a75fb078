package io.tidemark.node.tls;

import io.tidemark.core.NodeName;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.NodeUri;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Believes certificates of nodes that an authority vouches for; of a node that is called, only that
 * of the member which is to be found there. The name of the host plays no part: a member stays who
 * it is wherever it runs.
 */
final class PeerTrust extends X509ExtendedTrustManager {

  private final KeyMaterial keyMaterial;
  private final Whereabouts whereabouts;
  private final InstantSource wall;
  private final RefusedConnections log;
  private final Runnable mismatchCounter;

  PeerTrust(
      KeyMaterial keyMaterial,
      Whereabouts whereabouts,
      InstantSource wall,
      RefusedConnections log,
      Runnable mismatchCounter) {
    this.keyMaterial = keyMaterial;
    this.whereabouts = whereabouts;
    this.wall = wall;
    this.log = log;
    this.mismatchCounter = mismatchCounter;
  }

  @Override
  public void checkClientTrusted(
      X509Certificate[] chain, String authType, @Nullable SSLEngine engine)
      throws CertificateException {
    var _ = vouched(chain, "a caller");
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    HostPort address = addressOf(engine);
    NodeName shown = vouched(chain, "who answers at " + address);
    Set<NodeName> expected = whereabouts.at(address);
    // A newcomer's own list may lack members; by the certificate it knows whom it has found.
    if (!expected.isEmpty() && !expected.contains(shown)) {
      mismatchCounter.run();
      throw refused(
          "who answers at %s has the certificate of node %s, and %s is to be found there"
              .formatted(address, shown, expected));
    }
  }

  /**
   * Says whose certificate it is.
   *
   * @param who shows it
   */
  private NodeName vouched(X509Certificate[] chain, String who) throws CertificateException {
    Instant now = wall.instant();
    X509Certificate own = chain[0];
    NodeName node = NodeUri.in(own).orElse(null);
    if (node == null) {
      throw refused(who + " has a certificate that names no node");
    }
    if (now.isAfter(own.getNotAfter().toInstant())) {
      throw refused(
          "%s has a certificate of node %s that ended at %s; renew it: tidemark certs renew %s"
              .formatted(who, node, own.getNotAfter().toInstant(), node));
    }
    try {
      keyMaterial.now().authorities().requireVouched(List.of(chain), now);
    } catch (CertificateException e) {
      throw refused(
          "%s has a certificate of node %s that no authority of this node vouches for"
              .formatted(who, node));
    }
    return node;
  }

  private static HostPort addressOf(SSLEngine engine) {
    String host = engine.getPeerHost();
    // gRPC gives host and port in one where the host is none by RFC 3986, as one with '_'.
    return HostPort.parse(engine.getPeerPort() < 0 ? host : host + ":" + engine.getPeerPort());
  }

  private CertificateException refused(String why) {
    log.refused(why);
    return new CertificateException(why);
  }

  /** To whoever asks for a certificate all are the same: the other side knows its own one. */
  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    throw new CertificateException("peers are known by connections of Netty alone");
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    throw new CertificateException("peers are known by connections of Netty alone");
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    checkClientTrusted(chain, authType);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    checkServerTrusted(chain, authType);
  }
}
