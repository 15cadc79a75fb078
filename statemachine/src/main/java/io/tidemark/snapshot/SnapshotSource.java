package io.tidemark.snapshot;

import io.tidemark.crypto.MasterKeys;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Supplies the bytes of a snapshot. They are read twice. */
public interface SnapshotSource {

  /** Returns the underlying file. */
  Path file();

  /** Returns the size of the snapshot, after any decryption. */
  long sizeBytes() throws IOException;

  /**
   * Opens a stream at the first byte.
   *
   * @throws BrokenSnapshotException now or while reading, if the file is invalid
   */
  InputStream open() throws IOException;

  /** Returns an existing directory for the few temporary files that reading a checkpoint needs. */
  default Path workDirectory() {
    return Path.of(System.getProperty("java.io.tmpdir"));
  }

  /** Returns the receiver of the progress of reading. */
  default Progress progress() {
    return Progress.NONE;
  }

  /** Returns the keys for a node's encrypted snapshot. Encrypted backups don't need them. */
  default MasterKeys masterKeys() {
    return MasterKeys.NONE;
  }

  /** Returns the same source with other {@link #masterKeys}. */
  default SnapshotSource withKeys(MasterKeys keys) {
    return new ConfiguredSource(this, workDirectory(), progress(), keys);
  }

  /** Returns the same source with another {@link #workDirectory}. */
  default SnapshotSource workingIn(Path directory) {
    return new ConfiguredSource(this, directory, progress(), masterKeys());
  }

  /** Returns the same source with another {@link #progress}. */
  default SnapshotSource reportingTo(Progress progress) {
    return new ConfiguredSource(this, workDirectory(), progress, masterKeys());
  }

  /** Returns a source for a file that is not an encrypted backup. */
  static SnapshotSource of(Path file) {
    return new SnapshotSource() {
      @Override
      public Path file() {
        return file;
      }

      @Override
      public long sizeBytes() throws IOException {
        return Files.size(file);
      }

      @Override
      public InputStream open() throws IOException {
        return Files.newInputStream(file);
      }
    };
  }
}
