package io.tidemark.http.forward;

import io.netty.buffer.ByteBuf;
import io.netty.channel.CombinedChannelDuplexHandler;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestEncoder;
import io.netty.handler.codec.http.HttpResponseDecoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * An HTTP/1.1 client codec, for one request at a time, that sends the request target byte for byte
 * as it was received. Netty decodes a target as ISO 8859-1, but its own codec encodes it as UTF-8.
 */
final class VerbatimCodec
    extends CombinedChannelDuplexHandler<HttpResponseDecoder, HttpRequestEncoder> {
  private static final Pattern WHITESPACE = Pattern.compile("\\s");

  private boolean headOnly;

  VerbatimCodec() {
    init(
        new HttpResponseDecoder() {
          @Override
          protected boolean isContentAlwaysEmpty(HttpMessage response) {
            return headOnly || super.isContentAlwaysEmpty(response);
          }
        },
        new HttpRequestEncoder() {
          @Override
          protected void encodeInitialLine(ByteBuf out, HttpRequest request) {
            headOnly = request.method().equals(HttpMethod.HEAD);
            out.writeCharSequence(
                request.method().name() + " " + request.uri() + " HTTP/1.1\r\n",
                StandardCharsets.ISO_8859_1);
          }
        });
  }

  /** Escapes the whitespace in a target, which HTTP/2 can carry but a request line can't. */
  static String target(String received) {
    return WHITESPACE
        .matcher(received)
        .replaceAll(found -> "%%%02X".formatted((int) found.group().charAt(0)));
  }
}
