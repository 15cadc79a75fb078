package io.tidemark.node.issuer.feed;

import io.tidemark.clock.Ticker;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Reply;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.log.Submission;
import io.tidemark.node.log.TenantQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Merges the entries of many issuers into few. A log entry costs about the same whatever its size,
 * so without this a few hundred issuers would overload the leader. Thread-safe.
 *
 * <ol>
 *   <li>Commands are submitted at most once. Those of one request stay in order, but requests may
 *       overtake each other, as they may on the network.
 *   <li>Few entries are in flight, so issuers can't crowd out the members' own commands.
 *   <li>Requests with an urgent command come first, and the others take turns by tenant.
 *   <li>A request whose sender is about to give up is refused instead of submitted.
 * </ol>
 */
final class IssuerBatches {
  static final int IN_FLIGHT_MAX = 2;
  private static final int COMMANDS_MAX = 1_000;
  private static final int BYTES_MAX = 256 << 10;
  private static final long QUEUED_BYTES_MAX = 8 << 20;

  private final ReplicatedLog log;
  private final Ticker ticker;
  private final TenantQueue<Queued> queue = new TenantQueue<>();
  private int inFlight;

  private record Queued(
      @Nullable TenantId tenant,
      List<Envelope> envelopes,
      int bytes,
      long timeoutMillis,
      long sinceNanos,
      CompletableFuture<Submission> result)
      implements TenantQueue.Item {
    @Override
    public int cost() {
      return Math.max(1, envelopes.size());
    }

    @Override
    public int weight() {
      return bytes;
    }
  }

  IssuerBatches(ReplicatedLog log, Ticker ticker) {
    this.log = log;
    this.ticker = ticker;
  }

  /**
   * Submits commands like {@link ReplicatedLog#submit}, and returns only their own replies.
   *
   * @param bytes their encoded size
   */
  CompletableFuture<Submission> submit(List<Envelope> envelopes, int bytes, long timeoutMillis) {
    Queued request =
        new Queued(
            tenantOf(envelopes),
            envelopes,
            bytes,
            timeoutMillis,
            ticker.nanos(),
            new CompletableFuture<>());
    synchronized (this) {
      // There is as much room again for the requests that didn't fill the queue.
      boolean reserve = request.tenant() == null || queue.sizeOf(request.tenant()) == 0;
      if (queue.readyWeight() > (reserve ? 2 : 1) * QUEUED_BYTES_MAX) {
        return CompletableFuture.completedFuture(overloaded());
      }
      queue.add(request);
    }
    sendNext();
    return request.result();
  }

  /** Tenants have taken turns on the issuer too, so the last command is the busiest one's. */
  private static @Nullable TenantId tenantOf(List<Envelope> envelopes) {
    return envelopes.isEmpty()
            || envelopes.stream().map(Envelope::command).anyMatch(TenantQueue::isUrgent)
        ? null
        : envelopes.getLast().tenant();
  }

  private void sendNext() {
    List<Queued> late = new ArrayList<>();
    List<Queued> batch = takeBatch(late);
    late.forEach(request -> request.result().complete(overloaded()));
    if (batch.isEmpty()) {
      return;
    }
    Entry entry =
        new Entry(batch.stream().flatMap(request -> request.envelopes().stream()).toList());
    long timeoutMillis = batch.stream().mapToLong(Queued::timeoutMillis).max().orElseThrow();
    // Finishes on its own thread, because the log's callbacks must be short.
    var _ =
        CompletableFuture.completedFuture(entry)
            .thenCompose(all -> log.submit(all, timeoutMillis))
            .exceptionally(thrown -> new Submission.Unknown(thrown.toString()))
            .thenAcceptAsync(submission -> finish(batch, submission), Thread::startVirtualThread);
  }

  private synchronized List<Queued> takeBatch(List<Queued> late) {
    List<Queued> batch = new ArrayList<>();
    int commands = 0;
    int bytes = 0;
    for (Queued next = queue.peek();
        next != null && inFlight < IN_FLIGHT_MAX;
        next = queue.peek()) {
      if (!batch.isEmpty()
          && (commands + next.envelopes().size() > COMMANDS_MAX
              || bytes + next.bytes() > BYTES_MAX)) {
        break;
      }
      queue.finish(queue.remove());
      if (TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - next.sinceNanos())
          > next.timeoutMillis() / 2) {
        late.add(next);
      } else {
        batch.add(next);
        commands += next.envelopes().size();
        bytes += next.bytes();
      }
    }
    inFlight += batch.isEmpty() ? 0 : 1;
    return batch;
  }

  private void finish(List<Queued> batch, Submission submission) {
    synchronized (this) {
      inFlight--;
    }
    sendNext();
    int from = 0;
    for (Queued request : batch) {
      int to = from + request.envelopes().size();
      request.result().complete(partOf(submission, from, to));
      from = to;
    }
  }

  private static Submission partOf(Submission whole, int from, int to) {
    if (!(whole instanceof Submission.Committed(LogPosition position, List<Reply> replies))) {
      return whole;
    }
    return to <= replies.size()
        ? new Submission.Committed(position, replies.subList(from, to))
        : new Submission.Unknown("the entry was committed without replies");
  }

  private static Submission overloaded() {
    return new Submission.Refused("the voter can't submit its issuers' commands fast enough");
  }
}
