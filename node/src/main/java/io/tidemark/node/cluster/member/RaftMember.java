package io.tidemark.node.cluster.member;

import io.tidemark.clock.Ticker;
import io.tidemark.core.access.RootKey;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.command.Entry;
import io.tidemark.core.issuer.IssuerRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.SkipCause;
import io.tidemark.node.cluster.exchange.CounterStreams;
import io.tidemark.node.cluster.exchange.ExchangeClient;
import io.tidemark.node.cluster.exchange.HandOver;
import io.tidemark.node.cluster.exchange.PeerIdentity;
import io.tidemark.node.cluster.exchange.RaftResponderCheck;
import io.tidemark.node.cluster.leadership.LeadershipService;
import io.tidemark.node.cluster.leadership.PeerHealth;
import io.tidemark.node.cluster.leadership.ProgressWatch;
import io.tidemark.node.cluster.peer.EncryptionKeyReporter;
import io.tidemark.node.cluster.peer.MembershipChanger;
import io.tidemark.node.cluster.peer.Peers;
import io.tidemark.node.cluster.process.DiskWatch;
import io.tidemark.node.cluster.process.LeaderClocks;
import io.tidemark.node.cluster.process.VoterClocks;
import io.tidemark.node.cluster.read.CatchUp;
import io.tidemark.node.cluster.read.ReadIndexes;
import io.tidemark.node.cluster.read.Rounds;
import io.tidemark.node.cluster.start.OlderDiskGuard;
import io.tidemark.node.cluster.start.PeerProgressStore;
import io.tidemark.node.cluster.start.SecondClusterGuard;
import io.tidemark.node.cluster.start.SkipAgreement;
import io.tidemark.node.cluster.tls.PeerTransport;
import io.tidemark.node.cluster.watch.LeaderAudit;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.identity.DataDirectory;
import io.tidemark.node.config.identity.Identity;
import io.tidemark.node.config.identity.NodeFile;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.Submission;
import io.tidemark.node.log.counter.OrderedCounters;
import io.tidemark.node.recovery.archive.Archiver;
import io.tidemark.node.recovery.archive.ReplyGate;
import io.tidemark.node.recovery.backup.BackupWorkspace;
import io.tidemark.replica.DataKeyStatus;
import io.tidemark.replica.disk.SkippedEntries;
import io.tidemark.replica.ratis.ReplicaStateMachine;
import io.tidemark.snapshot.LogicalBackup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running member of the Raft group. Thread-safe. @see MemberStart */
public final class RaftMember implements LocalMember, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(RaftMember.class);

  private final DataDirectory directory;
  private final MemberFiles files;
  private final PeerProgressStore progressStore;
  private final OlderDiskGuard olderDisk;
  private final LocalRaft raft;
  private final ReplicaStateMachine stateMachine;
  private final ExchangeClient client;
  private final CheckpointExchange checkpoints;
  private final Division division;
  private final PendingSubmissions pending;
  private final LogRoute route;
  private final LongFunction<CompletableFuture<ReadPoint>> reads;
  private final RaftCounters counters;
  private final Leadership leadership;
  private final LeadershipService leadershipService;
  private final LeaderAudit leaderAudit;
  private final MemberChanges changes;
  private final Peers peers;
  private final IssuerFeed issuers;
  private final Archiver archiver;
  private final ReplyGate gate;
  private final MemberWatches watches;
  private final PeerTransport transport;
  private final PeerIdentity peerIdentity;
  private volatile EncryptionKeyReporter keyReporter = EncryptionKeyReporter.STARTING;

  private RaftMember(MemberSetup setup, LocalRaft raft) throws IOException {
    this.directory = setup.directory();
    this.files =
        new MemberFiles(
            directory.raft().resolve(setup.identity().clusterId()).resolve("current"),
            directory.replica().resolve("snapshots"),
            setup.ports().self().clockMillis());
    this.progressStore = setup.progressStore();
    this.olderDisk = setup.disk();
    this.raft = raft;
    this.stateMachine = raft.stateMachine();
    this.client = new ExchangeClient(setup.transport(), setup.peerIdentity());
    this.division =
        new Division(raft.server(), RaftServers.groupIdOf(setup.identity()), setup.addresses());
    this.pending = new PendingSubmissions(setup.ports().ticker());
    this.gate = raft.archive().gate();
    Submitter submitter =
        new Submitter(division, pending, gate, raft.archive().guard(), setup.ports().ticker());
    this.route = new LogRoute(division, submitter, client, pending);
    PeerHealth peerHealth = new PeerHealth();
    this.leadership = new Leadership(division, client, raft.leaders(), this::leadershipService);
    PeerSurvey survey =
        new PeerSurvey(
            division,
            client,
            setup.peerIdentity().clocks(),
            raft.exchange(),
            leadership,
            peerHealth,
            () -> stateMachine.read(IssuerRecord::live),
            setup.ports().ticker());
    this.peers = survey;
    CatchUp catchUp =
        new CatchUp(raft.waits(), this::appliedIndex, division::commitIndex, division::catchUp);
    Ticker ticker = setup.ports().ticker();
    this.leaderAudit =
        new LeaderAudit(raft.leaders(), stateMachine::read, division::isLeaderReady, ticker);
    CounterStreams streams = new CounterStreams(client, ticker);
    this.counters = new RaftCounters(division, streams, catchUp, stateMachine::read, ticker);
    ReadIndexes indexes = counters.indexes();
    ReadRounds rounds = new ReadRounds(division, streams, indexes, catchUp, stateMachine::applied);
    this.reads = Rounds.ofReads(rounds::round, Rounds.RUNNING_MAX, ticker);
    InstantSource wall = () -> Instant.ofEpochMilli(setup.ports().self().clockMillis());
    this.watches =
        new MemberWatches(setup, division, stateMachine, peerHealth, raft.membership(), wall);
    this.changes =
        new MemberChanges(
            division,
            client,
            indexes,
            catchUp,
            leadership,
            () -> stateMachine.read(view -> view.cluster().members()),
            new ChangePlan(
                division.self(),
                new ClusterInspector(
                    division,
                    survey,
                    client,
                    SkipAgreement.report(SkippedEntries.open(setup.directory().replica()), null)
                        .agreed(),
                    stateMachine::keyStatus,
                    this::archive)));
    this.checkpoints =
        new CheckpointExchange(
            division,
            stateMachine,
            setup.addresses(),
            new ExchangeClient(setup.transport(), setup.peerIdentity()));
    stateMachine.checkpointSender().connect(checkpoints);
    this.issuers =
        setup
            .ports()
            .issuers()
            .create(this, stateMachine::read, setup.identity().rootKey() != null);
    DiskWatch disk =
        new DiskWatch(peers, this, setup.config().limits().get(Limit.DISK_RESERVE_BYTES));
    this.archiver =
        new Archiver(
            setup.config(),
            new RaftArchiveHost(division, this, submitter, survey, raft.exchange(), wall),
            raft.archive(),
            new BackupWorkspace(
                stateMachine::openBackup,
                NodeFile.ARCHIVE_WORK.in(directory.root()),
                disk::reserveBytes),
            setup.ports().masterKeys(),
            wall,
            setup.ports().random());
    this.leadershipService =
        watches.newLeadershipService(
            new LeadershipPorts(watches.progress(), archiver, survey, leadership),
            setup.config().zones());
    VoterClocks clocks =
        new VoterClocks(
            division.self(), survey::voterClocks, survey::heartbeatClocks, wall, ticker);
    raft.exchange()
        .open(
            new MemberExchange.Running(
                division,
                submitter,
                new LeaderClocks(division.self(), clocks, submitter::submit, wall, ticker),
                counters,
                catchUp,
                leadership,
                changes,
                raft.membership(),
                new OnDemandSnapshots(
                    new ReplicaSnapshotSource(stateMachine, files), setup.ports().ticker()),
                checkpoints,
                reload -> keyReporter.report(reload),
                issuers,
                archiver,
                watches.progress(),
                watches.peerProgress()));
    this.transport = setup.transport();
    this.peerIdentity = setup.peerIdentity();
  }

  /** Starts Raft. The port must be free and the storage must exist. */
  static RaftMember start(MemberSetup setup) throws IOException {
    LocalRaft raft = LocalRaft.create(setup);
    boolean started = false;
    try {
      raft.start(setup.identity());
      RaftMember member = new RaftMember(setup, raft);
      member.watches.start(
          member.pending, member.counters, member.leadershipService, member.archiver);
      member.watches.report(raft.leaders(), member.leaderAudit);
      started = true;
      return member;
    } finally {
      if (!started) {
        RaftResponderCheck.unregister(setup.peerIdentity());
        raft.stateMachine().expectClose();
        raft.server().close();
      }
    }
  }

  /**
   * Makes sure that this node has not formed a second cluster beside its own, and keeps watching
   * for that. To be called once, as late as possible before the node registers.
   *
   * @throws StartRefusedException if it has
   * @see SecondClusterGuard
   */
  public void requireOnlyCluster() throws StartRefusedException, InterruptedException {
    watches.requireOnlyCluster();
  }

  /** Returns the cluster's random id. */
  public String clusterId() {
    return division.clusterId();
  }

  public NodeName self() {
    return division.self();
  }

  @Override
  public String processNonce() {
    return directory.identity().orElseThrow().processNonce();
  }

  @Override
  public @Nullable RootKey rootKey() {
    return directory.identity().orElseThrow().rootKey();
  }

  @Override
  public void forgetRootKey() throws IOException {
    directory.update(identity -> identity.withRootKey(null));
  }

  /** Durably records the incarnation number of this process. */
  public void registered(IncarnationNumber number) throws IOException {
    directory.update(identity -> identity.withIncarnation(number.value()));
  }

  @Override
  public MembershipChanger roster() {
    return changes;
  }

  /** Returns whether this node has been admitted but is not a member yet. */
  public boolean isJoining() {
    return directory.identity().orElseThrow().phase() == Identity.Phase.JOINING;
  }

  /** See {@link OlderDiskGuard#recordFault}. */
  public Optional<String> recordFault() {
    return olderDisk.recordFault();
  }

  /** Returns the sizes of this node's files. */
  public MemberFiles files() {
    return files;
  }

  /** Returns when this node's peer certificate expires; empty if peers don't use TLS. */
  public Optional<Instant> certificateExpiry() {
    return transport.certificateExpiry();
  }

  /** Returns the position of the newest durable snapshot, or {@link LogPosition#NOTHING}. */
  public LogPosition latestSnapshot() {
    return stateMachine.latestSnapshot();
  }

  /** See {@link ReplicaStateMachine#keyStatus}. */
  public DataKeyStatus keyStatus() {
    return stateMachine.keyStatus();
  }

  /** See {@link ReplicaStateMachine#advanceKeyChange}. */
  public DataKeyStatus.Need advanceKeyChange() {
    return stateMachine.advanceKeyChange();
  }

  /** Sets what responds to requests for this member's encryption state. */
  public void reportKeysWith(EncryptionKeyReporter reporter) {
    keyReporter = reporter;
  }

  @Override
  public LogicalBackup openBackup(Path work) throws IOException {
    return stateMachine.openBackup(work);
  }

  @Override
  public boolean takeStale(TokenIssuerName tokenIssuer) {
    return issuers().takeStale(tokenIssuer);
  }

  @Override
  public Archiver archive() {
    return archiver;
  }

  /** Returns the service for issuer nodes. */
  public IssuerFeed issuers() {
    return issuers;
  }

  @Override
  public Peers peers() {
    return peers;
  }

  @Override
  public <R> R read(Function<? super View, R> query) {
    return stateMachine.read(query);
  }

  @Override
  public CompletableFuture<Submission> submit(Entry entry, long timeoutMillis) {
    return isJoining()
        ? CompletableFuture.completedFuture(
            new Submission.Refused("node %s is not a member yet".formatted(self())))
        : raft.archive().guard().watch(entry, route.submit(entry, timeoutMillis));
  }

  @Override
  public Optional<CompletableFuture<Submission>> submitWithLeaderClocks(
      Entry entry, long timeoutMillis) {
    return isJoining()
        ? Optional.empty()
        : route
            .submitWithLeaderClocks(entry, timeoutMillis)
            .map(submission -> raft.archive().guard().watch(entry, submission));
  }

  @Override
  public long appliedIndex() {
    return stateMachine.applied().index();
  }

  @Override
  public boolean holdsReplies() {
    return gate.isGated();
  }

  @Override
  public CompletableFuture<ReadPoint> readPoint(long timeoutMillis) {
    return reads.apply(timeoutMillis);
  }

  @Override
  public OrderedCounters counters() {
    return counters.rounds();
  }

  @Override
  public void proposeAsLeaderWith(Proposer proposer, ObjLongConsumer<SkipCause> skips) {
    counters.held().reportSkipsTo(skips);
    counters.held().reserveWith(proposer);
    leaderAudit.proposeWith(proposer);
  }

  @Override
  public @Nullable NodeName leader() {
    return division.leader();
  }

  @Override
  public long leaderlessSinceNanos() {
    return watches.leaderlessSinceNanos();
  }

  /** Returns whether the Raft server is running. Once it has closed, it stays closed. */
  public boolean isRunning() {
    return raft.server().getLifeCycleState().isRunning() && division.isAlive();
  }

  /** Returns this node's Raft state, for metrics. */
  public RaftState raftState() {
    return watches.raftState();
  }

  /** Returns whether this member writes and applies its entries. */
  public ProgressWatch progress() {
    return watches.progress();
  }

  /** Returns what decides whether this member keeps leading. */
  public LeadershipService leadershipService() {
    return leadershipService;
  }

  /**
   * Transfers leadership to another voter before this node stops, if it is the leader.
   *
   * @return completes within the timeout, with true if this node is no longer the leader
   */
  public CompletableFuture<Boolean> leaveLeadership(long timeoutMillis) {
    if (!division.self().equals(division.leader())) {
      return CompletableFuture.completedFuture(true);
    }
    return leadership
        .handOverHere(null, Leadership.Cause.SHUTDOWN, timeoutMillis)
        .thenApply(RaftMember::isDone);
  }

  private static boolean isDone(HandOver.Response response) {
    boolean done = response.leader() != null;
    if (!done) {
      LOG.info("leadership was not handed over: {}", response.detail());
    }
    return done;
  }

  /** Stops Raft within a bounded time. Does not transfer leadership. */
  @Override
  public void close() {
    close(() -> {});
  }

  /**
   * Like {@link #close()}.
   *
   * @param finishRequests runs when no submission is waiting, and the state can still be read
   */
  public void close(Runnable finishRequests) {
    pending.abandonAll();
    finishRequests.run();
    archiver.close();
    stateMachine.expectClose();
    watches.close();
    client.close();
    checkpoints.close();
    RaftResponderCheck.unregister(peerIdentity);
    try {
      raft.stop();
      olderDisk.close();
      progressStore.save();
      directory.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      LOG.warn("{} was not closed cleanly", directory.root(), e);
    } finally {
      pending.abandonAll();
    }
  }
}
