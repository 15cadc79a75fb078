package io.tidemark.http.capacity;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.tidemark.http.problem.ServerLimits;

/**
 * Charges the requests and responses of one HTTP/1 connection or HTTP/2 stream to its {@link
 * ClientConnection}. Sits between the codec and all handlers that respond.
 */
public final class HttpAccounting extends ChannelDuplexHandler {
  /** The estimated heap of a stream or a routed request that waits for its client. */
  private static final int EXCHANGE_BYTES = 16 << 10;

  /** The estimated heap of a decoded request that waits behind another. */
  private static final int PIPELINED_BYTES = 1 << 10;

  /** The estimated heap of an export, which keeps a page of documents. */
  private static final int DOWNLOAD_BYTES = 256 << 10;

  private final ClientConnection connection;
  private final boolean stream;

  private int unanswered;
  private boolean inBody;
  private long bodyBytes;
  private boolean downloading;
  private boolean closed;

  private int chargedRunning;
  private long chargedReceived;
  private long chargedUntilClose;

  /**
   * Creates the handler.
   *
   * @param stream whether it is for an HTTP/2 stream
   */
  public HttpAccounting(ClientConnection connection, boolean stream) {
    this.connection = connection;
    this.stream = stream;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    // A stream's channelInactive comes later, after the connection has reported its memory.
    var _ = context.channel().closeFuture().addListener(_ -> releaseAll());
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (message instanceof HttpRequest) {
      unanswered++;
      inBody = true;
      bodyBytes = 0;
    }
    if (message instanceof HttpContent part) {
      bodyBytes += part.content().readableBytes();
      inBody = !(part instanceof LastHttpContent);
    }
    chargeRequests();
    context.fireChannelRead(message);
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    ChannelPromise written = promise;
    if (closed || (message instanceof HttpResponse head && isInterim(head))) {
      var _ = context.write(message, promise);
      return;
    }
    if (message instanceof LastHttpContent last) {
      unanswered = Math.max(0, unanswered - 1);
      chargeRequests();
      setDownloading(false);
      if (stream) {
        int bytes = EXCHANGE_BYTES + last.content().readableBytes();
        chargedUntilClose += bytes;
        connection.addUnsent(bytes);
      }
    } else if (message instanceof HttpResponse head) {
      setDownloading(!HttpUtil.isContentLengthSet(head));
    } else if (stream && message instanceof HttpContent part) {
      int bytes = part.content().readableBytes();
      connection.addUnsent(bytes);
      written = promise.unvoid().addListener(_ -> connection.addUnsent(-bytes));
    }
    var _ = context.write(message, written);
  }

  private static boolean isInterim(HttpResponse head) {
    return head.status().codeClass() == HttpStatusClass.INFORMATIONAL;
  }

  private void chargeRequests() {
    int running = 0;
    long received = 0;
    // The rest of a body is discarded once its request has a response.
    if (unanswered > 0 && !closed) {
      running = inBody ? unanswered - 1 : unanswered;
      // A buffer that grows by doubling takes up to twice its content.
      long buffer = bodyBytes + Math.min(bodyBytes, ServerLimits.BODY_BYTES_MAX);
      received = (unanswered - 1L) * PIPELINED_BYTES + (inBody ? EXCHANGE_BYTES + buffer : 0);
    }
    connection.addRunning(running - chargedRunning);
    connection.addReceived(received - chargedReceived);
    chargedRunning = running;
    chargedReceived = received;
  }

  private void setDownloading(boolean now) {
    if (downloading != now) {
      downloading = now;
      connection.addExpected(now ? DOWNLOAD_BYTES : -DOWNLOAD_BYTES);
    }
  }

  private void releaseAll() {
    closed = true;
    chargeRequests();
    connection.addUnsent(-chargedUntilClose);
    setDownloading(false);
  }
}
