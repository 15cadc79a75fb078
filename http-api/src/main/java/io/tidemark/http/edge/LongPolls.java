package io.tidemark.http.edge;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.Locale;

/** Recognizes the requests that stay open for as long as their client chooses. */
public final class LongPolls {
  private LongPolls() {}

  /** Returns whether a request asks to wait or for a stream of events. */
  public static boolean matches(HttpRequest head) {
    try {
      return new QueryStringDecoder(head.uri()).parameters().containsKey("wait")
          || head.headers().getAll(HttpHeaderNames.ACCEPT).stream()
              .anyMatch(type -> type.toLowerCase(Locale.ROOT).contains("text/event-stream"));
    } catch (IllegalArgumentException e) {
      return false; // The route refuses a malformed query.
    }
  }
}
