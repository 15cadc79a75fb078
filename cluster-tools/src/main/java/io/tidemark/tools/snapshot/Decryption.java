package io.tidemark.tools.snapshot;

import io.tidemark.crypto.MasterKey;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.crypto.MissingKeyException;
import io.tidemark.node.config.MasterKeyConfig;
import io.tidemark.node.operate.encryption.MasterKeySourceException;
import io.tidemark.snapshot.BrokenSnapshotException;
import io.tidemark.snapshot.SnapshotSource;
import io.tidemark.snapshot.encrypted.BackupKey;
import io.tidemark.snapshot.encrypted.EncryptedBackup;
import io.tidemark.tools.encryption.MasterKeyOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Reads backups and nodes' snapshots, encrypted or not. */
final class Decryption {

  @Option(
      names = "--decrypt-with",
      paramLabel = "KEY_FILE",
      description = "The file with the key or passphrase that the backup was encrypted with.")
  private @Nullable Path keyFile;

  @Mixin private MasterKeyOptions masterKeyOptions;

  private MasterKeyConfig configured = MasterKeyConfig.NONE;
  private @Nullable MasterKeys masterKeys;

  /** Sets the master keys that apply if no option gives any. Call it before reading. */
  void defaultTo(MasterKeyConfig configured) {
    this.configured = configured;
  }

  /**
   * Returns the given master keys, which are loaded only once.
   *
   * @throws MasterKeySourceException if they can't be loaded
   */
  MasterKeys masterKeys() {
    if (masterKeys == null) {
      List<MasterKey> loaded = masterKeyOptions.loadOr(configured).all();
      masterKeys = () -> loaded;
    }
    return masterKeys;
  }

  /**
   * Returns the content of a backup or of a node's snapshot, decrypted if necessary.
   *
   * @throws BrokenSnapshotException if it can't be read with the given options
   * @throws MissingKeyException now or while reading, if its master key was not given
   * @throws MasterKeySourceException if the master keys can't be loaded
   * @throws IllegalArgumentException if the key file holds no key
   */
  SnapshotSource of(Path file) {
    try {
      return Files.exists(file) && EncryptedBackup.isEncrypted(file)
          ? new EncryptedBackup(file, keyOf(file))
          : SnapshotSource.of(file).withKeys(masterKeys());
    } catch (IOException e) {
      throw new UncheckedIOException("%s can't be read: %s".formatted(file, e), e);
    }
  }

  private BackupKey keyOf(Path backup) throws IOException {
    String masterId = EncryptedBackup.claimedMasterKey(backup).orElse(null);
    if (masterId != null && (keyFile == null || masterKeys().find(masterId) != null)) {
      return BackupKey.of(masterKeys().require(masterId));
    }
    if (keyFile == null) {
      throw BrokenSnapshotException.of(
          backup, "is encrypted; give --decrypt-with and the file of its key or passphrase");
    }
    return BackupKey.read(keyFile);
  }

  /** Returns the command-line arguments that identify the backup and its keys. */
  String named(Path file) {
    return file
        + (keyFile == null ? "" : " --decrypt-with " + keyFile)
        + masterKeyOptions.arguments();
  }
}
