package io.tidemark.node.issue.support;

import io.tidemark.clock.Ticker;
import io.tidemark.core.fault.FaultHandler;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.layout.InstanceField;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.issue.period.PeriodClock;
import io.tidemark.node.log.DiskGuard;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.TenantShares;
import io.tidemark.node.log.counter.OrderedCounters;
import java.time.InstantSource;

/**
 * The dependencies that all generators of one registered process share.
 *
 * @param incarnation the incarnation of this process
 * @param instanceField the cluster's permutation of incarnation numbers
 * @param applied this node's applied state
 * @param shares each tenant's share of the replicated state's rows
 * @param disk whether there is disk space for more history
 * @param confirmation how long this node may rely on its applied state
 * @param printing formats the values of sequences
 * @param periodClock decides which period's IDs may be printed
 * @param quick random bits that need not be unguessable
 * @param secure random bits that uniqueness may depend on
 * @param failed the reservations to retry
 */
public record IssuingContext(
    IncarnationNumber incarnation,
    InstanceField instanceField,
    Proposer proposer,
    OrderedCounters counters,
    LeaderTracker leaderTracker,
    FaultHandler faults,
    NodeLimits limits,
    AppliedState applied,
    TenantShares shares,
    DiskGuard disk,
    Confirmation confirmation,
    Ticker ticker,
    InstantSource wall,
    SequencePrinting printing,
    PeriodClock periodClock,
    RandomBits quick,
    RandomBits secure,
    FailedReservations failed,
    IssuingMetrics metrics) {

  private static final long NANOS_PER_MILLI = 1_000_000;

  /** Returns when a holding that is requested now expires. */
  public long expiryNanos() {
    return ticker.nanos() + limits.get(Limit.HOLD_MILLIS_MAX) * NANOS_PER_MILLI;
  }
}
