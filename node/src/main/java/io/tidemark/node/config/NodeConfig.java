package io.tidemark.node.config;

import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a member. Immutable and valid.
 *
 * @param name this node; one of the peers
 * @param dataDir the directory for all durable state of this node
 * @param http the HTTP listen address
 * @param raft the listen address for peers; the advertised address is in {@code peers}
 * @param peers all members of a new cluster, or some members of the cluster to join, with their
 *     advertised addresses; includes this node
 * @param join the id of an existing cluster to join, as a canonical UUID; {@link #JOIN_EXISTING}
 *     for the peers' cluster; {@link #JOIN_AUTO}; null to form a new one. Has no effect once the
 *     directory belongs to a cluster
 * @param limits timeouts and size limits
 * @param backup the backup schedule; null for no scheduled backups
 * @param tls the certificate and key for HTTPS; null for plaintext
 * @param peerTls TLS between this node and its peers
 * @param corsOrigins the origins that may call this node from a browser; {@code *} for all
 * @param console whether this node serves the web console
 * @param skipEntry a log entry to skip because it fails on every member
 * @param move whether addresses in {@code peers} are meant to differ from the recorded ones
 * @param upgrade whether this node holds the feature level until an operator finishes an upgrade
 * @param rootKeyFile the file with a new cluster's root key; null for no authentication. Read only
 *     when a cluster is formed
 * @param redis the listen address for the Redis protocol; null to disable it
 * @param outboundCaFile CAs that outgoing HTTPS requests trust besides the JDK's; null for none
 * @param masterKeys the source of the master keys for encryption at rest
 * @param zones the availability zones of this node and of the preferred leader
 * @param discovery what else keeps an empty node from forming a cluster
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
    boolean console,
    Optional<LogPosition> skipEntry,
    Move move,
    UpgradeMode upgrade,
    @Nullable Path rootKeyFile,
    @Nullable HostPort redis,
    @Nullable Path outboundCaFile,
    MasterKeyConfig masterKeys,
    Zones zones,
    Discovery discovery) {

  /** Joins the cluster that the peers belong to. */
  public static final String JOIN_EXISTING = "existing";

  /** Joins the peers' cluster if they have one, and otherwise forms it. Rejoins after a removal. */
  public static final String JOIN_AUTO = "auto";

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
   * Creates a configuration without scheduled backups, TLS, CORS, a skipped entry or a root key.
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
        true,
        Optional.empty(),
        Move.NONE,
        UpgradeMode.AUTOMATIC,
        null,
        null,
        null,
        MasterKeyConfig.NONE,
        Zones.NONE,
        Discovery.FOUNDER);
  }

  /**
   * Returns the advertised HTTP address. If {@link #http} is a wildcard, its host is replaced with
   * this node's host in the peer list.
   */
  public HostPort httpAddress() {
    HostPort self = peers.get(name);
    return http.isWildcard() && self != null ? new HostPort(self.host(), http.port()) : http;
  }

  /** Returns the cluster id in {@link #join}; null if that is not set, or is a keyword. */
  public @Nullable String clusterToJoin() {
    return join != null && Discovery.isClusterId(join) ? join : null;
  }

  /** Returns whether this node may found a cluster if it is empty and knows of none. */
  public boolean mayForm() {
    return discovery.founder() && (join == null || joinsAutomatically());
  }

  /** Returns whether nothing in the settings keeps this node from forming a cluster when empty. */
  public boolean formsAlone() {
    return mayForm() && peers.size() == 1 && discovery.clusterIdFile() == null;
  }

  /** Returns whether {@link #join} is {@link #JOIN_AUTO}. */
  public boolean joinsAutomatically() {
    return JOIN_AUTO.equals(join);
  }

  /** Returns a copy with the given source of master keys. */
  public NodeConfig withMasterKeys(MasterKeyConfig source) {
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
        console,
        skipEntry,
        move,
        upgrade,
        rootKeyFile,
        redis,
        outboundCaFile,
        source,
        zones,
        discovery);
  }
}
