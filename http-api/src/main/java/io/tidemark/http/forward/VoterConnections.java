package io.tidemark.http.forward;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.FingerprintTrustManagerFactory;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import io.tidemark.node.service.Forwarding.Target;
import java.io.IOException;
import java.util.ArrayDeque;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** The HTTP/1.1 connections of one event loop to the voters. Confined to that event loop. */
final class VoterConnections {
  private static final int CONNECT_MILLIS_MAX = 2_000;
  private static final int IDLE_CONNECTIONS_MAX = 256;

  /** Well below the voters' idle timeout, so that they don't close a connection as it is reused. */
  private static final int IDLE_SECONDS_MAX = 30;

  private final ArrayDeque<Connection> idle = new ArrayDeque<>();

  /** Receives what happens on a connection while it is in use. */
  interface User {
    /** Takes ownership of a part of the response. */
    void read(Object message);

    void closed(String why);
  }

  /**
   * Returns a connection on which nothing has been sent yet for this request.
   *
   * @param client the channel whose event loop and transport to use
   */
  Future<Connection> acquire(Channel client, Target target) {
    Promise<Connection> acquired = client.eventLoop().newPromise();
    for (Connection next = idle.pollLast(); next != null; next = idle.pollLast()) {
      if (next.target.equals(target) && next.channel.isActive()) {
        return acquired.setSuccess(next);
      }
      next.close();
    }
    if (target.address().isUnresolved()) {
      return acquired.setFailure(new IOException("the host name is not known"));
    }
    ChannelFuture connecting =
        new Bootstrap()
            .group(client.eventLoop())
            .channel(socketOf(client).getClass())
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS_MAX)
            .handler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel channel) throws SSLException {
                    if (!target.certificates().isEmpty()) {
                      channel.pipeline().addLast(pinned(channel, target));
                    }
                    channel
                        .pipeline()
                        .addLast(
                            new IdleStateHandler(0, 0, IDLE_SECONDS_MAX),
                            new VerbatimCodec(),
                            new Connection(channel, target));
                  }
                })
            .connect(target.address());
    var _ =
        connecting.addListener(_ -> {
          SslHandler tls = connecting.channel().pipeline().get(SslHandler.class);
          Connection connection = connecting.channel().pipeline().get(Connection.class);
          Future<?> ready =
              connecting.isSuccess() && tls != null ? tls.handshakeFuture() : connecting;
          var _ =
              ready.addListener(done -> {
                if (done.isSuccess()) {
                  acquired.trySuccess(connection);
                } else {
                  acquired.tryFailure(done.cause());
                }
              });
        });
    return acquired;
  }

  /** Returns the socket of a connection or of an HTTP/2 stream. */
  static Channel socketOf(Channel client) {
    return client.parent() instanceof SocketChannel parent ? parent : client;
  }

  /** The voter has named its certificates, so neither their CA nor their names matter. */
  private static SslHandler pinned(Channel channel, Target target) throws SSLException {
    SslHandler handler =
        SslContextBuilder.forClient()
            // BoringSSL can't verify every kind of key that a voter may have.
            .sslProvider(SslProvider.JDK)
            .endpointIdentificationAlgorithm(null)
            .trustManager(
                FingerprintTrustManagerFactory.builder("SHA-256")
                    .fingerprints(target.certificates())
                    .build())
            .build()
            .newHandler(channel.alloc());
    handler.setHandshakeTimeoutMillis(2L * CONNECT_MILLIS_MAX);
    return handler;
  }

  /** One connection, which carries one request at a time. */
  final class Connection extends ChannelInboundHandlerAdapter {
    private final Channel channel;
    private final Target target;
    private @Nullable User user;

    private Connection(Channel channel, Target target) {
      this.channel = channel;
      this.target = target;
    }

    void send(Object request, User next) {
      user = next;
      var _ =
          channel
              .writeAndFlush(request)
              .addListener(written -> {
                if (!written.isSuccess()) {
                  fail(String.valueOf(written.cause()));
                }
              });
    }

    void setReading(boolean reading) {
      channel.config().setAutoRead(reading);
    }

    /** Keeps the connection for a later request. */
    void release() {
      user = null;
      setReading(true);
      if (idle.size() < IDLE_CONNECTIONS_MAX) {
        idle.add(this);
      } else {
        close();
      }
    }

    void close() {
      user = null;
      var _ = channel.close();
    }

    private void fail(String why) {
      User last = user;
      close();
      if (last != null) {
        last.closed(why);
      }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (user != null) {
        user.read(message);
      } else {
        ReferenceCountUtil.release(message);
        close();
      }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      idle.remove(this);
      fail("it closed the connection");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      fail(String.valueOf(cause.getMessage()));
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
      if (event instanceof IdleStateEvent && user == null) {
        close();
      }
    }
  }
}
