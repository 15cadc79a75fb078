package io.tidemark.node.cluster.process;

import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.support.schedule.Recurring;
import java.time.InstantSource;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Reports the clock of a node that proposes nothing else. Replicated time is the time that a
 * majority of the clocks has reached. A report is sent:
 *
 * <ol>
 *   <li>When a new interval has begun on this clock. Intervals are aligned on all nodes, so
 *       replicated time is close to the clocks once per interval. That includes every full minute,
 *       and therefore the start of a period.
 *   <li>When a command was rejected because replicated time lags, so that a retry can succeed after
 *       about a second rather than a whole interval.
 * </ol>
 *
 * <p>Only a decided entry counts as a report. Thread-safe.
 */
public final class ClockReports {

  /** Gives a busy node time to report its clock with a regular proposal. */
  private static final long GRACE_MILLIS = 500;

  /** The minimum interval between reports that rejections trigger. */
  private static final long REQUESTED_MILLIS_MIN = 1_000;

  private final Proposer proposer;
  private final InstantSource wall;
  private final NodeLimits limits;
  private final AtomicBoolean reporting = new AtomicBoolean();
  private volatile boolean requested;

  /** Creates a reporter that uses the interval in the given limits. */
  public ClockReports(Proposer proposer, InstantSource wall, NodeLimits limits) {
    this.proposer = proposer;
    this.wall = wall;
    this.limits = limits;
  }

  /** Reports until the scheduler shuts down. The process must be registered. */
  public void start(ScheduledExecutorService scheduler) {
    Recurring.run(scheduler, "report the clock", graceMillis(), this::reportIfDue);
  }

  /** Handles a rejected command. Every node applies the rejection, so each reports its clock. */
  public void refused(RejectionReason reason) {
    switch (reason) {
      // A rule is also invalid while its epoch is in the future.
      case CLOCK_OUT_OF_BOUNDS, TIME_HELD, NO_WORKER_FREE, RULE_INVALID, LEASE_HELD ->
          requested = true;
      default -> {}
    }
  }

  private void reportIfDue() {
    if (isDue() && reporting.compareAndSet(false, true)) {
      boolean wasRequested = requested;
      requested = false;
      var _ =
          proposer
              .propose(new IncarnationCommand.ReportClock(), RequestContext.ofNode())
              .thenAccept(proposal -> {
                if (wasRequested && !(proposal instanceof Proposal.Decided)) {
                  requested = true;
                }
                reporting.set(false);
              });
    }
  }

  /** A report is also due if the clock was stepped back, because the last one is then too high. */
  private boolean isDue() {
    long last = proposer.lastDecidedMillis();
    long now = wall.millis();
    long begun = now - Math.floorMod(now, limits.get(Limit.CLOCK_REPORT_MILLIS));
    return (last < begun && now - begun >= graceMillis())
        || last > now
        || (requested && now - last >= REQUESTED_MILLIS_MIN);
  }

  private long graceMillis() {
    return Math.min(GRACE_MILLIS, limits.get(Limit.CLOCK_REPORT_MILLIS) / 2);
  }
}
