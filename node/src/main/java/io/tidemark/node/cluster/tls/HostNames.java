package io.tidemark.node.cluster.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.util.IPAddress;

/**
 * The DNS names and IP addresses that a server certificate is valid for.
 *
 * @param values at least one
 */
public record HostNames(List<String> values) {

  private static final int LENGTH_MAX = 253;

  /** The last label is not a number, so that a mistyped IP address is refused. */
  private static final Pattern DNS_NAME =
      Pattern.compile("(\\*\\.)?([a-z0-9-]{1,63}\\.)*(?![0-9]+$)[a-z0-9-]{1,63}");

  /**
   * @throws IllegalArgumentException if there is none, or one is malformed
   */
  public HostNames {
    values = values.stream().map(host -> host.strip().toLowerCase(Locale.ROOT)).distinct().toList();
    if (values.isEmpty()) {
      throw new IllegalArgumentException("at least one DNS name or IP address is required");
    }
    for (String host : values) {
      if (!IPAddress.isValid(host)
          && (host.length() > LENGTH_MAX || !DNS_NAME.matcher(host).matches())) {
        throw new IllegalArgumentException(
            "'%s' is not a DNS name or an IP address; give one like ids.example.com or 10.0.0.1, without a scheme, port or brackets"
                .formatted(host));
      }
    }
  }

  /**
   * Reads the subject alternative names of a certificate.
   *
   * @throws IllegalArgumentException if it names no host
   */
  public static HostNames in(X509Certificate certificate) {
    try {
      Collection<List<?>> names = certificate.getSubjectAlternativeNames();
      return new HostNames(
          names == null
              ? List.of()
              : names.stream()
                  .filter(name ->
                      name.getFirst().equals(GeneralName.dNSName)
                          || name.getFirst().equals(GeneralName.iPAddress))
                  .map(name -> String.valueOf(name.get(1)))
                  .toList());
    } catch (CertificateParsingException e) {
      throw new IllegalArgumentException("its names can't be read: " + e.getMessage(), e);
    }
  }

  GeneralNames alternativeNames() {
    return new GeneralNames(
        values.stream()
            .map(host ->
                new GeneralName(
                    IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host))
            .toArray(GeneralName[]::new));
  }

  @Override
  public String toString() {
    return String.join(", ", values);
  }
}
