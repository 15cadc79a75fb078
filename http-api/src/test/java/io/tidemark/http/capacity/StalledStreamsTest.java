package io.tidemark.http.capacity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http2.DefaultHttp2FrameWriter;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2StreamFrameToHttpObjectCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class StalledStreamsTest {
  private final ClientConnections all =
      new ClientConnections(new ClientLimits(1, 1, 6, 16 << 20), new SimpleMeterRegistry(), "http");
  private final EmbeddedChannel server = new EmbeddedChannel();
  private final EmbeddedChannel client = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
  private final ChannelHandlerContext out = client.pipeline().firstContext();
  private final DefaultHttp2FrameWriter frames = new DefaultHttp2FrameWriter();
  private final List<Channel> streams = new ArrayList<>();

  @BeforeEach
  void connect() {
    server.freezeTime();
    ClientConnection connection = all.add(server);
    var initializer =
        new ChannelInitializer<Channel>() {
          @Override
          protected void initChannel(Channel stream) {
            stream
                .pipeline()
                .addLast(
                    new Http2StreamFrameToHttpObjectCodec(true),
                    new HttpAccounting(connection, true));
            streams.add(stream);
          }
        };
    server
        .pipeline()
        .addLast(
            Http2FrameCodecBuilder.forServer().gracefulShutdownTimeoutMillis(0).build(),
            new Http2MultiplexHandler(initializer));
    server.writeInbound(Http2CodecUtil.connectionPrefaceBuf());
    var _ = frames.writeSettings(out, new Http2Settings(), out.newPromise());
    var _ = frames.writeWindowUpdate(out, 0, 1 << 30, out.newPromise());
  }

  @AfterEach
  void close() {
    server.finishAndReleaseAll();
    client.finishAndReleaseAll();
  }

  @Test
  void anAbandonedStreamOfALiveConnectionIsResetOnceMemoryIsShort() {
    request(3, 2 << 20);
    request(5, 5 << 20);
    readFirstStreamSlowly();
    assertTrue(streams.get(1).isOpen(), "memory is not short");

    request(7, 8 << 20);
    assertFalse(all.hasRoomForBatch(Holder.UNIDENTIFIED));
    readFirstStreamSlowly();
    assertEquals(List.of(true, false, false), streams.stream().map(Channel::isOpen).toList());
    assertFalse(all.isShortOfMemory());
  }

  private void request(int id, int responseBytes) {
    var headers = new DefaultHttp2Headers().method("GET").scheme("http").path("/");
    var _ = frames.writeHeaders(out, id, headers, 0, true, out.newPromise());
    deliver();
    var _ =
        streams
            .getLast()
            .writeAndFlush(
                new DefaultFullHttpResponse(
                    HttpVersion.HTTP_1_1,
                    HttpResponseStatus.OK,
                    Unpooled.wrappedBuffer(new byte[responseBytes])));
  }

  private void readFirstStreamSlowly() {
    for (int i = 1; i < ClientConnection.WAITING_POLLS_MAX; i++) {
      var _ = frames.writeWindowUpdate(out, 3, 1_024, out.newPromise());
      deliver();
      server.advanceTimeBy(ClientConnection.POLL_MILLIS, TimeUnit.MILLISECONDS);
      server.runPendingTasks();
    }
  }

  private void deliver() {
    client.flush();
    while (!client.outboundMessages().isEmpty()) {
      server.writeInbound(client.outboundMessages().remove());
    }
  }
}
