package io.tidemark.client;

public final class Lease implements AutoCloseable {
  private Lease() {}

  public native String token();

  public native boolean isHeld();

  public native void close();
}
