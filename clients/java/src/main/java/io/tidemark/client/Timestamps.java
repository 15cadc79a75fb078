package io.tidemark.client;

import java.time.Instant;

/** Reads IDs of the kind {@code timestamp}. */
public final class Timestamps {
  /** The bits below the Unix time in milliseconds. */
  static final int COUNTER_BITS = 18;

  private Timestamps() {}

  /**
   * Returns the time that an ID carries, without a request.
   *
   * @throws IllegalArgumentException if the ID is not a decimal number below 2^63
   */
  public static Instant timeOf(String id) {
    if (id.isEmpty() || !id.chars().allMatch(each -> each >= '0' && each <= '9')) {
      throw new IllegalArgumentException("'" + id + "' is not an ID of the kind timestamp");
    }
    return Instant.ofEpochMilli(Long.parseLong(id) >> COUNTER_BITS);
  }
}
