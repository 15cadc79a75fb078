package io.tidemark.simulation;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Issues sequence values in mode {@code monotonic}. It reserves exactly enough values for the
 * waiting requests in one batch, and assigns them in order of arrival.
 */
final class MonotonicGenerator {

  private static final int REQUESTS_TOGETHER_MAX = 10;
  private static final int REQUESTS_WAITING_MAX = 50;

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
    RequestQueue queue = queues.computeIfAbsent(name, ignored -> new RequestQueue());
    if (queue.waiting.size() < REQUESTS_WAITING_MAX) {
      queue.waiting.add(request);
    }
    reserve(name, namespace, queue);
  }

  private void reserve(NamespaceName name, NamespaceRecord namespace, RequestQueue queue) {
    if (queue.reserving || queue.waiting.isEmpty()) {
      return;
    }
    queue.reserving = true;
    List<Request> arrived =
        queue.waiting.subList(0, Math.min(REQUESTS_TOGETHER_MAX, queue.waiting.size()));
    List<Request> together = List.copyOf(arrived);
    arrived.clear();
    int count = together.size();
    process
        .proposer()
        .propose(
            TestCommands.reserveRange(name, namespace.generation(), PeriodLabel.NONE, count, count),
            OutcomeCallback.of(
                outcome -> reserved(name, queue, together, outcome),
                () -> queue.reserving = false));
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
      reserve(name, namespace, queue);
    }
  }

  private void deliver(Request request, long value) {
    world.ledger.issuedInOrder(
        process.incarnation(), request.line(), value, request.largestReceived());
  }
}
