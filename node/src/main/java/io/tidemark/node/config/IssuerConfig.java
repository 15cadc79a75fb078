package io.tidemark.node.config;

import io.tidemark.core.value.NodeName;
import java.nio.file.Path;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The validated settings of an issuer: a node without a disk or a vote.
 *
 * @param name need not be unique, but must not be a member's
 * @param advertisedHttp the address that the cluster lists for this issuer
 * @param peers the Raft addresses of some voters; the issuer learns the others from them
 * @param zone empty if it has none
 * @param tls the certificate for HTTPS, or null for plain HTTP
 * @param console whether this issuer serves the web console
 * @param redis where to serve the Redis protocol, or null
 * @param outboundCaFile additional CAs to trust, or null
 */
public record IssuerConfig(
    NodeName name,
    HostPort http,
    HostPort advertisedHttp,
    SortedMap<NodeName, HostPort> peers,
    String zone,
    NodeLimits limits,
    PeerTls peerTls,
    @Nullable TlsFiles tls,
    SortedSet<String> corsOrigins,
    boolean console,
    @Nullable HostPort redis,
    @Nullable Path outboundCaFile) {
  public IssuerConfig {
    peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
    corsOrigins = Collections.unmodifiableSortedSet(new TreeSet<>(corsOrigins));
    if (peers.isEmpty()) {
      throw new IllegalArgumentException("an issuer needs the address of a voter");
    }
  }
}
