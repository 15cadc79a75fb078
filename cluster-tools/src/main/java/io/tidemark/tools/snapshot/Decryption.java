package io.tidemark.tools.snapshot;

import io.tidemark.snapshot.BrokenSnapshotException;
import io.tidemark.snapshot.SnapshotSource;
import io.tidemark.snapshot.encrypted.BackupKey;
import io.tidemark.snapshot.encrypted.EncryptedBackup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Reads backups, encrypted or not. */
final class Decryption {

  @Option(
      names = "--decrypt-with",
      paramLabel = "KEY_FILE",
      description = "The file with the key or passphrase that the backup was encrypted with.")
  private @Nullable Path keyFile;

  /**
   * Returns the backup's content, decrypted if necessary.
   *
   * @throws BrokenSnapshotException if it can't be read with the given options
   * @throws IllegalArgumentException if the key file holds no key
   */
  SnapshotSource of(Path file) {
    boolean encrypted;
    try {
      encrypted = Files.exists(file) && EncryptedBackup.isEncrypted(file);
    } catch (IOException e) {
      throw new UncheckedIOException("%s can't be read: %s".formatted(file, e.getMessage()), e);
    }
    Path key = keyFile;
    if (!encrypted) {
      return SnapshotSource.of(file);
    }
    if (key == null) {
      throw BrokenSnapshotException.of(
          file, "is encrypted; give --decrypt-with and the file of its key or passphrase");
    }
    return new EncryptedBackup(file, BackupKey.read(key));
  }

  /** Returns the command-line arguments that identify the backup and its key file. */
  String named(Path file) {
    return keyFile == null ? file.toString() : "%s --decrypt-with %s".formatted(file, keyFile);
  }
}
