package io.tidemark.integration;

import java.util.Locale;

/** Prints figures so that {@code grep MEASURED} finds them. */
final class Measured {
  private Measured() {}

  static void print(String name, double value) {
    System.out.println(String.format(Locale.ROOT, "MEASURED %s=%.1f", name, value));
  }
}
