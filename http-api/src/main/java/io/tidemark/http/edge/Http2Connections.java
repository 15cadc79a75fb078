package io.tidemark.http.edge;

import io.micronaut.http.netty.channel.ChannelPipelineCustomizer;
import io.micronaut.http.server.netty.NettyServerCustomizer;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.tidemark.http.problem.ServerLimits;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes connections that use HTTP/2 or may still negotiate it. Micronaut leaves idle ones open
 * indefinitely, and on shutdown it sends GOAWAY and waits for the clients to disconnect.
 */
public final class Http2Connections implements NettyServerCustomizer {

  private static final Logger LOG = LoggerFactory.getLogger(Http2Connections.class);

  private final ChannelGroup open;
  private final @Nullable Channel connection;

  /** Creates the instance for one server. */
  public Http2Connections() {
    this(new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true), null);
  }

  private Http2Connections(ChannelGroup open, @Nullable Channel connection) {
    this.open = open;
    this.connection = connection;
  }

  /** Closes each connection once its requests have completed. Returns immediately. */
  public void close() {
    var _ = open.close();
  }

  /** A stream shares the instance of its connection. */
  @Override
  public NettyServerCustomizer specializeForChannel(Channel channel, ChannelRole role) {
    return role == ChannelRole.CONNECTION ? new Http2Connections(open, channel) : this;
  }

  /** With TLS, the protocol has been negotiated by now. */
  @Override
  public void onInitialPipelineBuilt() {
    if (connection != null) {
      connection
          .pipeline()
          .addAfter(ChannelPipelineCustomizer.HANDLER_IDLE_STATE, "ending", new IdleCloser());
      track(connection);
    }
  }

  /** Without TLS, the protocol is known only after the first request. */
  @Override
  public void onStreamPipelineBuilt() {
    if (connection != null) {
      track(connection);
    }
  }

  private void track(Channel channel) {
    Http2ConnectionHandler http2 = channel.pipeline().get(Http2ConnectionHandler.class);
    if (http2 != null && open.add(channel)) {
      // How long a close waits for pending responses. By default it does not wait.
      http2.gracefulShutdownTimeoutMillis(ServerLimits.IDLE_MILLIS_MAX);
    }
  }

  /** Closes idle or broken connections, except HTTP/1 connections, which Micronaut handles. */
  private static final class IdleCloser extends ChannelInboundHandlerAdapter {

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
      if (event instanceof IdleStateEvent idle
          && idle.state() == IdleState.ALL_IDLE
          && !isHttp1(context)) {
        var _ = context.close();
      } else {
        context.fireUserEventTriggered(event);
      }
    }

    /** Client disconnects are normal, but later handlers would log them as warnings. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      if (cause instanceof IOException && !isHttp1(context)) {
        LOG.debug("the connection to {} is broken", context.channel().remoteAddress(), cause);
        var _ = context.close();
      } else {
        context.fireExceptionCaught(cause);
      }
    }

    private static boolean isHttp1(ChannelHandlerContext context) {
      return context.pipeline().get(ChannelPipelineCustomizer.HANDLER_MICRONAUT_INBOUND) != null;
    }
  }
}
