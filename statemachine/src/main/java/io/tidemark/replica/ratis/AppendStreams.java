package io.tidemark.replica.ratis;

import io.tidemark.clock.Ticker;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.Context;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Watches a leader's streams to one follower. Ratis opens them in pairs, on separate connections:
 * first one for entries, then one for heartbeats.
 *
 * <ol>
 *   <li>At most one pair is open. When a stream fails, Ratis opens a new pair, but leaves the other
 *       stream open with all that it has buffered.
 *   <li>Ratis hears of a pair's failure once. It would answer a second report by abandoning the
 *       next pair.
 *   <li>Entries that get no response are noticed. Ratis only logs that.
 * </ol>
 *
 * <p>Thread-safe. It calls neither Ratis nor gRPC while it holds its lock.
 */
public final class AppendStreams {

  /** How long a small request may wait for its response, the first time. */
  static final long STALL_SECONDS = 10;

  /** A request gets extra time for its size, at about the rate that snapshots need. */
  public static final int BYTES_PER_SECOND_MIN = 50_000;

  /** The timeout doubles with each stall in a row, because the follower may just be slow. */
  static final int DOUBLINGS_MAX = 4;

  /** Bound on the appender's thread, which opens the streams. */
  static final ScopedValue<AppendStreams> CURRENT = ScopedValue.newInstance();

  private final Ticker ticker;
  private @Nullable Pair pair;
  private int doublings;
  private boolean responsesLost;

  AppendStreams(Ticker ticker) {
    this.ticker = ticker;
  }

  /** Creates a call for a client interceptor, and watches it if it is an appender's stream. */
  public static <Q, A> ClientCall<Q, A> watch(
      MethodDescriptor<Q, A> method, Supplier<ClientCall<Q, A>> newCall) {
    String append = RaftServerProtocolServiceGrpc.getAppendEntriesMethod().getFullMethodName();
    return CURRENT.isBound() && append.equals(method.getFullMethodName())
        ? CURRENT.get().open(newCall)
        : newCall.get();
  }

  /** Called by one thread. */
  <Q, A> ClientCall<Q, A> open(Supplier<ClientCall<Q, A>> newCall) {
    Pair owner = latest();
    boolean carriesEntries = false;
    if (owner == null || owner.complete) {
      cancel();
      owner = newPair();
      carriesEntries = true;
    } else {
      owner.complete = true;
    }
    Context before = owner.context.attach();
    try {
      return new Stream<>(newCall.get(), owner, carriesEntries);
    } finally {
      owner.context.detach(before);
    }
  }

  /** Ends the open streams without telling Ratis. */
  void cancel() {
    Pair open = latest();
    if (open != null) {
      end(open);
    }
  }

  /** Returns true, once for each timeout, if the response to some entries is overdue. */
  synchronized boolean pollStalled() {
    if (pair == null || pair.ended || pair.unansweredBytes.isEmpty()) {
      return false;
    }
    long seconds = STALL_SECONDS + pair.unansweredBytes.element() / BYTES_PER_SECOND_MIN;
    long now = ticker.nanos();
    if (now - pair.waitingSinceNanos < TimeUnit.SECONDS.toNanos(seconds << doublings)) {
      return false;
    }
    pair.waitingSinceNanos = now;
    doublings = Math.min(doublings + 1, DOUBLINGS_MAX);
    return true;
  }

  /** Returns the size of the oldest request with entries that awaits its response, or 0. */
  synchronized int oldestUnansweredBytes() {
    return pair == null || pair.unansweredBytes.isEmpty() ? 0 : pair.unansweredBytes.element();
  }

  /** Returns whether a stream has ended with unanswered entries since the last call. */
  synchronized boolean pollResponsesLost() {
    boolean lost = responsesLost;
    responsesLost = false;
    return lost;
  }

  private synchronized @Nullable Pair latest() {
    return pair;
  }

  private synchronized Pair newPair() {
    pair = new Pair();
    return pair;
  }

  private synchronized void sent(Pair owner, int bytes) {
    if (owner.unansweredBytes.isEmpty()) {
      owner.waitingSinceNanos = ticker.nanos();
    }
    owner.unansweredBytes.add(bytes);
  }

  private synchronized void answered(Pair owner) {
    owner.unansweredBytes.poll();
    owner.waitingSinceNanos = ticker.nanos();
    doublings = 0;
  }

  /** Returns whether the pair was still open. */
  private boolean end(Pair owner) {
    synchronized (this) {
      if (owner.ended) {
        return false;
      }
      owner.ended = true;
      responsesLost |= !owner.unansweredBytes.isEmpty();
    }
    owner.context.cancel(null);
    return true;
  }

  private static final class Pair {

    /** Unlike a call, its context may be cancelled while another thread sends. */
    final Context.CancellableContext context = Context.ROOT.withCancellation();

    /** The sizes of the requests with entries, which a follower answers in order. */
    final Queue<Integer> unansweredBytes = new ArrayDeque<>();

    long waitingSinceNanos;
    boolean complete;
    boolean ended;
  }

  private final class Stream<Q, A> extends SimpleForwardingClientCall<Q, A> {

    private final Pair owner;
    private final boolean carriesEntries;

    Stream(ClientCall<Q, A> call, Pair owner, boolean carriesEntries) {
      super(call);
      this.owner = owner;
      this.carriesEntries = carriesEntries;
    }

    @Override
    public void sendMessage(Q message) {
      if (carriesEntries && message instanceof AppendEntriesRequestProto request) {
        sent(owner, request.getSerializedSize());
      }
      super.sendMessage(message);
    }

    @Override
    public void start(Listener<A> listener, Metadata headers) {
      super.start(
          new SimpleForwardingClientCallListener<>(listener) {
            @Override
            public void onMessage(A message) {
              if (carriesEntries) {
                answered(owner);
              }
              // Calls that Ratis makes from here must not be cancelled with this pair.
              Context.ROOT.run(() -> listener.onMessage(message));
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
              // After an orderly end, the other stream may still deliver its last entries.
              if (status.isOk() || end(owner)) {
                listener.onClose(status, trailers);
              }
            }
          },
          headers);
    }
  }
}
