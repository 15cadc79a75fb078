package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Time bounds that we promise. They get slack for a machine that does other things, unless the
 * variable {@code STRICT_TIMES} is true, as for a release. Then only slow cores excuse a delay.
 */
final class Bounds {
  private static final boolean STRICT = Boolean.parseBoolean(System.getenv("STRICT_TIMES"));
  private static final double SLACK = 3;

  private Bounds() {}

  /** Prints a measured time and checks it. */
  static void check(String name, double millis, double boundMillis) {
    Measured.print(name + "_millis", millis);
    if (millis <= boundMillis) {
      return;
    }
    double factor = STRICT ? slowdown(name) : SLACK;
    assertTrue(
        millis <= boundMillis * factor,
        () ->
            "%s took %.0f ms, more than %.0f ms x %.2f"
                .formatted(name, millis, boundMillis, factor));
  }

  static double millisSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e6;
  }

  /** Measures anew each time, because a virtual machine's speed changes within minutes. */
  private static double slowdown(String name) {
    ProcessBuilder command =
        new ProcessBuilder("../packaging/slowdown").redirectError(ProcessBuilder.Redirect.INHERIT);
    try (BufferedReader output = command.start().inputReader()) {
      double slowdown = Double.parseDouble(output.readAllAsString());
      Measured.print(name + "_slowdown", slowdown);
      return slowdown;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
