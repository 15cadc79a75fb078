package io.tidemark.node;

import io.micrometer.core.instrument.MeterRegistry;
import io.tidemark.clock.Ticker;
import io.tidemark.core.access.RootKey;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.fault.FaultHandler;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.access.AccessBootstrap;
import io.tidemark.node.access.AccessComponents;
import io.tidemark.node.access.guard.GuardedCompensations;
import io.tidemark.node.access.guard.GuardedIssuing;
import io.tidemark.node.access.guard.GuardedTransactions;
import io.tidemark.node.cluster.member.LocalMember;
import io.tidemark.node.cluster.peer.Peers;
import io.tidemark.node.cluster.process.ClockCarryingLog;
import io.tidemark.node.cluster.process.ClockJumps;
import io.tidemark.node.cluster.process.ClockReports;
import io.tidemark.node.cluster.process.ConfiguredStepLimit;
import io.tidemark.node.cluster.process.DiskWatch;
import io.tidemark.node.cluster.process.ExtraClockReports;
import io.tidemark.node.cluster.process.HeldLevel;
import io.tidemark.node.cluster.process.MinimumLevel;
import io.tidemark.node.cluster.process.Registration;
import io.tidemark.node.cluster.process.VoterClocks;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.config.UpgradeMode;
import io.tidemark.node.config.identity.NodeFile;
import io.tidemark.node.issue.SeriesRoom;
import io.tidemark.node.issue.lease.LeaseService;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.AdaptiveTimeoutLog;
import io.tidemark.node.log.BatchTimer;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.log.DryRunService;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.ReadGate;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.log.TenantShares;
import io.tidemark.node.namespace.NamespaceReadService;
import io.tidemark.node.namespace.NamespaceService;
import io.tidemark.node.namespace.NamespaceWatch;
import io.tidemark.node.namespace.PreviewService;
import io.tidemark.node.namespace.RedisKeyService;
import io.tidemark.node.namespace.decode.DecodingService;
import io.tidemark.node.namespace.mark.HoldService;
import io.tidemark.node.namespace.mark.LeaderRanges;
import io.tidemark.node.namespace.mark.MarkService;
import io.tidemark.node.operate.AutomaticUpgrade;
import io.tidemark.node.operate.LimitService;
import io.tidemark.node.operate.MembershipService;
import io.tidemark.node.operate.OperationsService;
import io.tidemark.node.operate.StateSurvey;
import io.tidemark.node.operate.TimeService;
import io.tidemark.node.operate.UpgradeService;
import io.tidemark.node.operate.encryption.EncryptionComponents;
import io.tidemark.node.operate.meter.ArchiveMeters;
import io.tidemark.node.operate.meter.TenantCountingIssuing;
import io.tidemark.node.operate.search.SearchService;
import io.tidemark.node.recovery.archive.admin.ArchiveService;
import io.tidemark.node.recovery.backup.BackupService;
import io.tidemark.node.recovery.backup.ScheduledBackup;
import io.tidemark.node.register.compensation.CompensationComponents;
import io.tidemark.node.register.compensation.CompensationService;
import io.tidemark.node.register.compensation.DestinationService;
import io.tidemark.node.register.document.DocumentIssuing;
import io.tidemark.node.register.document.DocumentService;
import io.tidemark.node.register.event.BackupRecorder;
import io.tidemark.node.register.event.EventService;
import io.tidemark.node.register.gap.GapService;
import io.tidemark.node.register.imports.ImportService;
import io.tidemark.node.register.line.LineService;
import io.tidemark.node.register.line.SeriesService;
import io.tidemark.node.register.transaction.TransactionService;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IdIssuing.BlockingRunner;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.JobThread;
import io.tidemark.node.support.outbound.OutboundTrust;
import io.tidemark.node.tenant.TenantPurger;
import io.tidemark.node.tenant.TenantService;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;

/** Wires the components and services of a serving node. {@link Serving} starts and stops them. */
final class ServingComponents {

  final SequencePrinting printing;
  final TenantShares shares;
  final DiskWatch disk;
  final Proposer proposer;
  final MinimumLevel minimumLevel;
  final Registration registration;
  final AccessBootstrap accessBootstrap;
  final ClockReports clockReports;
  final ClockJumps clockJumps;
  final ConfiguredStepLimit stepLimit;
  final ExtraClockReports extraReports;
  final Issuance issuance;
  final AccessComponents access;
  final TenantPurger purger;
  final CompensationComponents compensations;
  final IdIssuing guarded;
  final ServiceSet services;
  final JobThread scans;
  final NamespaceWatch watch;
  final StateSurvey survey;
  final AutomaticUpgrade automaticUpgrade;
  final @Nullable ScheduledExecutorService backupThread;

  private final LocalMember member;
  private final ReplicatedLog log;
  private final EncryptionComponents encryption;
  private final InstantSource wall;
  private final Ticker ticker;

  ServingComponents(
      NodeConfig config,
      LocalMember member,
      EncryptionComponents encryption,
      AppliedWatch applied,
      Environment environment,
      ScheduledExecutorService scheduler) {
    NodeLimits limits = config.limits();
    Peers peers = member.peers();
    RootKey rootKey = member.rootKey();
    NodeName name = config.name();
    MeterRegistry registry = environment.registry();
    FaultHandler faults = environment.faults();
    this.wall = environment.wall();
    this.ticker = environment.ticker();
    this.member = member;
    this.scans = environment.load().scans();
    StateReader state = member;
    this.watch = new NamespaceWatch(state, scans, wall, ticker);
    applied.setMoves(watch.moves());
    this.encryption = encryption;
    SecureRandom random = new SecureRandom();
    this.log = member;
    VoterClocks clocks =
        new VoterClocks(name, peers::voterClocks, peers::heartbeatClocks, wall, ticker);
    this.clockJumps = new ClockJumps(wall, ticker);
    ReadGate readGate = new ReadGate(state);
    this.proposer =
        new Proposer(
            readGate.watching(
                new AdaptiveTimeoutLog(
                    new ClockCarryingLog(log, clocks, clockJumps, ticker),
                    member::appliedIndex,
                    limits,
                    ticker)),
            name,
            wall,
            ticker,
            limits,
            exceptForRemoval(faults),
            random.nextLong() >>> 2,
            BatchTimer.SYSTEM);
    this.extraReports =
        new ExtraClockReports(name, proposer, state, () -> name.equals(log.leader()), ticker);
    boolean automatic = config.upgrade() == UpgradeMode.AUTOMATIC;
    HeldLevel held = new HeldLevel(log, state, scheduler);
    this.minimumLevel = new MinimumLevel(state, peers, proposer, faults, scheduler);
    this.registration =
        new Registration(
            proposer,
            scheduler,
            member.processNonce(),
            ClusterSecret.of(generateSecret(random)),
            minimumLevel.guarding(automatic ? held.whileIssuersAreOutdated() : held));
    this.accessBootstrap =
        new AccessBootstrap(
            name, rootKey, config.start().existingRootKeyFile(), proposer, state, scheduler);
    this.clockReports = new ClockReports(proposer, wall, limits);
    this.stepLimit = new ConfiguredStepLimit(config.start().stepLimitMillis(), proposer, state);
    this.printing =
        new SequencePrinting(
            config.name(),
            () -> state.read(view -> view.cluster().epoch()),
            random::nextLong,
            () -> state.read(view -> Optional.ofNullable(view.cluster().secret())));
    this.issuance =
        new Issuance(
            environment,
            limits,
            limits.get(Limit.HOLD_MILLIS_MAX),
            log,
            proposer,
            member.counters(),
            new KnownState(state),
            printing);
    LeaderTracker leaderTracker = issuance.leaderTracker();
    ClientCommands commands =
        new ClientCommands(proposer, leaderTracker, new ClusterState(state, log, leaderTracker));
    this.disk = new DiskWatch(peers, state, limits.get(Limit.DISK_RESERVE_BYTES));
    this.access =
        new AccessComponents(
            config,
            commands,
            log,
            peers,
            state,
            rootKey != null,
            leaderTracker,
            issuance.confirmation(),
            random,
            ticker,
            wall);
    this.purger = new TenantPurger(commands, state, () -> name.equals(log.leader()));
    this.compensations =
        new CompensationComponents(
            config.name(),
            log,
            commands,
            state,
            scheduler,
            new OutboundTrust(config.outboundCaFile()),
            wall,
            issuance.periodClock()::majorityMillis,
            ticker);
    this.shares =
        new TenantShares(
            state,
            ticker,
            count -> Thread.ofPlatform().daemon().name("tidemark-count").start(count));
    ClusterState cluster = new ClusterState(state, log, leaderTracker).behind(readGate, proposer);
    this.services = createServices(config, commands, cluster, clocks, random);
    this.automaticUpgrade =
        new AutomaticUpgrade(
            services.upgrades(), state, () -> automatic && name.equals(log.leader()));
    this.survey = new StateSurvey(state, scans, watch, ticker);
    ArchiveMeters.register(registry, state, member.archive(), wall);
    applied.setAuthorizer(access.authorizer());
    DocumentIssuing documents = new DocumentIssuing(issuance.service(), cluster, printing);
    this.guarded =
        issuance.metered(
            new GuardedIssuing(
                new TenantCountingIssuing(documents, registry),
                access.authorizer(),
                documents::isRetry));
    this.backupThread = ScheduledBackup.begin(config, state, services.backups(), wall, registry);
  }

  private ServiceSet createServices(
      NodeConfig config,
      ClientCommands commands,
      ClusterState cluster,
      VoterClocks clocks,
      SecureRandom random) {
    NodeLimits limits = config.limits();
    Peers peers = member.peers();
    LeaderTracker leaderTracker = issuance.leaderTracker();

    DecodingService decoding = new DecodingService(cluster, printing);
    TransactionService transactions =
        new TransactionService(
            commands, cluster, shares, disk, printing, random::nextLong, this::issueUnguarded);
    // Operators need these services while the archive is down, and they hand out no IDs.
    ClusterState ungated = cluster.ungated();
    ArchiveService archive = new ArchiveService(commands, ungated, member.archive(), ticker);
    NamespaceReadService reads = new NamespaceReadService(cluster, scans, wall, printing, watch);
    LeaderRanges ranges = new LeaderRanges(member.counters(), leaderTracker, cluster);
    return new ServiceSet(
        new NamespaceService(commands, peers, cluster, scans, limits, wall),
        reads,
        new PreviewService(cluster, scans, wall, printing),
        new RedisKeyService(commands, cluster, reads),
        new MarkService(commands, peers, cluster, ranges, shares, disk, wall, printing),
        new HoldService(commands, peers, cluster, ranges, wall, printing),
        new LineService(cluster, scans, printing),
        new SeriesService(commands, cluster, new SeriesRoom(disk, shares)),
        decoding,
        new DocumentService(commands, cluster, printing),
        new ImportService(commands, cluster, shares, disk, printing),
        new GuardedTransactions(transactions, access.authorizer()),
        new GapService(commands, cluster, scans, printing),
        new LeaseService(commands, cluster, shares, clocks, ticker),
        new EventService(commands, cluster, access.tokens()::signCheckpoint, printing, ticker),
        new SearchService(cluster, scans, decoding, printing),
        new OperationsService(
            commands, log, peers, leaderTracker, ticker, limits.get(Limit.DRAIN_MILLIS_MAX)),
        new UpgradeService(commands, ungated, peers),
        new MembershipService(extraReports.around(member.roster()), log, leaderTracker, ticker),
        new LimitService(commands, ungated),
        new TimeService(commands, ungated),
        archive,
        encryption.service(commands, cluster, peers, disk::reserveBytes, archive::appliedStatus),
        new BackupService(
            ungated,
            member::openBackup,
            NodeFile.BACKUP_WORK.in(config.dataDir()),
            disk::reserveBytes,
            new BackupRecorder(commands, ticker)),
        access.accessControl(),
        new TenantService(commands, ungated, access.accessControl()::inForce),
        access.tokens(),
        access.tokenIssuers(),
        new GuardedCompensations(
            new CompensationService(commands, cluster), transactions, access.authorizer()),
        new DestinationService(commands, cluster, random),
        new DryRunService(cluster));
  }

  private IssuedIds issueUnguarded(IssueRequest request) {
    return issuance.service().issue(request, BlockingRunner.CALLING_THREAD).join().orThrow();
  }

  /**
   * The log rejects a leaving member's commands from the joint configuration on, when its vote may
   * still be needed. Its peers tell it when to halt.
   */
  private static FaultHandler exceptForRemoval(FaultHandler faults) {
    return fault -> {
      if (fault.cause() != Fault.Cause.REMOVED) {
        faults.halt(fault);
      }
    };
  }

  private static byte[] generateSecret(SecureRandom random) {
    byte[] bytes = new byte[ClusterSecret.BYTES];
    random.nextBytes(bytes);
    return bytes;
  }
}
