package io.tidemark.http.api.cluster;

import io.tidemark.core.value.NodeName;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Converts the node's markers for unknown values to null, which is how responses represent them.
 */
final class Unknowns {

  private Unknowns() {}

  static @Nullable Long number(long value) {
    return value < 0 ? null : value;
  }

  static @Nullable Instant time(long unixMillis) {
    return unixMillis <= 0 ? null : Instant.ofEpochMilli(unixMillis);
  }

  static @Nullable String name(@Nullable NodeName name) {
    return name == null ? null : name.value();
  }
}
