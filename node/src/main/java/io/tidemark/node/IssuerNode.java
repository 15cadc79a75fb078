package io.tidemark.node;

import io.micrometer.core.instrument.MeterRegistry;
import io.tidemark.clock.Ticker;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.fault.FaultHandler;
import io.tidemark.core.issuer.IssuerCommand;
import io.tidemark.core.issuer.IssuerRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.access.Authorization;
import io.tidemark.node.access.Authorizer;
import io.tidemark.node.access.StartupAuthorizer;
import io.tidemark.node.access.guard.GuardedIssuing;
import io.tidemark.node.cluster.peer.RecentTraffic;
import io.tidemark.node.cluster.process.Build;
import io.tidemark.node.cluster.process.ClockWatch;
import io.tidemark.node.cluster.read.Rounds;
import io.tidemark.node.cluster.tls.PeerTransport;
import io.tidemark.node.config.IssuerConfig;
import io.tidemark.node.config.Limit;
import io.tidemark.node.issue.IdGenerators;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.issuer.CachedState;
import io.tidemark.node.issuer.IssuerLease;
import io.tidemark.node.issuer.KnownVoters;
import io.tidemark.node.issuer.LocalIssuing;
import io.tidemark.node.issuer.RemoteLog;
import io.tidemark.node.issuer.VoterWatch;
import io.tidemark.node.log.BatchTimer;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.log.TenantShares;
import io.tidemark.node.operate.ClusterObservation.Check;
import io.tidemark.node.operate.ClusterObservation.Health;
import io.tidemark.node.operate.ClusterObservation.Overview;
import io.tidemark.node.operate.meter.CertificateMeters;
import io.tidemark.node.operate.meter.NodeMeters;
import io.tidemark.node.operate.meter.TenantCountingIssuing;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.Forwarding;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IdIssuing.BlockingRunner;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.Result;
import io.tidemark.node.support.schedule.Recurring;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node without a disk or a vote. It reserves ranges and windows through a voter and issues from
 * memory, like a member does. Every other request is for its protocols to {@linkplain #forwarding
 * forward}.
 *
 * <p>It can be killed at any time: what it holds is burned, and its lease expires. Thread-safe.
 */
public final class IssuerNode implements NodeServices {
  private static final Logger LOG = LoggerFactory.getLogger(IssuerNode.class);
  private static final long LEASE_CHECK_MILLIS = 1_000;
  private static final long FIRST_POLL_MILLIS_MAX = 5_000;
  private static final long FIRST_POLL_RETRY_MILLIS = 100;

  private final IssuerConfig config;
  private final Environment environment;
  private final String processNonce = UUID.randomUUID().toString();
  private final CachedState state = new CachedState();
  private final KnownVoters voters;
  private final RemoteLog log;
  private final Proposer proposer;
  private final IssuerLease lease;
  private final VoterWatch watch;
  private final ScheduledExecutorService scheduler =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("tidemark-node").factory());
  private final Thread connection =
      Thread.ofPlatform().daemon().name("tidemark-watch").unstarted(this::connect);
  private volatile String progress = "starting";
  private volatile boolean draining;
  private volatile boolean left;
  private volatile @Nullable Open open;
  private final Admission admission = new StartupAuthorizer(this::authorizer);

  /** What exists once the first poll has been applied. */
  private record Open(Issuance issuance, Authorizer authorizer, IdIssuing guarded) {}

  /** Creates an issuer without starting it. The parameters are those of a {@link Node}. */
  public IssuerNode(
      IssuerConfig config,
      MeterRegistry registry,
      FaultHandler faults,
      InstantSource wall,
      Ticker ticker) {
    // Commands that overtake the end of the lease are rejected, which is no fault.
    FaultHandler untilLeft =
        fault -> {
          if (!left) {
            faults.halt(fault);
          }
        };
    this.config = config;
    NodeMeters.ofIssuer(registry, config.zone());
    this.environment =
        new Environment(
            registry, untilLeft, wall, ticker, new LoadControl(config.limits(), ticker));
    environment.load().bindTo(registry);
    PeerTransport transport = new PeerTransport(config.peerTls(), wall);
    transport.watchFiles(scheduler);
    CertificateMeters.register(registry, "peer", transport::certificateExpiry, wall);
    this.voters = new KnownVoters(config, transport, untilLeft, ticker);
    this.log = new RemoteLog(voters, state, processNonce, untilLeft, ticker);
    this.proposer =
        new Proposer(
            log,
            config.name(),
            wall,
            ticker,
            config.limits(),
            untilLeft,
            new SecureRandom().nextLong() >>> 2,
            BatchTimer.SYSTEM);
    this.lease = new IssuerLease(proposer, ticker);
    this.watch =
        new VoterWatch(voters, log, state, config.limits().get(Limit.REQUEST_MILLIS_MAX), ticker);
  }

  /** Starts to register, retrying indefinitely, and then to serve. Never blocks. */
  public void start() {

    connection.start();
  }

  private void connect() {
    try {
      IssuerCommand.Register command =
          new IssuerCommand.Register(
              processNonce,
              config.advertisedHttp().toString(),
              config.zone(),
              Build.current().version());
      IncarnationNumber number = lease.register(command, this::waiting);
      log.registered(number, lease::renew);
      Recurring.run(scheduler, "renew the lease", LEASE_CHECK_MILLIS, lease::keep);
      while (log.readPoint(FIRST_POLL_MILLIS_MAX).join()
          instanceof ReplicatedLog.ReadPoint.Unreachable(String why)) {
        waiting("reading the cluster's settings: " + why);
        Thread.sleep(FIRST_POLL_RETRY_MILLIS);
      }
      open = open();
      LOG.info("issuer {} serves as incarnation {}", config.name(), number);
      watch.run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      if (!draining) {
        environment
            .faults()
            .halt(new Fault(Fault.Cause.UNEXPECTED, "the connection to the voters failed", e));
      }
    }
  }

  private Open open() {
    long holdMillisMax =
        Math.min(
            IssuerRecord.HOLD_MILLIS_MAX,
            Math.min(config.limits().get(Limit.HOLD_MILLIS_MAX), state.holdMillisMax()));
    SequencePrinting printing =
        new SequencePrinting(
            config.name(),
            () -> state.cluster().epoch(),
            new SecureRandom()::nextLong,
            () -> Optional.ofNullable(state.secret()));
    Issuance issuance =
        new Issuance(
            environment,
            config.limits(),
            holdMillisMax,
            log,
            proposer,
            Rounds.ofCounters(voters::forward, environment.ticker()),
            state,
            printing);
    Authorization access =
        Authorization.ofIssuer(
            state,
            state,
            new Authorization.Cluster(
                new ClientCommands(proposer, issuance.leaderTracker()),
                issuance.quorumRead(),
                issuance.leaderTracker(),
                issuance.confirmation(),
                environment.ticker(),
                environment.wall()));
    IdGenerators generators =
        issuance.createGenerators(
            state.cluster(),
            state::namespace,
            new TenantShares(IssuerNode::noHistory, environment.ticker(), Runnable::run),
            () -> LocalIssuing.FOR_VOTERS);
    state.notifyOfChanges(new Invalidation(generators, access.authorizer()));
    access.authorizer().renew();
    access.warnIfOpen(config.ports().http());
    access.start(scheduler, proposer);
    watch.reportStale(access::takeStaleTokenIssuers);
    watch.reportTraffic(() -> issuance.traffic(RecentTraffic.ISSUER_SHARES_MAX));
    Recurring.run(
        scheduler, "time out counter requests", Issuance.TICK_MILLIS, voters::expireForwarded);
    issuance.open(generators, false, scheduler);
    return new Open(
        issuance,
        access.authorizer(),
        issuance.metered(
            new GuardedIssuing(
                new TenantCountingIssuing(
                    new LocalIssuing(issuance.service(), state), environment.registry()),
                access.authorizer(),
                _ -> false)));
  }

  private static <R> R noHistory(Function<? super View, R> query) {
    throw new IllegalStateException("an issuer has no history to run %s on".formatted(query));
  }

  private record Invalidation(IdGenerators generators, Authorizer authorizer)
      implements CachedState.Listener {
    @Override
    public void namespaceChanged(NamespaceKey key) {
      generators.dropHeld(key);
    }

    @Override
    public void allNamespacesChanged() {
      generators.allChanged();
    }

    @Override
    public void accessChanged() {
      authorizer.renew();
    }
  }

  /**
   * Shuts down gracefully: rejects new requests, returns unused ranges, lets forwarded requests
   * finish and ends the lease.
   *
   * @return whether the requests in flight finished in time
   */
  public boolean drain() {
    draining = true;
    long millisMax = config.limits().get(Limit.REQUEST_MILLIS_MAX);
    // The last third of the time is for ending the lease and closing the ports.
    long forwardedMillisMax =
        Math.min(
            config.limits().get(Limit.CHANGE_MILLIS_MAX),
            config.limits().get(Limit.DRAIN_MILLIS_MAX) * 2 / 3);
    CompletableFuture<Boolean> forwarded =
        watch
            .drain()
            .thenApply(_ -> true)
            .completeOnTimeout(false, forwardedMillisMax, TimeUnit.MILLISECONDS);
    try {
      Open now = open;
      boolean quiet = now == null || now.issuance().stop(millisMax);
      proposer.awaitQuiet(millisMax);
      if (!forwarded.join()) {
        LOG.warn(
            "cutting off forwarded requests that did not finish within {} ms", forwardedMillisMax);
      }
      if (quiet) {
        left = true;
        lease.leave();
      }
      return quiet;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } finally {
      connection.interrupt();
      scheduler.shutdownNow();
      proposer.close();
      voters.close();
    }
  }

  @Override
  public LoadControl load() {
    return environment.load();
  }

  @Override
  public Admission admission() {
    return admission;
  }

  @Override
  public NodeName self() {
    return config.name();
  }

  @Override
  public Forwarding forwarding() {
    return watch;
  }

  @Override
  public @Nullable Result<IdText> tryIssue(IssueRequest request, IdText text) {
    Open now = open;
    return now != null ? now.guarded().tryIssue(request, text) : Result.failure(notReady());
  }

  @Override
  public CompletableFuture<Result<IssuedIds>> issue(IssueRequest request, BlockingRunner blocking) {
    Open now = open;
    return now != null
        ? now.guarded().issue(request, blocking)
        : CompletableFuture.completedFuture(Result.failure(notReady()));
  }

  @Override
  public ServiceSet serving() {
    throw new ProblemException(LocalIssuing.FOR_VOTERS);
  }

  @Override
  public @Nullable Problem outOfService() {
    if (draining) {
      return Problem.unavailable(
          Problem.Code.DRAINING, "issuer %s is stopping".formatted(config.name()));
    }
    return open == null ? notReady() : null;
  }

  @Override
  public @Nullable Problem reasonToLeave() {
    Open now = open;
    return draining || now == null ? outOfService() : now.issuance().cutOff();
  }

  /** Only a voter knows the state of the cluster. */
  @Override
  public Overview overview() {
    return Overview.withoutState(
        config.name(), Optional.ofNullable(log.leader()), state.replicatedMillis(), List.of());
  }

  @Override
  public Health health() {
    NodeName leader = log.leader();
    String notReadyReason = notReadyReason();
    return new Health(
        true,
        notReadyReason.isEmpty(),
        List.of(
            new Check(
                "leader", leader != null, leader == null ? "no leader is known" : leader.value()),
            new Check("issuing", notReadyReason.isEmpty(), notReadyReason)));
  }

  private @Nullable Authorizer authorizer() {
    Open now = open;
    return now == null ? null : now.authorizer();
  }

  /** Returns why this issuer can't issue IDs, or an empty string if it can. */
  private String notReadyReason() {
    if (draining) {
      return "draining";
    }
    Open now = open;
    if (now == null) {
      return progress;
    }
    if (!now.issuance().confirmation().isLive(environment.ticker().nanos())) {
      return "no majority of the voters has confirmed its rules";
    }
    return now.issuance().hasWindow() ? "" : ClockWatch.WINDOWLESS;
  }

  private Problem notReady() {
    return Problem.unavailable(
        Problem.Code.NOT_READY,
        "issuer %s is not ready: %s".formatted(config.name(), notReadyReason()));
  }

  private void waiting(String reason) {
    if (!reason.equals(progress)) {
      LOG.info("{}", reason);
      progress = reason;
    }
  }
}
