package io.tidemark.http.edge;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.ReferenceCountUtil;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Fails requests that Netty decodes but RFC 9112 requires a server to reject: those with an
 * undeterminable body length (section 6.3) or an invalid {@code Host} (section 3.2). A proxy may
 * have parsed such a request differently, so the rest of the connection's input is discarded.
 *
 * <p>One instance per connection, placed after the codec. It emits the same message as the codec
 * does for an undecodable request.
 */
public final class MalformedHeadHandler extends ChannelInboundHandlerAdapter {

  private static final String CHUNKED = "chunked";

  /** RFC 9110 section 7.2. The value is empty if the target URI has no authority component. */
  private static final Pattern HOST =
      Pattern.compile("(?:\\[[0-9A-Za-z:.%_~-]+]|[A-Za-z0-9._~!$&'()*+,;=%-]*)(?::[0-9]*)?");

  /** The last valid host. Most connections always send the same one. */
  private String knownHost = "";

  private boolean broken;

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (broken) {
      ReferenceCountUtil.release(message);
      return;
    }
    if (message instanceof HttpRequest head && head.decoderResult().isSuccess()) {
      String fault = fault(head);
      if (fault != null) {
        broken = true;
        HttpRequest failed = failed(head, fault);
        ReferenceCountUtil.release(message);
        context.fireChannelRead(failed);
        return;
      }
    }
    context.fireChannelRead(message);
  }

  private static HttpRequest failed(HttpRequest head, String fault) {
    HttpRequest failed =
        new DefaultFullHttpRequest(
            head.protocolVersion(),
            head.method(),
            head.uri(),
            Unpooled.EMPTY_BUFFER,
            head.headers(),
            EmptyHttpHeaders.INSTANCE);
    failed.setDecoderResult(DecoderResult.failure(new IllegalArgumentException(fault)));
    return failed;
  }

  private @Nullable String fault(HttpRequest head) {
    HttpHeaders headers = head.headers();
    if (headers.contains(HttpHeaderNames.TRANSFER_ENCODING)) {
      String fault = codingFault(headers.getAll(HttpHeaderNames.TRANSFER_ENCODING));
      if (fault != null) {
        return fault;
      }
    }
    Iterator<? extends CharSequence> hosts =
        headers.valueCharSequenceIterator(HttpHeaderNames.HOST);
    if (!hosts.hasNext()) {
      return head.protocolVersion().equals(HttpVersion.HTTP_1_0)
          ? null
          : "it has no Host header, which HTTP/1.1 requires";
    }
    String host = hosts.next().toString();
    if (hosts.hasNext()) {
      return "it has more than one Host header";
    }
    if (!host.equals(knownHost)) {
      if (!HOST.matcher(host).matches()) {
        return "Host: %s is not a valid host or host:port".formatted(host);
      }
      knownHost = host;
    }
    return null;
  }

  /**
   * Checks that {@code chunked} is the final coding, since only it delimits a body without a
   * length.
   */
  private static @Nullable String codingFault(List<String> lines) {
    String value = String.join(", ", lines);
    List<String> codings =
        List.of(value.toLowerCase(Locale.ROOT).split(",", -1)).stream().map(String::strip).toList();
    if (!codings.getLast().equals(CHUNKED)) {
      return "Transfer-Encoding: %s does not end in chunked, so the body length is unknown"
          .formatted(value);
    }
    return codings.indexOf(CHUNKED) == codings.size() - 1
        ? null
        : "Transfer-Encoding: %s has chunked more than once".formatted(value);
  }
}
