package io.tidemark.tools.certs;

import io.tidemark.findings.ClusterChecks;
import io.tidemark.http.api.cluster.Cluster;
import io.tidemark.http.api.cluster.Member;
import io.tidemark.node.config.PeerTlsMode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** The peer TLS status of the members, read from a {@code GET /v1/cluster} response. */
public record PeerTlsOverview(Cluster cluster) {

  /** Returns whether any member uses TLS or is migrating to it. */
  public boolean isInUse() {
    return !modeInUse().isEmpty();
  }

  /** Returns the TLS mode that a joining node needs, or an empty string if no member uses TLS. */
  public String modeInUse() {
    for (Member member : cluster.members()) {
      String mode = mode(member);
      if (!mode.isEmpty() && !mode.equals(PeerTlsMode.OFF.toString())) {
        return mode;
      }
    }
    return "";
  }

  /** Returns a member's TLS mode, or an empty string if it is unknown. */
  private static String mode(Member member) {
    return Objects.requireNonNullElse(member.peerTls(), "");
  }

  /** Returns one line for each certificate that is due for renewal. */
  public List<String> expiringCertificates(Instant now) {
    return new ClusterChecks(cluster)
        .expiringCertificates(now).entrySet().stream()
            .map(due ->
                "%s: its certificate for peers %s; replace its CA if that is what expires, or else renew it: tidemark certs renew %s"
                    .formatted(due.getKey(), due.getValue(), due.getKey()))
            .toList();
  }

  /** Returns the next step of the migration to TLS, or an empty string if none is in progress. */
  public String nextStep() {
    Set<PeerTlsMode> modes = EnumSet.noneOf(PeerTlsMode.class);
    List<String> silent = new ArrayList<>();
    for (Member member : cluster.members()) {
      String mode = mode(member);
      if (mode.isEmpty()) {
        silent.add(member.name());
      } else {
        modes.add(PeerTlsMode.parse(mode));
      }
    }
    if (!isInUse() || modes.equals(EnumSet.of(PeerTlsMode.REQUIRED))) {
      return "";
    }
    if (modes.size() > 1) {
      return "peer_tls.mode differs: bring all nodes to the same one before you go on";
    }
    PeerTlsMode common = modes.iterator().next();
    return silent.isEmpty()
        ? "all nodes have peer_tls.mode '%s': '%s' may be next"
            .formatted(common, common.towards(PeerTlsMode.REQUIRED))
        : "peer_tls.mode of %s is not known: don't go on before it is '%s'"
            .formatted(String.join(", ", silent), common);
  }
}
