package io.tidemark.node.config;

import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.support.objectstore.ArchiveLocation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a member. Immutable and valid.
 *
 * @param name this node; one of the peers
 * @param dataDir the directory for all durable state of this node
 * @param raft the listen address for peers; the advertised address is in {@code peers}
 * @param peers all members of a new cluster, or some members of the cluster to join, with their
 *     advertised addresses; includes this node
 * @param limits timeouts and size limits
 * @param backup the backup schedule; null for no scheduled backups
 * @param peerTls TLS between this node and its peers
 * @param upgrade whether this node holds the feature level until an operator finishes an upgrade
 * @param outboundCaFile CAs that outgoing HTTPS requests trust besides the JDK's; null for none
 * @param masterKeys the source of the master keys for encryption at rest
 * @param zones the availability zones of this node and of the preferred leader
 * @param archive where this node writes the cluster's archive; null if it can't
 */
public record NodeConfig(
    NodeName name,
    Path dataDir,
    ClientPorts ports,
    HostPort raft,
    SortedMap<NodeName, HostPort> peers,
    StartOptions start,
    NodeLimits limits,
    @Nullable BackupSchedule backup,
    PeerTls peerTls,
    UpgradeMode upgrade,
    @Nullable Path outboundCaFile,
    MasterKeyConfig masterKeys,
    Zones zones,
    @Nullable ArchiveLocation archive) {

  /**
   * How a starting node forms, joins or returns to its cluster.
   *
   * @param join the id of an existing cluster to join, as a canonical UUID; {@link #JOIN_EXISTING}
   *     for the peers' cluster; {@link #JOIN_AUTO}; null to form a new one. Has no effect once the
   *     directory belongs to a cluster
   * @param discovery what else keeps an empty node from forming a cluster
   * @param rootKeyFile the file with the root key of a new or restored cluster; null for no
   *     authentication. Read only when such a cluster is formed
   * @param skipEntry a log entry to skip because it fails on every member
   * @param move whether addresses in {@code peers} are meant to differ from the recorded ones
   * @param stepLimitMillis the step limit of replicated time for a cluster that has none of its own
   * @param temporary whether the cluster begins and ends with this process, so that no member of an
   *     earlier one can exist
   */
  public record StartOptions(
      @Nullable String join,
      Discovery discovery,
      @Nullable Path rootKeyFile,
      Optional<LogPosition> skipEntry,
      Move move,
      OptionalLong stepLimitMillis,
      boolean temporary) {

    public static final StartOptions DEFAULT =
        new StartOptions(
            null,
            Discovery.FOUNDER,
            null,
            Optional.empty(),
            Move.NONE,
            OptionalLong.empty(),
            false);

    /** Returns the root key file, unless there is none or it was deleted after use. */
    public @Nullable Path existingRootKeyFile() {
      return rootKeyFile == null || Files.notExists(rootKeyFile) ? null : rootKeyFile;
    }
  }

  /** Joins the cluster that the peers belong to. */
  public static final String JOIN_EXISTING = "existing";

  /** Joins the peers' cluster if they have one, and otherwise forms it. Rejoins after a removal. */
  public static final String JOIN_AUTO = "auto";

  /**
   * @throws IllegalArgumentException if this node is not among the peers
   */
  public NodeConfig {
    peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));

    if (!peers.containsKey(name)) {
      throw new IllegalArgumentException(
          "this node's name '%s' is not among the peers %s".formatted(name, peers.keySet()));
    }
  }

  /** Returns a copy for a node whose files are deleted when its process ends. */
  public NodeConfig asTemporary() {
    StartOptions options =
        new StartOptions(
            start.join(),
            start.discovery(),
            start.rootKeyFile(),
            start.skipEntry(),
            start.move(),
            start.stepLimitMillis(),
            true);
    return new NodeConfig(
        name,
        dataDir,
        ports,
        raft,
        peers,
        options,
        limits,
        backup,
        peerTls,
        upgrade,
        outboundCaFile,
        masterKeys,
        zones,
        archive);
  }

  /**
   * Returns the advertised HTTP address. If {@code http} is a wildcard, its host is replaced with
   * this node's host in the peer list.
   */
  public HostPort httpAddress() {
    HostPort http = ports.http();
    HostPort self = peers.get(name);
    return http.isWildcard() && self != null ? new HostPort(self.host(), http.port()) : http;
  }

  /** Returns the cluster id in {@code join}; null if that is not set, or is a keyword. */
  public @Nullable String clusterToJoin() {
    return start.join() != null && Discovery.isClusterId(start.join()) ? start.join() : null;
  }

  /** Returns whether this node may found a cluster if it is empty and knows of none. */
  public boolean mayForm() {
    return start.discovery().founder() && (start.join() == null || joinsAutomatically());
  }

  /** Returns whether nothing in the settings keeps this node from forming a cluster when empty. */
  public boolean formsAlone() {
    return mayForm() && peers.size() == 1 && start.discovery().clusterIdFile() == null;
  }

  /** Returns whether {@code join} is {@link #JOIN_AUTO}. */
  public boolean joinsAutomatically() {
    return JOIN_AUTO.equals(start.join());
  }
}
