package io.tidemark.simulation;

import java.io.PrintStream;
import org.jspecify.annotations.Nullable;

/** A readable log with one line per event. It is printed only when a single seed is replayed. */
final class Trace {

  private final @Nullable PrintStream out;
  private final Scheduler scheduler;
  private final long startMillis;

  Trace(Scheduler scheduler, @Nullable PrintStream out) {
    this.scheduler = scheduler;
    this.out = out;
    this.startMillis = scheduler.nowMillis();
  }

  /**
   * Logs a line. The arguments are formatted with {@code String.formatted} only if it is printed.
   */
  @SuppressWarnings(
      "AnnotateFormatMethod") // The annotation that this check requires is not on the class path.
  void note(String pattern, Object... arguments) {
    if (out != null) {
      long sinceStart = scheduler.nowMillis() - startMillis;
      out.println("%10.3f  %s".formatted(sinceStart / 1_000.0, pattern.formatted(arguments)));
    }
  }
}
