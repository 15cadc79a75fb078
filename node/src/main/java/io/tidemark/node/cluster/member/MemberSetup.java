package io.tidemark.node.cluster.member;

import io.tidemark.node.cluster.exchange.PeerIdentity;
import io.tidemark.node.cluster.start.AddressBook;
import io.tidemark.node.cluster.start.OlderDiskGuard;
import io.tidemark.node.cluster.start.PeerProgressStore;
import io.tidemark.node.cluster.start.SecondClusterGuard;
import io.tidemark.node.cluster.tls.PeerTransport;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.identity.DataDirectory;
import io.tidemark.node.config.identity.Identity;

/**
 * Everything that is needed to start a member.
 *
 * @param directory must have an identity; the member takes ownership of it
 */
record MemberSetup(
    NodeConfig config,
    MemberPorts ports,
    DataDirectory directory,
    PeerProgressStore progressStore,
    OlderDiskGuard disk,
    AddressBook addresses,
    PeerTransport transport,
    PeerIdentity peerIdentity,
    SecondClusterGuard guard) {

  Identity identity() {
    return directory.identity().orElseThrow();
  }
}
