package io.tidemark.node.register.compensation;

import io.tidemark.core.compensation.WebhookSecret;
import io.tidemark.crypto.Hmac;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;

/** Signs calls according to Standard Webhooks 1.0.0, with one signature per secret. */
final class WebhookSignature {

  private WebhookSignature() {}

  /** Returns the value of the {@code webhook-signature} header. */
  static String of(List<WebhookSecret> secrets, String id, long seconds, String body) {
    byte[] signed = "%s.%d.%s".formatted(id, seconds, body).getBytes(StandardCharsets.UTF_8);
    return secrets.stream()
        .map(secret -> Hmac.withKey(secret.bytes()).doFinal(signed))
        .map(mac -> "v1," + Base64.getEncoder().encodeToString(mac))
        .collect(Collectors.joining(" "));
  }
}
