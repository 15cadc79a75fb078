package io.tidemark.node;

import io.micrometer.core.instrument.MeterRegistry;
import io.tidemark.clock.Ticker;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.fault.FaultHandler;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.access.StartupAuthorizer;
import io.tidemark.node.cluster.leadership.ProgressWatch;
import io.tidemark.node.cluster.member.MemberPorts;
import io.tidemark.node.cluster.member.MemberStart;
import io.tidemark.node.cluster.member.RaftMember;
import io.tidemark.node.cluster.peer.DrainControl;
import io.tidemark.node.cluster.peer.NodeTraffic;
import io.tidemark.node.cluster.peer.RecentTraffic;
import io.tidemark.node.cluster.peer.TrafficCounts;
import io.tidemark.node.cluster.peer.Vitals;
import io.tidemark.node.cluster.process.Build;
import io.tidemark.node.cluster.process.ClockWatch;
import io.tidemark.node.cluster.process.ElapsedTime;
import io.tidemark.node.cluster.process.HistoryComparison;
import io.tidemark.node.cluster.process.HistorySampler;
import io.tidemark.node.cluster.process.LiveStores;
import io.tidemark.node.cluster.start.SelfReport;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.identity.DataDirectory;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.issuer.feed.ChangeFeed;
import io.tidemark.node.issuer.feed.IssuerFeedService;
import io.tidemark.node.operate.ClusterObservation.Health;
import io.tidemark.node.operate.ClusterObservation.Overview;
import io.tidemark.node.operate.ClusterStatusService;
import io.tidemark.node.operate.DrainService;
import io.tidemark.node.operate.StateReport;
import io.tidemark.node.operate.encryption.EncryptionComponents;
import io.tidemark.node.operate.encryption.MasterKeySource;
import io.tidemark.node.operate.encryption.MasterKeySourceException;
import io.tidemark.node.operate.meter.ArchiveMeters;
import io.tidemark.node.operate.meter.HistoryMeters;
import io.tidemark.node.operate.meter.NodeMeters;
import io.tidemark.node.operate.meter.ProgressMeters;
import io.tidemark.node.operate.meter.RaftEventMeters;
import io.tidemark.node.operate.meter.RaftMeters;
import io.tidemark.node.operate.meter.VitalsMeters;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.ForwardingKey;
import io.tidemark.node.service.IdIssuing.BlockingRunner;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.Result;
import io.tidemark.replica.disk.CopyMarker;
import io.tidemark.replica.disk.DivergenceMarker;
import io.tidemark.replica.disk.ReplicaDirectory;
import io.tidemark.store.LmdbStore;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running cluster member. Its life cycle has three steps, the first two in {@link #run}:
 *
 * <ol>
 *   <li>{@link MemberStart} binds the port, locks the data directory, forms a cluster or validates
 *       the existing data, and starts Raft. The result is a {@link RaftMember}.
 *   <li>{@link Serving} registers this process as the node's incarnation and starts accepting
 *       requests.
 *   <li>{@link #drain} returns unused ranges, transfers leadership and shuts down.
 * </ol>
 *
 * <p>Until the node is ready, every request fails with a problem that says what the node is waiting
 * for. Thread-safe.
 */
public final class Node implements NodeServices {

  private static final Logger LOG = LoggerFactory.getLogger(Node.class);

  private static final long TRANSFER_MILLIS_MAX = 2_000;
  private static final long SCHEDULE_END_MILLIS_MAX = 500;

  /** Sized so that commands are rejected at the row limit long before the store is full. */
  private static final long STORE_BYTES_MAX = LmdbStore.mapBytesFor(ClusterRecord.ROWS_MAX_DEFAULT);

  private final NodeConfig config;
  private final MasterKeySource keySource;
  private final MeterRegistry registry;
  private final FaultHandler faults;
  private final InstantSource wall;
  private final Ticker ticker;
  private final LoadControl load;
  private final AppliedWatch applied = new AppliedWatch();
  private final LiveStores stores = new LiveStores(STORE_BYTES_MAX);
  private final HistorySampler sampler;
  private final HistoryComparison history;
  private final PeriodicChecks checks;
  private final ScheduledExecutorService scheduler;
  private final ScheduledExecutorService drainThread;
  private volatile String progress = "starting";
  private volatile boolean draining;
  private volatile @Nullable RaftMember member;
  private volatile @Nullable ClockWatch clock;
  private volatile @Nullable Serving serving;
  private volatile @Nullable DrainService drainService;

  private final Admission authorizer =
      new StartupAuthorizer(() -> {
        Serving open = servingIfInitialized();
        return open == null ? null : open.authorizer();
      });

  /**
   * Creates a node without starting it.
   *
   * @param registry receives the node's metrics
   * @param faults halts the process
   * @param wall wall clock
   * @param ticker elapsed time, including time that the machine was suspended; see {@link
   *     ElapsedTime}
   */
  public Node(
      NodeConfig config,
      MeterRegistry registry,
      FaultHandler faults,
      InstantSource wall,
      Ticker ticker) {
    this.config = config;
    this.keySource = new MasterKeySource(config.masterKeys());
    this.registry = registry;
    this.faults = faults;
    this.wall = wall;
    this.ticker = ticker;
    this.load = new LoadControl(config.limits(), ticker);
    load.bindTo(registry);
    ReplicaDirectory replica = new ReplicaDirectory(DataDirectory.replicaIn(config.dataDir()));
    this.sampler = new HistorySampler(applied, stores::comparableTotals, new CopyMarker(replica));
    this.history =
        new HistoryComparison(config.name(), sampler, new DivergenceMarker(replica).before(faults));
    this.checks = new PeriodicChecks(config, stores, history, keySource);
    this.scheduler =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("tidemark-node").factory());
    this.drainThread =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("tidemark-duty").factory());
  }

  /**
   * Starts the member and begins serving. Waits for peers indefinitely; interrupt the thread to
   * cancel.
   *
   * @throws StartRefusedException if this node must not start
   */
  public void run() throws StartRefusedException, InterruptedException {
    loadMasterKeys();
    ChangeFeed changes = new ChangeFeed(sampler);
    Report report = new Report();
    MemberPorts ports =
        new MemberPorts(
            stores,
            keySource,
            faults,
            changes,
            IssuerFeedService.factory(config, changes, report, ticker),
            new RaftEventMeters(registry),
            report,
            new LocalDrainControl(),
            ticker,
            new SecureRandom());
    VitalsMeters.register(registry, report::vitals);
    NodeMeters.ofMember(registry, config.zones());
    HistoryMeters.register(registry, stores, history);
    RaftMember started = new MemberStart(config, ports, this::waiting).run();
    member = started;
    progress = "registering";
    EncryptionComponents encryption =
        new EncryptionComponents(config, keySource, started::keyStatus, started::advanceKeyChange);
    started.reportKeysWith(encryption.reporter());
    Serving begun =
        new Serving(
            config,
            started,
            encryption,
            applied,
            new Environment(registry, faults, wall, ticker, load),
            scheduler);
    ProgressMeters.register(registry, started.progress(), started.leadershipService());
    RaftMeters.register(registry, started, config.name(), wall);
    ArchiveMeters.registerRollback(registry, started.archive()::localHistory);
    ClockWatch watch = new ClockWatch(config.name(), started.peers(), ticker);
    clock = watch;
    serving = begun;
    drainService =
        new DrainService(
            config, begun.issuance(), started.leadershipService(), started.peers(), drainThread);
    checks.start(drainThread, started, watch, () -> notReadyReason().isEmpty());
    try {
      started.requireOnlyCluster();
      begun.start(number -> registered(started, number));
      begun.requireEffectiveRootKeyFile();
    } catch (StartRefusedException | InterruptedException e) {
      var _ = drain();
      throw e;
    }
  }

  /** Shuts down a node that has no client ports to close. */
  public boolean drain() {
    return drain(() -> {});
  }

  /**
   * Shuts down gracefully: rejects new requests, returns unused ranges and transfers leadership.
   * Bounded by the configuration's {@code drain_millis_max}.
   *
   * @param closePorts runs before the state is closed, because even refusing a request reads it
   * @return whether the requests in flight finished in time
   */
  public boolean drain(Runnable closePorts) {
    draining = true;
    drainThread.shutdownNow();
    boolean done = true;
    try {
      Serving open = serving;
      if (open != null) {
        done = open.drain(config.limits().get(Limit.REQUEST_MILLIS_MAX));
      }
      RaftMember running = member;
      if (running != null) {
        boolean handedOver = running.leaveLeadership(TRANSFER_MILLIS_MAX).join();
        LOG.info(
            "node {} is drained{}",
            config.name(),
            handedOver ? "" : ", but could not transfer leadership");
        if (open != null) {
          open.recordStop();
        }
        stopScheduler(); // Scheduled tasks read the state that is closed next.
        running.close(closePorts);
      }
      return done;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } finally {
      scheduler.shutdownNow();
    }
  }

  private void loadMasterKeys() throws StartRefusedException {
    try {
      keySource.reload();
    } catch (MasterKeySourceException e) {
      throw new StartRefusedException(
          StartRefusedException.Kind.KEY_MISSING, String.valueOf(e.getMessage()), e);
    }
  }

  private void stopScheduler() throws InterruptedException {
    scheduler.shutdown(); // Lets a task that is writing a file finish.
    if (!scheduler.awaitTermination(SCHEDULE_END_MILLIS_MAX, TimeUnit.MILLISECONDS)) {
      scheduler.shutdownNow();
    }
  }

  /**
   * A starting node trusts its own machine, so it must not accept requests that an issuer there
   * forwards.
   */
  @Override
  public @Nullable ForwardingKey forwardingKey() {
    RaftMember running = member;
    return running == null || servingIfInitialized() == null
        ? null
        : running.issuers().forwardingKey();
  }

  @Override
  public LoadControl load() {
    return load;
  }

  @Override
  public Admission admission() {
    return authorizer;
  }

  @Override
  public NodeName self() {
    return config.name();
  }

  @Override
  public boolean isLeader() {
    RaftMember running = member;
    return running != null && self().equals(running.leader());
  }

  @Override
  public @Nullable Result<IdText> tryIssue(IssueRequest request, IdText text) {
    Serving open = issuing();
    return open == null ? Result.failure(notReady()) : open.tryIssue(request, text);
  }

  @Override
  public CompletableFuture<Result<IssuedIds>> issue(IssueRequest request, BlockingRunner blocking) {
    Serving open = issuing();
    return open == null || draining
        ? CompletableFuture.completedFuture(Result.failure(notServing()))
        : open.issue(request, blocking);
  }

  @Override
  public ServiceSet serving() {
    return servicesOf(servingClients());
  }

  @Override
  public ServiceSet operating() {
    return servicesOf(servingIfInitialized());
  }

  private ServiceSet servicesOf(@Nullable Serving open) {
    if (open == null || draining) {
      throw new ProblemException(notServing());
    }
    return open.services();
  }

  @Override
  public Overview overview() {
    return ClusterStatusService.overview(config, member, notReadyReason(), wall.millis());
  }

  @Override
  public List<NodeTraffic> traffic() {
    return ClusterStatusService.traffic(member);
  }

  @Override
  public Optional<StateReport> stateReport() {
    Serving open = servingIfInitialized();
    return open == null || draining ? Optional.empty() : open.survey().report();
  }

  @Override
  public Health health() {
    return ClusterStatusService.health(member, notReadyReason());
  }

  @Override
  public Health issuingHealth() {
    return ClusterStatusService.health(member, notReadyReason(this::notIssuingReason));
  }

  @Override
  public @Nullable Problem reasonToLeave() {
    if (isDraining()) {
      return draining ? Issuance.STOPPING : DrainService.drained(config.name());
    }
    Serving open = issuing();
    if (open == null) {
      return notReady();
    }
    Optional<String> stall = stall(_ -> true);
    return stall.isPresent()
        ? Problem.unavailable(Problem.Code.NO_QUORUM, stall.get())
        : open.issuance().cutOff();
  }

  /** Returns the serving part, or null until access control is initialized. */
  private @Nullable Serving servingIfInitialized() {
    Serving open = serving;
    return open == null || !open.isAccessInitialized() ? null : open;
  }

  /** Returns the serving part, or null while it may serve only operators. */
  private @Nullable Serving servingClients() {
    Serving open = servingIfInitialized();
    return open == null || !open.hasMinimumLevel() ? null : open;
  }

  /** Returns the serving part, or null until it has caught up and issues IDs. */
  private @Nullable Serving issuing() {
    Serving open = servingClients();
    return open == null || !open.issuance().isOpen() ? null : open;
  }

  private Problem notServing() {
    return draining ? Issuance.STOPPING : notReady();
  }

  private Problem notReady() {
    return Problem.unavailable(
        Problem.Code.NOT_READY,
        "node %s is not ready: %s".formatted(config.name(), notReadyReason()));
  }

  /** Returns why this node can't issue IDs, or an empty string if it can. */
  private String notReadyReason() {
    return notReadyReason(open -> stall(_ -> true).orElseGet(open::notReadyReason));
  }

  /** If all members are stalled, each keeps its traffic, because it can still issue from memory. */
  private String notIssuingReason(Serving open) {
    return stall(ProgressWatch::isLeftBehind).orElseGet(open::notIssuingReason);
  }

  private Optional<String> stall(Predicate<ProgressWatch> counts) {
    return Optional.ofNullable(member)
        .map(RaftMember::progress)
        .filter(counts)
        .map(ProgressWatch::stall)
        .filter(reason -> !reason.isEmpty());
  }

  private String notReadyReason(Function<Serving, String> whileServing) {
    if (isDraining()) {
      return "draining";
    }
    RaftMember running = member;
    if (running != null && running.isJoining()) {
      return "it has been admitted to the cluster but not added yet; once the cluster has a leader, repeat the interrupted command, or run: tidemark member add %s %s"
          .formatted(config.name(), config.peers().get(config.name()));
    }
    Serving open = serving;
    ClockWatch watch = clock;
    return open == null || watch == null ? progress : watch.explained(whileServing.apply(open));
  }

  /** Returns whether this node is stopping or was drained by an operator. */
  private boolean isDraining() {
    DrainService service = drainService;
    return draining || (service != null && service.isDrained());
  }

  private void waiting(String reason) {
    if (!reason.equals(progress)) {
      LOG.info("{}", reason);
      progress = reason;
    }
  }

  private void registered(RaftMember started, IncarnationNumber number) {
    try {
      started.registered(number);
      LOG.info("node {} serves as incarnation {}", config.name(), number);
    } catch (IOException e) {
      faults.halt(new Fault(Fault.Cause.LOG_FAILED, "the identity file can't be written", e));
    }
  }

  /** The status that this node reports to its peers. */
  private final class Report implements SelfReport {

    @Override
    public String version() {
      return Build.current().version();
    }

    @Override
    public String notReadyReason() {
      return Node.this.notReadyReason();
    }

    @Override
    public long clockMillis() {
      return wall.millis();
    }

    @Override
    public @Nullable TrafficCounts traffic() {
      Serving open = serving;
      return open == null ? null : open.issuance().traffic(RecentTraffic.SHARES_MAX);
    }

    @Override
    public Vitals vitals() {
      return checks.vitals(isDraining());
    }

    @Override
    public boolean isDraining() {
      return Node.this.isDraining();
    }
  }

  /** Handles drain and resume requests from peers, including during startup and shutdown. */
  private final class LocalDrainControl implements DrainControl {

    @Override
    public CompletableFuture<DrainResult> drain(boolean force) {
      return delegate(service -> service.drain(force));
    }

    @Override
    public CompletableFuture<DrainResult> resume() {
      return delegate(DrainControl::resume);
    }

    private CompletableFuture<DrainResult> delegate(
        Function<DrainControl, CompletableFuture<DrainResult>> change) {
      DrainService service = drainService;
      String state = draining ? "stopping" : "starting";
      return draining || service == null
          ? CompletableFuture.completedFuture(
              DrainResult.refused(
                  DrainControl.Verdict.NOT_SERVING, "%s is %s".formatted(config.name(), state)))
          : change.apply(service);
    }
  }
}
