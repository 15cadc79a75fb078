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

/** The snapshot in an encrypted file. */
public record EncryptedBackup(Path file, BackupKey key) implements SnapshotSource {

  /** Returns whether the file starts like an encrypted backup. */
  public static boolean isEncrypted(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return BackupHeader.begins(in);
    }
  }

  /** Encrypts a snapshot while it is written. */
  public static Sealing to(BackupKey key) {
    return (file, out) -> {
      BackupHeader header = key.begin(new SecureRandom());
      out.write(header.bytes());
      return new EncryptingOutput(out, key.contentKey(file, header));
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
