package io.tidemark.snapshot.encrypted;

import io.tidemark.crypto.Chunks;
import io.tidemark.crypto.DecryptingInput;
import io.tidemark.crypto.EncryptingOutput;
import io.tidemark.snapshot.BrokenSnapshotException;
import io.tidemark.snapshot.Sealing;
import io.tidemark.snapshot.SnapshotSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;

/** The snapshot in an encrypted file. */
public record EncryptedBackup(Path file, BackupKey key) implements SnapshotSource {

  /** Returns whether the file starts like an encrypted backup. */
  public static boolean isEncrypted(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return BackupHeader.begins(in);
    }
  }

  /**
   * Returns the id of the master key that the file's header names, without verifying the rest.
   *
   * @return empty unless the file is a backup under a cluster's master key
   * @throws BrokenSnapshotException if it is an encrypted backup with an invalid header
   */
  public static Optional<String> claimedMasterKey(Path file) throws IOException {
    if (!isEncrypted(file)) {
      return Optional.empty();
    }
    try (InputStream in = Files.newInputStream(file)) {
      BackupHeader header = BackupHeader.read(file, in);
      return header.isOfMasterKey() ? Optional.of(header.keyName()) : Optional.empty();
    }
  }

  /** Returns the size of the encrypted file for a snapshot of this size. */
  public static long fileBytes(long snapshotBytes) {
    return BackupHeader.BYTES + Chunks.sealedBytes(snapshotBytes);
  }

  /** Encrypts a snapshot while it is written. */
  public static Sealing to(BackupKey key) {
    return to(key, 0);
  }

  /** Like {@link #to(BackupKey)}. Knowing the size lets a flush pass on an incomplete chunk. */
  public static Sealing to(BackupKey key, long snapshotBytes) {
    return (file, out) -> {
      BackupHeader header = key.begin(new SecureRandom());
      out.write(header.bytes());
      return new EncryptingOutput(out, key.contentKey(file, header), snapshotBytes);
    };
  }

  @Override
  public long sizeBytes() throws IOException {
    return Chunks.plainBytes(Math.max(0, Files.size(file) - BackupHeader.BYTES));
  }

  @Override
  public InputStream open() throws IOException {
    InputStream in = Files.newInputStream(file);
    boolean begun = false;
    try {
      BackupHeader header = BackupHeader.read(file, in);
      InputStream plain =
          new DecryptingInput(
              in, key.contentKey(file, header), found -> BrokenSnapshotException.of(file, found));
      begun = true;
      return plain;
    } finally {
      if (!begun) {
        in.close();
      }
    }
  }
}
