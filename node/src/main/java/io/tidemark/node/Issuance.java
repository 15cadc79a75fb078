package io.tidemark.node;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.layout.InstanceField;
import io.tidemark.node.cluster.peer.TrafficCounts;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.issue.IdGenerators;
import io.tidemark.node.issue.IssuingService;
import io.tidemark.node.issue.ResumeWatch;
import io.tidemark.node.issue.period.PeriodClock;
import io.tidemark.node.issue.support.AppliedState;
import io.tidemark.node.issue.support.ClusterKey;
import io.tidemark.node.issue.support.Confirmation;
import io.tidemark.node.issue.support.FailedReservations;
import io.tidemark.node.issue.support.IssuingContext;
import io.tidemark.node.issue.support.SecureRandomBits;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.DiskGuard;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.log.TenantShares;
import io.tidemark.node.log.counter.OrderedCounters;
import io.tidemark.node.operate.DrainService;
import io.tidemark.node.operate.meter.IssuingMeters;
import io.tidemark.node.operate.meter.LatencyMeters;
import io.tidemark.node.operate.meter.MeteredIssuing;
import io.tidemark.node.operate.meter.ServingMeters;
import io.tidemark.node.operate.meter.SkipMeters;
import io.tidemark.node.operate.traffic.SampledIssuing;
import io.tidemark.node.operate.traffic.TrafficSketch;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.support.schedule.Recurring;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The part of a node that issues IDs from what it has reserved, on a member or on an issuer. */
final class Issuance implements DrainService.Work {
  /** The error that clients get once shutdown has begun. */
  static final Problem STOPPING =
      Problem.unavailable(Problem.Code.DRAINING, "the node is stopping; retry on another node");

  /** The interval of the tasks that requests may be waiting for. */
  static final long TICK_MILLIS = 100;

  private static final Logger LOG = LoggerFactory.getLogger(Issuance.class);

  private static final long SWEEP_MILLIS = 10_000;
  private static final long CLOCK_CHECK_MILLIS = 200;

  private final Environment environment;
  private final NodeLimits limits;
  private final Proposer proposer;
  private final OrderedCounters counters;
  private final AppliedState known;
  private final SequencePrinting printing;
  private final LeaderTracker leaderTracker;
  private final QuorumRead quorumRead;
  private final Confirmation confirmation;
  private final PeriodClock periodClock;
  private final IssuingService service;
  private final IssuingMeters meters;
  private final TrafficSketch sketch;
  private volatile @Nullable IdGenerators generators;

  /**
   * @param holdMillisMax how long a confirmation lasts
   */
  Issuance(
      Environment environment,
      NodeLimits limits,
      long holdMillisMax,
      ReplicatedLog log,
      Proposer proposer,
      OrderedCounters counters,
      AppliedState known,
      SequencePrinting printing) {
    this.environment = environment;
    this.limits = limits;
    this.proposer = proposer;
    this.counters = counters;
    this.known = known;
    this.printing = printing;
    this.leaderTracker = new LeaderTracker(log, limits, environment.ticker());
    this.quorumRead = new QuorumRead(log, leaderTracker);
    this.confirmation = new Confirmation(quorumRead::confirm, environment.ticker(), holdMillisMax);
    this.periodClock =
        new PeriodClock(known::replicatedMillis, environment.ticker(), environment.wall(), limits);
    this.service = new IssuingService(environment.load(), leaderTracker, log);
    this.meters = new IssuingMeters(environment.registry());
    this.sketch = new TrafficSketch(environment.ticker());
    proposer.reportDurations(LatencyMeters.commits(environment.registry()));
  }

  /** Returns the counters, with at most this many of the busiest namespaces and callers. */
  TrafficCounts traffic(int namesMax) {
    return meters.traffic(environment.wall().millis()).with(sketch.recent().first(namesMax));
  }

  /** Adds the requests and errors of a service to the {@link #traffic}. */
  IdIssuing metered(IdIssuing issuing) {
    return new MeteredIssuing(new SampledIssuing(issuing, sketch, environment.ticker()), meters);
  }

  SkipMeters skips() {
    return meters.skips();
  }

  IssuingService service() {
    return service;
  }

  /** Returns a problem if this node has been without a majority for longer than an election. */
  @Nullable Problem cutOff() {
    return leaderTracker.isLost() || !confirmation.isLive(environment.ticker().nanos())
        ? Problem.unavailable(
            Problem.Code.NO_QUORUM, "this node reaches no majority; retry on another node")
        : null;
  }

  LeaderTracker leaderTracker() {
    return leaderTracker;
  }

  QuorumRead quorumRead() {
    return quorumRead;
  }

  Confirmation confirmation() {
    return confirmation;
  }

  PeriodClock periodClock() {
    return periodClock;
  }

  /**
   * Creates the generators of the registered process. They must learn of every change before {@link
   * #open} is called.
   */
  IdGenerators createGenerators(
      ClusterRecord cluster,
      Function<NamespaceKey, @Nullable NamespaceRecord> rules,
      TenantShares shares,
      DiskGuard disk) {
    IssuingContext context =
        new IssuingContext(
            proposer.incarnation(),
            new InstanceField(ClusterKey.of(cluster.lineage())),
            proposer,
            counters,
            leaderTracker,
            environment.faults(),
            limits,
            known,
            shares,
            disk,
            confirmation,
            environment.ticker(),
            environment.wall(),
            printing,
            periodClock,
            () -> ThreadLocalRandom.current().nextLong(),
            new SecureRandomBits(),
            new FailedReservations(),
            meters);
    return new IdGenerators(context, rules, cluster.replicatedTimeMillis());
  }

  /**
   * Starts reserving, and accepting requests.
   *
   * @param claimWorkers see {@link IdGenerators#replenish(boolean)}
   */
  void open(IdGenerators opened, boolean claimWorkers, ScheduledExecutorService scheduler) {
    new ServingMeters(opened, periodClock, environment.wall())
        .register(environment.registry(), proposer.incarnation(), confirmation);
    Recurring.run(scheduler, "check replicated time", CLOCK_CHECK_MILLIS, periodClock::sample);
    ResumeWatch resumes = new ResumeWatch(opened, environment.wall(), environment.ticker());
    Recurring.run(scheduler, "watch for a leap of the clock", TICK_MILLIS, resumes::poll);
    Recurring.run(scheduler, "reserve again", TICK_MILLIS, () -> opened.replenish(claimWorkers));
    Recurring.run(scheduler, "time out waiting requests", TICK_MILLIS, service::expireWaits);
    Recurring.run(scheduler, "drop expired holdings", SWEEP_MILLIS, opened::sweep);
    Recurring.run(scheduler, "total the issued IDs", IssuingMeters.COLLECT_MILLIS, meters::collect);
    Recurring.run(scheduler, "rank the traffic", TrafficSketch.TICK_MILLIS, sketch::tick);
    service.open(opened);
    generators = opened; // Last, so that a concurrent drain never sees a half-open node.
  }

  @Override
  public boolean isOpen() {
    return generators != null;
  }

  /** Returns whether the process has ever been granted a time window. */
  boolean hasWindow() {
    IdGenerators open = generators;
    return open != null && open.timeLine().hasStarted();
  }

  /** Returns whether IDs could be stamped without a new window. */
  boolean isStampable() {
    IdGenerators open = generators;
    return open != null && open.timeLine().isStampable();
  }

  /** Stops only ID generation. Everything else keeps running, because a voter's clock is needed. */
  @Override
  public boolean pause(Problem why, long millisMax) throws InterruptedException {
    service.close(why);
    skips().pause();
    boolean quiet = service.awaitIdle(millisMax);
    IdGenerators open = generators;
    if (open != null) {
      open.burn();
    }
    return quiet;
  }

  @Override
  public void resume() {
    IdGenerators open = generators;
    skips().resume();
    if (open != null) {
      service.open(open);
    }
  }

  /**
   * Stops for good: rejects new requests, lets pending ones finish, and proposes to return what is
   * unused.
   *
   * @return whether the requests finished in time
   */
  boolean stop(long millisMax) throws InterruptedException {
    service.close(STOPPING);
    skips().pause();
    boolean quiet = service.awaitIdle(millisMax);
    IdGenerators open = generators;
    if (open != null) {
      open.drop();
    }
    if (skips().withheld() > 0) {
      LOG.info("stopping skips {} unused values of sequences", skips().withheld());
    }
    return quiet;
  }
}
