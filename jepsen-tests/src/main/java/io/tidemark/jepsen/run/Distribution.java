package io.tidemark.jepsen.run;

import io.tidemark.jepsen.os.Machine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that select the distribution under test. */
public final class Distribution {

  @Option(
      names = "--distribution",
      required = true,
      paramLabel = "DIR",
      defaultValue = "${sys:tidemark.distribution}",
      description = "The packaged distribution.")
  private Path directory = Path.of("");

  /** The packaged distribution. */
  public Path directory() {
    return directory.toAbsolutePath();
  }

  /** Returns the missing prerequisites for running tests on this machine. */
  public List<String> missing() {
    List<String> missing = new ArrayList<>(Machine.missing());
    if (!Files.isExecutable(directory().resolve("tidemark"))) {
      missing.add("a distribution in %s: run ./tidemark version".formatted(directory()));
    }
    return missing;
  }
}
