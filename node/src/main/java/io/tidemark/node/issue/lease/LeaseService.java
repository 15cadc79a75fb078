package io.tidemark.node.issue.lease;

import io.tidemark.clock.Ticker;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.lease.LeaseCommand;
import io.tidemark.core.lease.LeaseOutcome;
import io.tidemark.core.lease.LeaseRecord;
import io.tidemark.core.lease.PoolNumberKey;
import io.tidemark.core.lease.PoolNumberRecord;
import io.tidemark.core.lease.PoolRecord;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.TimeStepRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.ClockReadings;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.WorkerRange;
import io.tidemark.node.cluster.process.VoterClocks;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.log.TenantCheck;
import io.tidemark.node.log.TenantShares;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.support.schedule.PollPause;
import java.time.Duration;
import java.time.Instant;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Manages leases through the replicated log. A lease is shown as free only once replicated time has
 * passed its expiry, so a request to acquire it then succeeds on any node.
 */
public final class LeaseService {

  /** The longest that a call waits for a lease to change. */
  public static final Duration WAIT_MAX = Duration.ofSeconds(30);

  /** The time shown for a lease that only waits for replicated time to advance. */
  private static final long OVERDUE_MILLIS = 1_000;

  /** The suggested wait at the lease limit, after which some leases have probably expired. */
  private static final int RETRY_AFTER_SECONDS = 30;

  private final ClientCommands commands;
  private final ClusterState state;
  private final VoterClocks clocks;
  private final Ticker ticker;
  private final TenantShares shares;
  private final PollPause pause = new PollPause(Duration.ofMillis(100));

  /**
   * Creates the service.
   *
   * @param ticker monotonic clock
   */
  public LeaseService(
      ClientCommands commands,
      ClusterState state,
      TenantShares shares,
      VoterClocks clocks,
      Ticker ticker) {
    this.commands = commands;
    this.state = state;
    this.clocks = clocks;
    this.ticker = ticker;
    this.shares = shares;
  }

  /** Acquires a free lease, or renews it for its current holder. */
  public Held acquire(RequestContext context, NamespaceName lease, String holder, Duration life) {
    NamespaceKey key = new NamespaceKey(context.tenant(), lease);
    if (!shares.hasRoom(TenantShares.LEASES, key)) {
      throw new ProblemException(
          Problem.limited(
              "tenant %s has used up its share of the cluster's capacity for leases; release some, or let them expire"
                  .formatted(context.tenant()),
              RETRY_AFTER_SECONDS));
    }
    if (state.ungated().readLocal(view -> isHeldByAnother(view, key, holder))) {
      clocks.recent().join(); // An idle node has no readings to judge the expiry by.
      if (state.ungated().readLocal(view -> isAboutToExpire(view, key))) {
        clocks.refresh().join();
      }
    }
    var command = new LeaseCommand.Acquire(lease, holder, life.toMillis());
    var leased = commands.untilDecided(context, command, LeaseOutcome.Leased.class).outcome();
    LeaseRecord held = leased.lease();
    return new Held(
        held.holder(), held.token(), Duration.ofMillis(leased.leftMillis()), leased.renewed());
  }

  /** Releases a lease if the token still holds it. */
  public boolean release(RequestContext context, NamespaceName lease, long token) {
    var command = new LeaseCommand.Release(lease, token);
    return commands.untilDecided(context, command, LeaseOutcome.Released.class).outcome().wasHeld();
  }

  /** Returns the holder of a lease, or empty if it is free. */
  public Optional<Held> holder(RequestContext context, NamespaceName lease) {
    NamespaceKey key = new NamespaceKey(context.tenant(), lease);
    if (state.ungated().read(view -> held(view, key) != null)) {
      clocks.refresh().join();
      if (state.ungated().readLocal(view -> isOverdue(view, key))) {
        advanceTime();
      }
    }
    return state.readLocal(view -> shown(view, key));
  }

  /**
   * Waits until a lease is free or has another holder, and returns the holder.
   *
   * @param token the token of the holder that the caller knows
   * @param wait the maximum wait, capped at {@link #WAIT_MAX}
   */
  public Optional<Held> watch(
      RequestContext context, NamespaceName lease, long token, Duration wait) {
    NamespaceKey key = new NamespaceKey(context.tenant(), lease);
    TenantCheck tenant = new TenantCheck(state, context.tenant());
    long end = ticker.nanos() + Math.min(wait.toNanos(), WAIT_MAX.toNanos());
    while (true) {
      Optional<Held> held = holder(context, lease);
      tenant.requireNotDeleted();
      long now = ticker.nanos();
      if (held.isEmpty()
          || held.get().token() != token
          || now - end >= 0
          || Thread.currentThread().isInterrupted()) {
        return held;
      }
      parkWhileHeld(context, key, token, now + Math.min(end - now, held.get().left().toNanos()));
      if (context.running().isUnwanted()) {
        return held;
      }
    }
  }

  private void parkWhileHeld(
      RequestContext context, NamespaceKey key, long token, long untilNanos) {
    do {
      pause.park(key.tenant(), untilNanos - ticker.nanos());
    } while (ticker.nanos() - untilNanos < 0
        && !Thread.currentThread().isInterrupted()
        && !context.running().isUnwanted()
        && state
            .ungated()
            .readLocal(view -> shown(view, key))
            .filter(h -> h.token() == token)
            .isPresent());
  }

  /** Puts the clocks into the log and waits until this node has applied them. */
  private void advanceTime() {
    try {
      commands.untilDecided(
          RequestContext.ofNode(), new IncarnationCommand.ReportClock(), Outcome.class);
    } catch (ProblemException e) {
      // The request is a read, so it has had no effect even if the report has.
      throw ProblemException.unavailable(e.problem().code(), e.problem().detail());
    }
    state.catchUp();
  }

  /** Returns the lease, or null if it is absent or has expired in replicated time. */
  private static @Nullable LeaseRecord held(View view, NamespaceKey key) {
    LeaseRecord stored = view.table(LeaseRecord.TABLE).get(key);
    return stored != null && stored.isHeld(AgeRecord.servedMillis(view)) ? stored : null;
  }

  /**
   * Returns the remaining time by the voters' clocks, which replicated time follows with a delay.
   */
  private long remainingMillis(View view, LeaseRecord lease) {
    long behind = Math.max(0, clocks.majorityMillis() - view.cluster().replicatedTimeMillis());
    return lease.endMillis() - AgeRecord.servedMillis(view) - behind;
  }

  /** Returns whether a clock report would expire the lease. */
  private boolean isOverdue(View view, NamespaceKey key) {
    LeaseRecord lease = held(view, key);
    return lease != null && nextEntryAdvancesTime(view) && remainingMillis(view, lease) <= 0;
  }

  /** During a hold, time stands still. */
  private static boolean nextEntryAdvancesTime(View view) {
    return !TimeStepRecord.of(view).isHeld();
  }

  private static boolean isHeldByAnother(View view, NamespaceKey key, String holder) {
    LeaseRecord lease = held(view, key);
    return lease != null && !lease.holder().equals(holder);
  }

  /** Returns whether outdated clock readings could make the lease appear unexpired. */
  private boolean isAboutToExpire(View view, NamespaceKey key) {
    LeaseRecord lease = held(view, key);
    return lease != null && remainingMillis(view, lease) <= ClockReadings.TOLERANCE_MILLIS;
  }

  private Optional<Held> shown(View view, NamespaceKey key) {
    LeaseRecord lease = held(view, key);
    if (lease == null) {
      return Optional.empty();
    }
    long remaining = remainingMillis(view, lease);
    if (remaining <= 0) {
      remaining = nextEntryAdvancesTime(view) ? 1 : OVERDUE_MILLIS;
    }
    return Optional.of(new Held(lease.holder(), lease.token(), Duration.ofMillis(remaining), true));
  }

  /**
   * Acquires a worker number for a generator outside the cluster, or renews it for the same holder.
   *
   * @param holder identifies one run of a generator
   * @param bits the width of a worker number
   * @param workers the numbers that the generator accepts; null for the pool's range
   */
  public WorkerNumber claimNumber(
      RequestContext context,
      NamespaceName pool,
      String holder,
      int bits,
      Duration life,
      @Nullable WorkerRange workers) {
    NamespaceKey key = new NamespaceKey(context.tenant(), pool);
    PoolRecord stored = state.ungated().findLocal(PoolRecord.TABLE, key).orElse(null);
    WorkerRange range = WorkerRange.orAll(PoolRecord.rangeOf(stored, workers), bits);
    if (exceedsShare(key, holder, range)) {
      throw ProblemException.refused(
          Problem.Code.LIMIT_REACHED,
          "tenant %s has used up its share of the cluster's capacity for worker pools or their numbers; share a pool among more generators"
              .formatted(context.tenant()));
    }
    if (state.ungated().readLocal(view -> needsEndedWindow(view, key, holder, bits, range))) {
      clocks.refresh().join();
    }
    var command = new LeaseCommand.ClaimNumber(pool, holder, bits, life.toMillis(), workers);
    try {
      var claimed =
          commands.untilDecided(context, command, LeaseOutcome.NumberClaimed.class).outcome();
      return new WorkerNumber(
          claimed.number(),
          Instant.ofEpochMilli(claimed.window().startMillis()),
          Instant.ofEpochMilli(claimed.window().endMillis()),
          claimed.token(),
          claimed.keptWorkers());
    } catch (ProblemException e) {
      if (!e.isRefusal(Problem.Code.WORKERS_EXHAUSTED)) {
        throw e;
      }
      Problem problem = e.problem();
      int seconds = state.ungated().readLocal(view -> secondsUntilFree(view, key, range));
      throw new ProblemException(
          new Problem(
              problem.code(), problem.detail(), problem.effect(), true, seconds, problem.faults()));
    }
  }

  /** Returns the time until the first window of a full pool ends, unless its holder renews it. */
  private int secondsUntilFree(View view, NamespaceKey pool, WorkerRange range) {
    LongSummaryStatistics ends = windowEnds(view, pool, range);
    long now = Math.max(view.cluster().replicatedTimeMillis(), clocks.majorityMillis());
    long millis = ends.getCount() == 0 ? 0 : ends.getMin() - now;
    return Math.clamp(Math.ceilDiv(millis, 1_000), 1, Integer.MAX_VALUE);
  }

  /** Summarizes the window ends of the numbers in a range that were ever assigned. */
  private static LongSummaryStatistics windowEnds(View view, NamespaceKey pool, WorkerRange range) {
    LongSummaryStatistics ends = new LongSummaryStatistics();
    view.table(PoolNumberRecord.TABLE)
        .scanNumbers(
            new PoolNumberKey(pool, 0),
            number -> number.pool().equals(pool),
            (number, record) -> {
              if (range.contains(number.number())) {
                ends.accept(record.window().endMillis());
              }
              return true;
            });
    return ends;
  }

  /** Returns whether the claim can succeed only if another holder's window has ended. */
  private static boolean needsEndedWindow(
      View view, NamespaceKey pool, String holder, int bits, WorkerRange range) {
    PoolRecord known = view.table(PoolRecord.TABLE).get(pool);
    return known != null
        && (known.bits() != bits || (isFull(view, pool, range) && !hasNumber(view, pool, holder)));
  }

  private boolean exceedsShare(NamespaceKey pool, String holder, WorkerRange range) {
    return !shares.hasRoom(TenantShares.POOLS, pool)
        || (shares.isUsedUp(TenantShares.POOL_NUMBERS, pool.tenant())
            && state
                .ungated()
                .readLocal(view -> !isFull(view, pool, range) && !hasNumber(view, pool, holder)));
  }

  /**
   * Returns whether all numbers of the range have been assigned, so that claims must reuse them.
   */
  private static boolean isFull(View view, NamespaceKey pool, WorkerRange range) {
    PoolRecord known = view.table(PoolRecord.TABLE).get(pool);
    return known != null
        && known.used() >= range.size()
        && windowEnds(view, pool, range).getCount() == range.size();
  }

  private static boolean hasNumber(View view, NamespaceKey pool, String holder) {
    boolean[] found = new boolean[1];
    view.table(PoolNumberRecord.TABLE)
        .scanNumbers(
            new PoolNumberKey(pool, 0),
            number -> number.pool().equals(pool),
            (number, record) -> {
              found[0] = record.holder().equals(holder);
              return !found[0];
            });
    return found[0];
  }

  /**
   * A lease that is held.
   *
   * @param token the fencing token, larger than those of all previous holders
   * @param left the remaining time, as estimated by this node
   * @param renewed whether the holder already had the lease before the call
   */
  public record Held(String holder, long token, Duration left, boolean renewed) {}

  /**
   * A worker number that is valid only for timestamps in the given interval.
   *
   * @param notBefore the start, inclusive
   * @param notAfter the end, exclusive
   * @param keptWorkers whether the request named no range, and the pool has one
   */
  public record WorkerNumber(
      int worker, Instant notBefore, Instant notAfter, long token, boolean keptWorkers) {}
}
