package io.tidemark.integration;

/**
 * How much work the integration tests do. {@code -Dtidemark.it.full=true}, which the Maven profile
 * {@code full} sets, selects the larger counts and the JVM options of production.
 */
final class Scale {
  static final boolean FULL = Boolean.getBoolean("tidemark.it.full");

  private Scale() {}

  static <T> T of(T reduced, T full) {
    return FULL ? full : reduced;
  }
}
