package io.tidemark.http.generate;

import static io.tidemark.http.capacity.BatchTurns.SMALL_COUNT_MAX;

import io.netty.channel.Channel;
import io.tidemark.http.capacity.BatchTurns;
import io.tidemark.http.capacity.ClientConnection;
import io.tidemark.http.capacity.WaitingRequests;
import io.tidemark.http.capacity.WaitingRequests.Claim;
import io.tidemark.http.capacity.WaitingRequests.Kind;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.LoadControl.Place;
import io.tidemark.node.service.request.Problem;
import org.jspecify.annotations.Nullable;

/**
 * Delays the large batches of one connection or stream until their {@linkplain BatchTurns turn},
 * and while memory for responses is short. No ID is issued for them before that. Confined to the
 * connection's event loop.
 */
final class BatchPacer implements ClientConnection.Waiter {
  static final Problem NO_ROOM =
      Problem.unavailable(
          Problem.Code.OVERLOADED,
          "this node holds too many responses that clients have not read; read earlier responses"
              + " first, or request fewer IDs");

  /** A UUID in a JSON array. */
  private static final long BYTES_PER_ID = 39;

  /** A waiting request keeps its body. */
  private static final int BODY_BYTES_MAX = 4 << 10;

  enum Decision {
    SERVE,
    WAIT,
    /** There is no memory for the response. */
    REFUSE,
    /** The request got no turn. */
    LATE
  }

  private final WaitingRequests waiting;
  private @Nullable ClientConnection connection;
  private @Nullable BatchTurns turns;
  private BatchTurns.@Nullable Ticket ticket;
  private Caller current = Caller.ANYONE;
  private boolean hasTurn;
  private Runnable proceed = () -> {};
  private long expectedBytes;
  private @Nullable Place place;

  /** How the wait of the current request has ended. */
  private @Nullable Decision afterWait;

  BatchPacer(WaitingRequests waiting) {
    this.waiting = waiting;
  }

  /**
   * Starts pacing.
   *
   * @param onResume presents the request that had to wait to {@link #decide} again
   */
  void attach(Channel channel, Runnable onResume) {
    connection = ClientConnection.of(channel);
    turns = connection == null ? null : waiting.batchTurns(channel.eventLoop());
    proceed = onResume;
  }

  /** Starts a new request. */
  void begin(Caller caller) {
    current = caller;
    afterWait = null;
    hasTurn = false;
    if (connection != null) {
      connection.identify(caller);
    }
  }

  boolean hasRoom(int count) {
    return count <= SMALL_COUNT_MAX || ((turns == null || turns.mayRun(count)) && hasMemory());
  }

  private boolean hasMemory() {
    return connection == null || (!connection.hasWaiters() && connection.hasRoom());
  }

  Decision decide(Caller caller, int count, int bodyBytes) {
    if (afterWait != null) {
      return afterWait;
    }
    if (connection == null || turns == null || count <= SMALL_COUNT_MAX) {
      return Decision.SERVE;
    }
    if (!hasTurn && !turns.mayRun(count)) {
      place = waiting.tryEnter(new Claim(caller, Kind.BATCH, false).withBody(bodyBytes));
      if (place == null) {
        return Decision.LATE;
      }
      ticket = turns.await(caller, this::resumeInTurn);
      return Decision.WAIT;
    }
    if (hasMemory()) {
      return Decision.SERVE;
    }
    if (bodyBytes > BODY_BYTES_MAX) {
      waiting.refuse(caller, Kind.BATCH, NO_ROOM);
      return Decision.REFUSE;
    }
    place = waiting.tryEnter(new Claim(caller, Kind.BATCH, false));
    if (place == null) {
      return Decision.REFUSE;
    }
    connection.awaitRoom(this);
    return Decision.WAIT;
  }

  boolean isWaiting() {
    return place != null;
  }

  /** Sets memory aside for IDs that arrive later, or frees it if the count is negative. */
  void expect(int count) {
    if (connection != null && Math.abs(count) > SMALL_COUNT_MAX) {
      expectedBytes += count * BYTES_PER_ID;
      connection.addExpected(count * BYTES_PER_ID);
    }
  }

  @Override
  public void resume(boolean hasRoom) {
    leaveQueue();
    if (!hasRoom) {
      waiting.refuse(current, Kind.BATCH, NO_ROOM);
    }
    afterWait = hasRoom ? Decision.SERVE : Decision.REFUSE;
    proceed.run();
  }

  private void resumeInTurn(boolean inTime) {
    ticket = null;
    leaveQueue();
    hasTurn = inTime;
    afterWait = inTime ? null : Decision.LATE;
    proceed.run();
  }

  /** Frees everything, because the client has left. */
  void close() {
    if (ticket != null) {
      ticket.abandon();
      ticket = null;
    }
    leaveQueue();
    if (connection != null && expectedBytes > 0) {
      connection.addExpected(-expectedBytes);
    }
    connection = null;
  }

  private void leaveQueue() {
    if (place != null && connection != null) {
      place.release();
      place = null;
      connection.cancel(this);
    }
  }
}
