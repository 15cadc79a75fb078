package io.tidemark.tools.access;

import io.tidemark.node.access.ApiKeyGenerator;
import io.tidemark.node.config.ApiKeyFile;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.CommandOutput;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Generates the root key for a cluster that has not been formed yet. */
@Command(
    name = "draw",
    description = {
      "Generate a root key for a new cluster.",
      "Pass the same file to every node with --root-key-file to enforce access control"
          + " from the start."
    },
    footer = {
      "",
      "Examples:",
      "  tidemark access draw root.key",
      "  tidemark access show-key root.key"
    })
final class AccessGenerateKeyCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "FILE", description = "The file to create. Only you can read it.")
  private Path file = Path.of("");

  @Option(
      names = "--if-missing",
      description = "If the file exists, keep it and exit successfully.")
  private boolean ifMissing;

  @Override
  public Integer call() {
    if (ifMissing && Files.exists(file)) {
      CommandOutput.print(spec, withHint("%s is there already"));
      return ExitCode.OK.code();
    }
    try {
      ApiKeyFile.write(file, ApiKeyGenerator.forNewCluster(new SecureRandom()));
    } catch (FileAlreadyExistsException e) {
      return CommandOutput.fail(
          spec, Failure.of(ExitCode.CONFLICT, "%s exists, and is left as it is".formatted(file)));
    } catch (IOException e) {
      return CommandOutput.fail(
          spec, Failure.of(ExitCode.FAILED, "%s can't be written: %s".formatted(file, e)));
    }
    CommandOutput.print(spec, withHint("wrote %s"));
    return ExitCode.OK.code();
  }

  private String withHint(String what) {
    return (what + "; 'tidemark access show-key %s' prints the key").formatted(file, file);
  }
}
