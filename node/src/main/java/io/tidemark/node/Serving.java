package io.tidemark.node;

import io.micrometer.core.instrument.MeterRegistry;
import io.tidemark.core.ClusterRecord;
import io.tidemark.core.ClusterSecret;
import io.tidemark.core.FaultHandler;
import io.tidemark.core.IncarnationNumber;
import io.tidemark.core.NamespaceKey;
import io.tidemark.core.NamespaceRecord;
import io.tidemark.core.NodeName;
import io.tidemark.core.RootKey;
import io.tidemark.layout.InstanceField;
import io.tidemark.node.access.AccessService;
import io.tidemark.node.access.Founding;
import io.tidemark.node.access.Gate;
import io.tidemark.node.access.GuardedCompensations;
import io.tidemark.node.access.GuardedIssuing;
import io.tidemark.node.access.GuardedTransactions;
import io.tidemark.node.backup.BackupDesk;
import io.tidemark.node.backup.ScheduledBackup;
import io.tidemark.node.compensation.CompensationService;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.decode.DecodingDesk;
import io.tidemark.node.event.BackupTelling;
import io.tidemark.node.event.EventDesk;
import io.tidemark.node.issue.AppliedState;
import io.tidemark.node.issue.ClusterKey;
import io.tidemark.node.issue.Confirmation;
import io.tidemark.node.issue.FailedReservations;
import io.tidemark.node.issue.Issuers;
import io.tidemark.node.issue.IssuingContext;
import io.tidemark.node.issue.IssuingDesk;
import io.tidemark.node.issue.IssuingRules;
import io.tidemark.node.issue.PeriodClock;
import io.tidemark.node.issue.RandomBits;
import io.tidemark.node.issue.SecureRandomBits;
import io.tidemark.node.issue.SequencePrinting;
import io.tidemark.node.lease.LeaseDesk;
import io.tidemark.node.log.CallerCommands;
import io.tidemark.node.log.LeaderSight;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.log.TenantShares;
import io.tidemark.node.meter.IssuingMeters;
import io.tidemark.node.meter.ServingMeters;
import io.tidemark.node.namespace.DocumentDesk;
import io.tidemark.node.namespace.LineOutlook;
import io.tidemark.node.namespace.NamespaceDesk;
import io.tidemark.node.operate.DutyDesk;
import io.tidemark.node.operate.MembershipDesk;
import io.tidemark.node.operate.OperationsDesk;
import io.tidemark.node.outbound.OutboundTrust;
import io.tidemark.node.peer.Peers;
import io.tidemark.node.peer.Roster;
import io.tidemark.node.process.ClockCarryingLog;
import io.tidemark.node.process.ClockReports;
import io.tidemark.node.process.ClockWatch;
import io.tidemark.node.process.ExtraClockReports;
import io.tidemark.node.process.OwnIncarnation;
import io.tidemark.node.process.Registration;
import io.tidemark.node.process.VoterClocks;
import io.tidemark.node.schedule.Recurring;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.Problem;
import io.tidemark.node.service.ServingNode;
import io.tidemark.node.transaction.GapDesk;
import io.tidemark.node.transaction.TransactionDesk;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The part of a node that serves requests, over a running member: from registration to the last
 * seal.
 */
public final class Serving implements DutyDesk.Work {

  /** What callers are told from the moment on that the process shall end. */
  static final Problem STOPPING =
      Problem.unavailable(Problem.Code.DRAINING, "the node is stopping; ask another one");

  private static final long SWEEP_MILLIS = 10_000;

  private static final long REPLENISH_MILLIS = 100;
  private static final long CLOCK_LOOK_MILLIS = 200;

  /** One attempt to catch up before the node opens. */
  private static final long CATCH_UP_MILLIS_MAX = 5_000;

  private static final long CATCH_UP_RETRY_MILLIS = 50;

  /** Where copies of the state are written before they are sent. */
  private static final String BACKUP_WORK = "backup";

  private final SequencePrinting printing;
  private final NodeName name;
  private final NodeLimits limits;
  private final MeterRegistry registry;
  private final FaultHandler faults;
  private final InstantSource wall;
  private final LongSupplier nanos;
  private final ScheduledExecutorService scheduler;
  private final TenantShares shares;
  private final StateReader state;
  private final AppliedWatch applied;
  private final ReplicatedLog log;
  private final LeaderSight sight;
  private final Proposer proposer;
  private final Registration registration;
  private final Founding founding;
  private final ClockReports clockReports;
  private final PeriodClock periodClock;
  private final ExtraClockReports extraReports;
  private final IssuingDesk issuing;
  private final Confirmation confirmation;
  private final AccessService access;
  private final CompensationService compensations;
  private final IdIssuing guarded;
  private final ServingNode desks;
  private final @Nullable ScheduledExecutorService backupThread;
  private volatile @Nullable Issuers issuers;

  Serving(
      NodeConfig config,
      ReplicatedLog log,
      Peers peers,
      Roster roster,
      StateReader state,
      AppliedWatch applied,
      MeterRegistry registry,
      FaultHandler faults,
      InstantSource wall,
      LongSupplier nanos,
      ScheduledExecutorService scheduler,
      String processNonce,
      @Nullable RootKey rootKey) {
    this.name = config.name();
    this.limits = config.limits();
    this.registry = registry;
    this.faults = faults;
    this.wall = wall;
    this.nanos = nanos;
    this.scheduler = scheduler;
    this.state = state;
    this.applied = applied;
    SecureRandom random = new SecureRandom();
    this.log = log;
    this.sight = new LeaderSight(log, limits, nanos);
    VoterClocks clocks = new VoterClocks(name, peers::voterClocks, wall, nanos);
    this.proposer =
        new Proposer(
            new ClockCarryingLog(log, clocks, nanos),
            name,
            wall,
            limits,
            faults,
            random.nextLong() >>> 2);
    this.periodClock =
        new PeriodClock(new KnownState(state)::replicatedMillis, nanos, wall, limits);
    this.extraReports =
        new ExtraClockReports(name, proposer, state, () -> name.equals(log.leader()), nanos);
    this.registration =
        new Registration(proposer, scheduler, processNonce, ClusterSecret.of(drawn(random)));
    this.founding = new Founding(rootKey, proposer, state, scheduler);
    this.clockReports = new ClockReports(proposer, wall, limits);
    this.printing =
        new SequencePrinting(
            config.name(),
            () -> state.read(view -> view.cluster().epoch()),
            random::nextLong,
            () -> state.read(view -> Optional.ofNullable(view.cluster().secret())));
    this.issuing = new IssuingDesk(limits, sight, log);
    CallerCommands commands = new CallerCommands(proposer, sight);
    NamespaceDesk namespaces =
        new NamespaceDesk(commands, log, peers, state, limits, sight, wall, printing);
    QuorumRead quorumRead = new QuorumRead(log, sight);
    BackupDesk backups =
        new BackupDesk(
            state,
            quorumRead,
            sight,
            config.dataDir().resolve(BACKUP_WORK),
            new BackupTelling(commands, nanos));
    this.confirmation = new Confirmation(quorumRead::confirm, nanos, limits.holdMillisMax());
    this.access =
        new AccessService(
            config,
            commands,
            log,
            peers,
            state,
            rootKey != null,
            sight,
            confirmation,
            random,
            nanos,
            wall);
    this.compensations =
        new CompensationService(
            config.name(),
            log,
            commands,
            state,
            sight,
            scheduler,
            new OutboundTrust(config.outboundCaFile()),
            random,
            wall,
            periodClock::majorityMillis,
            nanos);
    this.shares =
        new TenantShares(
            state,
            nanos,
            count -> Thread.ofPlatform().daemon().name("tidemark-count").start(count));
    TransactionDesk transactions =
        new TransactionDesk(commands, state, quorumRead, sight, shares, printing, random::nextLong);
    this.desks =
        new Desks(
            namespaces,
            new DecodingDesk(state, sight, log, printing),
            new DocumentDesk(commands, state, quorumRead, sight, printing),
            new GuardedTransactions(transactions, access.gate()),
            new GapDesk(state, quorumRead, sight, printing),
            new LeaseDesk(commands, state, quorumRead, sight, shares, clocks, nanos),
            new EventDesk(commands, state, quorumRead, sight, access::signCheckpoint, nanos),
            new OperationsDesk(commands, log, peers, sight, nanos, limits.drainMillisMax()),
            new MembershipDesk(extraReports.around(roster), log, sight, nanos),
            backups,
            access.desk(),
            access.tokens(),
            access.issuers(),
            new GuardedCompensations(compensations.desk(), transactions, access.gate()),
            compensations.destinations());
    applied.judgeBy(access.gate());
    this.guarded = new GuardedIssuing(new ExplainedIssuing(issuing, namespaces), access.gate());
    this.backupThread = ScheduledBackup.begin(config, state, backups, wall, registry);
  }

  private static byte[] drawn(SecureRandom random) {
    byte[] bytes = new byte[ClusterSecret.BYTES];
    random.nextBytes(bytes);
    return bytes;
  }

  /** What it does beside issuing. */
  ServingNode desks() {
    return desks;
  }

  /** Issues to those who may have IDs. */
  IdIssuing issuing() {
    return guarded;
  }

  /** Whether this node knows who may do what. Until then it must serve nobody. */
  boolean isFounded() {
    return founding.isDone();
  }

  /** Who may do what. */
  Gate gate() {
    return access.gate();
  }

  /** Registers this process, for as long as it takes, then opens for requests. Never blocks. */
  void start(Consumer<IncarnationNumber> registered) {
    Recurring.run(scheduler, "propose what waits", REPLENISH_MILLIS, proposer::hurry);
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
   * A node that was away knows neither the namespaces nor the rules of today before it has applied
   * what was committed meanwhile; until then a balancer should send nobody here.
   */
  private void openOnceCaughtUp(IncarnationNumber number) {
    var _ =
        log.readPoint(CATCH_UP_MILLIS_MAX)
            .handle((point, thrown) -> point instanceof ReplicatedLog.ReadPoint.Reached)
            .thenAcceptAsync(
                caughtUp -> {
                  if (caughtUp) {
                    var _ = founding.start().thenRunAsync(() -> open(number), scheduler);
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

  /** Why this node can't issue; empty if it can. */
  String trouble() {
    Issuers open = issuers;
    if (open == null) {
      String unregistered = registration.trouble();
      return unregistered.isEmpty() && !founding.isDone()
          ? "the cluster begins with its root key once all nodes that form it have registered"
          : unregistered.isEmpty() ? "catching up with the log" : unregistered;
    }
    if (!open.timeLine().isStampable() && sight.isLost()) {
      return "no leader is in sight and nothing is held; a majority of the members is needed";
    }
    return open.timeLine().hasStarted() ? "" : ClockWatch.WINDOWLESS;
  }

  /**
   * Stops taking requests, lets those that wait finish, and gives back what is held. Calls of
   * compensations may end too, because the next leader would have to make them again. Bounded.
   *
   * @param millisMax how long the requests and the calls may take
   * @return whether they all ended in time
   */
  boolean drain(long millisMax) throws InterruptedException {
    if (backupThread != null) {
      backupThread.shutdownNow();
    }
    long deadline = nanos.getAsLong() + millisMax * 1_000_000;
    compensations.close();
    issuing.close(STOPPING);
    boolean quiet = issuing.awaitQuiet(millisMax);
    Issuers open = issuers;
    if (open != null) {
      open.drop();
      compensations.awaitQuiet(deadline);
      proposer.awaitQuiet(nanos.getAsLong() + millisMax * 1_000_000, nanos);
    }
    proposer.close();
    return quiet;
  }

  @Override
  public boolean isOpen() {
    return issuers != null;
  }

  /** All else goes on: a voter's clock is needed. */
  @Override
  public boolean pause(Problem why, long millisMax) throws InterruptedException {
    issuing.close(why);
    boolean quiet = issuing.awaitQuiet(millisMax);
    Issuers open = issuers;
    if (open != null) {
      open.burn();
    }
    return quiet;
  }

  @Override
  public void resume() {
    Issuers open = issuers;
    if (open != null) {
      issuing.open(open);
    }
  }

  private void open(IncarnationNumber number) {
    ClusterRecord cluster = state.read(view -> view.cluster());
    RandomBits quick = () -> ThreadLocalRandom.current().nextLong();
    AppliedState known = new KnownState(state);
    IssuingContext context =
        new IssuingContext(
            number,
            new InstanceField(ClusterKey.of(cluster.lineage())),
            proposer,
            sight,
            faults,
            limits,
            known,
            shares,
            confirmation,
            nanos,
            wall,
            printing,
            periodClock,
            quick,
            new SecureRandomBits(),
            new FailedReservations(),
            new IssuingMeters(registry));
    Issuers opened = new Issuers(context, this::liveNamespace, cluster.replicatedTimeMillis());
    OwnIncarnation own = new OwnIncarnation(name, number, faults);
    applied.watchFor(opened, clockReports, own);
    own.compareWith(state.read(view -> view.cluster()));
    new ServingMeters(opened, periodClock, state, new LineOutlook(printing, wall), wall)
        .register(registry, number, confirmation);
    Recurring.run(scheduler, "look at replicated time", CLOCK_LOOK_MILLIS, periodClock::look);
    Recurring.run(scheduler, "reserve again", REPLENISH_MILLIS, opened::replenish);
    Recurring.run(scheduler, "end what waits for too long", REPLENISH_MILLIS, issuing::endWaits);
    clockReports.start(scheduler);
    Recurring.run(
        scheduler,
        "keep replicated time current",
        REPLENISH_MILLIS,
        () -> extraReports.look(periodClock.majorityMillis()));
    access.start(scheduler, proposer);
    compensations.start(scheduler, registry);
    Recurring.run(scheduler, "drop what is over", SWEEP_MILLIS, opened::sweep);
    issuing.open(opened);
    issuers = opened; // Last: who may take this node off duty must not find it half open.
  }

  private @Nullable NamespaceRecord liveNamespace(NamespaceKey key) {
    return state.read(view -> IssuingRules.find(view, key)).orElse(null);
  }
}
