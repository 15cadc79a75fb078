package io.tidemark.node.config;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/**
 * The timeouts and size limits of a node.
 *
 * @param values a limit that is left out gets its default
 */
public record NodeLimits(Map<Limit, Long> values) {

  /** The default limits. */
  public static final NodeLimits DEFAULT = new NodeLimits(Map.of());

  public NodeLimits {
    Map<Limit, Long> all = new EnumMap<>(Limit.class);
    for (Limit limit : Limit.values()) {
      all.put(limit, values.getOrDefault(limit, limit.defaultValue()));
    }
    values = Collections.unmodifiableMap(all);
  }

  public long get(Limit limit) {
    return Objects.requireNonNull(values.get(limit));
  }

  /** Returns a limit whose whole range fits an {@code int}. */
  public int getInt(Limit limit) {
    return Math.toIntExact(get(limit));
  }
}
