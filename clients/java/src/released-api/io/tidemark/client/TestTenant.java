package io.tidemark.client;

public final class TestTenant {
  private TestTenant() {}

  public static native TestTenant of(Class<?> a, TidemarkTest b);

  public native String name();

  public native String url();

  public native String redisUrl();

  public native String apiKey();

  public native TidemarkClient client();

  public native void putNamespace(String a, String b);
}
