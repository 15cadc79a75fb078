package io.tidemark.core.compensation;

import java.util.Base64;
import java.util.regex.Pattern;

/**
 * The secret that signs webhook calls, as specified by Standard Webhooks. {@link #toString} hides
 * it.
 *
 * @param text {@value #PREFIX}, followed by {@value #BYTES_MIN} to {@value #BYTES_MAX} bytes in
 *     base 64
 */
public record WebhookSecret(String text) {

  /** The minimum length of the key. */
  public static final int BYTES_MIN = 24;

  /** The maximum length of the key. */
  public static final int BYTES_MAX = 64;

  private static final String PREFIX = "whsec_";
  private static final Pattern TEXT =
      Pattern.compile("whsec_(?:[A-Za-z0-9+/]{4}){8,22}(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?");

  /**
   * @throws IllegalArgumentException if the text is not {@linkplain #isSecret well-formed}
   */
  public WebhookSecret {
    if (!isSecret(text)) {
      throw new IllegalArgumentException(
          "a secret is %s and %d to %d bytes in base 64".formatted(PREFIX, BYTES_MIN, BYTES_MAX));
    }
  }

  /** Creates a secret from random bytes. */
  public static WebhookSecret of(byte[] bytes) {
    return new WebhookSecret(PREFIX + Base64.getEncoder().encodeToString(bytes));
  }

  /** Returns whether a text is a well-formed secret. */
  public static boolean isSecret(String text) {
    return TEXT.matcher(text).matches() && decoded(text).length <= BYTES_MAX;
  }

  /** Returns the signing key. */
  public byte[] bytes() {
    return decoded(text);
  }

  private static byte[] decoded(String text) {
    return Base64.getDecoder().decode(text.substring(PREFIX.length()));
  }

  @Override
  public String toString() {
    return "WebhookSecret[hidden]";
  }
}
