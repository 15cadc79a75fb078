package io.tidemark.snapshot.encrypted;

import io.tidemark.snapshot.BrokenSnapshotException;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * The header of an encrypted backup. All of it is input to the content key's derivation, so none of
 * it can be tampered with.
 */
final class BackupHeader {

  static final int SALT_BYTES = 32;
  static final int KEY_ID_BYTES = 8;

  private static final byte[] MAGIC = "TIDEMENC".getBytes(StandardCharsets.US_ASCII);
  private static final int VERSION = 1;

  /**
   * Starts the salt of a backup under a cluster's master key, which leaves 192 random bits. It only
   * selects the advice for a missing key, so readers that don't know it can still decrypt the file.
   */
  private static final byte[] MASTER_KEY_MARK = "TIDEMKEY".getBytes(StandardCharsets.US_ASCII);

  static final int BYTES = MAGIC.length + 2 * Integer.BYTES + SALT_BYTES + KEY_ID_BYTES;

  private final int iterations;
  private final byte[] salt;
  private final byte[] keyId;

  /**
   * @param iterations the PBKDF2 iteration count; 0 for a raw key
   * @param salt random, and different for every file
   * @param keyId identifies the key that the backup was encrypted with
   */
  BackupHeader(int iterations, byte[] salt, byte[] keyId) {
    this.iterations = iterations;
    this.salt = salt.clone();
    this.keyId = keyId.clone();
  }

  /** Returns whether the stream starts with the magic bytes of an encrypted backup. */
  static boolean begins(InputStream in) throws IOException {
    return Arrays.equals(in.readNBytes(MAGIC.length), MAGIC);
  }

  static BackupHeader read(Path file, InputStream in) throws IOException {
    if (!begins(in)) {
      throw BrokenSnapshotException.of(file, "is not an encrypted Tidemark backup");
    }
    DataInputStream data = new DataInputStream(in);
    try {
      int version = data.readInt();
      if (version != VERSION) {
        throw BrokenSnapshotException.of(
            file,
            "is encrypted in format version %d, this version knows %d".formatted(version, VERSION));
      }
      int iterations = data.readInt();
      if (iterations < 0 || iterations > BackupKey.ITERATIONS_MAX) {
        throw BrokenSnapshotException.of(file, "has an impossible header");
      }
      byte[] salt = new byte[SALT_BYTES];
      data.readFully(salt);
      byte[] keyId = new byte[KEY_ID_BYTES];
      data.readFully(keyId);
      return new BackupHeader(iterations, salt, keyId);
    } catch (EOFException e) {
      throw BrokenSnapshotException.of(file, "was cut off within its header");
    }
  }

  byte[] bytes() {
    return ByteBuffer.allocate(BYTES)
        .put(MAGIC)
        .putInt(VERSION)
        .putInt(iterations)
        .put(salt)
        .put(keyId)
        .array();
  }

  int iterations() {
    return iterations;
  }

  byte[] salt() {
    return salt.clone();
  }

  /** Returns whether the backup was encrypted with the key that has this id. */
  boolean isOf(byte[] id) {
    return Arrays.equals(keyId, id);
  }

  static void markAsOfMasterKey(byte[] salt) {
    System.arraycopy(MASTER_KEY_MARK, 0, salt, 0, MASTER_KEY_MARK.length);
  }

  boolean isOfMasterKey() {
    return Arrays.equals(Arrays.copyOf(salt, MASTER_KEY_MARK.length), MASTER_KEY_MARK);
  }

  boolean isOfPassphrase() {
    return iterations > 0;
  }

  String keyName() {
    return HexFormat.of().formatHex(keyId);
  }
}
