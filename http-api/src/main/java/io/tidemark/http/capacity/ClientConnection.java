package io.tidemark.http.capacity;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.util.AttributeKey;
import io.netty.util.ReferenceCountUtil;
import io.tidemark.http.problem.ServerLimits;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Shares;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Measures the memory and the progress of one connection, for {@link ClientConnections}. It sits
 * next to the socket, below TLS, and the protocol's handlers add what they buffer themselves.
 *
 * <p>Confined to the connection's event loop, except where noted. Time is counted in polls, so that
 * a pause of this process is not blamed on the client.
 */
public final class ClientConnection extends ChannelDuplexHandler {
  private static final AttributeKey<ClientConnection> KEY =
      AttributeKey.valueOf(ClientConnection.class.getName());

  static final long POLL_MILLIS = 100;
  static final int STALLED_POLLS = 50;
  static final int WAITING_POLLS_MAX = 100;

  /** Applies instead while the client is reading earlier responses. */
  private static final int READING_POLLS_MAX = 1_000;

  /** Less than this is no progress: a stalled HTTP/2 client may still exchange pings. */
  private static final int PROGRESS_BYTES_MIN = 4 << 10;

  /** While memory is short, a connection with more unsent than this gets no further batch. */
  private static final int BACKLOG_BYTES_MAX = 64 << 10;

  private static final int SMALL_RESPONSE_BYTES_MAX = 8 << 10;

  /** A request that waits until there is memory for its response. */
  public interface Waiter {
    /** Continues the request, or refuses it if there is still no room. */
    void resume(boolean hasRoom);
  }

  private final ClientConnections all;
  private final Channel channel;
  private final SequencedSet<Waiter> waiters = new LinkedHashSet<>();

  // These five are shared with other threads.
  private final AtomicInteger running = new AtomicInteger();
  private final AtomicInteger stalledPolls = new AtomicInteger();
  private volatile @Nullable Caller caller;
  private volatile long lastUse;
  private volatile boolean disconnected;

  private long receivedBytes;
  private long streamBytes;
  private long expectedBytes;
  private long reportedBytes;
  private long reportedUnsent;
  private long readTotal;
  private long writtenTotal;
  private long readAtProgress;
  private long sentAtProgress;
  private int waitingPolls;
  private boolean decoding;
  private boolean polling;
  private boolean resuming;

  ClientConnection(ClientConnections all, Channel channel, long now) {
    this.all = all;
    this.channel = channel;
    this.lastUse = now;
  }

  /** Returns the connection of a socket or an HTTP/2 stream, or null if it is not tracked. */
  public static @Nullable ClientConnection of(Channel channel) {
    if (channel.hasAttr(KEY)) {
      return channel.attr(KEY).get();
    }
    return channel.parent() == null ? null : of(channel.parent());
  }

  /** Charges a socket or stream's connection to a caller's tenant. Thread-safe. */
  public static void identify(Channel channel, Caller caller) {
    ClientConnection connection = of(channel);
    if (connection != null) {
      connection.identify(caller);
    }
  }

  /** Charges this connection to the tenant of its latest caller. Thread-safe. */
  @SuppressWarnings("ReferenceEquality") // Only saves a write.
  public void identify(Caller latest) {
    if (caller != latest) {
      caller = latest;
    }
  }

  /** Changes the number of complete requests that have no response yet. */
  public void addRunning(int requests) {
    running.setRelease(running.getPlain() + requests);
  }

  /** Records that a command has finished. Input that queues behind slow commands is no stall. */
  public void commandFinished() {
    stalledPolls.set(0);
  }

  /** Changes the memory of requests that are incomplete, or queued behind others. */
  public void addReceived(long bytes) {
    decoding = true;
    receivedBytes += bytes;
  }

  /** Changes the memory of input that the codec has not seen yet. */
  void addUndecoded(long bytes) {
    receivedBytes += bytes;
  }

  /** Changes the memory that is set aside for responses that the node is still producing. */
  public void addExpected(long bytes) {
    expectedBytes += bytes;
    settle();
  }

  /** Changes the memory of HTTP/2 responses, which flow control keeps from the socket's queue. */
  void addUnsent(long bytes) {
    streamBytes += bytes;
    if (bytes > BACKLOG_BYTES_MAX) {
      report(); // A stream may not flush until all requests of a read have their responses.
    }
  }

  /** Returns whether a large response may be produced now. */
  public boolean hasRoom() {
    report();
    return !disconnected
        && (!all.isShortOfMemory()
            || (unsentBytes() + expectedBytes <= BACKLOG_BYTES_MAX
                && all.hasRoomForBatch(holder())));
  }

  /** Returns whether requests are waiting for room, so that a new one must queue behind them. */
  public boolean hasWaiters() {
    return !waiters.isEmpty();
  }

  /** Resumes a request once {@link #hasRoom} holds, or the queue has not moved for too long. */
  public void awaitRoom(Waiter waiter) {
    if (waiters.isEmpty()) {
      waitingPolls = 0;
    }
    waiters.add(waiter);
    schedulePoll();
  }

  /** Forgets a request whose client has left. */
  public void cancel(Waiter waiter) {
    waiters.remove(waiter);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    channel.attr(KEY).set(this);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (disconnected) {
      ReferenceCountUtil.release(message);
      return;
    }
    if (message instanceof ByteBuf bytes) {
      readTotal += bytes.readableBytes();
    }
    touch();
    context.fireChannelRead(message);
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    context.fireChannelReadComplete();
    settle();
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    if (disconnected) {
      closeSocket(); // The task that does so may be queued behind thousands of responses.
    }
    if (message instanceof ByteBuf bytes) {
      writtenTotal += bytes.readableBytes();
    }
    var _ = context.write(message, promise);
  }

  @Override
  public void flush(ChannelHandlerContext context) {
    context.flush();
    touch();
    settle();
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    context.fireChannelWritabilityChanged();
    if (channel.isWritable()) {
      settle();
    }
  }

  private void touch() {
    long now = all.now();
    if (lastUse != now) {
      lastUse = now;
    }
  }

  private void settle() {
    report();
    if (!waiters.isEmpty() && !resuming && hasRoom()) {
      resuming = true;
      channel.eventLoop().execute(this::resumeWaiters); // Not from within a codec's flush.
    }
  }

  private void report() {
    long unsent = unsentBytes();
    long held = unsent + incompleteBytes() + expectedBytes;
    if (held != reportedBytes || unsent != reportedUnsent) {
      reportedBytes = held;
      reportedUnsent = unsent;
      all.report(this, held, unsent);
      schedulePoll();
    }
  }

  /** Resumes one request at a time, so that the event loop serves other connections in between. */
  private void resumeWaiters() {
    resuming = false;
    if (!waiters.isEmpty() && hasRoom()) {
      waitingPolls = 0;
      waiters.removeFirst().resume(true);
      settle();
    }
  }

  private void schedulePoll() {
    if (!polling && channel.isActive()) {
      polling = true;
      var _ = channel.eventLoop().schedule(this::poll, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void poll() {
    polling = false;
    settle();
    if (hasProgressed()) {
      stalledPolls.set(0);
      readAtProgress = readTotal;
      sentAtProgress = writtenTotal - socketBytes();
    } else if (stalledPolls.incrementAndGet() >= STALLED_POLLS && all.isShortOfMemory()) {
      all.stalled(this);
    }
    if (streamBytes > 0) {
      StalledStreams.poll(channel, () -> all.tryResetStream(this));
    }
    if (reportedBytes > 0 || !waiters.isEmpty()) {
      schedulePoll();
    }
    boolean reads = reportedUnsent > 0 && stalledPolls.get() < STALLED_POLLS;
    if (!waiters.isEmpty()
        && !resuming
        && ++waitingPolls >= (reads ? READING_POLLS_MAX : WAITING_POLLS_MAX)) {
      for (int left = waiters.size(); left > 0 && !waiters.isEmpty(); left--) {
        waiters.removeFirst().resume(false);
      }
    }
  }

  private boolean hasProgressed() {
    if (writtenTotal - socketBytes() - sentAtProgress >= PROGRESS_BYTES_MIN) {
      return true;
    }
    return unsentBytes() == 0
        && (incompleteBytes() == 0 || readTotal - readAtProgress >= PROGRESS_BYTES_MIN);
  }

  /** Netty collects the body of an h2c upgrade before any of our handlers sees the request. */
  private long incompleteBytes() {
    return decoding ? receivedBytes : Math.max(0, readTotal - ServerLimits.HEADERS_BYTES_MAX);
  }

  /** A stream's bytes still count for the stream while they are in the socket's queue. */
  private long unsentBytes() {
    return Math.max(streamBytes, socketBytes());
  }

  private long socketBytes() {
    ChannelOutboundBuffer queue = channel.unsafe().outboundBuffer();
    return queue == null ? 0 : queue.totalPendingWriteBytes();
  }

  // The remaining methods are thread-safe.

  /** Returns whether the node has given up on this client. */
  public boolean isDisconnected() {
    return disconnected;
  }

  /**
   * Returns whether a thread may hand a response to the event loop. Threads can produce responses
   * faster than a busy event loop takes and counts them.
   */
  public boolean tryHandOff(Object sender, int bytes) {
    if (bytes <= SMALL_RESPONSE_BYTES_MAX) {
      return true;
    }
    Shares budget = all.handOffKibibytes();
    int amount = Math.min(bytes / 1_024, budget.capacity() / 2);
    if (!budget.tryAcquire(sender, amount)) {
      return false;
    }
    channel.eventLoop().execute(() -> budget.release(sender, amount));
    return true;
  }

  Holder holder() {
    Caller latest = caller;
    return latest == null ? Holder.UNIDENTIFIED : Holder.of(latest);
  }

  int running() {
    return running.get();
  }

  boolean isBusy() {
    return running.get() > 0 && stalledPolls.get() < STALLED_POLLS;
  }

  long lastUse() {
    return lastUse;
  }

  int stalledPolls() {
    return stalledPolls.get();
  }

  /** Closes the socket, bypassing the handlers that would wait for the client. */
  void disconnect() {
    disconnected = true;
    channel.eventLoop().execute(this::closeSocket);
  }

  private void closeSocket() {
    ChannelHandlerContext context = channel.pipeline().context(this);
    if (context != null && channel.isOpen()) {
      if (unsentBytes() > 0 || running.get() > 0) {
        // A reset frees the kernel's buffers too, and can't pass for the end of a download.
        channel.config().setOption(ChannelOption.SO_LINGER, 0);
      }
      var _ = context.close();
    }
  }

  @Override
  public String toString() {
    Caller latest = caller;
    String from = "one from " + channel.remoteAddress();
    return latest == null || latest.isAnonymous()
        ? from
        : "%s, last used by %s of tenant %s"
            .formatted(from, latest.principal().text(), latest.tenant());
  }
}
