package io.tidemark.node.compensation;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.tidemark.core.CompensationRecord;
import io.tidemark.core.CompensationTurn;
import io.tidemark.core.NodeName;
import io.tidemark.node.log.CallerCommands;
import io.tidemark.node.log.LeaderSight;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.outbound.OutboundTrust;
import io.tidemark.node.schedule.Recurring;
import io.tidemark.node.service.Compensations;
import io.tidemark.node.service.Destinations;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.LongSupplier;

/** All that a serving node has to do with compensations, wired together. */
public final class CompensationService {

  private static final long LOOK_MILLIS = 200;

  private final Compensations desk;
  private final Destinations destinations;
  private final StateReader state;
  private final CompensationCalls calls;

  /**
   * Wires it; calls nobody before {@link #start}.
   *
   * @param nanos monotonic clock
   */
  public CompensationService(
      NodeName self,
      ReplicatedLog log,
      CallerCommands commands,
      StateReader state,
      LeaderSight sight,
      ScheduledExecutorService scheduler,
      OutboundTrust trust,
      SecureRandom random,
      InstantSource wall,
      LongSupplier clusterMillis,
      LongSupplier nanos) {
    QuorumRead quorumRead = new QuorumRead(log, sight);
    this.state = state;
    this.desk = new CompensationDesk(commands, state, quorumRead, sight);
    this.destinations = new DestinationDesk(commands, state, quorumRead, sight, random);
    HttpPost post =
        new HttpPost(
            new AddressGuard(InetAddress::getAllByName),
            () -> trust.context().getSocketFactory(),
            scheduler,
            nanos);
    this.calls =
        new CompensationCalls(
            state,
            commands,
            () -> self.equals(log.leader()),
            post::send,
            // Looking up a name keeps a thread busy, and must not be one that others share.
            call -> Thread.ofPlatform().daemon().name("tidemark-compensation").start(call),
            wall,
            clusterMillis,
            nanos);
  }

  public Compensations desk() {
    return desk;
  }

  public Destinations destinations() {
    return destinations;
  }

  /** Begins to call, whenever this node leads. */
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
        .description("Compensations that have failed too often, and wait for a person")
        .register(registry);
    Recurring.run(scheduler, "call compensations", LOOK_MILLIS, calls::look);
  }

  /** Begins no more calls. Those that are being made go on. */
  public void close() {
    calls.close();
  }

  /**
   * Waits until it is in the log what came of the calls that are being made. What is not there by
   * the deadline is called again by the next leader.
   *
   * @param deadlineNanos by the clock that was given
   */
  public void awaitQuiet(long deadlineNanos) throws InterruptedException {
    calls.awaitQuiet(deadlineNanos);
  }
}
