package io.tidemark.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.restore.Restoration;
import io.tidemark.core.restore.Restoration.Cutoff;
import io.tidemark.core.restore.Restoration.NamespaceBounds;
import io.tidemark.core.state.Store;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.FakePeers;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.MasterKeyConfig;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeConfigs;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.config.UpgradeMode;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.log.Submission;
import io.tidemark.node.operate.ClusterObservation.Health;
import io.tidemark.node.operate.ClusterObservation.Overview;
import io.tidemark.node.operate.encryption.EncryptionComponents;
import io.tidemark.node.operate.encryption.MasterKeySource;
import io.tidemark.node.recovery.archive.admin.FakeArchiveControl;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.IdIssuing.BlockingRunner;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import io.tidemark.replica.DataKeyStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * The real services of a node on an {@link InMemoryMember}. It is ready once constructed. Its wall
 * clock stands at {@link #START} until a test advances it.
 */
public final class InMemoryNode implements NodeServices, AutoCloseable {

  public static final Instant START = Instant.parse("2026-12-18T12:00:00Z");

  private final AtomicLong advancedMillis = new AtomicLong();
  private final AtomicLong nonces = new AtomicLong();
  private final Queue<Fault> faults = new ConcurrentLinkedQueue<>();
  private final Scheduler scheduler = new Scheduler();
  private final LoadControl load = new LoadControl(NodeLimits.DEFAULT, System::nanoTime);
  private final InMemoryMember member;
  private final MasterKeySource masterKeys;
  private final Path directory;
  private final Serving serving;
  private volatile IncarnationNumber incarnation = IncarnationNumber.NONE;

  public InMemoryNode() {
    this(FeatureLevel.LATEST, MasterKeyConfig.NONE);
  }

  /**
   * @param featureLevel the cluster stays at this level until it is upgraded or restored
   * @param masterKeys the keys that encryption can be enabled with
   */
  public InMemoryNode(int featureLevel, MasterKeyConfig masterKeys) {
    this(
        FakeLog.newState(),
        0,
        featureLevel,
        MasterKeySource.of(masterKeys.file(), masterKeys.command()),
        new SimpleMeterRegistry());
  }

  InMemoryNode(MeterRegistry registry) {
    this(
        FakeLog.newState(),
        0,
        FeatureLevel.LATEST,
        MasterKeySource.of(MasterKeyConfig.NONE.file(), MasterKeyConfig.NONE.command()),
        registry);
  }

  private InMemoryNode(
      Store state,
      long millisSinceStart,
      int featureLevel,
      MasterKeySource masterKeys,
      MeterRegistry registry) {
    this.masterKeys = masterKeys;
    advancedMillis.set(millisSinceStart);
    member = new InMemoryMember(state, this::nanos);
    member.archive = new FakeArchiveControl();
    directory = createDirectory();
    try {
      serving = start(featureLevel, registry);
    } catch (RuntimeException | AssertionError e) {
      release();
      throw e;
    }
  }

  private Serving start(int featureLevel, MeterRegistry registry) {
    HostPort unused = new HostPort("127.0.0.1", 1);
    NodeConfig config =
        NodeConfigs.of(
            self(), directory, unused, unused, new TreeMap<>(Map.of(self(), unused)), null);
    if (featureLevel < FeatureLevel.LATEST) {
      // An earlier release formed the cluster, and this one holds back the upgrade.
      ClusterSecret secret = ClusterSecret.of(new byte[ClusterSecret.BYTES]);
      commit(
          RequestContext.ofNode(),
          new IncarnationCommand.RegisterIncarnation("earlier", secret, featureLevel));
      config = NodeConfigs.with(config, "upgrade", UpgradeMode.MANUAL);
    }
    AppliedWatch applied = new AppliedWatch();
    // The watch ignores the position.
    member.log.onApplied(
        (entry, replies) -> applied.applied(new LogPosition(1, 1), entry, replies));
    EncryptionComponents encryption =
        new EncryptionComponents(
            config,
            masterKeys,
            () -> new DataKeyStatus(null, Set.of(), true, "", 0),
            () -> DataKeyStatus.Need.NOTHING);
    Environment environment = new Environment(registry, faults::add, this::now, this::nanos, load);
    Serving started = new Serving(config, member, encryption, applied, environment, scheduler);
    started.start(number -> incarnation = number);
    Awaitility.await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(1))
        .until(started::notReadyReason, reason -> reason.isEmpty() || !faults.isEmpty());
    Fault fault = faults.peek();
    if (fault != null) {
      throw new IllegalStateException("halted: " + fault.detail(), fault.thrown());
    }
    return started;
  }

  private static Path createDirectory() {
    try {
      return Files.createTempDirectory("tidemark-node");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public InMemoryMember member() {
    return member;
  }

  private Instant now() {
    return START.plusMillis(advancedMillis.get());
  }

  private long nanos() {
    return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(advancedMillis.get());
  }

  /** Advances the clocks, and runs each of the node's periodic tasks once. */
  public void advance(Duration time) {
    advancedMillis.addAndGet(time.toMillis());
    commit(RequestContext.ofNode(), new IncarnationCommand.ReportClock());
    scheduler.runPeriodicTasks();
  }

  /** Stops this node, and starts one an hour later in a cluster that is restored from its state. */
  public InMemoryNode restore(long skippedValues) {
    return restore(skippedValues, NamespaceBounds.NONE);
  }

  /** As {@link #restore(long)}, with holds or other bounds for some namespaces. */
  public InMemoryNode restore(long skippedValues, NamespaceBounds namespaces) {
    close();
    Store state = member.log.store();
    state.writeOnly(
        new Restoration(
                new UUID(0, 1).toString(),
                skippedValues,
                0,
                new Cutoff(now().toEpochMilli(), 0),
                null,
                namespaces)
            ::applyTo);
    return new InMemoryNode(
        state,
        advancedMillis.get() + Duration.ofHours(1).toMillis(),
        FeatureLevel.LATEST,
        masterKeys,
        new SimpleMeterRegistry());
  }

  /** Loses the leader for so long that requests which need a quorum fail at once. */
  public void loseQuorum() {
    member.log.always(FakeLog.Fate.REFUSE);
    member.log.reads(() -> new ReplicatedLog.ReadPoint.Unreachable("no leader is known"));
    member.log.loseLeader();
    advancedMillis.addAndGet(NodeLimits.DEFAULT.get(Limit.LEADERLESS_MILLIS_MAX));
  }

  /** Commits a command that must succeed. It bypasses the services and the member's faults. */
  public void commit(RequestContext context, Command command) {
    Envelope envelope =
        new Envelope(
            self(),
            incarnation,
            now().toEpochMilli(),
            nonces.incrementAndGet(),
            context.tenant(),
            context.principal(),
            context.requestId(),
            command.featureLevel(),
            command);
    Submission result = member.log.sharing().submit(new Entry(List.of(envelope)), 0).join();
    Outcome outcome =
        assertInstanceOf(Submission.Committed.class, result).replies().getFirst().outcome();
    assertFalse(outcome instanceof Outcome.Rejected, outcome::toString);
  }

  @Override
  public NodeName self() {
    return FakePeers.N1;
  }

  @Override
  public LoadControl load() {
    return load;
  }

  @Override
  public Admission admission() {
    return serving.authorizer();
  }

  @Override
  public ServiceSet serving() {
    return serving.services();
  }

  @Override
  public @Nullable Result<IdText> tryIssue(IssueRequest request, IdText text) {
    return serving.tryIssue(request, text);
  }

  @Override
  public CompletableFuture<Result<IssuedIds>> issue(IssueRequest request, BlockingRunner blocking) {
    return serving.issue(request, blocking);
  }

  /** Without Raft, this is the overview of a cluster that is not formed. */
  @Override
  public Overview overview() {
    return Overview.withoutState(self(), Optional.empty(), 0, List.of());
  }

  @Override
  public Health health() {
    return new Health(true, serving.notReadyReason().isEmpty(), List.of());
  }

  /** Stops the node, and fails if it has halted. */
  @Override
  public void close() {
    try {
      var _ = serving.drain(0);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted", e);
    } finally {
      release();
    }
    assertEquals(List.of(), List.copyOf(faults));
  }

  /** Stops the scheduler, and then deletes the directory that its tasks write to. */
  private void release() {
    scheduler.close();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Can run its periodic tasks ahead of their time. */
  private static final class Scheduler extends ScheduledThreadPoolExecutor {
    private final Queue<Runnable> periodic = new ConcurrentLinkedQueue<>();

    Scheduler() {
      super(1, Thread.ofPlatform().daemon().name("tidemark-node").factory());
      setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(
        Runnable task, long initialDelay, long delay, TimeUnit unit) {
      periodic.add(task);
      return super.scheduleWithFixedDelay(task, initialDelay, delay, unit);
    }

    void runPeriodicTasks() {
      CompletableFuture.runAsync(() -> periodic.forEach(Runnable::run), this).join();
    }
  }
}
