package io.tidemark.http.generate;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Coalesces the small writes between two flushes, so that a batch of pipelined responses passes
 * through the rest of the pipeline and the socket's queue as one buffer.
 *
 * <ol>
 *   <li>Bytes are sent in the order in which they were written.
 *   <li>A message with a non-void promise is sent separately, after those before it.
 *   <li>At most {@link #GATHERED_BYTES_MAX} are buffered, and only until the next flush.
 *   <li>No message is lost: if there is no memory to coalesce it, it is sent separately.
 * </ol>
 *
 * <p>Confined to the connection's event loop.
 */
final class WriteCoalescer extends ChannelDuplexHandler {

  private static final Logger LOG = LoggerFactory.getLogger(WriteCoalescer.class);

  /** Larger messages are not worth copying. */
  static final int SMALL_BYTES_MAX = 1_024;

  static final int GATHERED_BYTES_MAX = 16 << 10;

  /**
   * The initial capacity of a coalescing buffer. It is small because Netty queues many of them for
   * a client that does not read, and counts only their content, not their capacity.
   */
  private static final int GATHERED_BYTES_MIN = 1_024;

  /** The writes since the last flush: the original buffer if there was one, otherwise a copy. */
  private @Nullable ByteBuf gathered;

  private boolean copied;

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    if (message instanceof ByteBuf small
        && promise.isVoid()
        && small.readableBytes() <= SMALL_BYTES_MAX) {
      gather(context, small);
    } else {
      pass(context);
      var _ = context.write(message, promise);
    }
  }

  @Override
  public void flush(ChannelHandlerContext context) {
    pass(context);
    context.flush();
  }

  @Override
  public void disconnect(ChannelHandlerContext context, ChannelPromise promise) {
    pass(context);
    var _ = context.disconnect(promise);
  }

  @Override
  public void close(ChannelHandlerContext context, ChannelPromise promise) {
    pass(context);
    var _ = context.close(promise);
  }

  /**
   * Closes the connection. Failed writes with a void promise are reported here, so a response is
   * missing.
   */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    var _ = context.close();
    context.fireExceptionCaught(cause);
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    ByteBuf message = gathered;
    if (context.channel().isActive()) {
      pass(context);
    } else if (message != null) {
      gathered = null;
      message.release();
    }
  }

  private void gather(ChannelHandlerContext context, ByteBuf small) {
    ByteBuf before = gathered;
    if (before == null) {
      gathered = small;
      copied = false;
      return;
    }
    if (before.readableBytes() + small.readableBytes() <= GATHERED_BYTES_MAX
        && join(context, before, small)) {
      return;
    }
    pass(context);
    gather(context, small);
  }

  /** Appends a message to the buffer. Returns false, changing nothing, if memory runs out. */
  private boolean join(ChannelHandlerContext context, ByteBuf before, ByteBuf small) {
    int bytes = before.readableBytes() + small.readableBytes();
    ByteBuf room;
    try {
      room =
          copied
              ? before.ensureWritable(small.readableBytes())
              : context
                  .alloc()
                  .directBuffer(Math.max(bytes, GATHERED_BYTES_MIN), GATHERED_BYTES_MAX);
    } catch (OutOfMemoryError e) {
      LOG.debug("no memory to coalesce {} bytes of responses; sending them separately", bytes, e);
      return false;
    }
    if (!copied) {
      room.writeBytes(before);
      before.release();
      copied = true;
    }
    gathered = room.writeBytes(small);
    small.release();
    return true;
  }

  /**
   * Writes the buffered bytes. Clears the field first, because the write may re-enter this handler.
   */
  private void pass(ChannelHandlerContext context) {
    ByteBuf message = gathered;
    if (message != null) {
      gathered = null;
      var _ = context.write(message, context.voidPromise());
    }
  }
}
