package io.tidemark.tools.client;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Escapes text for use in a URL. */
public final class UrlEncoding {

  private UrlEncoding() {}

  /** Escapes one segment of a path, where a plus sign does not stand for a space. */
  public static String pathSegment(String text) {
    return queryValue(text).replace("+", "%20");
  }

  /** Escapes the value of a query parameter. */
  public static String queryValue(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
