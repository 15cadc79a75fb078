package io.tidemark.tools.snapshot;

import io.tidemark.snapshot.ProgressReporter;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Model.CommandSpec;

/** Shows the progress of slow commands on standard error. */
public final class ProgressLines {

  private static final Duration INTERVAL = Duration.ofSeconds(4);

  private ProgressLines() {}

  public static ProgressReporter start(CommandSpec spec) {
    return start(spec, () -> false);
  }

  public static ProgressReporter start(CommandSpec spec, BooleanSupplier muted) {
    PrintWriter err = spec.commandLine().getErr();
    return ProgressReporter.start(
        INTERVAL,
        line -> {
          if (!muted.getAsBoolean()) {
            err.println(line);
            err.flush();
          }
        });
  }
}
