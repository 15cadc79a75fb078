package io.tidemark.http.edge;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpRequest;
import io.tidemark.http.problem.HttpProblems;
import java.io.IOException;

/**
 * Fails a routed request whose body can't be decoded. Netty ends such a body with a final chunk
 * that is marked as failed. Micronaut would report it with an exception of its own, without the
 * problem that describes a malformed body.
 *
 * <p>One instance per HTTP/1 connection, placed directly before Micronaut's handler.
 */
public final class MalformedBodyHandler extends ChannelInboundHandlerAdapter {

  /** Signals a body that is truncated or does not match the framing in its headers. */
  static final class MalformedBodyException extends IOException {

    private static final long serialVersionUID = 1L;

    MalformedBodyException(Throwable cause) {
      super(HttpProblems.malformedBody().detail(), cause);
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    // A request with a malformed head has already failed and is reported separately.
    if (message instanceof HttpContent content
        && !(message instanceof HttpRequest)
        && content.decoderResult().isFailure()) {
      context.fireExceptionCaught(new MalformedBodyException(content.decoderResult().cause()));
    }
    context.fireChannelRead(message);
  }
}
