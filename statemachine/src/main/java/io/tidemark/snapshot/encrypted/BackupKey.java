package io.tidemark.snapshot.encrypted;

import io.tidemark.crypto.Hkdf;
import io.tidemark.crypto.MasterKey;
import io.tidemark.snapshot.BrokenSnapshotException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The key of backups: 256 random bits, a passphrase, or a cluster's master key. Each file is
 * encrypted with its own key, derived from this one with HKDF (RFC 5869).
 */
public final class BackupKey {

  /** The minimum length of a passphrase. */
  public static final int PASSPHRASE_LENGTH_MIN = 12;

  static final int ITERATIONS_MAX = 10_000_000;

  /** OWASP's recommendation for PBKDF2 with HMAC-SHA-256. */
  private static final int ITERATIONS = 600_000;

  private static final int FILE_BYTES_MAX = 4_096;
  private static final int KEY_BYTES = 32;
  private static final String KEY_GRAMMAR = "[0-9a-fA-F]{64}";

  private final String origin;
  private final String text;
  private final boolean isMasterKey;

  private BackupKey(String origin, String text, boolean isMasterKey) {
    this.origin = origin;
    this.text = text;
    this.isMasterKey = isMasterKey;
  }

  /** Uses a cluster's master key. Both have the same id. */
  public static BackupKey of(MasterKey master) {
    return new BackupKey("the source of master keys", master.reveal(), true);
  }

  /**
   * Reads a key file: 64 hex digits, or a passphrase. Surrounding whitespace is ignored.
   *
   * @throws IllegalArgumentException if the file contains neither; the message names the file and
   *     the fix
   */
  public static BackupKey read(Path file) {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(FILE_BYTES_MAX + 1);
    } catch (IOException e) {
      if (file.toString().matches("\\p{XDigit}{64}")) {
        throw new IllegalArgumentException(
            "that looks like the key itself; save it in a file, and give the name of the file");
      }
      throw new IllegalArgumentException("%s can't be read: %s".formatted(file, e), e);
    }
    String text = new String(bytes, StandardCharsets.UTF_8).strip();
    if (bytes.length > FILE_BYTES_MAX || text.length() < PASSPHRASE_LENGTH_MIN) {
      throw new IllegalArgumentException(
          "%s must hold a key of 64 hexadecimal digits, as 'openssl rand -hex 32' makes them, or a passphrase of at least %d characters"
              .formatted(file, PASSPHRASE_LENGTH_MIN));
    }
    return new BackupKey(file.toString(), text, false);
  }

  private boolean isPassphrase() {
    return !text.matches(KEY_GRAMMAR);
  }

  /** Creates the header of a new file. */
  BackupHeader begin(SecureRandom random) {
    byte[] salt = new byte[BackupHeader.SALT_BYTES];
    random.nextBytes(salt);
    if (isMasterKey) {
      BackupHeader.markAsOfMasterKey(salt);
    }
    int iterations = isPassphrase() ? ITERATIONS : 0;
    return new BackupHeader(iterations, salt, Hkdf.idOf(master(iterations, salt)));
  }

  /**
   * Derives the key of a file's content.
   *
   * @throws BrokenSnapshotException if the backup was encrypted with another key
   */
  SecretKeySpec contentKey(Path backup, BackupHeader header) {
    if (header.isOfPassphrase() != isPassphrase()) {
      throw BrokenSnapshotException.of(
          backup,
          header.isOfPassphrase()
              ? "is encrypted with a passphrase, and %s holds a key".formatted(origin)
              : "is encrypted with key %s, and %s holds a passphrase"
                  .formatted(header.keyName(), origin));
    }
    byte[] master = master(header.iterations(), header.salt());
    byte[] id = Hkdf.idOf(master);
    if (!header.isOf(id)) {
      throw BrokenSnapshotException.of(
          backup,
          header.isOfPassphrase()
              ? "is encrypted with another passphrase than that in " + origin
              : "is encrypted with key %s, and %s holds key %s"
                  .formatted(header.keyName(), origin, HexFormat.of().formatHex(id)));
    }
    return new SecretKeySpec(
        Hkdf.derive(master, header.salt(), "tidemark backup content", header.bytes(), KEY_BYTES),
        "AES");
  }

  private byte[] master(int iterations, byte[] salt) {
    if (iterations == 0) {
      return HexFormat.of().parseHex(text);
    }
    try {
      return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
          .generateSecret(
              new PBEKeySpec(text.toCharArray(), salt, iterations, KEY_BYTES * Byte.SIZE))
          .getEncoded();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has PBKDF2", e);
    }
  }

  /** Omits the key. */
  @Override
  public String toString() {
    return "BackupKey[in %s]".formatted(origin);
  }
}
