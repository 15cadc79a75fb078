package io.tidemark.http.edge;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micronaut.http.netty.channel.ChannelPipelineCustomizer;
import io.micronaut.http.server.netty.NettyServerCustomizer;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.timeout.IdleStateEvent;
import java.io.IOException;
import org.junit.jupiter.api.Test;

final class Http2ConnectionsTest {

  private final EmbeddedChannel connection = new EmbeddedChannel();

  Http2ConnectionsTest() {
    connection
        .pipeline()
        .addLast(ChannelPipelineCustomizer.HANDLER_IDLE_STATE, new ChannelInboundHandlerAdapter());
    new Http2Connections()
        .specializeForChannel(connection, NettyServerCustomizer.ChannelRole.CONNECTION)
        .onInitialPipelineBuilt();
  }

  @Test
  void anIdleConnectionIsClosed() {
    connection.pipeline().fireUserEventTriggered(IdleStateEvent.FIRST_READER_IDLE_STATE_EVENT);
    assertTrue(connection.isOpen());
    connection.pipeline().fireUserEventTriggered(IdleStateEvent.FIRST_ALL_IDLE_STATE_EVENT);
    assertFalse(connection.isOpen());
  }

  @Test
  void aBrokenConnectionIsClosedSilently() {
    connection.pipeline().fireExceptionCaught(new IOException("reset"));
    assertFalse(connection.isOpen());
    connection.checkException(); // Rethrows any unhandled exception.
  }

  @Test
  void anHttp1ConnectionIsLeftToTheFramework() {
    connection
        .pipeline()
        .addLast(
            ChannelPipelineCustomizer.HANDLER_MICRONAUT_INBOUND,
            new ChannelInboundHandlerAdapter());
    connection.pipeline().fireUserEventTriggered(IdleStateEvent.FIRST_ALL_IDLE_STATE_EVENT);
    assertTrue(connection.isOpen());
  }
}
