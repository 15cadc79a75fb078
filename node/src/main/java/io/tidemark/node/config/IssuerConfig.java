package io.tidemark.node.config;

import io.tidemark.core.value.NodeName;
import java.nio.file.Path;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The validated settings of an issuer: a node without a disk or a vote.
 *
 * @param name need not be unique, but must not be a member's
 * @param advertisedHttp the address that the cluster lists for this issuer
 * @param peers the Raft addresses of some voters; the issuer learns the others from them
 * @param zone empty if it has none
 * @param outboundCaFile additional CAs to trust, or null
 */
public record IssuerConfig(
    NodeName name,
    ClientPorts ports,
    HostPort advertisedHttp,
    SortedMap<NodeName, HostPort> peers,
    String zone,
    NodeLimits limits,
    PeerTls peerTls,
    @Nullable Path outboundCaFile) {
  public IssuerConfig {
    peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));

    if (peers.isEmpty()) {
      throw new IllegalArgumentException("an issuer needs the address of a voter");
    }
  }
}
