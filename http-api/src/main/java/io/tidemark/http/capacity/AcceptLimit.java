package io.tidemark.http.capacity;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Pauses a listener at the connection limit, until {@link ClientConnections} has made room. It
 * could otherwise accept sockets faster than busy event loops close them, and run out of files.
 */
final class AcceptLimit extends ChannelInboundHandlerAdapter {
  private final int socketsMax;
  private final AtomicInteger sockets = new AtomicInteger();

  AcceptLimit(int socketsMax) {
    this.socketsMax = socketsMax;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object accepted) {
    Channel listener = context.channel();
    if (sockets.incrementAndGet() >= socketsMax) {
      adjust(listener);
    }
    var _ = ((Channel) accepted).closeFuture().addListener(_ -> closed(listener));
    context.fireChannelRead(accepted);
  }

  private void closed(Channel listener) {
    if (sockets.getAndDecrement() == socketsMax && listener.isOpen()) {
      listener.eventLoop().execute(() -> adjust(listener));
    }
  }

  private void adjust(Channel listener) {
    listener.config().setAutoRead(sockets.get() < socketsMax);
  }
}
