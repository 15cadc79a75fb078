package io.tidemark.http.capacity;

import io.tidemark.clock.Ticker;
import io.tidemark.http.capacity.WaitingRequests.Kind;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.RunningRequest;
import io.tidemark.node.service.request.TenantRotation;
import io.tidemark.node.service.request.Turns;
import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * Shares one event loop between large batches from memory and everything else.
 *
 * <p>A batch normally runs as soon as it is read, so it needs no other thread, and even a client
 * that half-closes gets its IDs. Once batches have kept the loop from its sockets for too long,
 * further ones queue, and their tenants take turns. Between turns the loop reads its sockets, and
 * so serves small requests and notices clients that have left.
 *
 * <p>Confined to the event loop.
 */
public final class BatchTurns {
  /** Batches up to this size need no turn. */
  public static final int SMALL_COUNT_MAX = 100;

  static final Duration UNQUEUED_MAX = Duration.ofMillis(200);
  static final Duration SLICE = Duration.ofMillis(5);

  /** A batch that waits for its turn. */
  public interface Batch {
    /** Runs the batch, or refuses it if its turn came too late. */
    void resume(boolean inTime);
  }

  /** A batch's position in the queue. */
  public final class Ticket {
    private final Caller caller;
    private final Batch batch;
    private final long queuedNanos;

    private Ticket(Caller caller, Batch batch, long queuedNanos) {
      this.caller = caller;
      this.batch = batch;
      this.queuedNanos = queuedNanos;
    }

    /** Drops the batch if it still waits, because its client has left. */
    public void abandon() {
      if (queue.remove(Holder.of(caller), this)) {
        waiting.refuse(caller, Kind.BATCH, RunningRequest.ABANDONED);
      }
    }
  }

  private final TenantRotation<Ticket> queue = new TenantRotation<>();
  private final WaitingRequests waiting;
  private final Executor afterSockets;
  private final Ticker ticker;

  /** Whether batches have run since the loop last read all its sockets. */
  private boolean inRound;

  private long roundStartNanos;

  /**
   * Creates the turns of one event loop.
   *
   * @param afterSockets runs a task on the loop, once that has read its sockets
   */
  BatchTurns(WaitingRequests waiting, Executor afterSockets, Ticker ticker) {
    this.waiting = waiting;
    this.afterSockets = afterSockets;
    this.ticker = ticker;
  }

  /** Returns whether a batch may run now. Otherwise it must {@link #await} its turn. */
  public boolean mayRun(int count) {
    return count <= SMALL_COUNT_MAX || (queue.isEmpty() && roundNanos() < UNQUEUED_MAX.toNanos());
  }

  /** Queues a batch that {@link #mayRun} has just turned away. */
  public Ticket await(Caller caller, Batch batch) {
    Ticket ticket = new Ticket(caller, batch, ticker.nanos());
    queue.addLast(Holder.of(caller), ticket);
    return ticket;
  }

  /** Returns how long this round has lasted, and starts one if there is none. */
  private long roundNanos() {
    long now = ticker.nanos();
    if (!inRound) {
      inRound = true;
      roundStartNanos = now;
      afterSockets.execute(this::nextRound);
    }
    return now - roundStartNanos;
  }

  private void nextRound() {
    inRound = false;
    while (!queue.isEmpty() && roundNanos() < SLICE.toNanos()) {
      Ticket next = queue.poll();
      if (next != null) {
        boolean inTime = ticker.nanos() - next.queuedNanos < Turns.WAIT_MAX.toNanos();
        if (!inTime) {
          waiting.refuse(next.caller, Kind.BATCH, RunningRequest.LATE);
        }
        next.batch.resume(inTime);
      }
    }
  }
}
