package io.tidemark.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Base64;
import java.util.function.Function;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** Verifies the webhooks of compensations, as Standard Webhooks specifies. Thread-safe. */
public final class WebhookVerifier {
  private static final String ALGORITHM = "HmacSHA256";
  private static final long SKEW_SECONDS_MAX = 300;

  private final SecretKeySpec key;
  private final InstantSource clock;

  WebhookVerifier(String secret, InstantSource clock) {
    byte[] bytes = Base64.getDecoder().decode(secret.strip().replaceFirst("^whsec_", ""));
    this.key = new SecretKeySpec(bytes, ALGORITHM);
    this.clock = clock;
  }

  /**
   * Creates a verifier for a destination's secret, {@code whsec_...}.
   *
   * @throws IllegalArgumentException if the secret is empty or malformed
   */
  public static WebhookVerifier of(String secret) {
    return new WebhookVerifier(secret, InstantSource.system());
  }

  /**
   * Returns whether a request was signed with the secret, within five minutes of now.
   *
   * @param headers looks up a header by its lower-case name, such as {@code request::getHeader}
   * @param body exactly as it was received
   */
  public boolean isValid(Function<String, @Nullable String> headers, byte[] body) {
    String id = headers.apply("webhook-id");
    String timestamp = headers.apply("webhook-timestamp");
    String signatures = headers.apply("webhook-signature");
    if (id == null || timestamp == null || signatures == null || !isRecent(timestamp)) {
      return false;
    }
    byte[] expected = sign(id + "." + timestamp + ".", body).getBytes(UTF_8);
    return Arrays.stream(signatures.split(" ", -1))
        .anyMatch(signature -> MessageDigest.isEqual(expected, signature.getBytes(UTF_8)));
  }

  private boolean isRecent(String seconds) {
    return seconds.matches("[0-9]{1,18}")
        && Math.abs(clock.instant().getEpochSecond() - Long.parseLong(seconds)) <= SKEW_SECONDS_MAX;
  }

  private String sign(String prefix, byte[] body) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(key);
      mac.update(prefix.getBytes(UTF_8));
      return "v1," + Base64.getEncoder().encodeToString(mac.doFinal(body));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JDK lacks " + ALGORITHM, e);
    }
  }
}
