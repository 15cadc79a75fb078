package io.tidemark.node.cluster.member;

import io.tidemark.core.access.RootKey;
import io.tidemark.files.DurableFiles;
import io.tidemark.node.cluster.exchange.ExchangeClient;
import io.tidemark.node.cluster.exchange.ExchangeServer;
import io.tidemark.node.cluster.exchange.HeartbeatClocks;
import io.tidemark.node.cluster.exchange.PeerIdentity;
import io.tidemark.node.cluster.exchange.Probe;
import io.tidemark.node.cluster.formation.ForeignCalls;
import io.tidemark.node.cluster.start.AddressBook;
import io.tidemark.node.cluster.start.AddressCheck;
import io.tidemark.node.cluster.start.ClusterMove;
import io.tidemark.node.cluster.start.FirstStart;
import io.tidemark.node.cluster.start.FormationRecord;
import io.tidemark.node.cluster.start.MasterKeyCheck;
import io.tidemark.node.cluster.start.MembershipCheck;
import io.tidemark.node.cluster.start.NewerBackupCheck;
import io.tidemark.node.cluster.start.OlderDiskGuard;
import io.tidemark.node.cluster.start.PeerProgressStore;
import io.tidemark.node.cluster.start.ProbeRounds;
import io.tidemark.node.cluster.start.RaftStorageFiles;
import io.tidemark.node.cluster.start.RemovalCheck;
import io.tidemark.node.cluster.start.SecondClusterGuard;
import io.tidemark.node.cluster.start.SkipAgreement;
import io.tidemark.node.cluster.start.StartExchange;
import io.tidemark.node.cluster.start.StartProgress;
import io.tidemark.node.cluster.start.TlsModeCheck;
import io.tidemark.node.cluster.start.TransportReport;
import io.tidemark.node.cluster.tls.PeerTransport;
import io.tidemark.node.config.ApiKeyFile;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.Move;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.identity.DataDirectory;
import io.tidemark.node.config.identity.Identity;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.config.identity.StartRefusedException.Kind;
import io.tidemark.node.support.failure.Causes;
import io.tidemark.replica.disk.DamagedLogException;
import io.tidemark.replica.disk.SkippedEntries;
import io.tidemark.replica.disk.StoredLog;
import io.tidemark.replica.ratis.RaftSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a member: binds the port, locks the data directory, forms a cluster if there is none,
 * checks that the directory is not a stale copy, and starts Raft. Waits for peers indefinitely;
 * interrupt the thread to cancel. Not thread-safe.
 */
public final class MemberStart {

  private static final Logger LOG = LoggerFactory.getLogger(MemberStart.class);

  /**
   * Attempts to detect a running duplicate of this node. Each takes a second if nothing responds.
   */
  private static final int DUPLICATE_PROBES = 3;

  private final NodeConfig config;
  private final MemberPorts ports;
  private final StartProgress progress;
  private final PeerTransport transport;
  private final PeerIdentity peerIdentity;
  private final ForeignCalls foreignCalls;

  public MemberStart(NodeConfig config, MemberPorts ports, StartProgress progress) {
    this.config = config;
    this.ports = ports;
    this.progress = progress;
    this.transport =
        new PeerTransport(
            config.peerTls(),
            () -> Instant.ofEpochMilli(ports.self().clockMillis()),
            ports.events()::peerMismatch);
    HeartbeatClocks clocks =
        new HeartbeatClocks(() -> Instant.ofEpochMilli(ports.self().clockMillis()), ports.ticker());
    this.peerIdentity = new PeerIdentity(config.name(), clocks, ports.events()::peerMismatch);
    this.foreignCalls = new ForeignCalls(config.name(), config.peers(), ports.ticker());
    peerIdentity.onForeignCall(foreignCalls::record);
    HostPort address = config.peers().getOrDefault(config.name(), config.raft());
    peerIdentity.setAddress(address);
    transport.expect(config.name(), address);
  }

  /**
   * Starts the member.
   *
   * @return a member whose Raft server is running, possibly without a leader yet
   * @throws StartRefusedException if this node must not start
   * @throws InterruptedException if the thread was interrupted; all resources are released
   */
  public RaftMember run() throws StartRefusedException, InterruptedException {
    RaftMember member = attempt();
    return member != null ? member : new MemberStart(config, ports, progress).run();
  }

  /** Returns null if the node had been removed, and must start again now that it is empty. */
  private @Nullable RaftMember attempt() throws StartRefusedException, InterruptedException {
    StartExchange exchange =
        new StartExchange(config, new TransportReport(ports.self(), transport), ports.masterKeys());
    DataDirectory directory = null;
    boolean started = false;
    try {
      MemberSetup setup;
      try (ExchangeServer server = bind(exchange);
          ExchangeClient client = new ExchangeClient(transport, peerIdentity)) {
        directory = DataDirectory.open(config.dataDir(), config.name());
        try {
          setup = prepare(directory, exchange, client);
        } catch (StartRefusedException | IOException e) {
          // A removed node's directory can fail any check, for example for a retired master key.
          if (config.joinsAutomatically()
              && new RemovalCheck(config, client).setAsideIfRemoved(directory)) {
            return null;
          }
          throw e;
        }
        LOG.info("node {} hands port {} over to Raft", config.name(), server.port());
      }
      RaftMember member = RaftMember.start(setup);
      started = true;
      return member;
    } catch (DamagedLogException e) {
      throw new StartRefusedException(Kind.LOG_DAMAGED, Causes.rootMessage(e), e);
    } catch (IOException e) {
      throw new StartRefusedException(
          Kind.FAILED,
          "node %s can't start in %s: %s"
              .formatted(config.name(), config.dataDir(), Causes.rootMessage(e)),
          e);
    } finally {
      if (!started && directory != null) {
        release(directory);
      }
    }
  }

  private ExchangeServer bind(StartExchange exchange) throws StartRefusedException {
    try {
      return ExchangeServer.start(config.raft(), exchange, transport, peerIdentity);
    } catch (IOException e) {
      throw new StartRefusedException(
          Kind.CONFLICT,
          "can't listen on raft address %s: %s; stop what uses it, or choose another one"
              .formatted(config.raft(), Causes.rootMessage(e)),
          e);
    }
  }

  private MemberSetup prepare(
      DataDirectory directory, StartExchange exchange, ExchangeClient client)
      throws IOException, StartRefusedException, InterruptedException {
    SecondClusterGuard guard =
        new SecondClusterGuard(config, directory, foreignCalls, ports.ticker());
    guard.requireNoVerdict();
    Optional<Identity> existing = directory.identity();
    AddressBook addresses = AddressBook.open(directory.addresses());
    ClusterMove clusterMove = new ClusterMove(config, directory, addresses, client, progress);
    Move move = Move.NONE;
    StoredLog checkedLog = null;
    if (existing.isPresent()) {
      requireSameCluster(existing.get());
      checkedLog = MasterKeyCheck.require(storageOf(directory, existing.get()), ports.masterKeys());
      clusterMove.updateIdentity();
      move = new AddressCheck(config, addresses, client).check(directory.identity().orElseThrow());
      if (existing.get().phase() != Identity.Phase.PREPARED) {
        peerIdentity.setCluster(existing.get().clusterId());
      }
    }
    PeerProgressStore progressStore = PeerProgressStore.open(directory.peerProgress());
    OlderDiskGuard disk = new OlderDiskGuard(config, directory, ports.faults());

    announce(move, clusterMove, directory, progressStore, disk, exchange, client);
    if (existing.filter(known -> known.phase() == Identity.Phase.RESTORED).isPresent()) {
      RootKey rootKey = rootKeyAfterRestore();
      directory.update(known -> known.withRootKey(rootKey));
    }
    new FirstStart(config, directory, client, guard, progress, () -> randomUuid().toString())
        .run(exchange, MasterKeyCheck.ids(ports.masterKeys()));
    Identity identity = directory.identity().orElseThrow();
    peerIdentity.setCluster(identity.clusterId());
    RaftStorageFiles files = requireStorage(directory, identity, existing.isPresent());
    // Forming, joining and moving may have replaced the storage since the keys were checked.
    boolean untouched =
        move == Move.NONE
            && existing.filter(known -> known.phase() == Identity.Phase.FORMED).isPresent();
    StoredLog log = untouched && checkedLog != null ? checkedLog : files.readLog();
    NewerBackupCheck.require(config, identity, files.lastIndex(log));
    disk.begin(ports.random().nextLong(), files.lastIndex(log));
    log = checkWithPeers(identity, directory, files, log, disk, exchange, client);
    recordCluster(identity);
    directory.update(known -> known.withProcess(randomUuid().toString()));
    repair(log, files, directory);
    disk.run();
    return new MemberSetup(
        config, ports, directory, progressStore, disk, addresses, transport, peerIdentity, guard);
  }

  /** Shows the directory to peers, and settles any move of this node or its cluster with them. */
  private void announce(
      Move move,
      ClusterMove clusterMove,
      DataDirectory directory,
      PeerProgressStore progressStore,
      OlderDiskGuard disk,
      StartExchange exchange,
      ExchangeClient client)
      throws IOException, StartRefusedException, InterruptedException {
    if (move != Move.NONE) {
      requireNoDuplicate(directory.identity().orElseThrow(), exchange, client);
    }
    if (move == Move.NODE) {
      // Before the directory is visible: the leader refuses a node that reports a membership.
      exchange.applyAgain(directory.identity().orElseThrow().clusterId());
    }
    exchange.open(directory, progressStore, disk);
    new TlsModeCheck(config, client)
        .require(
            move == Move.CLUSTER
                ? config.peers()
                : directory
                    .identity()
                    .map(identity -> identity.members().peers())
                    .orElseGet(config::peers));
    if (move == Move.NODE) {
      awaitReadmission(directory);
    } else if (move == Move.CLUSTER) {
      clusterMove.agree(exchange);
    }
    clusterMove.awaitConfirmation();
  }

  private RaftStorageFiles requireStorage(
      DataDirectory directory, Identity identity, boolean startedBefore)
      throws IOException, StartRefusedException {
    RaftStorageFiles files = storageOf(directory, identity);
    if (startedBefore
        && identity.phase() == Identity.Phase.JOINING
        && identity.processNonce().isEmpty()) {
      // Raft has not run since the admission, so any log is from before a move.
      files.reset(RaftSettings.of(directory.raft()).toProperties());
    }
    if (!files.exists()) {
      throw new StartRefusedException(
          Kind.FAILED,
          "node %s is a member of cluster %s, but %s has no Raft storage of it; restore the directory, or remove the node from the cluster and re-add it as a new peer with an empty one"
              .formatted(config.name(), identity.clusterId(), directory.raft()));
    }
    return files;
  }

  /**
   * Confirms that this node is a member, runs only once, and skips the same entries as the others.
   *
   * @return the log, which is empty if it was from before this node's admission
   */
  private StoredLog checkWithPeers(
      Identity identity,
      DataDirectory directory,
      RaftStorageFiles files,
      StoredLog log,
      OlderDiskGuard disk,
      StartExchange exchange,
      ExchangeClient client)
      throws IOException, StartRefusedException, InterruptedException {
    SkipAgreement skips =
        new SkipAgreement(
            config.name(),
            identity.clusterId(),
            SkippedEntries.open(directory.replica()),
            config.start().skipEntry(),
            files.snapshotIndex());
    skips.require();
    exchange.setSkips(skips.report());
    requireNoDuplicate(identity, exchange, client);
    MembershipCheck membership =
        new MembershipCheck(config, identity, files.lastIndex(log), skips, disk, client);
    awaitPassed(membership, directory);
    exchange.setSkips(skips.report());
    if (identity.phase() == Identity.Phase.JOINING) {
      Identity joining = membership.joining();
      directory.update(known -> joining);
      if (files.lastIndex(log) < joining.members().index()) {
        discardStorage(files, skips);
        log = files.readLog();
      }
      files.raiseTerm(joining.admissionTerm());
    }
    return log;
  }

  private static void repair(StoredLog log, RaftStorageFiles files, DataDirectory directory)
      throws IOException {
    if (!log.isIntact()) {
      LOG.info(
          "the log's end is torn, or a purge was interrupted; repairing it; the last intact entry"
              + " is {}",
          log.last());
    }
    if (files.lastIndex(log) > log.last().index()) {
      // The snapshot's rename must be durable before the log that it replaces is deleted.
      DurableFiles.fsyncDirectory(directory.replica());
    }
    log.repair();
  }

  /** Reads the key that closes a restored cluster if its backup is open. */
  private @Nullable RootKey rootKeyAfterRestore() throws StartRefusedException {
    Path file = config.start().existingRootKeyFile();
    try {
      return file == null ? null : ApiKeyFile.readRoot(file);
    } catch (IllegalArgumentException e) {
      throw new StartRefusedException(Kind.USAGE, "root_key_file: " + e.getMessage(), e);
    }
  }

  /** Follows the checks, so that a stale copy doesn't replace the record of a restored cluster. */
  private void recordCluster(Identity identity) {
    new FormationRecord(config)
        .keepWithin(OlderDiskGuard.RECORD_WAIT_MAX, identity.clusterId())
        .ifPresent(fault ->
            LOG.warn(
                "node {} can't record its cluster outside its data directory: {}; set"
                    + " cluster_id_file to a file on another disk that it can write",
                config.name(),
                fault));
  }

  private static RaftStorageFiles storageOf(DataDirectory directory, Identity identity) {
    return new RaftStorageFiles(directory.raft(), directory.replica(), identity.clusterId());
  }

  private void requireSameCluster(Identity identity) throws StartRefusedException {
    @Nullable String join = config.clusterToJoin();
    if (join != null && !join.equals(identity.clusterId())) {
      throw new StartRefusedException(
          Kind.CONFLICT,
          "data directory %s belongs to cluster %s, but this node is configured to join cluster %s; give it an empty directory, or leave --join out"
              .formatted(config.dataDir(), identity.clusterId(), join));
    }
  }

  /**
   * Waits until the leader has removed this node and admitted it at its new address. The directory
   * stays as it is until then, so the node can still go back to its old address.
   */
  private void awaitReadmission(DataDirectory directory) throws IOException, InterruptedException {
    String clusterId = directory.identity().orElseThrow().clusterId();
    HostPort address = config.peers().get(config.name());
    while (directory.identity().orElseThrow().phase() != Identity.Phase.JOINING) {
      directory.claim();
      progress.waiting(
          "node %s waits to be moved in cluster %s; run: tidemark member move %s %s"
              .formatted(config.name(), clusterId, config.name(), address));
      TimeUnit.MILLISECONDS.sleep(ProbeRounds.ROUND_PAUSE_MILLIS);
    }
  }

  /**
   * Refuses to start a copy of the directory, such as a cloned virtual machine, while the original
   * is running. Peers would treat the votes and logs of both as those of one member. The check is
   * unnecessary if this node has bound the very address that its peers use.
   */
  private void requireNoDuplicate(Identity identity, StartExchange exchange, ExchangeClient client)
      throws StartRefusedException {
    HostPort known = identity.members().peers().get(config.name());
    if (known == null || known.equals(config.raft())) {
      return;
    }
    ProbeRounds rounds = new ProbeRounds(config.name(), identity.members().peers(), client);
    ProbeRounds.ProbeResult response = rounds.probeSelfAt(known);
    for (int i = 1;
        i < DUPLICATE_PROBES && response instanceof ProbeRounds.ProbeResult.Failed;
        i++) {
      response = rounds.probeSelfAt(known); // A busy machine may not respond in time.
    }
    if (response instanceof ProbeRounds.ProbeResult.Responded(Probe.Response probe)
        && !exchange.wasProbedBySelf()
        && identity.clusterId().equals(probe.clusterId())) {
      throw new StartRefusedException(
          Kind.CONFLICT,
          "node %s of cluster %s is already running at %s; stop that process first, or give this one a name and a directory of its own"
              .formatted(config.name(), identity.clusterId(), known));
    }
  }

  /** Probes the peers until it is known whether this node may run Raft. */
  private void awaitPassed(MembershipCheck check, DataDirectory directory)
      throws IOException, StartRefusedException, InterruptedException {
    while (check.runRound(peerIdentity.callers())
        instanceof MembershipCheck.Verdict.Waiting(String reason)) {
      directory.claim();
      progress.waiting(reason);
      TimeUnit.MILLISECONDS.sleep(ProbeRounds.ROUND_PAUSE_MILLIS);
    }
  }

  /**
   * Discards the Raft storage of a joining node whose log ends before the configuration that it was
   * admitted under. Such a log can only describe an earlier member of the same name, and Raft would
   * vote on that basis. This is safe: no later configuration contains the node, because the leader
   * only adds a node that has caught up with the current one.
   */
  private void discardStorage(RaftStorageFiles files, SkipAgreement skips) throws IOException {
    LOG.info("node {} has not caught up yet, and starts over with an empty log", config.name());
    files.startOver();
    skips.rewrite();
  }

  private UUID randomUuid() {
    return new UUID(ports.random().nextLong(), ports.random().nextLong());
  }

  private static void release(DataDirectory directory) {
    try {
      directory.close();
    } catch (IOException e) {
      LOG.warn("the lock of {} was not released", directory.root(), e);
    }
  }
}
