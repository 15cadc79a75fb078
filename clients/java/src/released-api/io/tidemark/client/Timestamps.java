package io.tidemark.client;

import java.time.Instant;

public final class Timestamps {
  private Timestamps() {}

  public static native Instant timeOf(String a);
}
