package io.tidemark.client;

import java.time.Duration;

public final class PrefetchSettings {
  private PrefetchSettings() {}

  public static native PrefetchSettings defaults();

  public native PrefetchSettings ageMax(Duration a);

  public native PrefetchSettings held(int a, int b);

  public native PrefetchSettings heldAtLeast(int a);

  public native PrefetchSettings heldAtMost(int a);

  public native boolean equals(Object a);

  public native int hashCode();

  public native String toString();
}
