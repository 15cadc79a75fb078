package io.tidemark.node.cluster.member;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Reply;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.node.cluster.peer.DrainControl;
import io.tidemark.node.cluster.peer.TrafficCounts;
import io.tidemark.node.cluster.peer.Vitals;
import io.tidemark.node.cluster.start.SelfReport;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeConfigs;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.issuer.feed.ChangeFeed;
import io.tidemark.node.issuer.feed.IssuerFeedService;
import io.tidemark.node.log.Submission;
import io.tidemark.node.log.TestCommands;
import io.tidemark.replica.RaftEvents;
import io.tidemark.replica.apply.AppliedListener;
import io.tidemark.replica.live.StoreFactory;
import io.tidemark.store.MemoryStore;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/** One node on loopback in this JVM, which a test can start and stop. */
public final class LocalNode implements AutoCloseable, SelfReport, DrainControl, AppliedListener {

  static final long SUBMIT_MILLIS = 3_000;

  final NodeName name;
  public NodeConfig config;
  StoreFactory stores = directory -> new MemoryStore();
  final Queue<Fault> faults = new ConcurrentLinkedQueue<>();
  final Map<Long, Long> appliedNanos = new ConcurrentHashMap<>();
  final Queue<Proposed> appliedHere = new ConcurrentLinkedQueue<>();
  MasterKeys masterKeys = MasterKeys.NONE;
  RaftEvents events = RaftEvents.NONE;
  volatile String waitingFor = "";
  private volatile boolean startFailed;
  volatile boolean drained;
  private final RandomGenerator random = new SecureRandom();
  private final AtomicLong nonces = new AtomicLong();
  private volatile @Nullable RaftMember member;
  private volatile @Nullable Thread starter;
  private volatile IncarnationNumber incarnation = IncarnationNumber.NONE;

  /** Distinguishes each command of a test from all others. */
  record Proposed(NodeName node, long nonce) {}

  LocalNode(NodeName name, Path dataDir, Map<NodeName, HostPort> peers) {
    this(name, dataDir, peers, null);
  }

  /**
   * @param join the existing cluster to join; null to form a new one
   */
  LocalNode(NodeName name, Path dataDir, Map<NodeName, HostPort> peers, @Nullable String join) {
    this.name = name;
    HostPort raft = peers.get(name);
    if (raft == null) {
      throw new IllegalArgumentException("unknown " + name);
    }
    this.config =
        NodeConfigs.of(
            name, dataDir, new HostPort("127.0.0.1", 1), raft, new TreeMap<>(peers), join);
  }

  /** Starts the node on a separate thread. */
  CompletableFuture<RaftMember> start() {
    CompletableFuture<RaftMember> future = new CompletableFuture<>();
    starter = Thread.ofPlatform().daemon().name("start-" + name).start(() -> run(future));
    return future;
  }

  /** Cancels a start that is waiting for peers. */
  void interruptStart() {
    Thread thread = starter;
    if (thread != null) {
      thread.interrupt();
      try {
        thread.join();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void run(CompletableFuture<RaftMember> future) {
    ChangeFeed changes = new ChangeFeed(this);
    MemberPorts ports =
        new MemberPorts(
            stores,
            masterKeys,
            faults::add,
            changes,
            IssuerFeedService.factory(config, changes, this, System::nanoTime),
            events,
            this,
            this,
            System::nanoTime,
            random);
    try {
      RaftMember started = new MemberStart(config, ports, reason -> waitingFor = reason).run();
      member = started;
      future.complete(started);
    } catch (StartRefusedException | InterruptedException | RuntimeException e) {
      startFailed = true;
      future.completeExceptionally(e);
    }
  }

  /** Whether the last start was cancelled or refused. */
  boolean startFailed() {
    return startFailed;
  }

  boolean isRunning() {
    return member != null;
  }

  public RaftMember member() {
    RaftMember running = member;
    if (running == null) {
      throw new IllegalStateException(name + " does not run");
    }
    return running;
  }

  /** Registers this process, as a node does before anything else. */
  void register() throws Exception {
    Submission submission =
        member()
            .submit(entry(TestCommands.registerIncarnation(member().processNonce())), SUBMIT_MILLIS)
            .get();
    if (submission instanceof Submission.Committed committed
        && committed.replies().getFirst().outcome()
            instanceof
            IncarnationOutcome.IncarnationRegistered(IncarnationNumber number, long ignored)) {
      incarnation = number;
      member().registered(number);
    } else {
      throw new IllegalStateException(name + " was not registered: " + submission);
    }
  }

  public CompletableFuture<Submission> submit(Command command) {
    return member().submit(entry(command), SUBMIT_MILLIS);
  }

  /** Submits an idempotent command until it commits, because an election may intervene. */
  Submission.Committed commit(Command command) {
    Submission submission =
        Awaitility.await()
            .atMost(LocalCluster.WAIT_MAX)
            .pollDelay(Duration.ZERO)
            .until(() -> submit(command).get(), result -> !mayBeAnElection(result));
    return assertInstanceOf(Submission.Committed.class, submission, submission::toString);
  }

  private static boolean mayBeAnElection(Submission result) {
    return result instanceof Submission.Unknown
        || (result instanceof Submission.Refused(String detail)
            && detail.toLowerCase(Locale.ROOT).contains("leader"));
  }

  Entry entry(Command command) {
    return new Entry(
        List.of(
            new Envelope(
                name,
                incarnation,
                clockMillis(),
                nonces.incrementAndGet(),
                new TenantId("default"),
                "",
                "",
                1,
                command)));
  }

  IncarnationNumber incarnation() {
    return incarnation;
  }

  @Override
  public String version() {
    return "test";
  }

  @Override
  public String notReadyReason() {
    return "";
  }

  @Override
  public long clockMillis() {
    return System.currentTimeMillis();
  }

  @Override
  public TrafficCounts traffic() {
    return new TrafficCounts(clockMillis(), 0, 0, 0L, List.of(), null);
  }

  @Override
  public Vitals vitals() {
    return new Vitals(drained, 0, 0, -1, 0, null, null, null, null, false, null);
  }

  @Override
  public CompletableFuture<DrainResult> drain(boolean force) {
    drained = true;
    return CompletableFuture.completedFuture(DrainResult.done(force ? "forced" : ""));
  }

  @Override
  public CompletableFuture<DrainResult> resume() {
    drained = false;
    return CompletableFuture.completedFuture(DrainResult.done(""));
  }

  @Override
  public void applied(LogPosition position, Entry entry, List<Reply> replies) {
    appliedNanos.put(position.index(), System.nanoTime());
    for (Envelope envelope : entry.envelopes()) {
      appliedHere.add(new Proposed(envelope.proposer(), envelope.nonce()));
    }
  }

  @Override
  public void stateReplaced(ClusterRecord cluster) {}

  @Override
  public void membersChanged(ClusterRecord cluster) {}

  @Override
  public void advanced(LogPosition position) {}

  @Override
  public void close() {
    interruptStart();
    RaftMember running = member;
    member = null;
    incarnation = IncarnationNumber.NONE;
    if (running != null) {
      running.close();
    }
  }
}
