package io.tidemark.tools.snapshot;

import io.tidemark.snapshot.ProgressReporter;
import java.io.PrintWriter;
import java.time.Duration;
import picocli.CommandLine.Model.CommandSpec;

/** Shows the progress of slow commands on standard error. */
public final class ProgressLines {

  private static final Duration INTERVAL = Duration.ofSeconds(4);

  private ProgressLines() {}

  public static ProgressReporter start(CommandSpec spec) {
    PrintWriter err = spec.commandLine().getErr();
    return ProgressReporter.start(
        INTERVAL,
        line -> {
          err.println(line);
          err.flush();
        });
  }
}
