package io.tidemark.http.edge;

import io.netty.util.AsciiString;

/** Reports whether the responding node leads, so that clients can save a forwarded call. */
public final class LeaderHeader {

  public static final AsciiString NAME = AsciiString.cached("Tidemark-Leader");

  private LeaderHeader() {}
}
