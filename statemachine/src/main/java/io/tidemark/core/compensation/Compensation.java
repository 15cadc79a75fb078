package io.tidemark.core.compensation;

import java.nio.charset.StandardCharsets;

/**
 * A webhook call that undoes one step of a transaction in an external system.
 *
 * @param url a {@link CallAddress}, as the caller wrote it
 * @param body the body of the POST request
 */
public record Compensation(String url, String body) {

  /** The maximum number of compensations in a transaction. */
  public static final int COUNT_MAX = 16;

  /** The maximum size of a body in UTF-8. */
  public static final int BODY_BYTES_MAX = 2_048;

  /**
   * Returns whether the call is valid. The proposer has already reported any details to the caller.
   */
  boolean isWithinBounds() {
    return CallAddress.parse(url).isPresent()
        && body.getBytes(StandardCharsets.UTF_8).length <= BODY_BYTES_MAX;
  }
}
