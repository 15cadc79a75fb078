package io.tidemark.node;

import io.micrometer.core.instrument.MeterRegistry;
import io.tidemark.core.access.RootKey;
import io.tidemark.core.fault.FaultHandler;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.access.AccessBootstrap;
import io.tidemark.node.access.AccessComponents;
import io.tidemark.node.access.Authorizer;
import io.tidemark.node.access.guard.GuardedCompensations;
import io.tidemark.node.access.guard.GuardedIssuing;
import io.tidemark.node.access.guard.GuardedTransactions;
import io.tidemark.node.archive.admin.ArchiveService;
import io.tidemark.node.backup.BackupService;
import io.tidemark.node.backup.ScheduledBackup;
import io.tidemark.node.compensation.CompensationComponents;
import io.tidemark.node.compensation.CompensationService;
import io.tidemark.node.compensation.DestinationService;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.config.UpgradeMode;
import io.tidemark.node.decode.DecodingService;
import io.tidemark.node.document.DocumentIssuing;
import io.tidemark.node.document.DocumentService;
import io.tidemark.node.encryption.EncryptionComponents;
import io.tidemark.node.event.BackupRecorder;
import io.tidemark.node.event.EventService;
import io.tidemark.node.gap.GapService;
import io.tidemark.node.imports.ImportService;
import io.tidemark.node.issue.IdGenerators;
import io.tidemark.node.issue.IssuingRules;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.lease.LeaseService;
import io.tidemark.node.line.LineService;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.ReadGate;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.log.ScanThread;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.log.TenantShares;
import io.tidemark.node.mark.MarkService;
import io.tidemark.node.member.LocalMember;
import io.tidemark.node.meter.ArchiveMeters;
import io.tidemark.node.meter.SequenceMeters;
import io.tidemark.node.namespace.NamespaceService;
import io.tidemark.node.namespace.SequenceForecast;
import io.tidemark.node.operate.LimitService;
import io.tidemark.node.operate.MembershipService;
import io.tidemark.node.operate.OperationsService;
import io.tidemark.node.operate.StateSurvey;
import io.tidemark.node.operate.UpgradeService;
import io.tidemark.node.outbound.OutboundTrust;
import io.tidemark.node.peer.Peers;
import io.tidemark.node.process.ClockCarryingLog;
import io.tidemark.node.process.ClockReports;
import io.tidemark.node.process.ClockWatch;
import io.tidemark.node.process.DiskWatch;
import io.tidemark.node.process.ExtraClockReports;
import io.tidemark.node.process.HeldLevel;
import io.tidemark.node.process.LevelAnnouncement;
import io.tidemark.node.process.OwnIncarnation;
import io.tidemark.node.process.Registration;
import io.tidemark.node.process.VoterClocks;
import io.tidemark.node.schedule.Recurring;
import io.tidemark.node.search.SearchService;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import io.tidemark.node.transaction.TransactionService;
import io.tidemark.replica.Trial;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The part of a node that serves requests on top of a running Raft member, from registration until
 * the last range is sealed at shutdown.
 */
public final class Serving implements IdIssuing {

  /** The timeout of one attempt to catch up before the node accepts requests. */
  private static final long CATCH_UP_MILLIS_MAX = 5_000;

  private static final long CATCH_UP_RETRY_MILLIS = 50;

  /** The directory for the temporary files of backups. */
  private static final String BACKUP_WORK = "backup";

  private final SequencePrinting printing;
  private final NodeName name;

  private final MeterRegistry registry;
  private final FaultHandler faults;
  private final InstantSource wall;
  private final LongSupplier nanos;
  private final ScheduledExecutorService scheduler;
  private final TenantShares shares;
  private final DiskWatch disk;
  private final StateReader state;
  private final AppliedWatch applied;
  private final ReplicatedLog log;

  private final Proposer proposer;
  private final Registration registration;
  private final AccessBootstrap accessBootstrap;
  private final ClockReports clockReports;

  private final ExtraClockReports extraReports;
  private final Issuance issuance;
  private final LocalMember member;

  private final AccessComponents access;
  private final CompensationComponents compensations;
  private final EncryptionComponents encryption;
  private final IdIssuing guarded;
  private final ServiceSet services;
  private final ScanThread scans = new ScanThread();
  private final StateSurvey survey;
  private final @Nullable ScheduledExecutorService backupThread;

  Serving(
      NodeConfig config,
      LocalMember member,
      EncryptionComponents encryption,
      AppliedWatch applied,
      Environment environment,
      ScheduledExecutorService scheduler) {
    NodeLimits limits = config.limits();
    Peers peers = member.peers();
    RootKey rootKey = member.rootKey();
    this.name = config.name();
    this.registry = environment.registry();
    this.faults = environment.faults();
    this.wall = environment.wall();
    this.nanos = environment.nanos();
    this.member = member;
    this.scheduler = scheduler;
    this.state = member;
    this.applied = applied;
    this.encryption = encryption;
    SecureRandom random = new SecureRandom();
    this.log = member;
    VoterClocks clocks =
        new VoterClocks(name, peers::voterClocks, peers::heartbeatClocks, wall, nanos);
    ReadGate readGate = new ReadGate(state);
    this.proposer =
        new Proposer(
            readGate.watching(new ClockCarryingLog(log, clocks, nanos)),
            name,
            wall,
            limits,
            faults,
            random.nextLong() >>> 2);
    this.extraReports =
        new ExtraClockReports(name, proposer, state, () -> name.equals(log.leader()), nanos);
    this.registration =
        new Registration(
            proposer,
            scheduler,
            member.processNonce(),
            ClusterSecret.of(generateSecret(random)),
            config.upgrade() == UpgradeMode.MANUAL
                ? new HeldLevel(log, state, scheduler)
                : LevelAnnouncement.LATEST);
    this.accessBootstrap = new AccessBootstrap(rootKey, proposer, state, scheduler);
    this.clockReports = new ClockReports(proposer, wall, limits);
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
            new KnownState(state),
            printing);
    LeaderTracker leaderTracker = issuance.leaderTracker();
    ClientCommands commands =
        new ClientCommands(
            proposer, leaderTracker, entry -> state.read(view -> Trial.apply(view, entry)));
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
            nanos,
            wall);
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
            nanos);
    this.shares =
        new TenantShares(
            state,
            nanos,
            count -> Thread.ofPlatform().daemon().name("tidemark-count").start(count));
    ClusterState cluster = new ClusterState(state, log, leaderTracker).behind(readGate, proposer);
    this.services = createServices(config, commands, cluster, clocks, random);
    this.survey = new StateSurvey(state, scans, new SequenceForecast(printing, wall), wall, nanos);
    ArchiveMeters.register(registry, state, member.archive(), wall);
    applied.setAuthorizer(access.authorizer());
    IdIssuing documents = new DocumentIssuing(issuance.service(), cluster, printing);
    this.guarded = issuance.metered(new GuardedIssuing(documents, access.authorizer()));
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
    ArchiveService archive = new ArchiveService(commands, ungated, member.archive(), nanos);
    return new ServiceSet(
        new NamespaceService(commands, peers, cluster, scans, limits, wall, printing),
        new MarkService(commands, peers, cluster, wall, printing),
        new LineService(cluster, scans, printing),
        decoding,
        new DocumentService(commands, cluster, printing),
        new ImportService(commands, cluster, shares, disk, printing),
        new GuardedTransactions(transactions, access.authorizer()),
        new GapService(commands, cluster, scans, printing),
        new LeaseService(commands, cluster, shares, clocks, nanos),
        new EventService(commands, cluster, access.tokens()::signCheckpoint, nanos),
        new SearchService(cluster, scans, decoding, printing),
        new OperationsService(
            commands, log, peers, leaderTracker, nanos, limits.get(Limit.DRAIN_MILLIS_MAX)),
        new UpgradeService(commands, ungated, peers),
        new MembershipService(extraReports.around(member.roster()), log, leaderTracker, nanos),
        new LimitService(commands, ungated),
        archive,
        encryption.service(commands, cluster, peers, disk::reserveBytes, archive::appliedStatus),
        new BackupService(
            ungated,
            member::openBackup,
            config.dataDir().resolve(BACKUP_WORK),
            disk::reserveBytes,
            new BackupRecorder(commands, nanos)),
        access.accessControl(),
        access.tokens(),
        access.tokenIssuers(),
        new GuardedCompensations(
            new CompensationService(commands, cluster), transactions, access.authorizer()),
        new DestinationService(commands, cluster, random));
  }

  private IssuedIds issueUnguarded(IssueRequest request) {
    return issuance.service().issue(request, BlockingRunner.CALLING_THREAD).join().orThrow();
  }

  private static byte[] generateSecret(SecureRandom random) {
    byte[] bytes = new byte[ClusterSecret.BYTES];
    random.nextBytes(bytes);
    return bytes;
  }

  /** Returns all services other than ID generation. */
  ServiceSet services() {
    return services;
  }

  @Override
  public @Nullable Result<IdText> tryIssue(IssueRequest request, IdText text) {
    return guarded.tryIssue(request, text);
  }

  @Override
  public CompletableFuture<Result<IssuedIds>> issue(IssueRequest request, BlockingRunner blocking) {
    return guarded.issue(request, blocking).thenApply(result -> explained(request, result));
  }

  private Result<IssuedIds> explained(IssueRequest request, Result<IssuedIds> result) {
    return result instanceof Result.Failure<IssuedIds>(Problem problem)
        ? Result.failure(services.namespaces().explained(request, problem))
        : result;
  }

  /**
   * Returns whether access control is initialized. Until then the node must not serve any request.
   */
  boolean isAccessInitialized() {
    return accessBootstrap.isDone();
  }

  Authorizer authorizer() {
    return access.authorizer();
  }

  /**
   * Registers this process, retrying indefinitely, and then starts accepting requests. Never
   * blocks.
   */
  void start(Consumer<IncarnationNumber> registered) {
    Recurring.run(scheduler, "propose pending commands", Issuance.TICK_MILLIS, proposer::tick);
    var _ =
        registration
            .start()
            .thenAcceptAsync(
                number -> {
                  registered.accept(number);
                  openOnceCaughtUp(number);
                },
                scheduler);
  }

  /**
   * Starts accepting requests once this node has caught up. A node that was down has outdated
   * namespaces and rules until then, so a load balancer should not route to it.
   */
  private void openOnceCaughtUp(IncarnationNumber number) {
    var _ =
        log.readPoint(CATCH_UP_MILLIS_MAX)
            .handle((point, thrown) -> point instanceof ReplicatedLog.ReadPoint.Reached)
            .thenAcceptAsync(
                caughtUp -> {
                  if (caughtUp) {
                    var _ = accessBootstrap.start().thenRunAsync(() -> open(number), scheduler);
                  } else {
                    var _ =
                        scheduler.schedule(
                            () -> openOnceCaughtUp(number),
                            CATCH_UP_RETRY_MILLIS,
                            TimeUnit.MILLISECONDS);
                  }
                },
                scheduler);
  }

  /** Returns why this node can't issue IDs, or an empty string if it can. */
  String notReadyReason() {
    if (!issuance.isOpen()) {
      String unregistered = registration.notReadyReason();
      return unregistered.isEmpty() && !accessBootstrap.isDone()
          ? "the root key is installed once all founding nodes have registered"
          : unregistered.isEmpty() ? "catching up with the log" : unregistered;
    }
    if (!issuance.isStampable() && issuance.leaderTracker().isLost()) {
      return "no leader is known and no IDs are reserved; a majority of the members must be"
          + " reachable";
    }
    return issuance.hasWindow() ? "" : ClockWatch.WINDOWLESS;
  }

  /**
   * Like {@link #notReadyReason}, but a lost majority counts only once the confirmation has
   * expired.
   */
  String notIssuingReason() {
    if (!issuance.isOpen()) {
      return notReadyReason();
    }
    if (!issuance.confirmation().isLive(nanos.getAsLong())) {
      return "no majority of the voters has confirmed its rules";
    }
    return issuance.hasWindow() ? "" : ClockWatch.WINDOWLESS;
  }

  /**
   * Rejects new requests, lets pending ones finish and returns unused ranges. Also waits for
   * compensation calls in flight, because the next leader would have to repeat them. Every wait is
   * bounded.
   *
   * @param millisMax how long to wait for the requests and the calls
   * @return whether the requests finished in time
   */
  boolean drain(long millisMax) throws InterruptedException {
    if (backupThread != null) {
      backupThread.shutdownNow();
    }
    long deadline = nanos.getAsLong() + millisMax * 1_000_000;
    scans.close();
    compensations.close();
    encryption.close();
    boolean quiet = issuance.stop(millisMax);
    if (issuance.isOpen()) {
      compensations.awaitIdle(deadline);
      proposer.awaitQuiet(nanos.getAsLong() + millisMax * 1_000_000, nanos);
    }
    proposer.close();
    scans.awaitIdle();
    return quiet;
  }

  StateSurvey survey() {
    return survey;
  }

  Issuance issuance() {
    return issuance;
  }

  private void open(IncarnationNumber number) {
    IdGenerators opened =
        issuance.createGenerators(state.read(View::cluster), this::liveNamespace, shares, disk);
    OwnIncarnation own = new OwnIncarnation(name, number, faults);
    applied.startNotifying(opened, clockReports, own);
    own.compareWith(state.read(View::cluster));
    new SequenceMeters(opened, state, new SequenceForecast(printing, wall), wall)
        .register(registry);
    disk.poll();
    Recurring.run(
        scheduler, "compare disk space with the reserve", DiskWatch.POLL_MILLIS, disk::poll);
    clockReports.start(scheduler);
    Recurring.run(
        scheduler,
        "keep replicated time current",
        Issuance.TICK_MILLIS,
        () -> extraReports.poll(issuance.periodClock().majorityMillis()));
    access.start(scheduler, proposer, member::takeStale);
    compensations.start(scheduler, registry);
    encryption.start(proposer, registry);
    issuance.open(opened, true, scheduler);
  }

  private @Nullable NamespaceRecord liveNamespace(NamespaceKey key) {
    return state.read(view -> IssuingRules.find(view, key)).orElse(null);
  }
}
