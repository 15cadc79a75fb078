package io.tidemark.node;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.tidemark.clock.Ticker;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.fault.FaultHandler;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.access.AccessBootstrap;
import io.tidemark.node.access.Authorizer;
import io.tidemark.node.cluster.member.LocalMember;
import io.tidemark.node.cluster.process.ConfiguredStepLimit;
import io.tidemark.node.cluster.process.DiskWatch;
import io.tidemark.node.cluster.process.HeldTimeWatch;
import io.tidemark.node.cluster.process.OwnIncarnation;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.issue.IdGenerators;
import io.tidemark.node.issue.IssuingRules;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.namespace.NamespaceWatch;
import io.tidemark.node.operate.AutomaticUpgrade;
import io.tidemark.node.operate.StateSurvey;
import io.tidemark.node.operate.encryption.EncryptionComponents;
import io.tidemark.node.operate.meter.NamespaceMeters;
import io.tidemark.node.operate.meter.TenantMeters;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import io.tidemark.node.support.schedule.Recurring;
import io.tidemark.node.tenant.TenantPurger;
import java.io.IOException;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The part of a node that serves requests on top of a running Raft member, from registration until
 * the last range is sealed at shutdown.
 */
public final class Serving implements IdIssuing {

  /** The timeout of one attempt to catch up before the node accepts requests. */
  private static final long CATCH_UP_MILLIS_MAX = 5_000;

  private static final long CATCH_UP_RETRY_MILLIS = 50;

  private static final String UNCONFIRMED = "no majority of the voters has confirmed its rules";

  private final NodeName name;
  private final MeterRegistry registry;
  private final FaultHandler faults;
  private final InstantSource wall;
  private final Ticker ticker;
  private final ScheduledExecutorService scheduler;
  private final AppliedWatch applied;
  private final SkipWatch skips;
  private final LocalMember member;
  private final EncryptionComponents encryption;
  private final ServingComponents parts;
  private final HeldTimeWatch heldTime;
  private volatile boolean draining;

  Serving(
      NodeConfig config,
      LocalMember member,
      EncryptionComponents encryption,
      AppliedWatch applied,
      Environment environment,
      ScheduledExecutorService scheduler) {
    this.name = config.name();
    this.registry = environment.registry();
    this.faults = environment.faults();
    this.wall = environment.wall();
    this.ticker = environment.ticker();
    this.scheduler = scheduler;
    this.applied = applied;
    this.member = member;
    this.heldTime = new HeldTimeWatch(member);
    this.encryption = encryption;
    this.parts = new ServingComponents(config, member, encryption, applied, environment, scheduler);
    this.skips = new SkipWatch(config, member, parts.issuance.skips(), Thread::startVirtualThread);
  }

  /** Returns all services other than ID generation. */
  ServiceSet services() {
    return parts.services;
  }

  @Override
  public @Nullable Result<IdText> tryIssue(IssueRequest request, IdText text) {
    return parts.guarded.tryIssue(request, text);
  }

  @Override
  public CompletableFuture<Result<IssuedIds>> issue(IssueRequest request, BlockingRunner blocking) {
    return parts.guarded.issue(request, blocking).thenApply(result -> explained(request, result));
  }

  private Result<IssuedIds> explained(IssueRequest request, Result<IssuedIds> result) {
    return result instanceof Result.Failure<IssuedIds>(Problem problem)
        ? Result.failure(parts.services.namespaceReads().explained(request, problem))
        : result;
  }

  /**
   * Returns whether access control is initialized. Until then the node must not serve any request.
   */
  boolean isAccessInitialized() {
    return parts.accessBootstrap.isDone();
  }

  /** Returns whether the cluster's feature level allows more than the operator's requests. */
  boolean hasMinimumLevel() {
    return parts.minimumLevel.isReached();
  }

  /** See {@link AccessBootstrap#requireEffectiveFile}. */
  void requireEffectiveRootKeyFile() throws StartRefusedException, InterruptedException {
    parts.accessBootstrap.requireEffectiveFile();
  }

  Authorizer authorizer() {
    return parts.access.authorizer();
  }

  /**
   * Registers this process, retrying indefinitely, and then starts accepting requests. Never
   * blocks. An exception in any step halts the node, which would otherwise never become ready.
   */
  void start(Consumer<IncarnationNumber> registered) {
    haltOnFailure(
        parts
            .registration
            .start()
            .thenAcceptAsync(
                number -> {
                  registered.accept(number);
                  openOnceCaughtUp(number);
                },
                scheduler));
  }

  /**
   * Starts accepting requests once this node has caught up. A node that was down has outdated
   * namespaces and rules until then, so a load balancer should not route to it.
   */
  private void openOnceCaughtUp(IncarnationNumber number) {
    Executor later =
        CompletableFuture.delayedExecutor(CATCH_UP_RETRY_MILLIS, TimeUnit.MILLISECONDS, scheduler);
    haltOnFailure(
        member
            .readPoint(CATCH_UP_MILLIS_MAX)
            .handle((point, thrown) -> point instanceof ReplicatedLog.ReadPoint.Reached)
            .thenComposeAsync(
                caughtUp ->
                    caughtUp
                        ? CompletableFuture.allOf(
                                parts.minimumLevel.start(), parts.accessBootstrap.start())
                            .thenRunAsync(() -> open(number), scheduler)
                        : CompletableFuture.runAsync(() -> openOnceCaughtUp(number), later),
                scheduler));
  }

  /** A shutdown closes what the steps use, so their failures mean nothing then. */
  private void haltOnFailure(CompletableFuture<Void> step) {
    var _ =
        step.whenComplete((_, thrown) -> {
          if (thrown != null && !draining && !scheduler.isShutdown()) {
            faults.halt(
                new Fault(Fault.Cause.UNEXPECTED, "the node could not start serving", thrown));
          }
        });
  }

  /** Returns why this node can't issue IDs, or an empty string if it can. */
  String notReadyReason() {
    if (!parts.issuance.isOpen()) {
      String unregistered = parts.registration.notReadyReason();
      if (!unregistered.isEmpty()) {
        return unregistered;
      }
      if (!parts.accessBootstrap.isDone()) {
        return parts.accessBootstrap.waitsFor();
      }
      return hasMinimumLevel() ? "catching up with the log" : parts.minimumLevel.waitsFor();
    }
    if (!parts.issuance.isStampable() && parts.issuance.leaderTracker().isLost()) {
      return "no leader is known and no IDs are reserved; a majority of the members must be"
          + " reachable";
    }
    if (!parts.issuance.hasWindow()) {
      return heldTime.windowlessReason();
    }
    // Early, so that a load balancer moves away before requests are refused.
    return parts.issuance.confirmation().endsSoon(ticker.nanos()) ? UNCONFIRMED : "";
  }

  /**
   * Like {@link #notReadyReason}, but a lost majority counts only once the confirmation has
   * expired.
   */
  String notIssuingReason() {
    if (!parts.issuance.isOpen()) {
      return notReadyReason();
    }
    if (!parts.issuance.confirmation().isLive(ticker.nanos())) {
      return UNCONFIRMED;
    }
    return parts.issuance.hasWindow() ? "" : heldTime.windowlessReason();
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
    draining = true;
    if (parts.backupThread != null) {
      parts.backupThread.shutdownNow();
    }
    long deadline = ticker.nanos() + millisMax * 1_000_000;
    parts.scans.close();
    parts.compensations.close();
    encryption.close();
    boolean quiet = parts.issuance.stop(millisMax);
    if (parts.issuance.isOpen()) {
      parts.compensations.awaitIdle(deadline);
      parts.proposer.awaitQuiet(millisMax);
    }
    parts.proposer.close();
    parts.scans.awaitIdle();
    return quiet;
  }

  /** Tells the next process that this one was drained. Blocks while the disk hangs. */
  void recordStop() {
    skips.recordStop();
  }

  StateSurvey survey() {
    return parts.survey;
  }

  Issuance issuance() {
    return parts.issuance;
  }

  /** A restore closes the cluster once. A restart must not undo a later change of the mode. */
  private void forgetRestoredRootKey() {
    if (member.rootKey() != null && member.read(AccessBootstrap::isRestored)) {
      try {
        member.forgetRootKey();
      } catch (IOException e) {
        faults.halt(new Fault(Fault.Cause.LOG_FAILED, "the identity file can't be written", e));
      }
    }
  }

  private void open(IncarnationNumber number) {
    forgetRestoredRootKey();
    IdGenerators opened =
        parts.issuance.createGenerators(
            member.read(View::cluster), this::liveNamespace, parts.shares, parts.disk);
    OwnIncarnation own = new OwnIncarnation(name, number, faults);
    applied.startNotifying(opened, parts.clockReports, own, skips);
    skips.start(number);
    Recurring.run(scheduler, "count what issuers skipped", SkipWatch.POLL_MILLIS, skips::poll);
    own.compareWith(member.read(View::cluster));
    TenantMeters tenants = new TenantMeters(registry, parts.survey::tenants, wall, ticker);
    Recurring.run(
        scheduler,
        "measure quotas and keys",
        TenantMeters.POLL_MILLIS,
        () -> tenants.poll(Thread::startVirtualThread));
    NamespaceMeters namespaces = new NamespaceMeters(registry, parts.watch, wall, ticker);
    Recurring.run(
        scheduler,
        "watch the namespaces",
        NamespaceWatch.REFRESH_MILLIS,
        () -> namespaces.poll(Thread::startVirtualThread));
    parts.disk.poll();
    Recurring.run(
        scheduler, "compare disk space with the reserve", DiskWatch.POLL_MILLIS, parts.disk::poll);
    parts.clockReports.start(scheduler);
    Recurring.run(scheduler, "watch for held time", HeldTimeWatch.POLL_MILLIS, heldTime::poll);
    Recurring.run(
        scheduler,
        "watch for jumps of the clock",
        Issuance.TICK_MILLIS,
        () -> parts.clockJumps.observe(member.read(View::cluster).replicatedTimeMillis()));
    Recurring.run(
        scheduler, "set the step limit", ConfiguredStepLimit.POLL_MILLIS, parts.stepLimit::poll);
    Gauge.builder("tidemark.time.held", heldTime, watch -> watch.isHeld() ? 1 : 0)
        .description("1 while replicated time is held because most voters' clocks jumped ahead")
        .register(registry);
    Recurring.run(
        scheduler,
        "keep replicated time current",
        Issuance.TICK_MILLIS,
        () -> parts.extraReports.poll(parts.issuance.periodClock().majorityMillis()));
    Recurring.run(
        scheduler,
        "finish an automatic upgrade",
        AutomaticUpgrade.POLL_MILLIS,
        () -> parts.automaticUpgrade.poll(Thread::startVirtualThread));
    parts.access.start(scheduler, parts.proposer, member::takeStale);
    Recurring.run(
        scheduler,
        "purge tenants",
        TenantPurger.POLL_MILLIS,
        () -> parts.purger.poll(Thread.ofPlatform().daemon().name("tidemark-purge")::start));
    parts.compensations.start(scheduler, registry);
    encryption.start(parts.proposer, registry);
    member.proposeAsLeaderWith(parts.proposer, parts.issuance.skips()::add);
    parts.issuance.open(opened, true, scheduler);
  }

  private @Nullable NamespaceRecord liveNamespace(NamespaceKey key) {
    return member.read(view -> IssuingRules.find(view, key)).orElse(null);
  }
}
