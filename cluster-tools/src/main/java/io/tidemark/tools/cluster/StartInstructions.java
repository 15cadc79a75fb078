package io.tidemark.tools.cluster;

import java.util.ArrayList;
import java.util.List;

/** The printed instructions for starting a node that joins a cluster. */
final class StartInstructions {

  private StartInstructions() {}

  /** Returns the value of {@code --peers}, using the given address for the named node. */
  static String peers(ClusterRoster roster, String name, String raftAddress) {
    List<String> peers = new ArrayList<>();
    for (ClusterRoster.Entry member : roster.members()) {
      if (!member.name().equals(name)) {
        peers.add(member.name() + "=" + member.raftAddress());
      }
    }
    peers.add(name + "=" + raftAddress);
    return String.join(",", peers);
  }

  static String of(ClusterRoster roster, String name, String raftAddress) {
    String all = peers(roster, name, raftAddress);
    return """
    Start %1$s on its machine, with an empty data directory, unless it already waits there.
    Copy a member's configuration, with the master key and the archive's credentials if it has them,
    and change these settings:

      name: %1$s
      http: "%4$s"
      join: %2$s
      peers: %3$s

    Also adapt raft, advertise, redis and zone if they are set. With HTTPS, the certificate must cover
    the new address ('tidemark certs https').

    Without a configuration file, add the members' other flags to this command:

      tidemark server --name %1$s --data-dir /var/lib/tidemark --http %4$s \\
        --join %2$s \\
        --peers %3$s

    or set these variables beside TIDEMARK_HTTP and the members' others:

      TIDEMARK_NAME=%1$s
      TIDEMARK_JOIN=%2$s
      TIDEMARK_PEERS=%3$s

    """
            .formatted(name, roster.clusterId(), all, httpAddress(roster, raftAddress))
        + peerTls(roster, name);
  }

  private static String peerTls(ClusterRoster roster, String name) {
    return roster.peerTls().isEmpty()
        ? ""
        : """
        The members talk by TLS. So %1$s also needs a certificate ('tidemark certs issue %1$s'), and these:

          TIDEMARK_PEER_TLS_MODE=%2$s
          TIDEMARK_PEER_TLS_CERTIFICATE=/etc/tidemark/peer/node.crt
          TIDEMARK_PEER_TLS_KEY=/etc/tidemark/peer/node.key
          TIDEMARK_PEER_TLS_AUTHORITY=/etc/tidemark/peer/authority.crt

        """
            .formatted(name, roster.peerTls());
  }

  /**
   * Suggests an HTTP address that follows the members' pattern: either the host of the node's Raft
   * address, or one address that all nodes use.
   */
  private static String httpAddress(ClusterRoster roster, String raftAddress) {
    for (ClusterRoster.Entry member : roster.members()) {
      String http = member.httpAddress();
      if (http.contains(":")) {
        return host(http).equals(host(member.raftAddress()))
            ? host(raftAddress) + http.substring(http.lastIndexOf(':'))
            : http;
      }
    }
    return "127.0.0.1:8080";
  }

  private static String host(String address) {
    return address.substring(0, Math.max(0, address.lastIndexOf(':')));
  }
}
