package io.tidemark.node.cluster.buffer;

import java.net.SocketAddress;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.thirdparty.io.grpc.Attributes;
import org.apache.ratis.thirdparty.io.grpc.ServerTransportFilter;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcHttp2ConnectionHandler;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiationEvent;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import org.apache.ratis.thirdparty.io.grpc.netty.ProtocolNegotiationEvent;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2ConnectionAdapter;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2Stream;
import org.apache.ratis.thirdparty.io.netty.util.AsciiString;
import org.apache.ratis.thirdparty.io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives each connection of a server an account in one {@link BufferBudget}. It covers handshakes,
 * unfinished requests and unread responses. gRPC limits only the size of each message, and a node
 * exits when its direct memory runs out. Thread-safe.
 */
public final class PeerBuffers implements ProtocolNegotiator {

  private static final Logger LOG = LoggerFactory.getLogger(PeerBuffers.class);
  private static final long WARNING_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

  private static final Attributes.Key<BufferBudget.Account> ACCOUNT =
      Attributes.Key.create("tidemark-buffers");

  /** The heap that a connection occupies. It counts until the handshake, which anyone can begin. */
  private static final int HANDSHAKE_BYTES = 32 << 10;

  /** The heap that a call occupies before the server can refuse it. */
  private static final int CALL_BYTES = 2 << 10;

  /** Learns of finished handshakes. The server must have this filter. */
  public static final ServerTransportFilter HANDSHAKES =
      new ServerTransportFilter() {
        @Override
        public Attributes transportReady(Attributes connection) {
          accountOf(connection).release(HANDSHAKE_BYTES);
          return connection;
        }
      };

  private final BufferBudget budget;
  private final ProtocolNegotiator negotiator;
  private final AtomicLong warnedNanos = new AtomicLong(System.nanoTime() - WARNING_INTERVAL_NANOS);

  /**
   * Wraps the negotiator of a server, which is gRPC's only way to reach a new connection.
   *
   * @param directBytesMax the JVM's limit of direct memory
   */
  public PeerBuffers(ProtocolNegotiator negotiator, long directBytesMax) {
    this.budget = new BufferBudget(directBytesMax);
    this.negotiator = negotiator;
  }

  /** Moves a connection to the members' share, which other connections can't use up. */
  public static void countAsMember(Attributes connection) {
    accountOf(connection).countAsMember();
  }

  private static BufferBudget.Account accountOf(Attributes connection) {
    return Objects.requireNonNull(connection.get(ACCOUNT));
  }

  @Override
  public AsciiString scheme() {
    return negotiator.scheme();
  }

  @Override
  public ChannelHandler newHandler(GrpcHttp2ConnectionHandler connection) {
    Connection first = new Connection(negotiator.newHandler(connection));
    connection.connection().addListener(new OpenCalls(first.account));
    return first;
  }

  @Override
  public void close() {
    negotiator.close();
  }

  private void warn(@Nullable SocketAddress from) {
    long now = System.nanoTime();
    long last = warnedNanos.get();
    if (now - last >= WARNING_INTERVAL_NANOS && warnedNanos.compareAndSet(last, now)) {
      LOG.warn(
          "unfinished requests or unread responses fill the Raft port's buffers, so connections"
              + " are being closed, such as one from {}; only nodes should reach this port",
          from);
    }
  }

  /**
   * Counts a connection's calls on its event loop, which accepts them faster than other threads
   * refuse them. A member's calls don't count, because it may make one for each waiting request.
   */
  private static final class OpenCalls extends Http2ConnectionAdapter {
    private final BufferBudget.Account account;
    private int counted;

    OpenCalls(BufferBudget.Account account) {
      this.account = account;
    }

    @Override
    public void onStreamActive(Http2Stream stream) {
      if (!account.isMember()) {
        counted++;
        account.take(CALL_BYTES);
      }
    }

    @Override
    public void onStreamClosed(Http2Stream stream) {
      if (counted > 0) {
        counted--;
        account.release(CALL_BYTES);
      }
    }
  }

  /** Stays the first handler of its connection. */
  private final class Connection extends ChannelInboundHandlerAdapter {

    private final ChannelHandler next;
    private final BufferBudget.Account account = budget.open(this::closeLater);
    private volatile @Nullable ChannelHandlerContext context;

    Connection(ChannelHandler next) {
      this.next = next;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
      context = added;
      account.take(HANDSHAKE_BYTES);
      added.channel().config().setAllocator(new CountingAllocator(account, added.alloc()));
      added.pipeline().addAfter(added.name(), null, next);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
      context.fireUserEventTriggered(
          event instanceof ProtocolNegotiationEvent start ? withAccount(start) : event);
    }

    private ProtocolNegotiationEvent withAccount(ProtocolNegotiationEvent start) {
      Attributes attributes = InternalProtocolNegotiationEvent.getAttributes(start);
      return InternalProtocolNegotiationEvent.withAttributes(
          start, attributes.toBuilder().set(ACCOUNT, account).build());
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
      if (account.isOpen()) {
        context.fireChannelRead(bytes);
      } else {
        var _ = ReferenceCountUtil.release(bytes);
      }
    }

    @Override
    public void channelUnregistered(ChannelHandlerContext context) {
      account.end();
      context.fireChannelUnregistered();
    }

    /** Bypasses gRPC's handler, which would wait for the connection's calls to finish. */
    private void closeLater() {
      ChannelHandlerContext first = Objects.requireNonNull(context);
      warn(first.channel().remoteAddress());
      try {
        first
            .executor()
            .execute(() -> {
              var _ = first.close();
            });
      } catch (RejectedExecutionException _) {
        // The event loop has stopped, and has closed its connections.
      }
    }
  }
}
