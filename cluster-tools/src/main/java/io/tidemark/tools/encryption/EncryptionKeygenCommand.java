package io.tidemark.tools.encryption;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import io.tidemark.crypto.MasterKey;
import io.tidemark.files.DurableFiles;
import io.tidemark.files.PrivateFiles;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.CommandOutput;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Generates a master key. */
@Command(
    name = "keygen",
    description = {
      "Generate a master key for encryption at rest.",
      "Pass the same file to every node with --encryption-key-file."
    },
    footer = {"", "Examples:", "  tidemark encryption keygen master.key"})
final class EncryptionKeygenCommand implements Callable<Integer> {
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
      CommandOutput.print(spec, "%s exists and is kept".formatted(file));
      return ExitCode.OK.code();
    }
    MasterKey key = MasterKey.generate();
    try {
      write(key);
    } catch (FileAlreadyExistsException e) {
      return CommandOutput.fail(
          spec,
          Failure.of(
              ExitCode.CONFLICT,
              "%s exists, and a key is never overwritten; choose another name".formatted(file)));
    } catch (IOException e) {
      return CommandOutput.fail(
          spec, Failure.of(ExitCode.FAILED, "%s can't be written: %s".formatted(file, e)));
    }
    CommandOutput.print(spec, "wrote master key %s to %s".formatted(key.id(), file));
    CommandOutput.print(
        spec,
        "Keep a copy in a safe place. If you lose this key, you lose all data encrypted with it.");
    return ExitCode.OK.code();
  }

  /** Syncs the file and its name, so that no encrypted data can outlive the key in a crash. */
  private void write(MasterKey key) throws IOException {
    try (FileChannel channel = PrivateFiles.open(file, CREATE_NEW, WRITE)) {
      Channels.newOutputStream(channel)
          .write((key.reveal() + "\n").getBytes(StandardCharsets.US_ASCII));
      channel.force(true);
    }
    DurableFiles.fsyncParent(file);
  }
}
