package io.tidemark.node.register.compensation;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.tidemark.clock.Ticker;
import io.tidemark.core.compensation.CompensationRecord;
import io.tidemark.core.compensation.CompensationTurn;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.support.outbound.OutboundTrust;
import io.tidemark.node.support.schedule.Recurring;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.LongSupplier;

/** Wires together the parts of a serving node that call compensations. */
public final class CompensationComponents {

  private static final long POLL_MILLIS = 200;

  private final StateReader state;
  private final CompensationCalls calls;

  /**
   * Creates the components. No calls are made before {@link #start}.
   *
   * @param ticker monotonic clock
   */
  public CompensationComponents(
      NodeName self,
      ReplicatedLog log,
      ClientCommands commands,
      StateReader state,
      ScheduledExecutorService scheduler,
      OutboundTrust trust,
      InstantSource wall,
      LongSupplier clusterMillis,
      Ticker ticker) {
    this.state = state;
    HttpPost post =
        new HttpPost(
            new AddressGuard(InetAddress::getAllByName),
            () -> trust.context().getSocketFactory(),
            scheduler,
            ticker);
    this.calls =
        new CompensationCalls(
            state,
            commands,
            () -> self.equals(log.leader()),
            post::send,
            // A DNS lookup blocks its carrier thread, so use a dedicated platform thread.
            call -> Thread.ofPlatform().daemon().name("tidemark-compensation").start(call),
            wall,
            clusterMillis,
            ticker);
  }

  /** Starts making calls whenever this node is the leader. */
  public void start(ScheduledExecutorService scheduler, MeterRegistry registry) {
    Gauge.builder(
            "tidemark.compensations.pending",
            state,
            s -> s.read(view -> view.table(CompensationTurn.TABLE).rows()))
        .description("Transactions whose steps are being undone")
        .register(registry);
    Gauge.builder(
            "tidemark.compensations.dead",
            state,
            s -> s.read(view -> view.table(CompensationRecord.DEAD).rows()))
        .description("Compensations that have failed too often and need an operator")
        .register(registry);
    Recurring.run(scheduler, "call compensations", POLL_MILLIS, calls::poll);
  }

  /** Stops starting calls. Calls in progress continue. */
  public void close() {
    calls.close();
  }

  /**
   * Waits until the results of the calls in progress are in the log. The next leader repeats any
   * call whose result is missing at the deadline.
   *
   * @param deadlineNanos on the monotonic clock passed to the constructor
   */
  public void awaitIdle(long deadlineNanos) throws InterruptedException {
    calls.awaitIdle(deadlineNanos);
  }
}
