package io.tidemark.node.cluster.exchange;

import io.tidemark.clock.Ticker;
import io.tidemark.node.cluster.exchange.CounterFrames.Item;
import io.tidemark.node.cluster.exchange.CounterFrames.Request;
import io.tidemark.node.cluster.exchange.CounterFrames.Response;
import io.tidemark.node.log.counter.CounterCall;
import io.tidemark.node.log.counter.CounterReason;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * One lasting call to a peer, which carries counter requests, reads and terms. A unary call costs
 * about as much as a write to the log. Responses arrive on gRPC's event loop. Once the stream has
 * ended, it declines everything. Thread-safe.
 */
final class CounterStream extends ClientCall.Listener<Response> {

  /** Far more than a healthy peer lags behind. */
  private static final int UNANSWERED_MAX = 1_024;

  static final long SILENT_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);
  private static final long RESERVING_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

  /** How long after its end a stream is replaced, so that a dead peer costs little. */
  private static final long REOPEN_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private static final Response NONE = new Response(-1, CounterFrames.NO_TERM, List.of(), -1L);

  private final ClientCall<Request, Response> call;
  private final Connection connection;
  private final Ticker ticker;
  private final Map<Long, Group> pending = new LinkedHashMap<>();
  private Metadata headers = new Metadata();
  private long nextId;
  private int unanswered;
  private boolean ended;
  private long endedNanos;

  /** Checks who responds, and replaces a connection that is stalled or leads to the wrong node. */
  interface Connection {
    /** Is asked for every response, because the member may have been replaced since. */
    boolean isAddressee(Metadata headers);

    void closed(Metadata trailers);

    void timedOut();
  }

  private static final class Group {
    final List<CounterCall> calls;
    final long sentNanos;
    final boolean needsLeader;
    final CompletableFuture<Response> first = new CompletableFuture<>();
    boolean answered;
    int resultsMissing;

    Group(List<CounterCall> calls, long term, long sentNanos) {
      this.calls = calls;
      this.needsLeader = !calls.isEmpty() || term != CounterFrames.NO_TERM;
      this.sentNanos = sentNanos;
      this.resultsMissing = calls.size();
    }

    void abandon(CounterReason reason) {
      calls.forEach(each -> each.decline(reason));
      first.complete(NONE);
    }
  }

  CounterStream(ClientCall<Request, Response> call, Connection connection, Ticker ticker) {
    this.call = call;
    this.connection = connection;
    this.ticker = ticker;
  }

  synchronized void start(Metadata requestHeaders) {
    call.start(this, requestHeaders);
    if (!ended) {
      call.request(Integer.MAX_VALUE);
    }
  }

  /** Completes with the first response, or with one that has no term if there is none. */
  CompletableFuture<Response> send(long term, List<CounterCall> calls) {
    Group group = new Group(calls, term, ticker.nanos());
    List<Item> items = calls.stream().map(each -> Item.of(each.request())).toList();
    boolean full;
    synchronized (this) {
      full = !ended;
      if (!ended && unanswered < UNANSWERED_MAX) {
        unanswered++;
        pending.put(nextId, group);
        call.sendMessage(new Request(nextId++, term, items));
        return group.first;
      }
    }
    group.abandon(full ? CounterReason.OVERLOAD : CounterReason.NO_RESPONSE);
    return group.first;
  }

  /**
   * Ends the stream if its peer is too slow.
   *
   * @param isDestination whether requests should still go to this peer
   */
  void poll(boolean isDestination) {
    long now = ticker.nanos();
    boolean late = false;
    boolean misdirected = false;
    synchronized (this) {
      for (Group group : pending.values()) {
        late |= now - group.sentNanos > (group.answered ? RESERVING_NANOS_MAX : SILENT_NANOS_MAX);
        misdirected |= group.needsLeader && !isDestination;
      }
    }
    if (late) {
      connection.timedOut();
    }
    if (late || misdirected) {
      end();
    }
  }

  synchronized boolean isReplaceable() {
    return ended && ticker.nanos() - endedNanos >= REOPEN_NANOS;
  }

  void end() {
    List<Group> abandoned;
    synchronized (this) {
      if (ended) {
        return;
      }
      ended = true;
      endedNanos = ticker.nanos();
      abandoned = List.copyOf(pending.values());
      pending.clear();
      call.cancel("the stream is no longer used", null);
    }
    abandoned.forEach(group -> group.abandon(CounterReason.NO_RESPONSE));
  }

  @Override
  public void onHeaders(Metadata received) {
    headers = received;
  }

  @Override
  public void onMessage(Response response) {
    if (!connection.isAddressee(headers)) {
      end();
      return;
    }
    Group group;
    synchronized (this) {
      group = pending.get(response.id());
      if (group == null) {
        return;
      }
      unanswered -= group.answered ? 0 : 1;
      group.answered = true;
      group.resultsMissing -= response.results().size();
      if (group.resultsMissing == 0) {
        pending.remove(response.id());
      }
    }
    for (CounterFrames.Result result : response.results()) {
      group.calls.get(result.index()).response().complete(result.toResponse());
    }
    group.first.complete(response);
  }

  @Override
  public void onClose(Status status, Metadata trailers) {
    connection.closed(trailers);
    end();
  }
}
