package io.tidemark.node.issue.sequence;

import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.issue.support.RangePool;
import io.tidemark.node.issue.support.ReservationResult;
import io.tidemark.node.issue.support.SequencePrinter;
import io.tidemark.node.log.counter.CounterRequest;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.request.BargingLock;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The requests that wait for values of a {@link MonotonicGenerator}.
 *
 * <ol>
 *   <li>A request is queued, in the group of the reservation in flight, or finished.
 *   <li>Values are assigned in order of arrival. Leftover values are burned, never kept.
 * </ol>
 *
 * <p>Thread-safe.
 */
final class MonotonicRequests {

  private final NamespaceName namespace;
  private final SequenceRule rule;
  private final BargingLock lock = new BargingLock();
  private final LinkedHashSet<PendingRequest> arrived = new LinkedHashSet<>();
  private final List<AsyncRequest> settled = new ArrayList<>();

  MonotonicRequests(NamespaceName namespace, SequenceRule rule) {
    this.namespace = namespace;
    this.rule = rule;
  }

  /** One request. Its mutable fields are guarded by the lock of {@link MonotonicRequests}. */
  static class PendingRequest {
    final int count;
    private @Nullable Assigned dealt;
    private @Nullable Problem problem;
    private boolean givenUp;

    PendingRequest(int count) {
      this.count = count;
    }

    boolean isGivenUp() {
      return givenUp;
    }
  }

  /** An asynchronous request, which no thread waits for. */
  static final class AsyncRequest extends PendingRequest {
    final long begunNanos;
    final CompletableFuture<@Nullable Consumer<IdText>> ids = new CompletableFuture<>();

    AsyncRequest(int count, long begunNanos) {
      super(count);
      this.begunNanos = begunNanos;
    }

    @Override
    boolean isGivenUp() {
      return ids.isDone();
    }
  }

  /** The values assigned to one request. */
  record Assigned(PeriodSpan span, IdRange range, long offset, int count) {

    void print(SequencePrinter printer, IdText text) {
      printer.print(span.period(), List.of(new RangePool.Block(range, offset, count)), text);
    }
  }

  /**
   * Requests that share a reservation.
   *
   * @param count the total number of values requested
   * @param fewest the size of the smallest request
   */
  record Group(List<PendingRequest> requests, long count, long fewest) {}

  void add(PendingRequest request) {
    try (var _ = lock.hold()) {
      arrived.add(request);
    }
  }

  /** Returns how many requests wait for the next reservation. */
  int waiting() {
    try (var _ = lock.hold()) {
      return arrived.size();
    }
  }

  /** Returns the result of a request, or null if it has none yet. */
  @Nullable Result<Assigned> resultOf(PendingRequest request) {
    try (var _ = lock.hold()) {
      if (request.problem != null) {
        return Result.failure(request.problem);
      }
      return request.dealt == null ? null : Result.of(request.dealt);
    }
  }

  /** Cancels a request. */
  void giveUp(PendingRequest request) {
    try (var _ = lock.hold()) {
      request.givenUp = true;
      arrived.remove(request);
    }
  }

  /** Removes a queued request; returns false if it is already part of a reservation. */
  boolean withdraw(PendingRequest request) {
    try (var _ = lock.hold()) {
      return arrived.remove(request);
    }
  }

  /** Dequeues the oldest requests that fit into one reservation; returns null if there are none. */
  @Nullable Group takeGroup() {
    try (var _ = lock.hold()) {
      arrived.removeIf(PendingRequest::isGivenUp);
      List<PendingRequest> group = new ArrayList<>();
      long count = 0;
      long fewest = Long.MAX_VALUE;
      while (!arrived.isEmpty()) {
        PendingRequest request = arrived.getFirst();
        if (!group.isEmpty() && count + request.count > CounterRequest.Take.COUNT_MAX) {
          break;
        }
        group.add(arrived.removeFirst());
        count += request.count;
        fewest = Math.min(fewest, request.count);
      }
      return group.isEmpty() ? null : new Group(group, count, fewest);
    }
  }

  /** Distributes a range among the requests of its group. Returns how many values are left over. */
  long assign(Group group, PeriodSpan span, IdRange range) {
    try (var _ = lock.hold()) {
      settle(group);
      long offset = 0;
      for (PendingRequest request : group.requests()) {
        long left = range.count() - offset;
        if (request.isGivenUp()) {
          continue;
        }
        if (left < request.count) {
          request.problem = ReservationResult.exhausted(namespace, rule, left, request.count);
        } else {
          request.dealt = new Assigned(span, range, offset, request.count);
          offset += request.count;
        }
      }
      return range.count() - offset;
    }
  }

  void deny(Group group, Problem problem) {
    try (var _ = lock.hold()) {
      settle(group);
      group.requests().forEach(request -> request.problem = problem);
    }
  }

  /** Returns a group that got nothing to the front of the queue. */
  void putBack(Group group) {
    try (var _ = lock.hold()) {
      for (PendingRequest request : group.requests().reversed()) {
        if (!request.isGivenUp()) {
          arrived.addFirst(request);
        }
      }
    }
  }

  /**
   * Removes and returns the asynchronous requests that are ready to be completed.
   *
   * @param nothingInFlight whether no reservation is in flight; if so, the queued ones are included
   */
  List<AsyncRequest> takeSettled(BooleanSupplier nothingInFlight) {
    try (var _ = lock.hold()) {
      List<AsyncRequest> taken = new ArrayList<>(settled);
      settled.clear();
      if (nothingInFlight.getAsBoolean()) {
        arrived.removeIf(request -> request instanceof AsyncRequest joined && taken.add(joined));
      }
      return taken;
    }
  }

  private void settle(Group group) {
    for (PendingRequest request : group.requests()) {
      if (request instanceof AsyncRequest joined) {
        settled.add(joined);
      }
    }
  }
}
