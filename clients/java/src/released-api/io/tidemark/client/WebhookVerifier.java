package io.tidemark.client;

import java.util.function.Function;

public final class WebhookVerifier {
  private WebhookVerifier() {}

  public static native WebhookVerifier of(String a);

  public native boolean isValid(Function<String, String> a, byte[] b);
}
