package io.tidemark.core.compensation;

import java.nio.charset.StandardCharsets;

/**
 * A call that undoes a step of a transaction elsewhere.
 *
 * @param url a {@link CallAddress}, as it was given
 * @param body what is posted there
 */
public record Compensation(String url, String body) {

  /** The most that one transaction can have. */
  public static final int COUNT_MAX = 16;

  /** The most bytes of a body, as UTF-8. */
  public static final int BODY_BYTES_MAX = 2_048;

  /** Whether it may be kept: whoever proposes it has said what is wrong with any other. */
  boolean isWithinBounds() {
    return CallAddress.parse(url).isPresent()
        && body.getBytes(StandardCharsets.UTF_8).length <= BODY_BYTES_MAX;
  }
}
