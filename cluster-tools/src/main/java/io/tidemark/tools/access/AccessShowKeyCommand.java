package io.tidemark.tools.access;

import io.tidemark.node.config.ApiKeyFile;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.CommandOutput;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints the key in a key file. The container image has no {@code cat}. */
@Command(
    name = "show-key",
    description = "Print only the key stored in a key file.",
    footer = {"", "Example:", "  export TIDEMARK_API_KEY=$(tidemark access show-key root.key)"})
final class AccessShowKeyCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "FILE",
      arity = "0..1",
      defaultValue = "${env:TIDEMARK_API_KEY_FILE:-}",
      description = "The key file (default: TIDEMARK_API_KEY_FILE).")
  private String file = "";

  @Override
  public Integer call() {
    if (file.isEmpty()) {
      return CommandOutput.fail(
          spec, Failure.of(ExitCode.USAGE, "name a file, or set TIDEMARK_API_KEY_FILE"));
    }
    try {
      CommandOutput.print(spec, ApiKeyFile.read(Path.of(file)));
      return ExitCode.OK.code();
    } catch (IllegalArgumentException e) {
      return CommandOutput.fail(spec, Failure.of(ExitCode.FAILED, String.valueOf(e.getMessage())));
    }
  }
}
