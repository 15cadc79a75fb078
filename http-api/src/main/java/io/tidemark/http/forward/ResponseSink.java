package io.tidemark.http.forward;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpResponse;
import io.tidemark.node.service.request.Problem;

/**
 * Receives the response to a forwarded request, on the client's event loop: {@link #head}, then
 * {@link #content} until the last part. {@link #failed} can end it at any point.
 */
public interface ResponseSink {
  void head(HttpResponse head);

  /** Takes ownership of a part of the body. */
  void content(ByteBuf part, boolean last);

  void failed(Problem error);

  /** Reports that the client has left before the end of the response. No call follows. */
  default void abandoned(long waitedNanos) {}
}
