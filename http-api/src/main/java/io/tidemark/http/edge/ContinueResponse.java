package io.tidemark.http.edge;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import java.nio.charset.StandardCharsets;

/**
 * The interim response to a request with {@code Expect: 100-continue} (RFC 9110 section 10.1.1).
 */
public final class ContinueResponse {

  private static final FullHttpResponse CONTINUE =
      new DefaultFullHttpResponse(
          HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE, Unpooled.EMPTY_BUFFER);

  private static final ByteBuf CONTINUE_BYTES =
      Unpooled.unreleasableBuffer(
          Unpooled.copiedBuffer("HTTP/1.1 100 Continue\r\n\r\n", StandardCharsets.US_ASCII));

  private ContinueResponse() {}

  /**
   * Sends {@code 100 Continue}. It bypasses the HTTP/1 codec, which would treat it as the final
   * response to the request.
   */
  public static void send(ChannelHandlerContext context) {
    ChannelHandlerContext codec = context.pipeline().context(HttpServerCodec.class);
    var _ =
        codec == null
            ? context.writeAndFlush(CONTINUE.retainedDuplicate(), context.voidPromise())
            : codec.writeAndFlush(CONTINUE_BYTES.duplicate(), codec.voidPromise());
  }
}
