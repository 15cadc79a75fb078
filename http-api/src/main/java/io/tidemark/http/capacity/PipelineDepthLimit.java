package io.tidemark.http.capacity;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpServerCodec;
import java.util.ArrayDeque;

/**
 * Keeps input from the HTTP/1 codec while many requests are unanswered. The codec decodes all that
 * one read returns, and fails the connection at more than 128 unanswered requests.
 */
public final class PipelineDepthLimit extends ChannelDuplexHandler {
  /** Leaves a margin for the request that is partly decoded. */
  private static final int DEPTH_MAX = 120;

  private static final int REQUEST_BYTES_MIN = "A / HTTP/1.1\n\n".length();

  private final ClientConnection connection;
  private final ArrayDeque<ByteBuf> held = new ArrayDeque<>(0);
  private boolean readWanted;
  private boolean resuming;

  public PipelineDepthLimit(ClientConnection connection) {
    this.connection = connection;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (message instanceof ByteBuf bytes
        && (!held.isEmpty() || !(fits(context, bytes) || hasFewHeads(bytes)))) {
      held.add(bytes);
      connection.addUndecoded(bytes.readableBytes());
      pass(context);
    } else {
      context.fireChannelRead(message);
    }
  }

  @Override
  public void read(ChannelHandlerContext context) {
    readWanted = !held.isEmpty();
    if (!readWanted) {
      context.read();
    }
  }

  @Override
  public void flush(ChannelHandlerContext context) {
    context.flush();
    if (!held.isEmpty() && !resuming && safeBytes() > 0) {
      resuming = true;
      context.executor().execute(() -> resume(context));
    }
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    held.forEach(ByteBuf::release);
    held.clear();
  }

  private void resume(ChannelHandlerContext context) {
    resuming = false;
    if (context.channel().isActive()) {
      pass(context);
      context.fireChannelReadComplete();
      if (readWanted) {
        read(context);
      }
    }
  }

  private void pass(ChannelHandlerContext context) {
    while (!held.isEmpty()) {
      boolean whole = fits(context, held.element());
      if (!whole && safeBytes() <= 0) {
        return;
      }
      ByteBuf part = whole ? held.remove() : held.element().readRetainedSlice(safeBytes());
      connection.addUndecoded(-part.readableBytes());
      context.fireChannelRead(part);
    }
  }

  /** The codec is gone if the connection has switched to HTTP/2. */
  private boolean fits(ChannelHandlerContext context, ByteBuf bytes) {
    return bytes.readableBytes() <= safeBytes()
        || context.pipeline().get(HttpServerCodec.class) == null;
  }

  /**
   * Lets a body through whole, because Micronaut copies it more often the more parts it has. Every
   * head ends in an empty line.
   */
  private boolean hasFewHeads(ByteBuf bytes) {
    int room = DEPTH_MAX - connection.running();
    int lineStart = bytes.readerIndex();
    while (room > 0) {
      int lineEnd = bytes.indexOf(lineStart, bytes.writerIndex(), (byte) '\n');
      if (lineEnd < 0) {
        return true;
      }
      if (lineEnd - lineStart <= "\r".length()) {
        room--;
      }
      lineStart = lineEnd + 1;
    }
    return false;
  }

  /** Returns how many bytes can't contain too many requests. */
  private int safeBytes() {
    return (DEPTH_MAX - connection.running()) * REQUEST_BYTES_MIN;
  }
}
