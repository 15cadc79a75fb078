package io.tidemark.node.config;

import io.tidemark.core.LogPosition;
import io.tidemark.core.NodeName;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What one member is told. Immutable and valid.
 *
 * @param name this node; one of the peers
 * @param dataDir where everything durable of this node lives
 * @param http where HTTP is served
 * @param raft where this node listens for its peers; for a name that resolves differently outside,
 *     see {@code peers}
 * @param peers all members of a new cluster, or some of the one to join; this node included, with
 *     the addresses by which they reach one another
 * @param join the id of a cluster that exists and that this node is to join, canonical UUID text;
 *     {@link #JOIN_EXISTING} for the one that the peers belong to; null to form a new one. Without
 *     meaning once the directory belongs to a cluster
 * @param limits every bound
 * @param backup how this node saves backups by itself; null if it does not
 * @param tls what HTTP clients know this node by; null to serve them in clear text
 * @param peerTls how this node and its peers know one another
 * @param corsOrigins the web pages that may call this node from a browser, by their origins; {@code
 *     *} for all
 * @param skipEntry an entry of the log that fails on every member, and is to be skipped
 * @param move whether addresses in {@code peers} are meant to differ from the recorded ones
 * @param rootKeyFile holds the key by which a new cluster begins; null to let everybody in. Read
 *     only when a cluster is formed
 * @param redis where clients of Redis are served; null to serve none
 * @param outboundCaFile CAs that outgoing HTTPS requests trust besides the JDK's; null for none
 */
public record NodeConfig(
    NodeName name,
    Path dataDir,
    HostPort http,
    HostPort raft,
    SortedMap<NodeName, HostPort> peers,
    @Nullable String join,
    NodeLimits limits,
    @Nullable BackupSchedule backup,
    @Nullable TlsFiles tls,
    PeerTls peerTls,
    SortedSet<String> corsOrigins,
    Optional<LogPosition> skipEntry,
    Move move,
    @Nullable Path rootKeyFile,
    @Nullable HostPort redis,
    @Nullable Path outboundCaFile) {

  /** Joins the cluster that the peers belong to. */
  public static final String JOIN_EXISTING = "existing";

  /**
   * @throws IllegalArgumentException if this node is not among the peers
   */
  public NodeConfig {
    peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
    corsOrigins = Collections.unmodifiableSortedSet(new TreeSet<>(corsOrigins));
    if (!peers.containsKey(name)) {
      throw new IllegalArgumentException(
          "this node's name '%s' is not among the peers %s".formatted(name, peers.keySet()));
    }
  }

  /**
   * A node that saves no backups by itself, serves HTTP in clear text alone, no web pages, skips
   * nothing, and has no root key.
   */
  public NodeConfig(
      NodeName name,
      Path dataDir,
      HostPort http,
      HostPort raft,
      SortedMap<NodeName, HostPort> peers,
      @Nullable String join,
      NodeLimits limits) {
    this(
        name,
        dataDir,
        http,
        raft,
        peers,
        join,
        limits,
        null,
        null,
        PeerTls.OFF,
        new TreeSet<>(),
        Optional.empty(),
        Move.NONE,
        null,
        null,
        null);
  }

  /**
   * Where others reach {@link #http}: on the host by which they reach this node, if it serves on
   * all of its addresses.
   */
  public HostPort httpAddress() {
    HostPort self = peers.get(name);
    return http.isWildcard() && self != null ? new HostPort(self.host(), http.port()) : http;
  }

  /** This member, told how to talk to its peers. */
  public NodeConfig withPeerTls(PeerTls told) {
    return new NodeConfig(
        name,
        dataDir,
        http,
        raft,
        peers,
        join,
        limits,
        backup,
        tls,
        told,
        corsOrigins,
        skipEntry,
        move,
        rootKeyFile,
        redis,
        outboundCaFile);
  }

  /** This member, told to skip an entry. */
  public NodeConfig withSkipEntry(LogPosition position) {
    return new NodeConfig(
        name,
        dataDir,
        http,
        raft,
        peers,
        join,
        limits,
        backup,
        tls,
        peerTls,
        corsOrigins,
        Optional.of(position),
        move,
        rootKeyFile,
        redis,
        outboundCaFile);
  }

  /** This member, with permission to move. */
  public NodeConfig withMove(Move allowed) {
    return new NodeConfig(
        name,
        dataDir,
        http,
        raft,
        peers,
        join,
        limits,
        backup,
        tls,
        peerTls,
        corsOrigins,
        skipEntry,
        allowed,
        rootKeyFile,
        redis,
        outboundCaFile);
  }

  /** This member, told the root key by which a new cluster begins. */
  public NodeConfig withRootKeyFile(Path file) {
    return new NodeConfig(
        name,
        dataDir,
        http,
        raft,
        peers,
        join,
        limits,
        backup,
        tls,
        peerTls,
        corsOrigins,
        skipEntry,
        move,
        file,
        redis,
        outboundCaFile);
  }
}
