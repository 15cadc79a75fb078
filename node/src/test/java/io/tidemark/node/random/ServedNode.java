package io.tidemark.node.random;

import io.tidemark.clock.Ticker;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.layout.InstanceField;
import io.tidemark.node.access.AccessControlService;
import io.tidemark.node.access.Authorizer;
import io.tidemark.node.access.Authorizers;
import io.tidemark.node.access.FakeAccessState;
import io.tidemark.node.access.StoredAccess;
import io.tidemark.node.access.StoredTokens;
import io.tidemark.node.access.quota.DailyQuota;
import io.tidemark.node.cluster.peer.FakePeers;
import io.tidemark.node.cluster.process.LevelAnnouncement;
import io.tidemark.node.cluster.process.Registration;
import io.tidemark.node.cluster.process.VoterClocks;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.issue.CountedMetrics;
import io.tidemark.node.issue.IdGenerators;
import io.tidemark.node.issue.IssuingRules;
import io.tidemark.node.issue.IssuingService;
import io.tidemark.node.issue.SeriesRoom;
import io.tidemark.node.issue.SplitMixBits;
import io.tidemark.node.issue.lease.LeaseService;
import io.tidemark.node.issue.period.PeriodClock;
import io.tidemark.node.issue.sequence.MonotonicGenerator;
import io.tidemark.node.issue.support.AppliedState;
import io.tidemark.node.issue.support.ClusterKey;
import io.tidemark.node.issue.support.Confirmation;
import io.tidemark.node.issue.support.FailedReservations;
import io.tidemark.node.issue.support.IssuingContext;
import io.tidemark.node.issue.support.RandomBits;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.issuer.feed.StateChange;
import io.tidemark.node.log.BatchTimer;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.log.DiskGuard;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.log.TenantShares;
import io.tidemark.node.log.counter.TestCounters;
import io.tidemark.node.namespace.NamespaceReadService;
import io.tidemark.node.namespace.NamespaceService;
import io.tidemark.node.namespace.NamespaceWatch;
import io.tidemark.node.namespace.PreviewService;
import io.tidemark.node.namespace.RedisKeyService;
import io.tidemark.node.namespace.decode.DecodingService;
import io.tidemark.node.namespace.mark.HoldService;
import io.tidemark.node.namespace.mark.LeaderRanges;
import io.tidemark.node.namespace.mark.MarkService;
import io.tidemark.node.operate.LimitService;
import io.tidemark.node.operate.StateSurvey;
import io.tidemark.node.operate.search.SearchService;
import io.tidemark.node.register.compensation.CompensationService;
import io.tidemark.node.register.compensation.DestinationService;
import io.tidemark.node.register.document.DocumentIssuing;
import io.tidemark.node.register.document.DocumentService;
import io.tidemark.node.register.event.EventService;
import io.tidemark.node.register.gap.GapService;
import io.tidemark.node.register.imports.ImportService;
import io.tidemark.node.register.line.LineService;
import io.tidemark.node.register.line.SeriesService;
import io.tidemark.node.register.transaction.TransactionService;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import io.tidemark.node.support.schedule.TestingScheduler;
import io.tidemark.node.tenant.TenantService;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One process of a node: the real services, wired as in {@code Serving}, but without timers. */
final class ServedNode {
  private static final ClusterSecret SECRET = new ClusterSecret("5e".repeat(ClusterSecret.BYTES));
  private static final NodeLimits LIMITS = NodeLimits.DEFAULT;

  final NodeName name;
  final Proposer proposer;
  final SequencePrinting printing;
  final IssuingService issuing;
  private final DocumentIssuing documentIssuing;
  final NamespaceService namespaces;
  final NamespaceReadService namespaceReads;
  final PreviewService previews;
  final RedisKeyService redisKeys;
  final MarkService marks;
  final HoldService holds;
  final LineService lines;
  final SeriesService series;
  final DecodingService decoding;
  final DocumentService documents;
  final ImportService imports;
  final TransactionService transactions;
  final GapService gaps;
  final CompensationService compensations;
  final DestinationService destinations;
  final LeaseService leases;
  final EventService events;
  final SearchService search;
  final LimitService limits;
  final AccessControlService access;
  final TenantService tenants;
  final StateSurvey survey;
  final Authorizer authorizer;

  private final LeaderTracker leader;
  private final IdGenerators generators;
  private final PeriodClock periodClock;

  /**
   * Starts and registers a process.
   *
   * @param process unique within the run
   * @param level the highest feature level that it announces
   */
  ServedNode(NodeName name, int process, int level, EncodedLog log, StepClock clock, Machine on) {
    Ticker ticker = clock::nanos;
    RandomBits bits = new SplitMixBits(process);
    SecureRandom random = seeded(process);
    FakePeers peers = new FakePeers();
    this.name = name;
    // The nonces soon reach a multiple of 128, at which a command also sweeps expired documents.
    proposer = new Proposer(log, name, clock, ticker, LIMITS, log, 100, BatchTimer.IMMEDIATE);
    register(process, level, log);

    leader = new LeaderTracker(log, LIMITS, ticker);
    ClusterState state = new ClusterState(log, log, leader);
    QuorumRead read = new QuorumRead(log, leader);
    ClientCommands commands = new ClientCommands(proposer, leader, state);
    TenantShares shares = new TenantShares(log, ticker, Runnable::run);
    DiskGuard disk = () -> null;
    AppliedState applied = new Applied(log);
    ClusterRecord cluster = log.read(View::cluster);
    printing = new SequencePrinting(name, cluster::epoch, bits, () -> Optional.of(SECRET));
    periodClock = new PeriodClock(applied::replicatedMillis, ticker, clock, LIMITS);
    IssuingContext context =
        new IssuingContext(
            proposer.incarnation(),
            new InstanceField(ClusterKey.of(cluster.lineage())),
            proposer,
            TestCounters.declining(log),
            leader,
            log,
            LIMITS,
            applied,
            shares,
            disk,
            new Confirmation(read::confirm, ticker, LIMITS.get(Limit.HOLD_MILLIS_MAX)),
            ticker,
            clock,
            printing,
            periodClock,
            bits,
            bits,
            new FailedReservations(),
            new CountedMetrics());
    generators =
        new IdGenerators(
            context,
            key -> log.read(view -> IssuingRules.find(view, key)).orElse(null),
            cluster.replicatedTimeMillis());
    issuing = new IssuingService(new LoadControl(LIMITS, () -> 0), leader, log);
    issuing.open(generators);

    NamespaceWatch watch = new NamespaceWatch(log, on.scans(), clock, ticker);
    log.reportMovesTo(name, watch.moves());
    namespaces = new NamespaceService(commands, peers, state, on.scans(), LIMITS, clock);
    namespaceReads = new NamespaceReadService(state, on.scans(), clock, printing, watch);
    previews = new PreviewService(state, on.scans(), clock, printing);
    redisKeys = new RedisKeyService(commands, state, namespaceReads);
    LeaderRanges ranges = new LeaderRanges(context.counters(), leader, state);
    marks = new MarkService(commands, peers, state, ranges, shares, disk, clock, printing);
    holds = new HoldService(commands, peers, state, ranges, clock, printing);
    lines = new LineService(state, on.scans(), printing);
    series = new SeriesService(commands, state, new SeriesRoom(disk, shares));
    decoding = new DecodingService(state, printing);
    documents = new DocumentService(commands, state, printing);
    imports = new ImportService(commands, state, shares, disk, printing);
    transactions =
        new TransactionService(
            commands, state, shares, disk, printing, bits, request -> issue(request).orThrow());
    documentIssuing = new DocumentIssuing(issuing, state, printing);
    gaps = new GapService(commands, state, on.scans(), printing);
    compensations = new CompensationService(commands, state);
    destinations = new DestinationService(commands, state, random);
    VoterClocks clocks = new VoterClocks(name, peers::voterClocks, Optional::empty, clock, ticker);
    leases = new LeaseService(commands, state, shares, clocks, ticker);
    events = new EventService(commands, state, (_, _, _) -> "", printing, ticker);
    search = new SearchService(state, on.scans(), decoding, printing);
    limits = new LimitService(commands, state);
    survey = new StateSurvey(log, on.scans(), watch, ticker);

    Supplier<@Nullable Problem> confirm = () -> read.confirm(leader.deadlineNanos());
    authorizer =
        Authorizers.ofMember(
            new StoredAccess(log, false),
            new StoredTokens(log),
            confirm,
            new FakeAccessState(),
            _ -> (_, wanted) -> new DailyQuota.Share(0, wanted),
            ticker,
            clock);
    access =
        new AccessControlService(
            name,
            commands,
            peers,
            state,
            authorizer,
            on.proof(),
            random,
            LIMITS.get(Limit.HOLD_MILLIS_MAX),
            clock);
    this.tenants = new TenantService(commands, state, access::inForce);
  }

  private void register(int process, int level, EncodedLog log) {
    LevelAnnouncement announced = () -> CompletableFuture.completedFuture(OptionalInt.of(level));
    CompletableFuture<IncarnationNumber> registered =
        new Registration(proposer, new TestingScheduler(), "p" + process, SECRET, announced)
            .start();
    log.settle();
    if (!registered.isDone()) {
      throw new Violation("a node can start", name + " was not registered");
    }
  }

  Result<IssuedIds> issue(IssueRequest request) {
    // The service lets such a request wait for a timer. This is its way once the timer has fired.
    if (request.isPlain()
        && request.source() instanceof IssueRequest.Source.OfNamespace(NamespaceName namespace)
        && generators.ofNamespace(new NamespaceKey(request.tenant(), namespace))
            instanceof MonotonicGenerator generator) {
      return IssuedIds.from(generator.issue(request.count(), leader.deadlineNanos()));
    }
    return documentIssuing
        .issue(request, IdIssuing.BlockingRunner.CALLING_THREAD)
        .orTimeout(1, TimeUnit.MINUTES)
        .join();
  }

  /** Drops what an applied command has made stale. */
  void applied(Envelope envelope, Outcome outcome) {
    switch (StateChange.of(envelope, outcome)) {
      case StateChange.Access _ -> authorizer.renew();
      case StateChange.Rule rule -> generators.ruleChanged(rule.namespace(), rule.generation());
      case StateChange.Mark mark -> generators.dropHeld(mark.namespace());
      case null -> {}
    }
  }

  /** Does what a node's timers do as time passes. */
  void timePassed() {
    periodClock.sample();
    generators.sweep();
  }

  /** Returns the unused ranges and worker numbers, as at a shutdown. */
  void stop() {
    generators.drop();
  }

  private static SecureRandom seeded(long seed) {
    try {
      SecureRandom random = SecureRandom.getInstance("SHA1PRNG");
      random.setSeed(seed); // Before its first use, this replaces the entropy.
      return random;
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  private record Applied(StateReader state) implements AppliedState {
    @Override
    public int featureLevel() {
      return state.read(view -> view.cluster().featureLevel());
    }

    @Override
    public long replicatedMillis() {
      return state.read(view -> view.cluster().replicatedTimeMillis());
    }

    @Override
    public long highWaterMark(LineKey key) {
      return state
          .read(view -> Optional.ofNullable(view.table(LineRecord.TABLE).get(key)))
          .map(LineRecord::highWaterMark)
          .orElse(0L);
    }
  }
}
