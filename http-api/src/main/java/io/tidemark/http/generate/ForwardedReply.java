package io.tidemark.http.generate;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.util.AsciiString;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.forward.ResponseSink;
import io.tidemark.node.service.request.Problem;
import java.io.ByteArrayOutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Collects a voter's response to a {@code /generate} request, whose size the count limits. */
final class ForwardedReply implements ResponseSink {
  /** {@link HttpReply} sets these itself. */
  private static final List<AsciiString> COMMON =
      List.of(
          HttpReply.REQUEST_ID,
          HttpReply.CONTENT_TYPE,
          HttpReply.CONTENT_LENGTH,
          HttpReply.DATE,
          HttpReply.CACHE_CONTROL,
          HttpReply.TYPE_OPTIONS);

  private final RequestEnvelope envelope;
  private final RequestMeters.Counts counts;
  private final Consumer<HttpReply> callback;
  private final ByteArrayOutputStream body = new ByteArrayOutputStream();
  private @Nullable HttpResponse head;

  ForwardedReply(
      RequestEnvelope envelope, RequestMeters.Counts counts, Consumer<HttpReply> callback) {
    this.counts = counts;
    this.envelope = envelope;
    this.callback = callback;
  }

  @Override
  public void head(HttpResponse response) {
    head = response;
  }

  @Override
  public void content(ByteBuf part, boolean last) {
    body.writeBytes(ByteBufUtil.getBytes(part));
    part.release();
    if (last) {
      HttpResponse response = Objects.requireNonNull(head);
      HttpHeaders headers = response.headers();
      AsciiString type = AsciiString.of(headers.get(HttpReply.CONTENT_TYPE, ResponseFactory.JSON));
      COMMON.forEach(headers::remove);
      Map<AsciiString, CharSequence> extra = new HashMap<>();
      headers.forEach(header -> extra.put(AsciiString.of(header.getKey()), header.getValue()));
      callback.accept(
          new HttpReply(
              response.status(), type, Unpooled.wrappedBuffer(body.toByteArray()), extra));
    }
  }

  @Override
  public void failed(Problem error) {
    callback.accept(HttpReply.problem(envelope, error));
  }

  @Override
  public void abandoned(long waitedNanos) {
    counts.addAbandoned(waitedNanos);
  }
}
