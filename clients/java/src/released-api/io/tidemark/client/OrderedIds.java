package io.tidemark.client;

public final class OrderedIds {
  private OrderedIds() {}

  public native String next();
}
