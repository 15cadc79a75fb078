package io.tidemark.node.issuer.feed;

import io.tidemark.clock.Ticker;
import io.tidemark.node.cluster.exchange.IssuerWatch;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.service.ForwardingKey;
import io.tidemark.node.support.certificate.TlsFiles;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Describes this voter's HTTP port to the issuers that forward requests to it. Thread-safe. */
final class HttpPort {
  private static final Logger LOG = LoggerFactory.getLogger(HttpPort.class);
  private static final long REREAD_NANOS = 5_000_000_000L;

  /** The HTTP server loads a renewed certificate with a delay, so earlier ones stay listed. */
  private static final int CERTIFICATES_MAX = 3;

  private final String address;
  private final @Nullable TlsFiles tls;
  private final Ticker ticker;
  private final ForwardingKey key = ForwardingKey.generate();
  private final List<String> certificates = new ArrayList<>();
  private long readNanos;

  HttpPort(HostPort address, @Nullable TlsFiles tls, Ticker ticker) {
    this.address = address.toString();
    this.tls = tls;
    this.ticker = ticker;
    readCertificate();
  }

  ForwardingKey key() {
    return key;
  }

  /** Returns null if the certificate is unknown. May read files. */
  synchronized IssuerWatch.@Nullable Http describe() {
    if (ticker.nanos() - readNanos >= REREAD_NANOS) {
      readCertificate();
    }
    return tls != null && certificates.isEmpty()
        ? null
        : new IssuerWatch.Http(address, List.copyOf(certificates), key.hex());
  }

  private void readCertificate() {
    readNanos = ticker.nanos();
    if (tls == null) {
      return;
    }
    try {
      byte[] encoded = tls.identity().chain().getFirst().getEncoded();
      String fingerprint =
          HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(encoded));
      certificates.remove(fingerprint);
      certificates.add(fingerprint);
      if (certificates.size() > CERTIFICATES_MAX) {
        certificates.removeFirst();
      }
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      LOG.debug("the HTTPS certificate is unreadable; the HTTP server reports that", e);
    }
  }
}
