package io.tidemark.simulation;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.line.LineCommand.Route;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.value.NamespaceName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Issues sequence values in mode {@code monotonic}. It reserves exactly enough values for the
 * waiting requests in one batch, and assigns them in order of arrival. Most batches are direct
 * increments, which are retried with their nonce. A few pose as the leader's range, so that others
 * must fall back. The leader's memory has its own simulation.
 */
final class MonotonicGenerator {

  private static final int REQUESTS_TOGETHER_MAX = 10;
  private static final int REQUESTS_WAITING_MAX = 50;
  private static final int ATTEMPTS_MAX = 3;
  private static final Set<RejectionReason> REFUSALS_OF_ROUTE =
      Set.of(
          RejectionReason.HELD_BY_LEADER,
          RejectionReason.NOT_ALLOWED,
          RejectionReason.UNKNOWN_FEATURE);

  /**
   * A request.
   *
   * @param largestReceived the largest value that any client had received when it was made
   */
  private record Request(LineKey line, long largestReceived) {}

  private static final class RequestQueue {
    private final List<Request> waiting = new ArrayList<>();
    private boolean reserving;
  }

  private final World world;
  private final IssuingProcess process;
  private final RangeGenerator ranges;
  private final Map<NamespaceName, RequestQueue> queues = new TreeMap<>();

  MonotonicGenerator(World world, IssuingProcess process, RangeGenerator ranges) {
    this.world = world;
    this.process = process;
    this.ranges = ranges;
  }

  void submit(NamespaceName name) {
    NamespaceRecord namespace = process.namespace(name);
    if (namespace == null) {
      return;
    }
    LineKey line = Workload.line(namespace.number());
    Request request = new Request(line, world.ledger.largestReceived(line));
    if (world.scenario.mutant() == Mutant.MONOTONIC_PREFETCHED) {
      Long value = ranges.takeOrNull(name);
      if (value != null) {
        deliver(request, value);
      }
      return;
    }
    if (world.chance.percent(2)) {
      NamespaceName created = new NamespaceName("visits-" + world.chance.between(1L, 2L));
      process.proposer().propose(TestCommands.createCounter(created, 1), OutcomeCallback.IGNORED);
    }
    RequestQueue queue = queues.computeIfAbsent(name, ignored -> new RequestQueue());
    if (queue.waiting.size() < REQUESTS_WAITING_MAX) {
      queue.waiting.add(request);
    }
    reserve(namespace, queue);
  }

  private void reserve(NamespaceRecord namespace, RequestQueue queue) {
    if (queue.reserving || queue.waiting.isEmpty()) {
      return;
    }
    queue.reserving = true;
    List<Request> arrived =
        queue.waiting.subList(0, Math.min(REQUESTS_TOGETHER_MAX, queue.waiting.size()));
    List<Request> together = List.copyOf(arrived);
    arrived.clear();
    Route route = world.chance.percent(10) ? Route.LEADER : Route.DIRECT;
    new Reservation(namespace, queue, together, route).propose();
  }

  /** Proposes the values of some requests until it has an outcome, or has given up. */
  private final class Reservation implements OutcomeCallback {
    private final NamespaceRecord namespace;
    private final RequestQueue queue;
    private final List<Request> together;
    private final Route route;
    private final long nonce = process.proposer().nextNonce();
    private int attempts;

    Reservation(
        NamespaceRecord namespace, RequestQueue queue, List<Request> together, Route route) {
      this.namespace = namespace;
      this.queue = queue;
      this.together = together;
      this.route = route;
    }

    void propose() {
      attempts++;
      Command command =
          TestCommands.increment(namespace.name(), namespace.generation(), together.size(), route);
      process.proposer().propose(command, nonce, this);
    }

    @Override
    public void decided(Outcome outcome) {
      if (route != Route.ANY
          && outcome instanceof Outcome.Rejected rejected
          && REFUSALS_OF_ROUTE.contains(rejected.reason())) {
        new Reservation(namespace, queue, together, Route.ANY).propose();
      } else {
        reserved(namespace.name(), queue, together, outcome);
      }
    }

    @Override
    public void unknown() {
      if (route == Route.DIRECT && attempts < ATTEMPTS_MAX) {
        propose();
      } else {
        queue.reserving = false;
      }
    }
  }

  private void reserved(
      NamespaceName name, RequestQueue queue, List<Request> together, Outcome outcome) {
    queue.reserving = false;
    if (outcome instanceof LineOutcome.RangeReserved reserved) {
      for (int i = 0; i < together.size(); i++) {
        deliver(together.get(i), reserved.range().valueAt(i));
      }
    }
    NamespaceRecord namespace = process.namespace(name);
    if (namespace != null) {
      reserve(namespace, queue);
    }
  }

  private void deliver(Request request, long value) {
    world.ledger.issuedInOrder(
        process.incarnation(), request.line(), value, request.largestReceived());
  }
}
