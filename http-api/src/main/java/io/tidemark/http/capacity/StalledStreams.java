package io.tidemark.http.capacity;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.codec.http2.Http2WindowUpdateFrame;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Resets the HTTP/2 streams whose responses a client has abandoned while it goes on using their
 * connection. Confined to the connection's event loop.
 */
final class StalledStreams extends ChannelInboundHandlerAdapter {
  /** After a connection has stalled as a whole, and before waiting batches are refused. */
  static final int STALLED_POLLS = 70;

  private final ChannelHandlerContext codecContext;
  private final Http2FrameCodec codec;

  /** For how many polls each stream has had data to send, and no window. */
  private Map<Integer, Integer> pollsByStream = new HashMap<>();

  private StalledStreams(ChannelHandlerContext codecContext) {
    this.codecContext = codecContext;
    this.codec = (Http2FrameCodec) codecContext.handler();
  }

  /**
   * Checks the streams of a connection, if it has any.
   *
   * @param mayReset decides for each stalled stream
   */
  static void poll(Channel socket, BooleanSupplier mayReset) {
    ChannelHandlerContext codecContext = socket.pipeline().context(Http2FrameCodec.class);
    if (codecContext == null) {
      return;
    }
    StalledStreams streams = socket.pipeline().get(StalledStreams.class);
    if (streams == null) {
      streams = new StalledStreams(codecContext);
      socket.pipeline().addAfter(codecContext.name(), null, streams);
    }
    streams.countPoll();
    streams.resetStalled(mayReset);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (message instanceof Http2WindowUpdateFrame update && update.stream() != null) {
      pollsByStream.remove(update.stream().id());
    }
    context.fireChannelRead(message);
  }

  private void countPoll() {
    Http2RemoteFlowController flow = codec.encoder().flowController();
    Map<Integer, Integer> blocked = new HashMap<>();
    try {
      codec
          .connection()
          .forEachActiveStream(stream -> {
            if (!stream.isResetSent()
                && flow.hasFlowControlled(stream)
                && flow.windowSize(stream) <= 0) {
              blocked.put(stream.id(), pollsByStream.getOrDefault(stream.id(), 0) + 1);
            }
            return true;
          });
    } catch (Http2Exception e) {
      throw new IllegalStateException("could not list the streams of " + codecContext.channel(), e);
    }
    pollsByStream = blocked;
  }

  private void resetStalled(BooleanSupplier mayReset) {
    Map.copyOf(pollsByStream)
        .forEach((id, polls) -> {
          if (polls >= STALLED_POLLS && mayReset.getAsBoolean()) {
            var _ =
                codec.resetStream(
                    codecContext, id, Http2Error.CANCEL.code(), codecContext.newPromise());
            codecContext.flush();
          }
        });
  }
}
